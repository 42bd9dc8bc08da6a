package upstream

import (
	"bytes"
	"strings"
	mutex "sync" // a type of this package is called sync
)

// minCut is the least of a broken answer that is kept: what is shorter is soon here again, and
// must not take the place of a long one.
const minCut = 4 << 10

// cut is the beginning of an answer that broke off. A link may never be there for as long as a
// frame takes, so the next round goes on from it. It is safe for concurrent use: a frame is
// fetched ahead.
type cut struct {
	mu         mutex.Mutex
	path, etag string
	buf        *bytes.Buffer
}

// sameAnswer is what of a path names an answer that may be the same bytes again: not the size of
// the newest checkpoint. The partner's node compares the ETag.
func sameAnswer(path string) string {
	before, _, _ := strings.Cut(path, "&size=")
	return before
}

// takeOut gives what is here of an answer, perhaps nothing.
func (c *cut) takeOut(path string) (buf *bytes.Buffer, etag string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.buf == nil || c.path != sameAnswer(path) {
		if strings.HasPrefix(path, "frames/") {
			c.buf = nil // the one that broke off would be next
		}
		return &bytes.Buffer{}, ""
	}
	buf, etag = c.buf, c.etag
	c.buf = nil
	return buf, etag
}

// keep notes what has come of an answer.
func (c *cut) keep(path string, buf *bytes.Buffer, etag string) {
	if etag == "" || buf.Len() < minCut {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.path, c.etag, c.buf = sameAnswer(path), etag, buf
}

// any reports whether a part of an answer is kept.
func (c *cut) any() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.buf != nil
}
