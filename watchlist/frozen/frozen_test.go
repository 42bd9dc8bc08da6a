package frozen

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"
	"unicode"
)

// digest hashes what four functions say of every code point.
func digest(letter, space, control func(rune) bool, lower func(rune) rune) string {
	var all []byte
	for r := range rune(unicode.MaxRune + 1) {
		v := uint32(lower(r))
		for i, is := range []func(rune) bool{letter, space, control} {
			if is(r) {
				v |= 1 << (24 + i)
			}
		}
		all = binary.BigEndian.AppendUint32(all, v)
	}
	return fmt.Sprintf("%x", sha256.Sum256(all))
}

// TestTablesNeverChange: the digest is that of Go's own tables in the first release. Other tables make nodes diverge.
func TestTablesNeverChange(t *testing.T) {
	const released = "5b90fc625f199e40f66edee00e92b1fc522a5311edf3209c329a9a7173946c88"
	if got := digest(IsLetter, IsSpace, IsControl, lowerRune); got != released {
		t.Errorf("the frozen tables have the digest %s", got)
	}
	if unicode.Version != "15.0.0" {
		return
	}
	if got := digest(unicode.IsLetter, unicode.IsSpace, unicode.IsControl, unicode.ToLower); got != released {
		t.Errorf("Go's tables of the same version have the digest %s", got)
	}
}

func TestGarayIsUnknown(t *testing.T) {
	for r := rune(0x10d40); r <= 0x10d8f; r++ {
		if IsLetter(r) || ToLower(string(r)) != string(r) {
			t.Errorf("%U counts as a letter, or has a small form", r)
		}
	}
}

func TestTextsAreTreatedAsByStrings(t *testing.T) {
	for _, s := range []string{"", " \u00a0ƊIALLO Ŋ İẞ\u3000\n", "N'DIAYE", "\xffA\xc2", "\u0085𞤀𞤁 "} {
		if ToLower(s) != strings.ToLower(s) || TrimSpace(s) != strings.TrimSpace(s) {
			t.Errorf("%q gives %q and %q", s, ToLower(s), TrimSpace(s))
		}
	}
}
