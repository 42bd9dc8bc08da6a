package feed

import (
	"bytes"
	"crypto/ed25519"
	"testing"

	"golang.org/x/mod/sumdb/note"
)

// TestKeysThatEndAlike: keys are told apart though both end in a plus sign, which also
// separates the parts of a key's text; the same key under two names is one.
func TestKeysThatEndAlike(t *testing.T) {
	key := func(name string, fill byte) string {
		public := append(bytes.Repeat([]byte{fill}, ed25519.PublicKeySize-1), 0x3e)
		text, err := note.NewEd25519VerifierKey(name, public)
		if err != nil || text[len(text)-1] != '+' {
			t.Fatalf("%s: %v", text, err)
		}
		return text
	}
	if err := checkKeys([]string{key("SEN/country/1", 1), key("SEN/feed/1", 2)}); err != nil {
		t.Error(err)
	}
	if err := checkKeys([]string{key("SEN/country/1", 1), key("SEN/country/2", 1)}); ReasonOf(err) != Malformed {
		t.Errorf("one key under two names: %v", err)
	}
}
