package entrytest

import (
	"reflect"
	"strings"
	"testing"

	"vigie/watchlist"
)

// LeftOut names the fields that a view leaves out on purpose. A key is a reason, and its value has the fields, separated by spaces.
type LeftOut map[string]string

// ListFields returns the fields of all reasons.
func (l LeftOut) ListFields() []string {
	var fields []string
	for _, names := range l {
		fields = append(fields, strings.Fields(names)...)
	}
	return fields
}

// CheckShown checks that a view shows all fields of an entry but those in leftOut. A field counts as shown if the view of MakeFull
// changes when the field is emptied. So the view must give equal results for equal entries, and should run at a time at which no
// field changes how another is shown, such as BeforeAll.
func CheckShown(t testing.TB, way string, view func(*watchlist.Entry) any, leftOut LeftOut) {
	t.Helper()
	whole := view(MakeFull(t))
	if !reflect.DeepEqual(whole, view(MakeFull(t))) {
		t.Fatalf("%s gives two results for one entry", way)
	}
	shown := MakeFull(t)
	for f, value := range reflect.ValueOf(shown).Elem().Fields() {
		without := MakeFull(t)
		reflect.ValueOf(without).Elem().FieldByIndex(f.Index).SetZero()
		if reflect.DeepEqual(whole, view(without)) {
			value.SetZero()
		}
	}
	CheckCarried(t, way, shown, leftOut.ListFields())
}

// BeforeAll is a time, in Unix milliseconds, at which no entry has expired, not even one whose end date is empty.
const BeforeAll = -1
