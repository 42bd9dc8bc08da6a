package sheet

import "testing"

func TestLineEndsBesideABreakInACell(t *testing.T) {
	for text, want := range map[string]string{
		"a,b\r1,\"x\ny\"\r": "a,b\n1,\"x\ny\"\n",
		"a,b\n1,\"x\ry\"\n": "a,b\n1,\"x\ry\"\n",
		"a\",b\r\n1,2\r\n":  "a\",b\r\n1,2\r\n",
	} {
		if got := string(endLines([]byte(text))); got != want {
			t.Errorf("%q became %q", text, got)
		}
	}
}
