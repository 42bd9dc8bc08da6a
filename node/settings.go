package node

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"vigie/cluster/replica"
	"vigie/internal/wait"
	"vigie/node/account"
	"vigie/node/config"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// settingsCache keeps the settings in force until the state machine has others.
type settingsCache struct {
	renewing sync.Mutex
	last     atomic.Pointer[config.InForce]
}

// Settings returns the settings in force, which the caller must not change. Ask again at each use: it reads memory, and the pointer
// changes only when a value does.
func (n *Node) Settings() *config.Settings { return n.ExplainSettings().Settings }

// ExplainSettings is Settings with where each value comes from.
func (n *Node) ExplainSettings() *config.InForce {
	state, cache := n.Cluster.Replica.FSM, &n.settings
	if last := cache.last.Load(); last != nil && last.Stored == state.Settings() && last.Home == state.Home() {
		return last
	}
	cache.renewing.Lock()
	defer cache.renewing.Unlock()
	next := n.Config.Apply(state.Settings(), state.Home())
	if last := cache.last.Load(); last != nil && reflect.DeepEqual(last.Settings, next.Settings) {
		next.Settings = last.Settings
	} else {
		n.warnOfOverruled(next)
	}
	cache.last.Store(next)
	return next
}

func (n *Node) warnOfOverruled(in *config.InForce) {
	for _, line := range in.ListOverruled() {
		n.Log.Warn("a line of the file does not count, since the cluster has another value: delete it, or use 'vigie settings set'",
			"event", "setting_overruled", "file", n.Config.Path(), "key", line.Key, "in_file", line.InFile, "in_force", line.InForce)
	}
}

// listOverruledTasks has a task for each line of this node's file that asks for something which is not in force.
func (n *Node) listOverruledTasks() (tasks []upkeep.Task, _ error) {
	for _, line := range n.ExplainSettings().ListOverruled() {
		if !line.IsOutdated {
			inFile, inForce := cmp.Or(line.InFile, `""`), cmp.Or(line.InForce, `""`)
			task := upkeep.NewTask(upkeep.Warning, "setting_overruled", line.Key, line.Key, inFile, inForce)
			tasks = append(tasks, task.At("accounts/settings/"+config.FindRow(line.Key).Section()).For(account.ClusterManage))
		}
	}
	return tasks, nil
}

func (n *Node) listAwaitedTasks() (tasks []upkeep.Task, _ error) {
	return watchlist.Map(n.listAwaitedFiles(), func(m watchlist.Member) upkeep.Task {
		return upkeep.NewTask(upkeep.Warning, "settings_awaited", m.Name, m.Name).At("nodes").For(account.ClusterManage)
	}), nil
}

// PlanSettings checks a change of the cluster's settings, as config.InForce.PlanChange does. The caller proposes its command.
func (n *Node) PlanSettings(values map[string]string) (*config.Plan, error) {
	return n.ExplainSettings().PlanChange(values)
}

// listAwaitedFiles returns the members that have yet to bring in the settings of their files after an upgrade.
func (n *Node) listAwaitedFiles() (members []watchlist.Member) {
	for _, id := range n.Cluster.Replica.FSM.Settings().Awaited {
		if m, err := n.Registry.Member(id); !errors.Is(err, watchlist.ErrNotFound) {
			members = append(members, m)
		}
	}
	return members
}

// isRetentionInDoubt reports whether some member's file may ask to keep things for longer than this node knows.
func (n *Node) isRetentionInDoubt() bool {
	hasNoSettings := n.Cluster.Replica.FSM.Settings().Revision == 0 && !n.isEdgePost()
	return hasNoSettings || len(n.listAwaitedFiles()) > 0
}

// openSettings has the node bring in its file once all members are upgraded, if the cluster is from before it stored settings.
func (n *Node) openSettings(ctx context.Context) error {
	n.runUntilStop(ctx, func(ctx context.Context) {
		_ = wait.Retry(ctx, 100*time.Millisecond, 2*time.Second, func() error { return n.adoptFile(ctx) }) // It ends only with ctx.
	})
	return nil
}

// adoptFile tries once to bring in the settings of this node's file, unless the cluster does not wait for them.
func (n *Node) adoptFile(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	self, state := n.Cluster.ID(), n.Cluster.Replica.FSM
	isDue := func(stored *watchlist.Settings) bool {
		return stored.Revision == 0 || slices.Contains(stored.Awaited, self)
	}
	if !isDue(state.Settings()) || n.isEdgePost() {
		return nil
	}
	if err := n.Cluster.CheckLevel(&command.Envelope{MinLevel: command.SettingsLevel}); err != nil {
		return err
	}
	if err := n.Cluster.Linearizable(ctx); err != nil {
		return err
	}
	stored := state.Settings()
	if !isDue(stored) || n.isEdgePost() { // A member that was behind may only now have learnt of its home.
		return nil
	}
	return n.applyFileSettings(ctx, n.Config.PlanUpgrade(stored, self), "taken from this node's file at the upgrade")
}

// applyFileSettings proposes and audits a change of the settings that a file of this node asks for.
func (n *Node) applyFileSettings(ctx context.Context, plan *config.Plan, reason string) error {
	result, err := n.Cluster.Propose(ctx, command.New(replica.NodeActor, plan.Command))
	if err != nil {
		return err
	}
	if result.Code != command.OK {
		return errors.New(string(result.Code))
	}
	_, err = n.Audit.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditPolicy, Operation: "changeSettings", Principal: replica.NodeActor, Subject: string(n.Cluster.ID()),
		Outcome: "ok", Reason: reason, Changes: plan.DescribeChanges(),
	})
	if err != nil {
		n.Log.Error("the settings that the cluster took from this node's file are not in the audit log", "error", err)
	}
	return nil
}
