package disk

import (
	"errors"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
)

// filer makes and opens raft-wal's segments, and has their writers close a file properly.
type filer struct {
	*segment.Filer
	last *file // the newest that is written
}

func (l *Log) newFiler() *filer {
	f := &filer{}
	f.Filer = segment.NewFiler(l.dir, files{l.fs, l.m, func(x *file) { f.last = x }})
	return f
}

// Create implements types.SegmentFiler.
func (f *filer) Create(info types.SegmentInfo) (types.SegmentWriter, error) {
	w, err := f.Filer.Create(info)
	if err != nil {
		return nil, err // raft-wal says what it was doing
	}
	return &writer{SegmentWriter: w, file: f.last}, nil
}

// RecoverTail implements types.SegmentFiler.
func (f *filer) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	w, err := f.Filer.RecoverTail(info)
	if err != nil {
		return nil, err // raft-wal looks for os.ErrNotExist
	}
	return &writer{SegmentWriter: w, file: f.last}, nil
}

// writer is that of one segment. raft-wal closes a file with an index when the end of the log
// is dropped; if that write fails, it takes the index for written at the next try. So it is
// written again here first.
type writer struct {
	types.SegmentWriter
	file   *file
	failed bool
}

// ForceSeal implements types.SegmentWriter.
func (w *writer) ForceSeal() (index uint64, err error) {
	if w.failed {
		if err := w.file.redo(); err != nil {
			return 0, err
		}
	}
	index, err = w.SegmentWriter.ForceSeal()
	w.failed = err != nil
	return index, err // as above
}

// batch is what one write was to bring to the disk.
type batch struct {
	data []byte
	off  int64
}

// redo repeats the last write if that, or the sync after it, failed.
func (f *file) redo() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	lost := f.lost
	if lost == nil {
		return errors.New("a failed write to the raft log can't be repeated: start the node anew")
	}
	_, err := f.write(lost.data, lost.off)
	if err == nil {
		err = f.sync()
	}
	if err != nil {
		f.lost = lost
	}
	return err
}
