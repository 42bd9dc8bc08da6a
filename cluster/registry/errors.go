package registry

import (
	"errors"
	"fmt"

	"vigie/watchlist"
)

var (
	// ErrCorrupt: a stored value does not open or decode, or the records do not
	// add up to the stored state hash. The error names the bucket, never the
	// content.
	ErrCorrupt = errors.New("registry is damaged or was written with another key")
	// ErrFormat: the file was written by a newer release; this one must not touch
	// it.
	ErrFormat = errors.New("registry has a newer format than this release reads")
	// ErrApplied: Update was called with an index that is already applied.
	ErrApplied = errors.New("raft index is already applied")
	// ErrClosed: the store is closed.
	ErrClosed = errors.New("registry is closed")
)

func notFound(b bucket) error { return missing{b.name} }

// missing says that a bucket lacks a record. Each new entry is looked for first, so that
// this is made often and its text never.
type missing struct{ bucket string }

// Error implements error.
func (m missing) Error() string {
	return "registry bucket " + m.bucket + ": " + watchlist.ErrNotFound.Error()
}

// Unwrap gives the kind of error.
func (missing) Unwrap() error { return watchlist.ErrNotFound }

func corrupt(b bucket, cause error) error {
	return fmt.Errorf("registry bucket %s: %w: %w", b.name, ErrCorrupt, cause)
}

// ErrBadKey means that a record's key is empty or too long to be stored. That depends on the key alone, so all nodes find the same.
var ErrBadKey = errors.New("the record's key is empty or too long")
