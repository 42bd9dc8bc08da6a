package request

import (
	"cmp"
	"testing"
)

func TestUnwrapFiles(t *testing.T) {
	t.Parallel()
	for given, want := range map[string]string{
		`{"faces":[{"image" : "QU\r\nJD\n"},{"image":"data:image\/jpeg;base64,QUJD"}]}`: `{"faces":[{"image":"QUJD"},{"image":"QUJD"}]}`,

		`{"reason":"QU\nJD","a":["image","QU\nJD"],"b":"image","QU\nJD":1}`: "",
		`{"image":"data:text/plain,QUJD","file":"QU JD","dg2":"\"\n,\"a"}`:  "",
	} {
		if got := string(unwrapFiles([]byte(given))); got != cmp.Or(want, given) {
			t.Errorf("%s became %s", given, got)
		}
	}
}
