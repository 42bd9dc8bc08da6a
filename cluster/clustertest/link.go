package clustertest

import (
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// Link passes TCP connections on to a target. Upward is towards the target. It is safe for concurrent use.
type Link struct {
	listener net.Listener
	running  sync.WaitGroup
	upward   byteCounter
	open     atomic.Int32

	mu               sync.Mutex
	target           string
	conns            map[net.Conn]bool
	downward, breaks int
	// rate is the limit in bytes per second, or 0. The link is busy with earlier bytes until freeAt.
	rate   int
	freeAt time.Time
	// breaksLeft breaks are to come, breakEvery bytes apart. The next is due when downward reaches breakAt.
	breaksLeft, breakEvery, breakAt int
	// cutAt is the count of downward bytes at which the link is cut, or 0. With isLast it is cut once the next connection has begun.
	cutAt  int
	isLast bool
}

type byteCounter struct{ atomic.Int64 }

func (c *byteCounter) Write(b []byte) (int, error) {
	c.Add(int64(len(b)))
	return len(b), nil
}

// NewLink returns a link at a free address. It leads nowhere yet, and closes with the test.
func NewLink(t testing.TB) *Link {
	t.Helper()
	addrs, release, err := Reserve(1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(release)
	return NewLinkAt(t, addrs[0])
}

// NewLinkAt returns a link at an address, such as that of a closed link.
func NewLinkAt(t testing.TB, addr string) *Link {
	t.Helper()
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	l := &Link{listener: listener, conns: map[net.Conn]bool{}}
	l.running.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			l.running.Go(func() { l.relayConnection(conn) })
		}
	})
	t.Cleanup(l.Close)
	return l
}

// Close ends the link: nobody can connect any more.
func (l *Link) Close() {
	l.listener.Close()
	l.LeadTo("")
	l.running.Wait()
}

// Addr is the address that clients call.
func (l *Link) Addr() string { return l.listener.Addr().String() }

// LeadTo breaks all connections, and passes new ones to a target. With "" it closes them at once.
func (l *Link) LeadTo(target string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.target = target
	l.cutAt = 0
	l.closeConnections()
}

// Break breaks all connections, and lets new ones pass.
func (l *Link) Break() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closeConnections()
}

// Slow limits the downward rate in bytes per second, and breaks the link so many times, whenever so many bytes have passed.
func (l *Link) Slow(rate, breaks, every int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.rate = rate
	l.breaksLeft, l.breakEvery, l.breakAt = breaks, every, l.downward+every
}

// LeadOnceTo passes one connection to a target, and closes all later ones at once.
func (l *Link) LeadOnceTo(target string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.target = target
	l.isLast = true
}

// LeadAwhileTo passes connections to a target, and cuts the link before so many more bytes have come from it.
func (l *Link) LeadAwhileTo(target string, bytes int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.target = target
	l.cutAt = l.downward + bytes
}

// IsCut reports whether the link leads nowhere.
func (l *Link) IsCut() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.target == ""
}

// CountUpward returns the bytes that went to the target.
func (l *Link) CountUpward() int64 { return l.upward.Load() }

// CountOpen returns the number of connections that are being passed on.
func (l *Link) CountOpen() int { return int(l.open.Load()) }

// CountDownward returns the bytes that came from the target.
func (l *Link) CountDownward() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.downward
}

// CountBreaks returns how many of Slow's breaks have happened.
func (l *Link) CountBreaks() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.breaks
}

// closeConnections needs mu.
func (l *Link) closeConnections() {
	for conn := range l.conns {
		conn.Close()
	}
	clear(l.conns)
}

func (l *Link) relayConnection(near net.Conn) {
	l.open.Add(1)
	defer l.open.Add(-1)
	defer near.Close()
	// The connection is known before the dial, so that a cut during the dial closes it too.
	l.mu.Lock()
	target := l.target
	if l.isLast {
		l.target, l.isLast = "", false
	}
	l.conns[near] = true
	l.mu.Unlock()
	far, err := net.Dial("tcp", target)
	if err != nil {
		return
	}
	defer far.Close()
	l.mu.Lock()
	l.conns[far] = true
	l.mu.Unlock()
	l.running.Go(func() {
		_, _ = io.Copy(far, io.TeeReader(near, &l.upward))
		far.Close()
	})
	buffer := make([]byte, 4096)
	for {
		n, err := far.Read(buffer)
		if err != nil {
			return
		}
		delay, isBroken := l.admitBytes(n)
		if isBroken {
			return
		}
		time.Sleep(delay)
		if _, err := near.Write(buffer[:n]); err != nil {
			return
		}
	}
}

// admitBytes counts n downward bytes. It returns how long they must wait, or breaks the link if that is due.
func (l *Link) admitBytes(n int) (delay time.Duration, isBroken bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.downward += n
	if l.cutAt > 0 && l.downward >= l.cutAt {
		l.target = ""
		l.closeConnections()
		return 0, true
	}
	if l.breaksLeft > 0 && l.downward >= l.breakAt {
		l.breaksLeft--
		l.breaks++
		l.breakAt = l.downward + l.breakEvery
		l.closeConnections()
		return 0, true
	}
	if l.rate == 0 {
		return 0, false
	}
	delay = max(time.Until(l.freeAt), 0) + time.Duration(n)*time.Second/time.Duration(l.rate)
	l.freeAt = time.Now().Add(delay)
	return delay, false
}
