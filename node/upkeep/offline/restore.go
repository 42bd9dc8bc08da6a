package offline

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"vigie/cluster"
	"vigie/cluster/clock"
	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/internal/durable"
	"vigie/internal/wait"
	"vigie/node/audit/evidence"
	"vigie/node/stop"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// RestoreSource gives the content of a backup, in this order.
type RestoreSource interface {
	// Records hands over every record and then gives the state that they add up to.
	Records(add func(registry.Record) error) (registry.State, error)
	// Rest hands over the blobs, and the files of the audit log with the key that
	// opens them (AuditKeyName). Files of the logs of earlier restores have a folder in their name.
	Rest(blob func(plain []byte) error, auditFile func(name string, b []byte) error) error
	// OnTraveller has Rest also hand over the travellers of hits.
	OnTraveller(take func(encoded []byte) error)
}

// AuditKeyName names the key among the files of an audit log that was backed up.
const AuditKeyName = "node.key"

// RestoreConfig says where a backup becomes a new cluster.
type RestoreConfig struct {
	// Init is as for a new cluster; Origin must be the backup's. Its Commands are
	// proposed after the state is restored.
	Init InitConfig
	// From and FromNode name the cluster and node that the backup is of; Reason is
	// why it is restored. All go into the audit log.
	From     string
	FromNode watchlist.NodeID
	Reason   string
	// Taken is when the backup was made.
	Taken time.Time
	// MaxClockJump is as in cluster.Config: ErrClock refuses a backup that is older by this machine's clock,
	// since all in it that has ended by then would be over for good.
	MaxClockJump time.Duration
	// Today is as in ClockResetConfig. It says that this machine's clock is right, so that a later time in the backup is set back.
	// Without it, ErrBackupAhead refuses such a backup, unless the clock is from before the first release and so plainly wrong.
	Today string
	// KeepsAccess lets the backup's accounts and API keys work at once. Otherwise they wait for a command.RestoreConfirm.
	KeepsAccess bool
}

// RestoreResult names what Restore made.
type RestoreResult struct {
	InitResult
	// Index is where the restored state stands, Entries how many entries it has.
	Index, Entries uint64
	// Clock tells how the backup's time was set back, and is nil if it was not.
	Clock *ClockPlan
	// Admitted names everybody to whom the backup gives access.
	Admitted *registry.Admitted
}

// Restore makes a new cluster of one node with the state of a backup, in an empty
// data folder: new cluster id, authority, keys and node. Entries, accounts, API keys,
// batches, reports and decisions are taken over; members, join tokens and sessions are
// not, since they belong to the cluster that was lost. The audit log begins anew with
// an event that tells all this; the old one goes to audit-before, its key to
// audit-before.key beside the node's key, where none of an earlier restore may lie:
// it may be the only one for a log that still exists. As with Init, nothing is left
// after an error.
func Restore(ctx context.Context, rc RestoreConfig, src RestoreSource) (RestoreResult, error) {
	cfg := rc.Init.makeClusterConfig()
	cfg.MaxClockJump = rc.MaxClockJump
	if err := cfg.SetDefaults(); err != nil {
		return RestoreResult{}, err
	}
	now := cfg.Now()
	if rc.Today != "" {
		if err := checkToday(rc.Today, now); err != nil {
			return RestoreResult{}, err
		}
	} else if rc.Taken.After(now) { // a dead clock battery: the new authority would be over for everybody else
		now = rc.Taken
	}
	founded := slices.MinFunc([]time.Time{cmp.Or(rc.Taken, now), now}, time.Time.Compare) // The clock may be ahead as well.
	id, err := datadir.NewIdentity(rc.Init.Name, rc.Init.Origin, founded)
	if err != nil {
		return RestoreResult{}, err
	}
	out := RestoreResult{InitResult: InitResult{Cluster: id.Cluster, Node: id.Node, AuthorityHash: pki.SPKI(id.Authorities().Current)}}
	oldKey := seal.AuditBeforeFile(cfg.NodeKeyFile)
	err = datadir.Build(datadir.Layout(cfg.DataDir), cfg.NodeKeyFile, cfg.ClusterKeyFile, id, func(tmp datadir.Layout) error {
		if err := datadir.CheckUnused(oldKey); err != nil {
			return err
		}
		lost := &lostCluster{RestoreSource: src}
		st, err := restoreState(tmp, id, lost, now)
		if err != nil {
			return err
		}
		out.Index, out.Entries = st.Index, st.Entries
		if out.Admitted, err = listAdmitted(tmp, id); err != nil {
			return err
		}
		key, err := restoreFiles(tmp, id, src, cfg.Logger)
		if err != nil {
			return err
		}
		if out.Clock, err = restoreClock(ctx, tmp, cfg, id, rc); err != nil {
			return err
		}
		// A key among the last commands comes after the restore, and so does not wait.
		restored := lost.listCommands(founded, now, rc.KeepsAccess)
		first := slices.Concat([]command.Envelope{firstMember(id, rc.Init)}, restored, rc.Init.Commands)
		if err := applyAlone(ctx, tmp, cfg, id, nil, first); err != nil {
			return err
		}
		if key != nil {
			if id.AuditBeforeKey, err = seal.Parse(key); err != nil {
				return fmt.Errorf("the key of the audit log: %w", err)
			}
			if err := restoreCopies(ctx, tmp, id, cfg.Logger); err != nil {
				return fmt.Errorf("the copies of audit logs: %w", err)
			}
		}
		if err := auditRestore(ctx, tmp, cfg, id, rc, st); err != nil || out.Clock == nil {
			return err
		}
		return out.Clock.audit(ctx, tmp, cfg, id, rc.Reason, "done")
	})
	if err != nil {
		return RestoreResult{}, fmt.Errorf("restoring a backup: %w", err)
	}
	return out, nil
}

// restoreClock keeps a backup from bringing back a leap of the cluster's time. It returns nil if it has set nothing back.
func restoreClock(
	ctx context.Context, tmp datadir.Layout, cfg *cluster.Config, id *datadir.Identity, rc RestoreConfig,
) (*ClockPlan, error) {
	now := cfg.Now()
	if now.Year() < firstYear {
		return nil, nil
	}
	plan, err := readClockPlan(tmp, id, now)
	switch {
	case err != nil:
		return nil, err
	case rc.Today == "" && (plan.Leapt || clock.Contradicts(now.UnixMilli(), rc.Taken.UnixMilli())):
		return nil, fmt.Errorf("%w: its last write is dated %s", ErrBackupAhead, plan.From.Format(time.RFC3339))
	case !plan.Leapt:
		return nil, nil
	}
	return resetAlone(ctx, tmp, cfg, id)
}

// restoreState makes the registry and, at the same index, the snapshot and the term
// that raft starts from.
func restoreState(tmp datadir.Layout, id *datadir.Identity, src RestoreSource, now time.Time) (st registry.State, err error) {
	reg, err := registry.Open(tmp.Registry(), id.NodeKey)
	if err != nil {
		return st, err
	}
	defer func() { err = errors.Join(err, reg.Close()) }()
	err = reg.Replace(func(add func(registry.Record) error) (registry.State, error) {
		var sum registry.Sum
		var records uint64
		st, err := src.Records(func(r registry.Record) error {
			r, keep, err := registry.Rebase(r, id.Setup, now.UnixMilli())
			if err != nil || !keep {
				return err
			}
			sum.Add(r)
			records++
			return add(r)
		})
		st.Hash, st.Records = sum, records
		return st, err
	})
	if err != nil {
		return st, err
	}
	v, err := reg.View()
	if err != nil {
		return st, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	return v.State(), replica.Seed(tmp, id, v)
}

// listAdmitted reads who has access by the restored state.
func listAdmitted(tmp datadir.Layout, id *datadir.Identity) (*registry.Admitted, error) {
	reg, err := registry.Open(tmp.Registry(), id.NodeKey)
	if err != nil {
		return nil, err
	}
	admitted, err := reg.ListAdmitted(math.MaxInt64)
	return admitted, errors.Join(err, reg.Close())
}

// restoreFiles takes over the blobs, the travellers of hits and the old audit log, and gives that one's key.
func restoreFiles(tmp datadir.Layout, id *datadir.Identity, src RestoreSource, log *slog.Logger) (key []byte, err error) {
	blobs, err := blob.Open(tmp.Blobs(), blob.Options{Sealer: id.NodeKey, Logger: log})
	if err != nil {
		return nil, err
	}
	defer blobs.Close()
	if err := os.MkdirAll(tmp.AuditBefore(), 0o700); err != nil {
		return nil, fmt.Errorf("making a folder: %w", err)
	}
	travellers, err := stop.OpenStore(tmp.Referrals(), id.NodeKey)
	if err != nil {
		return nil, err
	}
	src.OnTraveller(travellers.Restore)
	err = src.Rest(
		func(plain []byte) error { return blobs.Accept(blob.Name(plain), plain) },
		func(name string, b []byte) error {
			if name == AuditKeyName {
				key = b
				return nil
			}
			if !filepath.IsLocal(name) {
				return errors.New("the backup has an audit file outside its folder")
			}
			path := filepath.Join(tmp.AuditBefore(), name)
			if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
				return fmt.Errorf("making a folder: %w", err)
			}
			return errors.Join(durable.WriteFile(path, b, 0o600), durable.SyncDir(filepath.Dir(filepath.Dir(path))))
		},
	)
	return key, err
}

// auditRestore begins the new audit log.
func auditRestore(
	ctx context.Context, tmp datadir.Layout, cfg *cluster.Config, id *datadir.Identity, rc RestoreConfig, st registry.State,
) (err error) {
	log, err := openAudit(tmp, cfg, id)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	event := watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "restoreBackup", Principal: replica.NodeActor, Outcome: "ok", Reason: rc.Reason,
		Subject: rc.From, Index: st.Index, StateHash: st.Hash.String(),
		Changes: []string{"cluster=" + id.Cluster, "from_node=" + string(rc.FromNode), "taken=" + strconv.FormatInt(rc.Taken.UnixMilli(), 10), "entries=" + strconv.FormatUint(st.Entries, 10)},
	}
	if rc.KeepsAccess {
		event.Changes = append(event.Changes, "keep_access")
	}
	_, err = log.Append(ctx, event)
	return err
}

// lostCluster notes the members and the feature level of a backup while its records are read.
type lostCluster struct {
	RestoreSource
	registry.Roll
}

// Records implements RestoreSource.
func (c *lostCluster) Records(add func(registry.Record) error) (registry.State, error) {
	return c.RestoreSource.Records(func(r registry.Record) error { return errors.Join(c.Note(r), add(r)) })
}

// listCommands returns the commands that record the restore and the lost audit logs. They raise the feature level first, which the only
// member would do soon anyway, so that no partner is served before by the rules of an older release.
func (c *lostCluster) listCommands(backup, now time.Time, keepsAccess bool) (out []command.Envelope) {
	if c.Reader < command.DismissalsLevel {
		out = append(out, command.New(replica.NodeActor, command.LevelPut{Version: command.DismissalsLevel}))
	}
	logs := []command.FormerLog{}
	for _, m := range c.Members {
		logs = append(logs, command.FormerLog{Node: m.ID, Name: m.Name, Backup: backup.UnixMilli(), Until: now.UnixMilli()})
	}
	return append(out, command.New(replica.NodeActor, command.LogsLost{Logs: logs}),
		command.New(replica.NodeActor, command.StateRestored{From: c.Clock, HoldsAccess: !keepsAccess}))
}

// restoreCopies moves a backup's copies of other machines' logs to their place, under the new node's key.
func restoreCopies(ctx context.Context, dir datadir.Layout, id *datadir.Identity, log *slog.Logger) error {
	err := os.Rename(filepath.Join(dir.AuditBefore(), evidence.BackupFolder), dir.AuditCopies())
	if err != nil {
		return wait.Ignore(err, os.ErrNotExist)
	}
	key, err := id.NodeKey.Merge(id.AuditBeforeKey)
	if err != nil {
		return err
	}
	store := &evidence.TrailStore{Dir: dir.AuditCopies(), Key: key, Log: log, ReportLoss: func(watchlist.Loss) {}} // The store logs it.
	return errors.Join(store.Reseal(ctx, key.Current), store.Close())
}
