package wire

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"vigie/api/client"
	"vigie/watchlist"
)

// DiffEntries compares two versions of an entry, in the order of the fields' names. The fields are those of client.EntryInput, "faces"
// and "alert_override".
func DiffEntries(before, after *watchlist.Entry) ([]client.FieldChange, error) {
	was, err := encodeFields(before)
	if err != nil {
		return nil, err
	}
	is, err := encodeFields(after)
	if err != nil {
		return nil, err
	}
	either := maps.Clone(was)
	maps.Copy(either, is)
	out := []client.FieldChange{}
	for _, field := range slices.Sorted(maps.Keys(either)) {
		if !reflect.DeepEqual(was[field], is[field]) {
			out = append(out, client.FieldChange{Field: field, Before: was[field], After: is[field]})
		}
	}
	return out, nil
}

func encodeFields(e *watchlist.Entry) (map[string]any, error) {
	faces := Map(e.Faces, func(f watchlist.Face) string { return f.ID })
	b, err := json.Marshal(struct {
		client.EntryInput
		Faces    []string                  `json:"faces,omitempty"`
		Override client.AlertOverrideState `json:"alert_override,omitempty"`
		EndKind  watchlist.EndKind         `json:"end_kind,omitempty"`
	}{EditableOut(e), faces, OverrideOut(e).State, e.End.Kind})
	out := map[string]any{}
	if err == nil {
		err = json.Unmarshal(b, &out)
	}
	if err != nil {
		return nil, fmt.Errorf("compare two versions of an entry: %w", err)
	}
	return out, nil
}
