package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"vigie/cluster"
	"vigie/cluster/audit"
)

const recoverLong = `For a cluster that has lost the majority of its voters FOR GOOD: burnt, stolen, disks
dead. While they are only cut off or switched off, wait or start them: matching goes on
without them, and they bring the writes back.

Stop one node that is left and run this on it; leave the others running, so that they
can be asked. Without --confirm nothing changes. It prints which writes would become
committed that may never have been acknowledged, and which nodes stay. With the words
that it asks for, this node becomes the only voter, keeps everything in its log, and
notes it in the audit log. Members that answered and hold nothing else stay and vote
again once this node runs; all others are refused from then on: move what their data
folders hold elsewhere, since their audit logs are there alone, and join them anew ('vigie
token create').

It refuses while the cluster lives as far as this node can tell, and names the node to
recover instead when another one's log goes further. It can't see behind a cut link:
if the nodes that it calls lost run on somewhere, there will be two lists.`

func (p *program) recoverCmd() *cobra.Command {
	var reason, confirm string
	cmd := &cobra.Command{
		Use: "recover", Short: "Carry on with what is left of a cluster that lost its majority for good", Long: recoverLong, Args: noArgs,
		Example: "  systemctl stop vigie\n  vigie recover --config /etc/vigie/vigie.yaml\n" +
			"  vigie recover --config /etc/vigie/vigie.yaml --reason 'fire in Dakar, ticket 71' --confirm 'commit 2 changes and forget dakar-2 dakar-3'\n  systemctl start vigie",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if confirm != "" && reason == "" {
				return usagef("--reason is required with --confirm: it goes into the audit log")
			}
			return p.recover(cmd.Context(), reason, confirm)
		},
	}
	p.configFlag(cmd)
	cmd.Flags().StringVar(&reason, "reason", "", "why, for the audit log")
	cmd.Flags().StringVar(&confirm, "confirm", "", "the words that a run without it prints")
	return cmd
}

// recoverReport is what recover prints.
type recoverReport struct {
	// Done: the cluster was recovered. Otherwise nothing was changed.
	Done bool `json:"done"`
	*cluster.RecoverPlan
	Confirm string `json:"confirm"`
}

func (p *program) recover(ctx context.Context, reason, confirm string) error {
	c, err := p.ownConfig()
	if err != nil {
		return err
	}
	var damaged *audit.CorruptError
	plan, done, err := cluster.Recover(ctx, cluster.RecoverConfig{
		Config: cluster.Config{
			DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile,
			Profile: cluster.Profile(c.Link.Profile), Moved: c.Link.Moved, MaxClockJump: c.Node.MaxClockJump.Std(),
		},
		Reason: reason, Confirm: confirm,
	})
	switch {
	case errors.As(err, &damaged):
		return withHint(err, "The recovery must be noted in the audit log. Recover another node, if one is left. If this is the last: move %s to a safe place, since it is evidence, and run this again. A new log then begins with the recovery.", shellQuote(filepath.Join(c.Node.DataDir, "audit")))
	case errors.Is(err, cluster.ErrInUse):
		return withHint(err, "Stop this node first (systemctl stop vigie). The others may go on: they are asked.")
	case errors.Is(err, cluster.ErrNotConfirmed):
		return withHint(err, "Nothing was changed. The words for the plan as it is now: %s", shellQuote(plan.Words()))
	case errors.Is(err, cluster.ErrRecovering):
		return withHint(err, "It is not finished, and the node will not start. Mend what is said above and run 'vigie recover' again.")
	case errors.Is(err, cluster.ErrQuorumLives):
		return withHint(err, "Nothing was changed.")
	case err != nil:
		return withHint(fmt.Errorf("recover: %w", err), "Nothing was changed. 'vigie fsck' tells what is wrong with the data folder.")
	}
	rep := recoverReport{Done: done, RecoverPlan: plan, Confirm: plan.Words()}
	return p.emit(rep, func(w io.Writer) { writeRecovery(w, &rep, shellQuote(c.Path())) })
}

func writeRecovery(w io.Writer, rep *recoverReport, config string) {
	row(w, "node", rep.Name, fmt.Sprintf("its log ends at index %d of term %d; known to be committed: up to %d", rep.LogIndex, rep.LogTerm, rep.Applied))
	for _, m := range rep.Members {
		what := "forget"
		if m.Stays {
			what = "stays"
		}
		row(w, what, fmt.Sprintf("%s (%s)", m.Name, m.Role), m.Why)
	}
	if len(rep.Commits) == 0 {
		row(w, "commit", "nothing that is in doubt")
	}
	for _, u := range rep.Commits {
		row(w, "commit", fmt.Sprintf("index %d, %s, by %s", u.Index, showTime(u.Time), u.Actor), strings.TrimSpace(u.What+" "+strings.Join(u.Subjects, " ")))
	}
	if rep.PhotosMissing > 0 {
		row(w, "photos", fmt.Sprintf("%d are not on this node", rep.PhotosMissing), "nodes that stay may have them")
	}
	if rep.Epoch > 0 {
		row(w, "partners", fmt.Sprintf("what they are told begins epoch %d", rep.Epoch), "they get nothing new until the offline key has signed for it: 'vigie country request', 'sign', 'install'")
		row(w, "", "what they hold of the lost end comes back, photos included: 'vigie country returned'")
	}
	row(w, "")
	if rep.Done {
		row(w, "Recovered. Next:")
		row(w, "  vigie serve --config "+config)
		row(w, "  vigie token create", "to add nodes; the forgotten ones join with an empty data folder: keep what it held, it is evidence")
		return
	}
	row(w, "Nothing was changed. If the nodes to forget are lost for good:")
	row(w, "  vigie recover --config "+config+" --reason '…' --confirm "+shellQuote(rep.Confirm))
}
