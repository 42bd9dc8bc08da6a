package datadir

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"vigie/cluster/store/seal"
	"vigie/internal/durable"
)

// ErrNotEmpty means that a new node was to be built in a folder that holds other data.
var ErrNotEmpty = errors.New("the data folder is not empty")

const (
	buildPrefix = ".building-"
	// movingFile, in a build's folder, lists the key files that the build is about to write. If the build is interrupted,
	// the next build finds and removes these keys.
	movingFile = "moving.json"
)

// Build creates a node in dir. It lets fill write into a temporary folder, saves id and its keys, and then moves the
// parts into place, the identity last. No key file may exist yet. After an error nothing is left, not even the keys.
func Build(dir Layout, nodeKeyFile, clusterKeyFile string, id *Identity, fill func(tmp Layout) error) (err error) {
	if err := os.MkdirAll(string(dir), 0o700); err != nil {
		return fmt.Errorf("making the data folder: %w", err)
	}
	release, err := Lock(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, release()) }()
	if err := undoBuilds(dir); err != nil {
		return err
	}
	if err := clearBuilds(dir); err != nil {
		return err
	}
	if err := CheckUnused(nodeKeyFile, clusterKeyFile); err != nil { // before fill, which may use up a join token
		return err
	}
	if err := seal.CheckCreate(); err != nil {
		return err
	}
	tmpName, err := os.MkdirTemp(string(dir), buildPrefix)
	if err != nil {
		return fmt.Errorf("making a temporary folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(tmpName)) }()
	tmp := Layout(tmpName)
	if err := fill(tmp); err != nil {
		return err
	}
	if err := id.save(tmp); err != nil {
		return err
	}
	keys := id.keyFiles(nodeKeyFile, clusterKeyFile)
	note, err := movingNote(keys)
	if err != nil {
		return fmt.Errorf("noting what is built: %w", err)
	}
	if err := durable.WriteFile(filepath.Join(tmpName, movingFile), note, 0o600); err != nil {
		return err
	}
	undo, err := saveKeys(keys)
	if err != nil {
		return err
	}
	moved, err := moveParts(tmp, dir)
	if err != nil {
		for _, path := range append(moved, undo...) {
			err = errors.Join(err, os.RemoveAll(path))
		}
	}
	return err
}

// movingNote returns the content of movingFile.
func movingNote(keys map[string]*seal.Key) ([]byte, error) {
	names := map[string]string{}
	for path, key := range keys {
		names[path] = key.Name()
	}
	return json.Marshal(names)
}

// undoBuilds removes the keys and parts of builds that were interrupted while moving into place. Such a build still
// has the identity in its temporary folder, because the identity moves last.
func undoBuilds(dir Layout) error {
	notes, err := filepath.Glob(filepath.Join(string(dir), buildPrefix+"*", movingFile))
	if err != nil {
		return fmt.Errorf("looking for interrupted builds: %w", err)
	}
	for _, path := range notes {
		_, built := os.Lstat(Layout(filepath.Dir(path)).Identity())
		if _, moved := os.Lstat(dir.Identity()); built != nil || !errors.Is(moved, fs.ErrNotExist) {
			continue
		}
		if err := undoBuild(dir, path); err != nil {
			return fmt.Errorf("removing an interrupted build: %w", err)
		}
	}
	return nil
}

func undoBuild(dir Layout, note string) error {
	b, err := os.ReadFile(note)
	if err != nil {
		return err
	}
	var keys map[string]string
	if err := json.Unmarshal(b, &keys); err != nil {
		return err
	}
	for path, name := range keys {
		// Another key may have been put there since.
		if k, err := seal.Load(path); err == nil && k.Name() == name {
			if err := os.Remove(path); err != nil {
				return err
			}
		}
	}
	for _, part := range parts(dir) {
		if err := os.RemoveAll(part); err != nil {
			return err
		}
	}
	return nil
}

// parts lists what a build moves into place. The identity comes last, because it makes the folder a node.
func parts(dir Layout) []string {
	return []string{
		dir.Raft(), dir.Registry(), dir.Blobs(), dir.Audit(), dir.AuditBefore(), dir.AuditCopies(), dir.Referrals(), dir.Identity(),
	}
}

// Vacant checks that Build would accept the folder and the key files. The folder may be missing, or hold the lock,
// other keys and the remains of an interrupted build; anything else gives ErrNotEmpty. An existing key file gives
// os.ErrExist.
func Vacant(dir string, keyFiles ...string) error {
	if _, err := listBuilds(Layout(dir)); err != nil {
		return err
	}
	return CheckUnused(keyFiles...)
}

// CheckUnused returns os.ErrExist if a key file exists. Such a key may be the only way to open data that still exists.
func CheckUnused(keyFiles ...string) error {
	for _, path := range keyFiles {
		if _, err := os.Lstat(path); err == nil {
			return fmt.Errorf("key file %s: %w", path, os.ErrExist)
		}
	}
	return nil
}

// clearBuilds removes the folders of interrupted builds. It returns ErrNotEmpty if dir holds other data.
func clearBuilds(dir Layout) error {
	old, err := listBuilds(dir)
	for _, path := range old {
		if err := os.RemoveAll(path); err != nil {
			return fmt.Errorf("removing an interrupted build: %w", err)
		}
	}
	return err
}

// listBuilds lists the folders of interrupted builds. It returns ErrNotEmpty if dir holds other data.
func listBuilds(dir Layout) (out []string, err error) {
	list, err := os.ReadDir(string(dir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("reading the data folder: %w", err)
	}
	for _, e := range list {
		path := filepath.Join(string(dir), e.Name())
		switch {
		case path == dir.LockFile() || path == dir.Keys() || e.Name() == "lost+found":
		case strings.HasPrefix(e.Name(), buildPrefix):
			out = append(out, path)
		default:
			return out, fmt.Errorf("%s holds %s: %w", dir, e.Name(), ErrNotEmpty)
		}
	}
	return out, nil
}

// saveKeys writes the key files and returns their paths, so that a later failure can remove them. It never replaces a key.
func saveKeys(keys map[string]*seal.Key) (made []string, err error) {
	for path, key := range keys {
		if err = CheckUnused(path); err != nil {
			break
		}
		if err = os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			break
		}
		if err = key.Create(path); err != nil {
			break
		}
		made = append(made, path)
	}
	if err != nil {
		err = fmt.Errorf("saving the keys: %w", err)
		for _, path := range made {
			err = errors.Join(err, os.Remove(path))
		}
		return nil, err
	}
	return made, nil
}

// moveParts renames what was built into place.
func moveParts(from, to Layout) (moved []string, err error) {
	places := parts(to)
	for i, part := range parts(from) {
		if _, err := os.Lstat(part); errors.Is(err, os.ErrNotExist) {
			continue
		}
		if err := os.Rename(part, places[i]); err != nil {
			return moved, fmt.Errorf("moving the new node into place: %w", err)
		}
		moved = append(moved, places[i])
	}
	return moved, durable.SyncDir(string(to))
}
