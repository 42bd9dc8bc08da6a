package list

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist/list/entrytest"
)

func TestEveryEntryFieldHasItsPlaceInAnImport(t *testing.T) {
	sent, err := json.MarshalIndent(EntryInput(entrytest.MakeFull(t)), "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(entrytest.FullInput), string(sent)+"\n"); diff != "" {
		t.Errorf("the importer does not send entrytest/fullinput.json (-want +got):\n%s", diff)
	}
}
