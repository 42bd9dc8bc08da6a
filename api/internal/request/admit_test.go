package request

import "testing"

// testTLS makes a self-signed certificate for 127.0.0.1.
// TestOneAccountLeavesRoom: whoever sends large bodies slowly keeps nobody else's photos
// out.
func TestOneAccountLeavesRoom(t *testing.T) {
	t.Parallel()
	var s uploadQuotas
	if !s.reserve("a", 30, 20) {
		t.Error("a large one alone is refused")
	}
	if s.reserve("a", 1, 20) || !s.reserve("b", 10, 20) || !s.reserve("b", 10, 20) || s.reserve("b", 1, 20) {
		t.Error("an account's share is not bounded")
	}
	if s.release("a", 30); !s.reserve("a", 1, 20) || len(s.m) != 2 {
		t.Errorf("not given back: %v", s.m)
	}
}

func TestBodyWeights(t *testing.T) {
	t.Parallel()
	o := &Operation{MaxBody: 8 << 20, MaxMultipart: 24 << 20}
	for _, c := range []struct {
		length int64
		form   bool
		want   int64
	}{
		{0, false, 0},
		{SmallBody, false, 0},
		{SmallBody + 1, false, SmallBody + 1},
		{-1, false, 8 << 20},
		{-1, true, 24 << 20},
		{10 << 20, true, 10 << 20},
		{1 << 40, false, 8 << 20},
		{1 << 40, true, 24 << 20},
	} {
		if got := o.weighBody(c.length, c.form); got != c.want {
			t.Errorf("%d, form %v: %d, want %d", c.length, c.form, got, c.want)
		}
	}
	if got := (&Operation{MaxBody: 4096}).weighBody(-1, false); got != 0 {
		t.Errorf("an operation with small bodies only counts %d", got)
	}
}
