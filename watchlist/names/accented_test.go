package names

import (
	"slices"
	"testing"
)

func TestAnAccentedLetterFoldsAlikeAfterAnyOther(t *testing.T) {
	for r := range rune(endOfAccented) {
		for _, before := range " anñäçع" {
			var fromTable, computed folder
			fromTable.rune(before)
			fromTable.rune(r)
			fromTable.flush()
			computed.rune(before)
			computed.letter(r)
			computed.flush()
			if isAccented(r) && !slices.Equal(fromTable.out, computed.out) {
				t.Errorf("%c%c: %+v, want %+v", before, r, fromTable.out, computed.out)
			}
		}
	}
}
