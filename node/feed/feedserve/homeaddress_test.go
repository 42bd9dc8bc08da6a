package feedserve

import (
	"strings"
	"testing"
)

func TestMerge(t *testing.T) {
	for _, tc := range []struct{ own, header, want string }{
		{"a:1 b:1", "c:1 b:1", "a:1 b:1 c:1"},
		{"tunnel:1", "a:1 b:1", "tunnel:1"},
		{"a:1", "a:1 portless", "a:1"},
		{"a:1", "", "a:1"},
		{"a:1 b:1 c:1 d:1 e:1 f:1 g:1 h:1", "a:1 i:1", "a:1 c:1 d:1 e:1 f:1 g:1 h:1 i:1"},
	} {
		if got := strings.Join(MergeAddresses(strings.Fields(tc.own), tc.header), " "); got != tc.want {
			t.Errorf("%+v: %s", tc, got)
		}
	}
}
