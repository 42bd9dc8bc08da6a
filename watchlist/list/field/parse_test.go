package field

import (
	"strings"
	"testing"
)

// The form that exports write has a path of its own. The same instant with "+00:00" takes the general one.
func TestExportedInstantIsReadLikeAnyOther(t *testing.T) {
	for _, value := range []string{
		"2026-12-01T00:00:00Z", "2026-12-01T23:59:59Z", "2026-12-01T08:15:30.123Z", "2026-12-01T23:59:59.9996Z", "2028-02-29T12:00:00Z",
		"2026-12-01T24:00:00Z", "2027-02-29T12:00:00Z", "2026-12-01T12:60:00Z", "0001-01-01T00:00:00Z", "9999-12-31T23:59:59Z",
	} {
		for _, end := range []bool{false, true} {
			got, err := ReadInstant(Text{Value: value}, end)
			want, wantErr := ReadInstant(Text{Value: strings.TrimSuffix(value, "Z") + "+00:00"}, end)
			if err != wantErr || (err == nil && !got.Equal(want)) {
				t.Errorf("%s is read as %v, %v; want %v, %v", value, got, err, want, wantErr)
			}
		}
	}
}
