package disk

import (
	"bytes"
	"errors"
	"time"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
)

// frameHeader is how long the header of a frame of raft-wal is, bytes.
const frameHeader = 8

// finishFile completes a change of files that a crash has cut short: the last file is full and
// ends with its index, but raft-wal's notes name no next one. raft-wal opens such a log and
// refuses every entry from then on; the same when only a part of that index was written.
func (l *Log) finishFile(meta types.MetaStore, filer *filer) error {
	st, err := meta.Load(l.dir)
	if err != nil || len(st.Segments) == 0 {
		return err // open says what it was doing
	}
	tail := &st.Segments[len(st.Segments)-1]
	if !tail.SealTime.IsZero() {
		return nil
	}
	w, err := filer.RecoverTail(*tail)
	if err != nil {
		return nil // raft-wal meets the same, and makes a file that is not there yet
	}
	defer w.Close() // nothing was written
	full, index, err := w.Sealed()
	if err != nil || !full {
		return err // as above
	}
	now, end := time.Now(), *tail
	end.SealTime, end.MaxIndex, end.IndexStart = now, w.LastIndex(), index
	if !sameEntries(filer, end, w) {
		if err := l.dropIndex(end); err != nil {
			l.logger.Warn("the torn end of the raft log could not be removed yet", "error", err)
		}
		return nil
	}
	*tail = end
	st.Segments = append(st.Segments, types.SegmentInfo{
		ID: st.NextSegmentID, BaseIndex: end.MaxIndex + 1, MinIndex: end.MaxIndex + 1, SizeLimit: uint32(l.size), Codec: end.Codec, CreateTime: now,
	})
	st.NextSegmentID++
	return meta.CommitState(st) // as above
}

// sameEntries reports whether a file, read by its index, holds the entries that w found in it.
func sameEntries(filer *filer, info types.SegmentInfo, w types.SegmentWriter) bool {
	r, err := filer.Open(info)
	if err != nil || info.MaxIndex < info.MinIndex {
		return false
	}
	defer r.Close() // nothing was written
	for i := info.MinIndex; i <= info.MaxIndex; i++ {
		got, err := r.GetLog(i)
		if err != nil {
			return false
		}
		want, err := w.GetLog(i)
		same := err == nil && bytes.Equal(got.Bs, want.Bs)
		got.Close()
		if err == nil {
			want.Close()
		}
		if !same {
			return false
		}
	}
	return true
}

// dropIndex makes an index that is not whole look like the room behind the entries.
func (l *Log) dropIndex(info types.SegmentInfo) error {
	f, err := files{l.fs, l.m, func(*file) {}}.OpenWriter(l.dir, segment.FileName(info))
	if err != nil {
		return err
	}
	_, err = f.WriteAt(make([]byte, frameHeader), int64(info.IndexStart)-frameHeader)
	return errors.Join(err, f.Sync(), f.Close())
}
