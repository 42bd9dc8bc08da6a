package watchlist

import (
	"reflect"
	"sync"
)

// fieldIndexes has, by the type of a struct, the index of each field by its name. reflect's own search by name is linear, and an
// import would run it about a hundred times for each line.
var fieldIndexes sync.Map

// FindField returns the named field of the struct that in points to, or the zero Value.
func FindField(in any, name string) reflect.Value {
	v := reflect.ValueOf(in).Elem()
	indexes, isKnown := fieldIndexes.Load(v.Type())
	if !isKnown {
		byName := map[string][]int{}
		for _, field := range reflect.VisibleFields(v.Type()) {
			byName[field.Name] = field.Index
		}
		indexes, _ = fieldIndexes.LoadOrStore(v.Type(), byName)
	}
	if index := indexes.(map[string][]int)[name]; index != nil {
		return v.FieldByIndex(index)
	}
	return reflect.Value{}
}
