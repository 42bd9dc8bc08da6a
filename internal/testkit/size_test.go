package testkit

import (
	"flag"
	"fmt"
	"testing"
)

type skipRecorder struct {
	testing.TB
	isSkipped bool
}

func (r *skipRecorder) Skipf(string, ...any) { r.isSkipped = true }

func TestMark(t *testing.T) {
	setShort := func(isShort bool) {
		if err := flag.Set("test.short", fmt.Sprint(isShort)); err != nil {
			t.Fatal(err)
		}
	}
	defer setShort(testing.Short())
	for _, c := range []struct {
		isShort   bool
		variable  string
		size      Size
		isSkipped bool
	}{
		{true, "", Medium, true},
		{true, "medium", Medium, false},
		{true, "medium", Large, true},
		{false, "", Medium, false},
		{false, "", Large, true},
		{false, "large", Medium, false},
		{false, "large", Large, false},
	} {
		setShort(c.isShort)
		t.Setenv("VIGIE_TEST_SIZE", c.variable)
		recorder := &skipRecorder{TB: t}
		MarkSize(recorder, c.size)
		if recorder.isSkipped != c.isSkipped {
			t.Errorf("%+v: skipped is %t", c, recorder.isSkipped)
		}
	}
}
