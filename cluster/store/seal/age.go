package seal

import (
	"io"

	"filippo.io/age"
)

// Backups and exports are age files for X25519 keys, although age now prefers its post-quantum ones. The offices' keys in safes are of
// that kind, a file cannot be for both kinds, and the public half of a post-quantum key is too long to be typed.

// NewFileKey draws a key for age files.
func NewFileKey() (*age.X25519Identity, error) {
	//lint:ignore SA1019 See above.
	return age.GenerateX25519Identity()
}

// ParseRecipient reads the public half of such a key.
func ParseRecipient(text string) (*age.X25519Recipient, error) {
	//lint:ignore SA1019 See above.
	return age.ParseX25519Recipient(text)
}

// ReadRecipients reads public keys, one a line.
func ReadRecipients(r io.Reader) ([]age.Recipient, error) {
	//lint:ignore SA1019 See above.
	return age.ParseRecipients(r)
}
