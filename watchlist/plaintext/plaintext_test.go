package plaintext_test

import (
	"bytes"
	"encoding/json"
	"testing"

	"vigie/watchlist/plaintext"
)

func TestControls(t *testing.T) {
	for _, tc := range []struct {
		text    string
		place   int
		neutral string
	}{
		{"12\n3\tboats\r\n", 0, "12\n3\tboats\n"},
		{"\u200fمی\u200cخواهم\u200d\u200e\u061c", 0, "\u200fمی\u200cخواهم\u200d\u200e\u061c"},
		{"é\x1b[2J", 2, "é\ufffd[2J"},
		{"\x001\x7f2\u009b", 1, "\ufffd1\ufffd2\ufffd"},
		{"ab\rc", 3, "ab\nc"},
		{"a\u202eb\u2066", 2, "a\ufffdb\ufffd"},
	} {
		if _, place := plaintext.Find(tc.text); place != tc.place {
			t.Errorf("%+q: found at %d, want %d", tc.text, place, tc.place)
		}
		if got := plaintext.Neutralise(tc.text); got != tc.neutral {
			t.Errorf("%+q is neutralised as %+q", tc.text, got)
		}
		var b bytes.Buffer
		var back string
		if err := plaintext.NewJSONEncoder(&b).Encode(tc.text); err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(b.Bytes(), &back); err != nil || back != tc.text || bytes.ContainsFunc(b.Bytes(), plaintext.IsControl) {
			t.Errorf("%+q as JSON: %+q, %v", tc.text, b.String(), err)
		}
	}
}
