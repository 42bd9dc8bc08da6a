package list

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
)

// A new field of Entry fails this test until the console's and the CLI's lines bring it to a node, or it is named here.
func TestEveryEntryFieldHasItsPlaceInTheAPI(t *testing.T) {
	notEditable := strings.Fields(`ID Origin Revision Faces Source CreatedAt UpdatedAt WithdrawnReason End Extensions
		Creation AlertOverride References Corrected`)
	full := entrytest.MakeFull(t)
	inputs := map[string]any{"wire.EditableOut": wire.EditableOut(full), "entrytest.FullInput": json.RawMessage(entrytest.FullInput)}
	for way, input := range inputs {
		text, err := json.Marshal(input)
		var in client.EntryInput
		var got watchlist.Entry
		if err := errors.Join(err, json.Unmarshal(text, &in), applyInput(&got, &in)); err != nil {
			t.Fatal(err)
		}
		got.Person = watchlist.EntryID(in.SamePersonAs) // Warrants.applyLink looks it up.
		entrytest.CheckCarried(t, way, &got, notEditable)
	}
}
