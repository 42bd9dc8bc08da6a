package node

import (
	"context"
	"math"
	"strings"
	"time"

	"vigie/internal/metrics"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/node/upkeep"
	"vigie/node/upkeep/backup"
)

// openBackups starts the cluster's own backups, and lets 'vigie backup' on this machine back the node up while it runs.
func (n *Node) openBackups(ctx context.Context) error {
	server := backup.StartServer(ctx, backup.ServerConfig{
		Node: n.Cluster, Audit: n.Audit, Trails: n.Trails, Travellers: n.Referrals.Export,
		NodeKey: n.key, Dir: n.Config.Node.DataDir, NodeKeyFile: n.Config.Node.NodeKeyFile, Version: n.Version, Logger: n.Log,
	})
	n.onStop(server.Close)
	n.Backups = &backup.Service{
		Server: server, Folder: n.Config.FindBackupDir(), Settings: n.Settings,
		RecipientsFile: n.Config.RecipientsFile(), PutRecipients: n.putBackupRecipients,
	}
	n.Backups.Register()
	n.runUntilStop(ctx, n.Backups.Run)
	n.Metrics.MustRegister(metrics.Collector(func(m metrics.Sampler) {
		age := math.Inf(1)
		if last := n.Backups.Last(); !last.Taken.IsZero() {
			age = n.Cluster.Now().Sub(last.Taken).Abs().Seconds()
		}
		m.Gauge("vigie_backup_age_seconds", "The age of the last verified backup that this node knows of, +Inf without one.", age)
	}))
	return nil
}

func (n *Node) putBackupRecipients(ctx context.Context, keys []string) error {
	plan, err := n.PlanSettings(map[string]string{"backup.recipients": strings.Join(keys, ", ")})
	if err != nil || len(plan.Changes) == 0 {
		return err
	}
	return n.applyFileSettings(ctx, plan, "taken from this node's file backup.recipients")
}

// listBackupTasks finds what stands between the country and a restore after a fire.
func (n *Node) listBackupTasks() (tasks []upkeep.Task, _ error) {
	state, err := n.Backups.ReadState()
	if err != nil || !n.Backups.IsOn() {
		return nil, err
	}
	add := func(isNeeded bool, level upkeep.TaskLevel, code, detail string) {
		if isNeeded {
			task := upkeep.NewTask(level, code, "").At("nodes/backup").For(account.ClusterManage)
			task.Detail = texts.Same(detail)
			tasks = append(tasks, task)
		}
	}
	if !n.Backups.CanWrite() {
		add(true, upkeep.Warning, "backup_upgrade", "")
		return tasks, nil
	}
	now, to := n.Cluster.Now(), n.Settings().Backup.To
	isOld := state.Last.Name != "" && now.Sub(time.UnixMilli(state.Last.Taken)) > backup.MaxAge
	hasReached := to != "" && state.Destination == to
	keyLevel := upkeep.Setup
	if hasReached {
		keyLevel = upkeep.Warning // People now rely on backups that nobody could open.
	}
	add(state.Failure != "", upkeep.Warning, "backup_failed", state.Failure)
	add(isOld && state.Failure == "", upkeep.Warning, "backup_old", "")
	add(state.Last.Lacks > 0, upkeep.Warning, "backup_incomplete", "")
	add(hasReached && state.IsOwnDisk, upkeep.Warning, "backup_own_disk", "")
	add(backup.IsUnopened(&state, now), upkeep.Warning, "backup_unopened", "")
	add(n.Backups.HoldsKey(&state), keyLevel, "backup_key", "")
	add(!hasReached && !n.isEdgePost(), upkeep.Setup, "setup_backup", "")
	return tasks, nil
}
