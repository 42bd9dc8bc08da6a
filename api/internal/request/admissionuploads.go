package request

import (
	"io"
	"sync"
)

// FreeBytes is how much of each body is not counted, so that a small request is never refused.
const FreeBytes = 64 << 10

// UploadRoom bounds the bytes of the bodies in flight. They count from their arrival to the end of their request, so a slow sender
// holds only what it has sent. It is safe for concurrent use.
type UploadRoom struct {
	size int64

	mu       sync.Mutex // guards the rest
	total    int64
	accounts map[string]int64
}

// NewUploadRoom returns room for size bytes.
func NewUploadRoom(size int64) *UploadRoom {
	return &UploadRoom{size: size, accounts: map[string]int64{}}
}

// Upload is a body whose bytes are counted. One goroutine uses it.
type Upload struct {
	io.ReadCloser
	room    *UploadRoom
	account string
	// read is what has arrived, and held the part of it that is counted.
	read, held           int64
	isTooLong, isRefused bool
}

// Open begins to count a body. If its declared length would not fit now, the first Read fails. The caller must call Release.
func (r *UploadRoom) Open(account string, body io.ReadCloser, declared int64) *Upload {
	r.mu.Lock()
	defer r.mu.Unlock()
	u := &Upload{ReadCloser: body, room: r, account: account}
	u.isTooLong = declared > FreeBytes && !r.hasRoom(u, declared-FreeBytes)
	return u
}

// hasRoom reports whether a body may grow. The caller holds mu.
func (r *UploadRoom) hasRoom(u *Upload, more int64) bool {
	if r.total == u.held {
		return true // A lone body is bounded by its operation's limit.
	}
	// The last quarter is kept for accounts that send one body, or little.
	own := r.accounts[u.account]
	if own == u.held || own+more <= r.size/16 {
		return r.total+more <= r.size
	}
	return r.total+more <= r.size-r.size/4
}

func (r *UploadRoom) take(u *Upload, more int64) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.hasRoom(u, more) {
		return false
	}
	r.total += more
	r.accounts[u.account] += more
	u.held += more
	return true
}

// Read implements io.Reader. It fails with ErrBusy when the room is full.
func (u *Upload) Read(p []byte) (int, error) {
	if u.isTooLong || u.isRefused {
		u.isRefused = true
		return 0, ErrBusy
	}
	n, err := u.ReadCloser.Read(p)
	u.read += int64(n)
	more := u.read - FreeBytes - u.held
	if more > 0 && !u.room.take(u, more) {
		u.isRefused = true
		return 0, ErrBusy
	}
	return n, err
}

// IsRefused reports whether a Read has failed for lack of room.
func (u *Upload) IsRefused() bool { return u.isRefused }

// Release gives the body's room back.
func (u *Upload) Release() {
	r := u.room
	r.mu.Lock()
	defer r.mu.Unlock()
	r.total -= u.held
	r.accounts[u.account] -= u.held
	u.held = 0
	if r.accounts[u.account] == 0 {
		delete(r.accounts, u.account)
	}
}
