package entrytest

import (
	"iter"
	"reflect"
	"testing"

	"vigie/watchlist"
)

// EachField yields the name of every field of an entry, with an entry that has only this field of MakeFull.
func EachField(t testing.TB) iter.Seq2[string, *watchlist.Entry] {
	return func(yield func(string, *watchlist.Entry) bool) {
		for f, value := range reflect.ValueOf(*MakeFull(t)).Fields() {
			e := new(watchlist.Entry)
			reflect.ValueOf(e).Elem().FieldByIndex(f.Index).Set(value)
			if !yield(f.Name, e) {
				return
			}
		}
	}
}
