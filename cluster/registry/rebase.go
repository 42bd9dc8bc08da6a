package registry

import (
	"bytes"
	"fmt"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// Rebase turns a record of one cluster into that of a new cluster which takes its
// state over: the setup becomes the new one, and members, join tokens and sessions
// stay behind. The feeds to partners open another epoch, since the partners may hold
// leaves that this state has not. now is the time of the restore, Unix milliseconds, the
// same for all records. keep is false for what stays behind.
func Rebase(r Record, setup command.ClusterSetup, now int64) (out Record, keep bool, err error) {
	switch r.Bucket {
	case Members.name, Tokens.name, Sessions.name:
		return Record{}, false, nil
	case bucketCluster.name:
		if bytes.Equal(r.Key, Cluster.key) {
			if r.Value, err = command.Marshal(setup); err != nil {
				return Record{}, false, fmt.Errorf("registry: new setup: %w", err)
			}
		}
	case bucketBorder.name:
		r.Value, err = again(r.Value, func(b *watchlist.Border) error { b.Epoch = feed.NextEpoch(b.Epoch, now); return nil })
	case Feeds.name:
		r.Value, err = again(r.Value, func(f *Feed) error {
			if f.KeepsFork() {
				f.Epoch = feed.NextEpoch(f.Epoch, now)
				f.Lost.Size, f.Lost.At = 0, 0 // The recipient may have been served since the backup.
				return nil
			}
			f.Lost = &FeedLoss{Policy: f.Policy}
			return f.OpenEpoch(feed.NextEpoch(f.Epoch, now))
		})
	}
	if err != nil {
		return Record{}, false, fmt.Errorf("registry bucket %s: %w", r.Bucket, err)
	}
	return r, true, nil
}

// again decodes a value, changes it and encodes it.
func again[T any](value []byte, change func(*T) error) ([]byte, error) {
	var x T
	if err := command.Unmarshal(value, &x); err != nil {
		return nil, err
	}
	if err := change(&x); err != nil {
		return nil, err
	}
	return command.Marshal(x)
}

// OpenEpoch opens a later epoch, which keeps all leaves that are here.
func (f *Feed) OpenEpoch(epoch uint64) error {
	root, err := feed.FrontierRoot(f.Size, f.Frontier)
	if err != nil {
		return err
	}
	f.Fork = &feed.Fork{Epoch: f.Epoch, Size: f.Size, Root: root}
	f.Epoch = epoch
	return nil
}

// Roll gathers the members, the feature level and the stamped time of a cluster from its records.
type Roll struct {
	Members []watchlist.Member
	Reader  uint16
	Clock   int64
}

// Note looks at one record.
func (c *Roll) Note(r Record) (err error) {
	switch {
	case r.Bucket == Members.name:
		var m watchlist.Member
		m, err = decodeAs[watchlist.Member](Members.bucket, r)
		c.Members = append(c.Members, m)
	case r.Bucket == bucketCluster.name && bytes.Equal(r.Key, Level.key):
		c.Reader, err = decodeAs[uint16](bucketCluster, r)
	case r.Bucket == bucketCluster.name && bytes.Equal(r.Key, keyClock):
		c.Clock, err = decodeClock(r)
	}
	return err
}
