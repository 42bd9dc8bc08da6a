package backup

import (
	"context"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"time"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/node/stop"
	"vigie/watchlist"
)

// ErrEarlierKey means that the audit log from before a restore is there, but its key is not.
var ErrEarlierKey = errors.New("the key of audit-before cannot be read")

// source is what an archive is written from, whether the node runs or not.
type source struct {
	node watchlist.NodeID
	name string
	// current is when the node last knew that its list was current, or zero.
	current    time.Time
	registry   *registry.Store
	readBlob   func(context.Context, watchlist.BlobID) ([]byte, error)
	audit      []audit.File
	copies     []audit.File
	auditKey   *seal.Key
	travellers stop.Exporter
}

// addEarlierLogs adds the audit logs that restores have left in the data folder, and their key. Each lies inside the
// folder of the log that followed it.
func (s *source) addEarlierLogs(opt Options) (added bool, err error) {
	paths := datadir.Layout(opt.Dir)
	for dir, folder := paths.AuditBefore(), earlierLog; ; dir, folder = filepath.Join(dir, earlierLog), path.Join(folder, earlierLog) {
		files, err := audit.ListFiles(dir)
		if err != nil {
			return false, err
		}
		if len(files) == 0 {
			break
		}
		for _, f := range files {
			s.audit = append(s.audit, audit.File{Name: path.Join(folder, f.Name), Read: f.Read})
		}
		added = true
	}
	if !added {
		return false, nil
	}
	nodeFile, _ := cluster.KeyFiles(opt.Dir, opt.NodeKeyFile, opt.ClusterKeyFile)
	earlier, err := seal.Load(seal.AuditBeforeFile(nodeFile))
	if err != nil {
		return false, fmt.Errorf("%w: %w", ErrEarlierKey, err)
	}
	s.auditKey, err = s.auditKey.Merge(earlier)
	return true, err
}
