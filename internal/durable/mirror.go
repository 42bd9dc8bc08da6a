package durable

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// MirrorSuffix ends the name of a file's second copy. A small file that no other machine can replace has one, so that one damaged
// file loses nothing.
const MirrorSuffix = ".mirror"

// WriteMirror stores the second copy of a file that was just written. If that fails, as on a full disk, it leaves no older copy.
func WriteMirror(path string, data []byte) error {
	if WriteFile(path+MirrorSuffix, data, 0o600) == nil {
		return nil
	}
	return RemoveMirror(path)
}

// RemoveMirror removes the second copy of a file, if there is one. Call it before the file is removed, which would come back otherwise.
func RemoveMirror(path string) error {
	if err := os.Remove(path + MirrorSuffix); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	return SyncDir(filepath.Dir(path))
}

// ReadMirrored gives take the content of a file, or that of its second copy if the file is missing or take refuses it. It then
// tries to make both copies equal. The error wraps fs.ErrNotExist only if neither exists.
func ReadMirrored(path string, take func([]byte) error) (usedMirror bool, _ error) {
	data, err := os.ReadFile(path)
	mirror, errMirror := os.ReadFile(path + MirrorSuffix)
	if err == nil {
		err = take(data)
	}
	if err == nil {
		if !bytes.Equal(data, mirror) {
			_ = WriteMirror(path, data) // The next start tries again.
		}
		return false, nil
	}
	if errMirror != nil {
		return false, err
	}
	if err := take(mirror); err != nil {
		return false, err
	}
	_ = WriteFile(path, mirror, 0o600) // The next start tries again.
	return true, nil
}
