package registry

import (
	"os"

	"golang.org/x/sys/unix"
)

const (
	// readAheadMost is how much of a registry is read ahead: more might push out of memory
	// what was read before anybody looks at it.
	readAheadMost = 1 << 30
	// readAheadStep is what the kernel reads of one request at least.
	readAheadStep = 128 << 10
)

// readAhead has the kernel read a file that somebody waits to have read whole. bbolt maps it
// for access here and there, so that it would come from the disk page by page. Whatever goes
// wrong costs time only.
func (s *Store) readAhead() {
	f, err := os.Open(s.path)
	if err != nil {
		return
	}
	defer func() { _ = f.Close() }() // it was only read
	st, err := f.Stat()
	if err != nil {
		return
	}
	for at := int64(0); at < min(st.Size(), readAheadMost) && !s.isClosed(); at += readAheadStep {
		if err := unix.Fadvise(int(f.Fd()), at, readAheadStep, unix.FADV_WILLNEED); err != nil {
			return
		}
	}
}

// unmapPages lets go of the pages of a shared mapping. They come back unchanged at the next access, and a failure costs memory only.
func unmapPages(start, size uintptr) {
	_, _, _ = unix.Syscall(unix.SYS_MADVISE, start, size, unix.MADV_DONTNEED)
}
