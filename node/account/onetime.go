package account

import (
	"crypto/rand"
	"fmt"
	"math/big"
	"strings"
)

// passwordAlphabet leaves out what is easily confused, and vowels: a password that spelt its login by chance would be refused.
const passwordAlphabet = "bcdfghjkmnpqrstvwxz23456789"

// DrawPassword returns a random password of 20 letters and digits in four groups. It has 95 bits and is easy to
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

// drawnParams are the costs for a password of DrawPassword. Nobody can guess 95 random bits, so a slow hash would only make a staff
// sheet take minutes.
var drawnParams = Params{Memory: 96, Time: 1, Threads: 1}

// DrawHashedPassword returns a password of DrawPassword and its hash.
func DrawHashedPassword() (password, hash string, err error) {
	if password, err = DrawPassword(); err != nil {
		return "", "", err
	}
	salt := make([]byte, saltSize)
	_, _ = rand.Read(salt) // never fails
	p := drawnParams
	return password, p.phc(salt, p.deriveKey(password, salt, hashSize)), nil
}
