package feedserve

import "testing"

// TestOlderPostWaitsForRecords: a post that repeats the mark without the level would otherwise poll without a pause.
func TestOlderPostWaitsForRecords(t *testing.T) {
	for seen, want := range map[string]bool{"1.7": false, "1.7.11": false, "1.6": true, "2.7.11": true, "0.0": true} {
		if got := hasNewRecords(seen, "1.7.11"); got != want {
			t.Errorf("%s: news is %t", seen, got)
		}
	}
}
