package lazyregexp

import "testing"

func TestAnInvalidPatternFailsBeforeItIsUsed(t *testing.T) {
	if got := New(`\d+`).FindString("born 1984"); got != "1984" {
		t.Errorf("found %q", got)
	}
	defer func() {
		if recover() == nil {
			t.Error("the invalid pattern was taken")
		}
	}()
	New(`(`)
}
