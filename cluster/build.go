package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"vigie/cluster/seal"
	"vigie/internal/durable"
)

// ErrNotEmpty: Init and Join only write into a missing or empty data folder.
var ErrNotEmpty = errors.New("the data folder is not empty")

const (
	buildPrefix = ".building-"
	// movingFile names, in the folder of a build, the keys that it is about to save: what it
	// leaves elsewhere when it is cut short from then on is known by that.
	movingFile = "moving.json"
)

// build lets make fill a temporary data folder and then moves its parts to dir,
// the identity last. On an error nothing is left, the keys included. None of the key
// files may exist yet.
func build(dir layout, nodeKeyFile, clusterKeyFile string, id *identity, fill func(tmp layout) error) (err error) {
	if err := os.MkdirAll(string(dir), 0o700); err != nil {
		return fmt.Errorf("making the data folder: %w", err)
	}
	release, err := lockDir(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, release()) }()
	if err := undoBuilds(dir); err != nil {
		return err
	}
	if err := checkEmpty(dir); err != nil {
		return err
	}
	if err := unused(nodeKeyFile, clusterKeyFile); err != nil { // now: a join token works once
		return err
	}
	tmpName, err := os.MkdirTemp(string(dir), buildPrefix)
	if err != nil {
		return fmt.Errorf("making a temporary folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(tmpName)) }()
	tmp := layout(tmpName)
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

// movingNote is the content of movingFile.
func movingNote(keys map[string]*seal.Key) ([]byte, error) {
	names := map[string]string{}
	for path, key := range keys {
		names[path] = key.Name()
	}
	return json.Marshal(names)
}

// undoBuilds removes the keys and parts of builds that were cut short while these were moved
// into place: the identity, which goes last, is still where it was built.
func undoBuilds(dir layout) error {
	notes, err := filepath.Glob(filepath.Join(string(dir), buildPrefix+"*", movingFile))
	if err != nil {
		return fmt.Errorf("looking for interrupted builds: %w", err)
	}
	for _, path := range notes {
		_, built := os.Lstat(layout(filepath.Dir(path)).identity())
		if _, moved := os.Lstat(dir.identity()); built != nil || !errors.Is(moved, fs.ErrNotExist) {
			continue
		}
		if err := undoBuild(dir, path); err != nil {
			return fmt.Errorf("removing an interrupted build: %w", err)
		}
	}
	return nil
}

func undoBuild(dir layout, note string) error {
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

// parts are what a build moves into place, the identity last, since it is what makes the
// folder a node.
func parts(dir layout) []string {
	return []string{dir.raft(), dir.registry(), dir.blobs(), dir.audit(), dir.auditBefore(), dir.identity()}
}

// Vacant refuses what Init and Join would not take: with ErrNotEmpty, a data folder that holds
// anything but the lock, other keys, and what an interrupted build left; with os.ErrExist, a key
// file that is there. The folder need not exist.
func Vacant(dir string, keyFiles ...string) error {
	if _, err := builds(layout(dir)); err != nil {
		return err
	}
	return unused(keyFiles...)
}

// unused refuses a key file that is there: it may be the only one for data that still exists.
func unused(keyFiles ...string) error {
	for _, path := range keyFiles {
		if _, err := os.Lstat(path); err == nil {
			return fmt.Errorf("key file %s: %w", path, os.ErrExist)
		}
	}
	return nil
}

// checkEmpty is Vacant, and removes what interrupted builds left.
func checkEmpty(dir layout) error {
	old, err := builds(dir)
	for _, path := range old {
		if err := os.RemoveAll(path); err != nil {
			return fmt.Errorf("removing an interrupted build: %w", err)
		}
	}
	return err
}

// builds lists what interrupted builds left in a folder, and refuses one that holds more.
func builds(dir layout) (out []string, err error) {
	list, err := os.ReadDir(string(dir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("reading the data folder: %w", err)
	}
	for _, e := range list {
		path := filepath.Join(string(dir), e.Name())
		switch {
		case path == dir.lock() || path == dir.keys() || e.Name() == "lost+found":
		case strings.HasPrefix(e.Name(), buildPrefix):
			out = append(out, path)
		default:
			return out, fmt.Errorf("%s holds %s: %w", dir, e.Name(), ErrNotEmpty)
		}
	}
	return out, nil
}

// saveKeys writes the key files and returns them, for removal if a later step
// fails. An existing key is never replaced.
func saveKeys(keys map[string]*seal.Key) (made []string, err error) {
	for path, key := range keys {
		if err = unused(path); err != nil {
			break
		}
		if err = os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			break
		}
		if err = key.Save(path); err != nil {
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
func moveParts(from, to layout) (moved []string, err error) {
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
