package audit

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"vigie/watchlist"
)

// Earlier is a log from before a restore.
type Earlier struct {
	// Log is for reading only, and needs no Close. It is nil if Err says why the log does not open.
	Log  *Log
	Err  error
	Node watchlist.NodeID
	// LastTime is when its last event happened, in Unix milliseconds.
	LastTime int64
}

// OpenEarlier opens the log that a restore has left in dir, and those of earlier restores inside it, the newest first. It changes
// no file, and calls loadKey only if there is a log.
func OpenEarlier(dir string, loadKey func() (Sealer, error)) (out []Earlier) {
	for ; ; dir = filepath.Join(dir, filepath.Base(dir)) {
		files, err := os.ReadDir(dir)
		if errors.Is(err, fs.ErrNotExist) || err == nil && len(files) == 0 {
			return out
		} else if err != nil {
			return append(out, Earlier{Err: err})
		}
		var e Earlier
		key, err := loadKey()
		if err == nil {
			e, err = openFinished(dir, key)
		}
		e.Err = err
		out = append(out, e)
	}
}

// openFinished opens a log that nobody writes any more. Like Open, it verifies the last segment and the head.
func openFinished(dir string, key Sealer) (Earlier, error) {
	l := &Log{dir: dir, opt: Options{Sealer: key}, closed: true}
	l.once.Do(func() {}) // Close has nothing to do.
	firsts, err := segments(dir)
	if err != nil {
		return Earlier{}, err
	}
	if l.start, err = readStart(dir, key); err != nil {
		return Earlier{}, err
	}
	h, slot, err := readHead(dir, key)
	if err != nil {
		return Earlier{}, err
	}
	for l.firsts = kept(firsts, l.start); slot >= 0 && len(l.firsts) > 0; l.firsts = l.firsts[:len(l.firsts)-1] {
		first := l.firsts[len(l.firsts)-1]
		res, _, err := verifySegment(dir, first, nil, key, nil)
		if err != nil {
			return Earlier{}, err
		}
		if res.good == 0 || res.end.seq < first && len(l.firsts) > 1 {
			continue // The segment has no event.
		}
		if err := checkHead(res.end, h, first, res.good); err != nil {
			return Earlier{}, err
		}
		l.durable, l.tailOff = res.end, res.good
		return Earlier{Log: l, Node: res.header.Node, LastTime: res.end.time}, nil
	}
	return Earlier{}, &CorruptError{Segment: headName, Reason: "the head or all segments are missing"}
}
