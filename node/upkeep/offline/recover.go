package offline

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/replica/repair"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/internal/durable"
	"vigie/internal/wrap"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Errors of Recover, and of Open on a folder where one was interrupted.
var (
	// ErrNotConfirmed: the words given do not confirm the plan as it is now. Nothing
	// was changed.
	ErrNotConfirmed = errors.New("the recovery is not confirmed by the words for it")
)

// recoverTerms is how far a recovery raises raft's term: nodes that were given up
// and run on among themselves never reach a term of the recovered cluster, so that
// two histories can't be taken for one.
const recoverTerms = 1 << 16

// noLog is for parts that work on a stopped node.
var noLog = slog.New(slog.DiscardHandler)

// recovery is the content of datadir.RecoverFile: a plan that was confirmed.
type recovery struct {
	Plan   *RecoverPlan `json:"plan"`
	Reason string       `json:"reason"`
	// operator is the key of whoever runs the recovery now, or nil if accounts and keys are not to wait.
	operator *watchlist.APIKey
}

// Recover makes a stopped node the only voter of its cluster. All that its log holds
// becomes committed. Members that answer now and hold nothing else stay, and vote
// again once the node runs; all others are forgotten and refused from then on. It
// refuses with ErrQuorumLives while the cluster is alive as far as the node can tell,
// which is no proof: nodes behind a cut link may live, and go on as another cluster
// under the same name. done is false when only the plan was made.
//
// A recovery that is interrupted once it has changed the log is finished by the next call,
// whatever it confirms, unless the others have a leader again by then; until then Open refuses
// the folder. Of one that was interrupted before, the next call leaves nothing.
func Recover(ctx context.Context, rc RecoverConfig) (plan *RecoverPlan, done bool, err error) {
	cfg := &rc.Config
	if err := cfg.SetDefaults(); err != nil {
		return nil, false, err
	}
	dir := datadir.Layout(cfg.DataDir)
	if _, err := datadir.LoadNodeRecord(dir); err != nil {
		return nil, false, err
	}
	release, err := datadir.Lock(dir)
	if err != nil {
		return nil, false, err
	}
	defer func() { err = errors.Join(err, release()) }()
	id, err := datadir.LoadIdentity(dir, cfg.NodeKeyFile, cfg.ClusterKeyFile)
	if err != nil {
		return nil, false, err
	}
	if dir.Quarantined(dir.Raft()) {
		return nil, false, fmt.Errorf("this node can't carry the cluster on, %w: "+
			"recover another one, or take a 'vigie backup' here and restore that", repair.ErrRepairing)
	}
	// Raft and the state machine wait for room without end, and a recovery cannot be taken back once it has begun.
	if err := disk.MakeRoom(cfg.DataDir); err != nil {
		return nil, false, err
	}
	r, err := begunRecovery(dir)
	if err != nil {
		return nil, false, err
	}
	if r != nil {
		begun, err := r.begun(ctx, dir, cfg, id)
		if err == nil && !begun {
			r, err = nil, forgetRecovery(dir)
		}
		if err != nil {
			return nil, false, err
		}
	}
	if r == nil {
		r = &recovery{Reason: rc.Reason}
		if r.Plan, err = makePlan(ctx, dir, cfg, id); err != nil || rc.Confirm == "" {
			return r.Plan, false, err
		}
		if !slices.Equal(strings.Fields(rc.Confirm), strings.Fields(r.Plan.Words())) {
			return r.Plan, false, ErrNotConfirmed
		}
		if rc.Reason == "" {
			return r.Plan, false, fmt.Errorf("%w: it has no reason for the audit log", ErrNotConfirmed)
		}
		b, err := json.Marshal(r)
		if err != nil {
			return r.Plan, false, fmt.Errorf("noting the recovery: %w", err)
		}
		if err := durable.WriteFile(dir.IdentityFile(datadir.RecoverFile), b, 0o600); err != nil {
			return r.Plan, false, err
		}
	}
	r.operator = rc.Operator
	if err := r.run(ctx, dir, cfg, id); err != nil {
		return r.Plan, false, fmt.Errorf("%w: %w", datadir.ErrRecovering, err)
	}
	return r.Plan, true, nil
}

// begunRecovery reads the note of an interrupted recovery, nil for none.
func begunRecovery(dir datadir.Layout) (*recovery, error) {
	b, err := os.ReadFile(dir.IdentityFile(datadir.RecoverFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the note of a recovery: %w", err)
	}
	r := &recovery{}
	if err := json.Unmarshal(b, r); err != nil || r.Plan == nil {
		return nil, errors.New("the note of an interrupted recovery is damaged")
	}
	return r, nil
}

// forgetRecovery removes that note.
func forgetRecovery(dir datadir.Layout) error {
	if err := os.Remove(dir.IdentityFile(datadir.RecoverFile)); err != nil {
		return fmt.Errorf("removing the note of the recovery: %w", err)
	}
	return durable.SyncDir(dir.Identity())
}

// begun reports whether a confirmed recovery has come as far as the log, from where there is no way
// back. It refuses with ErrQuorumLives when the others have gone on as a cluster since, or are about
// to: the recovery would make a second list.
func (r *recovery) begun(ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity) (yes bool, err error) {
	p, err := openPlanner(dir, cfg, id)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, p.Stop()) }()
	if p.snap != nil {
		p.configure(p.snap.Configuration)
	}
	if err := p.readLog(&RecoverPlan{Applied: math.MaxUint64}); err != nil {
		return false, err
	}
	if len(p.voters) != 1 || !p.voters[raft.ServerID(id.Node)] {
		return false, nil
	}
	answers, err := survey(ctx, dir, cfg, id, p.Registry)
	if err != nil {
		return true, err
	}
	voters, there := 1, 0 // this node was one, as a rule
	voters += watchlist.Count(r.Plan.Members, func(m RecoverMember) bool { return m.Role == watchlist.NodeVoter })
	for _, a := range answers {
		if errors.Is(a.err, errDistrusted) {
			return true, fmt.Errorf("%w: %s (%s) answers, but %w. If that is right, %s", ErrQuorumLives, a.member.Name, a.member.ID,
				a.err, repair.RejoinSteps)
		}
		if a.err == nil && !a.end.Repairing && a.member.Role == watchlist.NodeVoter {
			there++
		}
		if a.refusedUs() || a.err == nil && a.end.Leader != "" && a.end.Leader != id.Node || there > voters/2 {
			return true, fmt.Errorf("%w: it goes on with %s (%s), and the recovery that was begun here would make a second list. "+
				"Instead, %s", ErrQuorumLives, a.member.Name, a.member.ID, repair.RejoinSteps)
		}
	}
	return true, nil
}

// openPlanner opens the state and the log of a stopped node, without raft.
func openPlanner(dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity) (p *planner, err error) {
	rep, snap, err := replica.OpenOffline(cfg.ConfigureLoneReplica(dir, id, noLog))
	if err != nil {
		return nil, err
	}
	return &planner{Replica: rep, id: id, snap: snap}, nil
}

func makePlan(ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity) (plan *RecoverPlan, err error) {
	// What is done must be noted there at the end, when there is no way back.
	log, err := openAudit(dir, cfg, id)
	if err != nil {
		return nil, err
	}
	if err := log.Close(); err != nil {
		return nil, err
	}
	p, err := openPlanner(dir, cfg, id)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, p.Stop()) }()
	return p.plan(ctx, dir, cfg)
}

// run does what was confirmed. Each step may be done twice.
func (r *recovery) run(ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity) error {
	if err := r.standAlone(dir, cfg, id); err != nil {
		return err
	}
	// It is of the old cluster, and might be taken for newer than the registry.
	if err := os.Remove(dir.IdentityFile(datadir.RosterFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("removing the old member list: %w", err)
	}
	index, hash, err := r.forget(ctx, dir, cfg, id)
	if err != nil {
		return err
	}
	if err := r.audit(ctx, dir, cfg, id, index, hash); err != nil {
		return err
	}
	return forgetRecovery(dir)
}

// standAlone appends a raft configuration with this node as the only one. Raft goes
// by the newest in its log, committed or not: with this one entry the node is a
// majority, and commits all that comes before.
func (r *recovery) standAlone(dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity) (err error) {
	p, err := openPlanner(dir, cfg, id)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.Stop()) }()
	end := &RecoverPlan{}
	if p.snap != nil {
		end.LogIndex, end.LogTerm = p.snap.Index, p.snap.Term
	}
	if err := p.readLog(end); err != nil {
		return err
	}
	term, err := p.Log.GetUint64([]byte("CurrentTerm"))
	if err != nil {
		return fmt.Errorf("reading raft's term: %w", err)
	}
	term = max(term, end.LogTerm) + recoverTerms
	if err := p.Log.SetUint64([]byte("CurrentTerm"), term); err != nil {
		return fmt.Errorf("raising raft's term: %w", err)
	}
	err = p.Log.StoreLogs([]*raft.Log{{
		Index: end.LogIndex + 1, Term: term, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(replica.OnlyVoter(id)), AppendedAt: cfg.Now(),
	}})
	return wrap.Error(err, "writing the new raft configuration")
}

// forget runs raft alone, drops the records of members that go, and makes this node
// a voter if it was none.
func (r *recovery) forget(
	ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity,
) (index uint64, hash string, err error) {
	rep, p, err := aloneReplica(ctx, dir, cfg, id, nil)
	if err != nil {
		return 0, "", err
	}
	defer func() { err = errors.Join(err, rep.Stop()) }()
	if err := rep.Await(ctx, rep.Raft.Barrier(0)); err != nil {
		return 0, "", fmt.Errorf("committing what the log holds: %w", err)
	}
	self, err := rep.Registry.Member(id.Node)
	if err != nil {
		return 0, "", fmt.Errorf("reading this node's record: %w", err)
	}
	left, err := rep.Registry.Clock()
	if err != nil {
		return 0, "", fmt.Errorf("reading the time of the last write: %w", err)
	}
	self.Role = watchlist.NodeVoter
	envs := []command.Envelope{command.New(replica.NodeActor, command.MemberPut{Member: self})}
	for _, m := range r.Plan.Members {
		if !m.Stays {
			envs = append(envs, command.New(replica.NodeActor, command.MemberDrop{ID: m.ID}))
		}
	}
	if r.Plan.Epoch > 0 {
		last, err := lastEpoch(rep.Registry)
		if err != nil {
			return 0, "", fmt.Errorf("reading what partners are told: %w", err)
		}
		if last < r.Plan.Epoch { // else an interrupted recovery did it
			open := command.BorderEpoch{IfEpoch: last}
			if last+1 < r.Plan.Epoch {
				open.To = r.Plan.Epoch
			}
			envs = append(envs, command.New(replica.NodeActor, open))
		}
		envs = append(envs, command.New(replica.NodeActor, command.FeedsLost{}))
	}
	restored, err := r.listRestoreCommands(rep.Registry, left)
	if err != nil {
		return 0, "", err
	}
	// Members that are older than command.OldestLevel stop at this command, until they are upgraded.
	first := command.New(replica.NodeActor, command.LevelPut{Version: command.OldestLevel})
	for _, env := range slices.Concat([]command.Envelope{first}, envs, restored) {
		res, err := p.Apply(ctx, env, nil)
		if err != nil {
			return 0, "", fmt.Errorf("rewriting the members: %w", err)
		}
		// An interrupted recovery has done some of it.
		if res.Code != command.OK && res.Code != command.NotFound && res.Code != command.Conflict {
			return 0, "", fmt.Errorf("rewriting the members: %s: %w", res.Code, res.Fields)
		}
	}
	index, _, hash = rep.Registry.Position()
	return index, hash, nil
}

// listRestoreCommands returns the commands by which a recovery counts as a restore: the lost voters may have taken writes after the
// time left. A member that stays may run an older release, so only a node that stays alone raises the feature level for them.
func (r *recovery) listRestoreCommands(reg *registry.Store, left int64) (out []command.Envelope, _ error) {
	if _, err := registry.Home.Get(reg); !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err // An edge post's decisions are kept at its home.
	}
	level, err := reg.Level()
	if err != nil {
		return nil, fmt.Errorf("reading what members understand: %w", err)
	}
	staying := slices.DeleteFunc(slices.Clone(r.Plan.Members), func(m RecoverMember) bool { return !m.Stays })
	if level < command.DismissalsLevel && len(staying) == 0 {
		level = command.DismissalsLevel
		out = append(out, command.New(replica.NodeActor, command.LevelPut{Version: level}))
	}
	r.Plan.HoldsAccess = r.operator != nil && level >= command.DismissalsLevel
	out = append(out, command.New(replica.NodeActor, command.StateRestored{From: left, HoldsAccess: r.Plan.HoldsAccess}))
	if r.Plan.HoldsAccess {
		out = append(out, command.New("local", command.APIKeyPut{Key: *r.operator}))
	}
	return out, nil
}

func openAudit(dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity) (*audit.Log, error) {
	return audit.Open(dir.Audit(), audit.Options{Sealer: id.NodeKey, Node: id.Node, Logger: cfg.Logger, Now: cfg.Now})
}

// audit tells what was done.
func (r *recovery) audit(
	ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity, index uint64, hash string,
) (err error) {
	log, err := openAudit(dir, cfg, id)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	changes := []string{"committed=" + strconv.Itoa(len(r.Plan.Commits)), "from=" + strconv.FormatUint(r.Plan.Applied+1, 10), "to=" + strconv.FormatUint(r.Plan.LogIndex, 10)}
	for _, m := range r.Plan.Members {
		what := "forgotten="
		if m.Stays {
			what = "stays="
		}
		changes = append(changes, what+string(m.ID))
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	_, err = log.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "recoverCluster", Principal: replica.NodeActor, Outcome: "ok", Reason: r.Reason,
		Subject: string(id.Node), Index: index, StateHash: hash, Changes: changes,
	})
	return err
}
