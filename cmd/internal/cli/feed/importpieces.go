package feed

import (
	"bytes"
	"errors"
	"io"
	"math"

	"vigie/internal/hint"
	"vigie/watchlist/feed"
)

// maxRequestBytes is how much of a courier's file goes into one request, unless a single part is longer.
const maxRequestBytes = 4 << 20

// courierFile is a file that was found whole. Only those of its parts are read again that the node needs.
type courierFile struct {
	content io.ReaderAt
	// country is the one whose feed the file holds, and size is the bytes of all parts.
	country string
	size    int64
	parts   []filePart
	// heldLeaves is how many leaves the node has. It needs none of their hashes.
	heldLeaves uint64
}

// filePart says where a part lies in its file. bucket is nil unless the part is a bucket's box.
type filePart struct {
	kind   feed.PartType
	offset int64
	length int
	bucket *feed.BoxHead
}

// scanFeed reads a whole file, so that damage is found before anything is sent.
func scanFeed(content io.ReaderAt) (*courierFile, error) {
	in := io.NewSectionReader(content, 0, math.MaxInt64)
	r, err := feed.NewContainerReader(in)
	if err != nil {
		return nil, hint.Wrap(errors.New("this is no file of 'vigie partner export'"), "Ask the partner for another copy.")
	}
	file := &courierFile{content: content}
	for {
		t, b, err := r.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, hint.Wrap(errors.New("the file is damaged or not whole"), "Copy it again, or ask the partner for another one.")
		}
		end, _ := in.Seek(0, io.SeekCurrent) // A section only tells its offset.
		part := filePart{kind: t, offset: end - int64(len(b)), length: len(b)}
		if head, ok := feed.ReadBoxHead(b); ok && t == feed.PartBucket {
			part.bucket = &head
		} else if t == feed.PartCheckpoint {
			id, _ := feed.CheckpointHead(b)
			file.country = string(id.Origin())
		}
		file.parts, file.size = append(file.parts, part), file.size+int64(len(b))
	}
	if file.country == "" {
		return nil, errors.New("the file does not say whose list it holds")
	}
	return file, nil
}

// readPart returns a part as it is sent.
func (f *courierFile) readPart(part filePart) ([]byte, error) {
	b := make([]byte, part.length)
	if _, err := f.content.ReadAt(b, part.offset); err != nil {
		return nil, err
	}
	if hashes, ok := feed.ParseLeafHashes(b); ok && part.kind == feed.PartConsistency {
		return hashes.SkipTo(f.heldLeaves).Encode(), nil
	}
	return b, nil
}

// isAboutOwnFeed reports whether a part concerns the importing country's own feed.
func isAboutOwnFeed(t feed.PartType) bool { return t == feed.PartVerified || t == feed.PartHeld }

// splitFeed cuts a courier's file into containers of about maxRequestBytes. Each container repeats the table for its
// buckets and the key for its backfill parts, and a frame stays with its proof. The table goes ahead of all buckets, and send
// answers which of them are wanted. advance is told the length of each part.
func splitFeed(file *courierFile, advance func(bytes int), send func(piece []byte) (feed.BucketSet, error)) error {
	var (
		buf        bytes.Buffer
		w          *feed.ContainerWriter
		table, key []byte
		keyed      bool // the open piece has the key
		wanted     feed.BucketSet
	)
	begin := func(t feed.PartType) (err error) {
		buf.Reset()
		keyed = isAboutOwnFeed(t)
		if w, err = feed.NewContainerWriter(&buf); err == nil && t == feed.PartBucket {
			err = w.Add(feed.PartTable, table)
		} else if err == nil && keyed {
			err = w.Add(feed.PartKey, key)
		}
		return err
	}
	end := func() (err error) {
		if err := w.Close(); err != nil {
			return err
		}
		w = nil
		wanted, err = send(bytes.Clone(buf.Bytes()))
		return err
	}
	for _, part := range file.parts {
		if advance(part.length); part.bucket != nil && wanted.Skips(*part.bucket) {
			continue
		}
		t := part.kind
		b, err := file.readPart(part)
		if err != nil {
			return err
		}
		switch t {
		case feed.PartTable:
			table = b
		case feed.PartKey:
			key = b
		}
		full := t != feed.PartFrameProof && t >= feed.PartFrame && buf.Len()+len(b) > maxRequestBytes
		if w != nil && (full || isAboutOwnFeed(t) && !keyed) {
			if err := end(); err != nil {
				return err
			}
		}
		if w == nil {
			if err := begin(t); err != nil {
				return err
			}
		}
		if err := w.Add(t, b); err != nil {
			return err
		}
		keyed = keyed || t == feed.PartKey
		if t == feed.PartTable {
			if err := end(); err != nil {
				return err
			}
		}
	}
	if w == nil {
		return nil
	}
	return end()
}
