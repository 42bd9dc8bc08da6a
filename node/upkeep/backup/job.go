package backup

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"filippo.io/age"

	"vigie/cluster/store/seal"
	"vigie/internal/durable"
	"vigie/internal/hint"
)

// ErrNotTried means that a backup, which may well be good, could not be verified for lack of disk space.
var ErrNotTried = errors.New("the backup could not be tried")

// IsNoRoom reports whether err comes from a full disk.
func IsNoRoom(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

// Proof describes a backup that a trial restore has proved.
type Proof struct {
	Manifest
	AuditEvents uint64
	Bytes       int64
	// SHA256 is that of the file, in hexadecimal.
	SHA256 string
	// Gaps names the evidence that the node could not give.
	Gaps []string
}

// Job makes or verifies the backup at Path.
type Job struct {
	Path string
	// TempDir holds the trial restore. "" stands for the system's folder of temporary files.
	TempDir string
	// Step, if not nil, is called before each piece of the file is written or read. Its error ends the job.
	Step func() error
	// Tested, if not nil, gets each piece of the file that the trial restore has read.
	Tested io.Writer
}

// Make has write fill PATH.partial, verifies that file, and renames it. For the trial, the file is also encrypted for a key that is
// not kept. Nothing is left after an error.
func (j Job) Make(recipients []age.Recipient, write func(io.Writer, []age.Recipient) error) (proof Proof, err error) {
	trial, err := seal.NewFileKey()
	if err != nil {
		return proof, fmt.Errorf("draw a key: %w", err)
	}
	f, err := os.OpenFile(j.Path+partialSuffix, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return proof, hint.Wrap(fmt.Errorf("make the backup's file: %w", err),
			"The folder must exist and be writable. If a run before was ended, remove the .partial file.")
	}
	err = write(steppedFile{f, j.Step}, append(slices.Clip(recipients), trial.Recipient()))
	if err == nil {
		proof, err = Job{Path: f.Name(), TempDir: j.TempDir, Step: j.Step, Tested: j.Tested}.Verify(trial)
	}
	if err := durable.Commit(f, j.Path, err); err != nil {
		return proof, err
	}
	return proof, durable.SyncDir(filepath.Dir(j.Path))
}

// Verify reads the backup to its end, and restores it into a temporary folder.
func (j Job) Verify(keys ...age.Identity) (proof Proof, err error) {
	f, err := os.Open(j.Path)
	if err != nil {
		return proof, fmt.Errorf("open the backup: %w", err)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	digest := sha256.New()
	a, err := Open(io.TeeReader(steppedFile{f, j.Step}, io.MultiWriter(digest, cmp.Or(j.Tested, io.Discard))), keys...)
	if err == nil {
		proof.AuditEvents, err = Verify(a, j.TempDir)
	}
	if IsNoRoom(err) {
		return proof, fmt.Errorf("%w: %w", ErrNotTried, err)
	} else if err != nil {
		return proof, fmt.Errorf("the backup is NOT good: %w", err)
	}
	proof.Manifest, proof.Gaps, proof.SHA256 = a.Manifest(), a.ListGaps(), hex.EncodeToString(digest.Sum(nil))
	proof.Bytes, err = f.Seek(0, io.SeekEnd)
	return proof, err
}

// steppedFile calls step, which may be nil, before each read or write.
type steppedFile struct {
	file *os.File
	step func() error
}

// Read implements io.Reader.
func (f steppedFile) Read(b []byte) (int, error) { return f.transfer(f.file.Read, b) }

// Write implements io.Writer.
func (f steppedFile) Write(b []byte) (int, error) { return f.transfer(f.file.Write, b) }

func (f steppedFile) transfer(move func([]byte) (int, error), b []byte) (int, error) {
	if f.step != nil {
		if err := f.step(); err != nil {
			return 0, err
		}
	}
	return move(b)
}
