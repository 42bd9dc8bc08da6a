package seal

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Master seals key files, so that a disk which holds them yields nothing without it. It may
// rest in hardware and never give its key away. Both methods bind to ad, as Key does; a Key
// is one too. It is safe for concurrent use.
type Master interface {
	Seal(plain, ad []byte) ([]byte, error)
	Open(sealed, ad []byte) ([]byte, error)
}

// masters opens a master key by its kind and name, which are written as KIND:NAME. Another
// kind, such as a TPM's own key, is one line here.
var masters = map[string]func(name string) (Master, error){
	"credential": credential,
}

// Bare is the source of key files that nothing seals.
const Bare = "none"

// ErrNoMaster: a key file is sealed with a master key that this process can't get.
var ErrNoMaster = errors.New("the master key of the key files is not here")

const (
	// sealedFile begins a key file under a master key; KIND:NAME and a line feed follow, then
	// the sealed keyset.
	sealedFile = "vigie-sealed-key/1 "
	adKeyFile  = "vigie/key-file/1"
	// minSecret is the least that a credential must hold, bytes.
	minSecret = 32
)

// credential reads a secret that systemd gives to a service (a credential, sealed
// by the machine's TPM where it has one), and nobody else.
func credential(name string) (Master, error) {
	dir := os.Getenv("CREDENTIALS_DIRECTORY")
	if dir == "" {
		return nil, fmt.Errorf("%w: systemd gives the credential %s to the service alone", ErrNoMaster, name)
	}
	secret, err := os.ReadFile(filepath.Join(dir, filepath.Base(name)))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNoMaster, err)
	}
	if len(secret) == 0 {
		return nil, fmt.Errorf("%w: the credential %s is empty; as root, 'vigie-run doctor' says why it did not open", ErrNoMaster, name)
	}
	if len(secret) < minSecret {
		return nil, fmt.Errorf("the credential %s has %d bytes; draw %d or more by chance", name, len(secret), minSecret)
	}
	key, err := hkdf.Key(sha256.New, secret, nil, adKeyFile, 32)
	if err != nil {
		return nil, fmt.Errorf("derive the master key: %w", err)
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, fmt.Errorf("use the master key: %w", err)
	}
	aead, err := cipher.NewGCMWithRandomNonce(block)
	if err != nil {
		return nil, fmt.Errorf("use the master key: %w", err)
	}
	return gcm{aead}, nil
}

// gcm is a master key in memory.
type gcm struct{ aead cipher.AEAD }

// Seal implements Master.
func (g gcm) Seal(plain, ad []byte) ([]byte, error) { return g.aead.Seal(nil, nil, plain, ad), nil }

// Open implements Master.
func (g gcm) Open(sealed, ad []byte) ([]byte, error) {
	b, err := g.aead.Open(nil, nil, sealed, ad)
	if err != nil {
		return nil, ErrOpen
	}
	return b, nil
}

// CheckSource says what is wrong with the name of a master key; "" and Bare are none.
func CheckSource(source string) error {
	kind, name, _ := strings.Cut(source, ":")
	if source == "" || source == Bare || masters[kind] != nil && name != "" && name == filepath.Base(name) && len(source) < 200 && !strings.ContainsAny(name, "\n\r") {
		return nil
	}
	return errors.New("use credential:NAME, or none")
}

func master(source string) (Master, error) {
	if err := CheckSource(source); err != nil || source == "" || source == Bare {
		return nil, fmt.Errorf("a key file is sealed with %q, which this release does not know: %w", source, ErrNoMaster)
	}
	kind, name, _ := strings.Cut(source, ":")
	return masters[kind](name)
}

// wrapped splits a key file under a master key; source is Bare for any other.
func wrapped(b []byte) (source string, sealed []byte) {
	rest, ok := bytes.CutPrefix(b, []byte(sealedFile))
	if !ok {
		return Bare, b
	}
	line, sealed, _ := bytes.Cut(rest, []byte("\n"))
	return string(line), sealed
}

// ParseFile reads the content of a key file, bare or not.
func ParseFile(b []byte) (*Key, error) {
	source, b := wrapped(b)
	if source == Bare {
		return Parse(b)
	}
	m, err := master(source)
	if err != nil {
		return nil, err
	}
	if b, err = m.Open(b, []byte(adKeyFile)); err != nil {
		return nil, fmt.Errorf("sealed with %s: %w", source, err)
	}
	return Parse(b)
}

// file gives the content of a key file under a master key, or bare.
func (k *Key) file(source string) ([]byte, error) {
	b, err := k.Marshal()
	if err != nil || source == Bare {
		return b, err
	}
	m, err := master(source)
	if err != nil {
		return nil, err
	}
	if b, err = m.Seal(b, []byte(adKeyFile)); err != nil {
		return nil, fmt.Errorf("seal the key file: %w", err)
	}
	return append([]byte(sealedFile+source+"\n"), b...), nil
}

// Source tells which master key seals a key file: KIND:NAME, or Bare, also for a file that
// is not there.
func Source(path string) (string, error) {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return Bare, nil
	}
	if err != nil {
		return "", fmt.Errorf("read the key file: %w", err)
	}
	source, _ := wrapped(b)
	return source, nil
}

// Protect seals a key file with another master key, or with none, and reports whether it was
// not so before. Both must be at hand.
func Protect(path, source string) (changed bool, err error) {
	was, err := Source(path)
	if err != nil || was == source {
		return false, err
	}
	k, err := Load(path)
	if err != nil {
		return false, err
	}
	return true, k.save(path, source)
}
