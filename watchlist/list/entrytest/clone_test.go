package entrytest

import (
	"reflect"
	"testing"
)

func TestEveryEntryFieldHasItsPlaceInAClone(t *testing.T) {
	e := MakeFull(t)
	CheckCarried(t, "Clone", e.Clone(), nil)
	allocateAll(reflect.ValueOf(e).Elem())
	expectUnshared(t, "Entry", reflect.ValueOf(*e), reflect.ValueOf(*e.Clone()))
}

// allocateAll gives memory to every pointer, slice and map within a value, at any depth.
func allocateAll(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		allocateAll(v.Elem())
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		allocateAll(v.Index(0))
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
	case reflect.Struct:
		for _, field := range v.Fields() {
			allocateAll(field)
		}
	}
}

func expectUnshared(t *testing.T, path string, original, clone reflect.Value) {
	switch kind := original.Kind(); {
	case kind == reflect.Struct:
		for f, field := range original.Fields() {
			expectUnshared(t, path+"."+f.Name, field, clone.FieldByIndex(f.Index))
		}
	case kind != reflect.Pointer && kind != reflect.Slice && kind != reflect.Map:
	case original.Pointer() == clone.Pointer():
		t.Errorf("%s is shared with the clone: copy it in Entry.Clone", path)
	case kind == reflect.Pointer:
		expectUnshared(t, path, original.Elem(), clone.Elem())
	case kind == reflect.Slice:
		expectUnshared(t, path, original.Index(0), clone.Index(0))
	}
}
