package cli

import (
	"crypto/rand"
	"fmt"
	"math/big"
	"strings"
)

// passwordAlphabet leaves out letters and digits that are read for one another.
const passwordAlphabet = "abcdefghjkmnpqrstuvwxyz23456789"

// OneTimePassword draws a password of 20 letters and digits in four groups:
// 98 bits, easy to read out.
func OneTimePassword() (string, error) {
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
