package cli

import (
	"regexp"
	"testing"
)

func TestOneTimePassword(t *testing.T) {
	form := regexp.MustCompile(`^([bcdfghjkmnpqrstvwxz2-9]{5}-){3}[bcdfghjkmnpqrstvwxz2-9]{5}$`)
	seen := map[string]bool{}
	for range 100 {
		pw, err := OneTimePassword()
		if err != nil || !form.MatchString(pw) || seen[pw] {
			t.Fatalf("%q %v", pw, err)
		}
		seen[pw] = true
	}
}
