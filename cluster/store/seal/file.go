package seal

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"vigie/internal/durable"
	"vigie/internal/wait"
	"vigie/internal/wrap"
)

// maxKeyFile is far more than a keyset of many rotations needs.
const maxKeyFile = 64 << 10

// ErrPermissions: a key file that others may read or change.
var ErrPermissions = errors.New("key file is open to others; run chmod 600 on it")

// Load reads a key file. A file that others may read, or that its group may
// write, gives ErrPermissions.
func Load(path string) (*Key, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("open key file: %w", err)
	}
	defer func() { _ = f.Close() }()
	st, err := f.Stat()
	if err != nil {
		return nil, fmt.Errorf("open key file: %w", err)
	}
	if !st.Mode().IsRegular() || st.Size() > maxKeyFile {
		return nil, fmt.Errorf("%s is not a key file", path)
	}
	if st.Mode().Perm()&0o027 != 0 {
		return nil, fmt.Errorf("%s has mode %04o: %w", path, st.Mode().Perm(), ErrPermissions)
	}
	b := make([]byte, st.Size())
	if _, err := f.ReadAt(b, 0); err != nil {
		return nil, fmt.Errorf("read key file: %w", err)
	}
	k, err := ParseFile(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return k, nil
}

// Save writes the key to path with mode 0600: to a temporary file beside it,
// synced, renamed, and the folder synced, so that after a crash the file is the
// old or the new one and never in between. An existing file is replaced; if a master key
// sealed it, it seals the new one.
func (k *Key) Save(path string) error {
	source, err := Source(path)
	if err != nil {
		return err
	}
	return k.save(path, source)
}

// EnvMaster is the environment variable that names the master key of new key files, as KIND:NAME.
const EnvMaster = "VIGIE_MASTER_KEY"

// Create writes the key file of a new node, as Save does. The master key that EnvMaster names seals it, so that the disk
// never holds the key bare. Without that variable the file is bare.
func (k *Key) Create(path string) error {
	return k.save(path, cmp.Or(os.Getenv(EnvMaster), Bare))
}

// CheckCreate fails if Create would, because the master key that EnvMaster names is not at hand.
func CheckCreate() error {
	if source := cmp.Or(os.Getenv(EnvMaster), Bare); source != Bare {
		if _, err := master(source); err != nil {
			return fmt.Errorf("$%s: %w", EnvMaster, err)
		}
	}
	return nil
}

func (k *Key) save(path, source string) error {
	b, err := k.file(source)
	if err != nil {
		return err
	}
	return wrap.Error(durable.WriteFile(path, b, 0o600), "save key")
}

// Tidy removes what a Save to path left beside it that was cut short: a key in clear that
// nobody knows of. Nothing may save to path meanwhile.
func Tidy(path string) error {
	dir, prefix := filepath.Dir(path), "."+filepath.Base(path)+"."
	list, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrPermission) {
		return nil // who may not look there has saved nothing there
	}
	if err != nil {
		return fmt.Errorf("look for unfinished keys: %w", err)
	}
	for _, e := range list {
		drawn, ours := strings.CutPrefix(e.Name(), prefix)
		if _, err := strconv.ParseUint(drawn, 10, 64); !ours || err != nil { // as durable.Write names it
			continue
		}
		if err := removeIfThere(filepath.Join(dir, e.Name())); err != nil {
			return fmt.Errorf("remove an unfinished key: %w", err)
		}
	}
	return nil
}

func removeIfThere(path string) error {
	return wait.Ignore(os.Remove(path), fs.ErrNotExist)
}
