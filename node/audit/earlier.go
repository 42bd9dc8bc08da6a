package audit

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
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

// openFinished opens a log that nobody writes any more.
func openFinished(dir string, key Sealer) (Earlier, error) {
	l, s, err := openForReading(dir, key)
	if err != nil {
		return Earlier{}, err
	}
	if s.badEnd != nil {
		return Earlier{}, s.badEnd
	}
	l.opt.Node = s.head.Node
	for i := len(l.firsts) - 1; i >= 0 && l.opt.Node == ""; i-- { // Heads of earlier releases name no node.
		if file, err := readSegment(dir, l.firsts[i], key); err == nil && file.header != nil {
			l.opt.Node = file.header.Node
		}
	}
	e := Earlier{Log: l, Node: l.opt.Node}
	last, err := l.Read(l.Count(), 1)
	if err != nil {
		return Earlier{}, err
	}
	if len(last) > 0 {
		e.LastTime = last[0].Time
	}
	return e, nil
}

// OpenEarlierLogs opens, for reading, the audit logs that restores have left in a data folder, the newest first.
func OpenEarlierLogs(dir datadir.Layout, nodeKeyFile string) []Earlier {
	return OpenEarlier(dir.AuditBefore(), func() (Sealer, error) { return seal.Load(seal.AuditBeforeFile(nodeKeyFile)) })
}
