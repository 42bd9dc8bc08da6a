package auth

import (
	"crypto/rand"
	"fmt"
	"math/big"
	"strings"
)

// passwordAlphabet leaves out letters and digits that are easily confused.
const passwordAlphabet = "abcdefghjkmnpqrstuvwxyz23456789"

// DrawPassword returns a random password of 20 letters and digits in four groups. It has 98 bits and is easy to
// read aloud.
func DrawPassword() (string, error) {
	groups := make([]string, 4)
	for i := range groups {
		var b strings.Builder
		for range 5 {
			n, err := rand.Int(rand.Reader, big.NewInt(int64(len(passwordAlphabet))))
			if err != nil {
				return "", fmt.Errorf("draw a password: %w", err)
			}
			b.WriteByte(passwordAlphabet[n.Int64()])
		}
		groups[i] = b.String()
	}
	return strings.Join(groups, "-"), nil
}
