package pki

import (
	"bytes"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"io"
	"net"
	"slices"
	"strings"

	"filippo.io/age"
)

const (
	// codeLetters is the length of a code. Each letter is one of the 32 of RFC 4648, so a code has 140 random bits.
	codeLetters = 28
	codeGroup   = 4
	// codeWorkFactor is scrypt's cost, as a power of two. A code cannot be guessed, so it needs no stretching.
	codeWorkFactor = 10
)

// The ports of a code's address, unless it names one.
const (
	ClusterPort  = "8444"
	PartnersPort = "8445"
)

// ErrUnknownCode tells that the cluster at an address has nothing under a code, or cannot prove that it has made the code.
var ErrUnknownCode = errors.New("the cluster at this address does not know the code")

// Code stands for a join token or an invitation, and is short enough to be read over the telephone. It is the passphrase of an age file
// that holds the long form. The cluster keeps that file, and hands it to whoever asks for its name. Only the code opens it, and only
// somebody who knew the code can have made it, so the new machine may fetch it from a node that it does not trust yet.
type Code string

// NewCode draws a code.
func NewCode() Code { return Code((rand.Text() + rand.Text())[:codeLetters]) }

// Format returns the word that people pass on: the code in groups, "@" and an address, without its port if that is the usual one.
func (c Code) Format(address, usualPort string) string {
	if host, port, err := net.SplitHostPort(address); err == nil && port == usualPort {
		address = host
	}
	groups := slices.Collect(slices.Chunk([]byte(c), codeGroup))
	return string(bytes.Join(groups, []byte("-"))) + "@" + address
}

// IsCode tells the word of Format from the long form of a token or an invitation.
func IsCode(word string) bool { return !strings.HasPrefix(strings.TrimSpace(word), "vigie") }

// ParseCode reads the word of Format, and returns the address with a port. It forgives case, dashes, and digits for letters that look
// like them. Its errors hold nothing of the word.
func ParseCode(word, usualPort string) (code Code, address string, err error) {
	typed, address, _ := strings.Cut(strings.TrimSpace(word), "@")
	letters := strings.NewReplacer("-", "", " ", "", "0", "O", "1", "I", "8", "B").Replace(strings.ToUpper(typed))
	if len(letters) != codeLetters || strings.Trim(letters, "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567") != "" {
		return "", "", errors.New("a code has seven groups of four letters and digits, without a 9")
	}
	if address == "" {
		return "", "", errors.New("the code must be followed by @ and the address of a voter")
	}
	if _, _, err := net.SplitHostPort(address); err != nil {
		address = net.JoinHostPort(strings.Trim(address, "[]"), usualPort)
	}
	return Code(letters), address, nil
}

// Name returns the name under which the cluster keeps the code's file. It is no secret.
func (c Code) Name() []byte { return c.derive("name") }

// Seed returns the seed of the key that a post shows until it has joined.
func (c Code) Seed() []byte { return c.derive("invitation") }

func (c Code) derive(purpose string) []byte {
	key, _ := hkdf.Key(sha256.New, []byte(c), nil, "vigie join code: "+purpose, sha256.Size) // It fails only for a longer key.
	return key
}

// Seal returns the file that holds the long form.
func (c Code) Seal(longForm string) ([]byte, error) {
	recipient, err := age.NewScryptRecipient(string(c))
	if err != nil {
		return nil, err
	}
	recipient.SetWorkFactor(codeWorkFactor)
	file, err := age.EncryptReader(strings.NewReader(longForm), recipient)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(file)
}

// Open returns the long form in a file of Seal, or ErrUnknownCode.
func (c Code) Open(file []byte) (string, error) {
	identity, err := age.NewScryptIdentity(string(c))
	if err != nil {
		return "", err
	}
	identity.SetMaxWorkFactor(codeWorkFactor)
	content, err := age.Decrypt(bytes.NewReader(file), identity)
	if err != nil {
		return "", ErrUnknownCode
	}
	longForm, err := io.ReadAll(content)
	if err != nil {
		return "", ErrUnknownCode
	}
	return string(longForm), nil
}
