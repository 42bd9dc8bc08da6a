package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	agefile "filippo.io/age"

	"vigie/cluster/store/seal"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/watchlist/sheet"
)

// WriteSecret atomically writes a file of mode 0600, and creates its folder if need be.
func WriteSecret(path string, b []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return durable.WriteFile(path, b, 0o600)
}

// SaveBody atomically writes body to a file of mode 0600, closes body, and returns the number of bytes.
func SaveBody(path string, body io.ReadCloser) (n int64, err error) {
	err = durable.Write(path, 0o600, func(w io.Writer) (err error) {
		n, err = io.Copy(w, body)
		return err
	})
	return n, errors.Join(err, body.Close())
}

// ParseRecipients parses the public age keys that were given to a flag.
func ParseRecipients(flag string, texts []string) (out []agefile.Recipient, err error) {
	for _, text := range texts {
		r, err := seal.ParseRecipient(strings.TrimSpace(text))
		if err != nil {
			return nil, hint.Wrap(Usagef("--%s: %v", flag, err), "A public key begins with age1; 'vigie backup key' makes one.")
		}
		out = append(out, r)
	}
	return out, nil
}

// ReadIdentities reads a file of private age keys.
func ReadIdentities(path string) (keys []agefile.Identity, err error) {
	if path == "" {
		return nil, Usagef("--identity is required: the file of the private key")
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("open the private key: %w", err)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if keys, err = agefile.ParseIdentities(f); err != nil {
		// The cause may quote the line, which is a secret.
		return nil, fmt.Errorf("%s holds no private age key", path)
	}
	return keys, nil
}

// ReadText reads a text file, or up to 8 MiB of standard input for "-". ReadText refuses text in an unknown encoding,
// because decoding it as JSON would silently lose letters.
func (env *Env) ReadText(path string) (b []byte, err error) {
	if path == "-" {
		b, err = io.ReadAll(io.LimitReader(env.In, 8<<20))
	} else {
		b, err = os.ReadFile(path)
	}
	if err != nil {
		return nil, err
	}
	if b, err = sheet.Text(b); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return b, nil
}
