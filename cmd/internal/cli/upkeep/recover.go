package upkeep

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/cluster"
	"vigie/cluster/store/datadir"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/audit"
	"vigie/node/config"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
)

const recoverLong = `Use this command only when most of the cluster's voters are PERMANENTLY lost: burnt, stolen,
or with dead disks. If they are only cut off or switched off, wait for them or start them.
Searches work without them, and writes work again when they return.

Stop one remaining node and run the command on it. Leave the other nodes running, so that
the command can ask them. Without --confirm, nothing changes. The command prints which nodes
would stay, which writes would become final although they may never have been acknowledged,
and the words to give to --confirm.

With --confirm, this node becomes the only voter, keeps everything in its log, and records
the recovery in the audit log. Members that answered, and have no writes that this node
lacks, stay and vote again once this node runs. All other members are refused from then on.
Move the contents of their data folders to a safe place, because their audit logs may exist
only there. Then join them as new nodes ('vigie token create').

The lost voters may have shut somebody out. So accounts and API keys wait for 'vigie cluster
confirm --access', and a new key for you is written into the context file. A node with
sealed key files that listens beyond loopback prints that key instead.

The command refuses if the cluster still seems to work. If another node has a longer log,
the command tells you to recover that node instead. It cannot see nodes behind a cut link:
if the lost nodes still run somewhere, there will be two different lists.`

// RecoverCmd returns the command 'vigie recover'.
func RecoverCmd(env *cli.Env) *cobra.Command {
	var reason, confirm string
	var keepsAccess bool
	cmd := &cobra.Command{
		Use: "recover", Short: "Recover a cluster that has permanently lost most of its voters", Long: recoverLong, Args: cli.NoArgs,
		Example: "  systemctl stop vigie\n  vigie recover --config /etc/vigie/vigie.yaml\n" +
			"  vigie recover --config /etc/vigie/vigie.yaml --reason 'fire in Dakar, " +
			"ticket 71' --confirm 'commit 2 changes and forget dakar-2 dakar-3'\n  systemctl start vigie",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if confirm != "" && reason == "" {
				return cli.Usagef("--reason is required with --confirm: it goes into the audit log")
			}
			return runRecover(cmd.Context(), env, reason, confirm, keepsAccess)
		},
	}
	env.AddConfigFlag(cmd)
	cmd.Flags().StringVar(&reason, "reason", "", "why, for the audit log")
	cmd.Flags().StringVar(&confirm, "confirm", "", "the confirmation words, which the command prints when you run it without this flag")
	cmd.Flags().BoolVar(&keepsAccess, "keep-access", false, keepAccessUsage)
	cmd.Flags().StringVar(&env.ContextFile, "context", "", "context file to write ($VIGIE_CONTEXT, else ~/.config/vigie/context.json)")
	return cmd
}

// recoverReport is what recover prints.
type recoverReport struct {
	// Done reports that the cluster was recovered. Otherwise nothing was changed.
	Done bool `json:"done"`
	*offline.RecoverPlan
	Confirm string `json:"confirm"`
	// ContextFile holds the new key while accounts and keys wait. AdminKey is given only if that file does not.
	ContextFile string `json:"context_file,omitempty"`
	AdminKey    string `json:"admin_key,omitempty"`

	contextFlag string
}

func runRecover(ctx context.Context, env *cli.Env, reason, confirm string, keepsAccess bool) error {
	c, err := loadConfigAsOwner(env)
	if err != nil {
		return err
	}
	defer warnOfFullDisk(env, c.Node.DataDir)()
	key, token, err := newOperatorKey(c.Node.Name, time.Now())
	if err != nil {
		return err
	}
	key.Label = c.Node.Name + " (vigie recover)"
	operator := &key
	if keepsAccess {
		operator = nil
	}
	var damaged *audit.CorruptError
	plan, done, err := offline.Recover(ctx, offline.RecoverConfig{
		Config: cluster.Config{
			DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile,
			Profile: cluster.Profile(c.Link.Profile), Moved: c.Link.Moved, MaxClockJump: c.Node.MaxClockJump.Std(),
		},
		Reason: reason, Confirm: confirm, Operator: operator,
	})
	switch {
	case errors.As(err, &damaged):
		return hint.Wrap(err, "The recovery must be noted in the audit log. Recover another node, if one is left. If this is the last: "+
			"move %s to a safe place, since it is evidence, and run this again. A new log then begins with the recovery.",
			cli.ShellQuote(filepath.Join(c.Node.DataDir, "audit")))
	case errors.Is(err, datadir.ErrInUse):
		return hint.Wrap(err, "Stop this node first (systemctl stop vigie). The others may go on: they are asked.")
	case errors.Is(err, offline.ErrNotConfirmed):
		return hint.Wrap(err, "Nothing was changed. The words for the plan as it is now: %s", cli.ShellQuote(plan.Words()))
	case errors.Is(err, datadir.ErrRecovering):
		return hint.Wrap(err, "It is not finished, and the node will not start. Mend what is said above and run 'vigie recover' again.")
	case errors.Is(err, watchlist.ErrDiskFull):
		return hint.Wrap(err, "Nothing was changed. Make room on that disk, and run 'vigie recover' again.")
	case errors.Is(err, offline.ErrQuorumLives):
		return hint.Wrap(err, "Nothing was changed.")
	case err != nil:
		return hint.Wrap(fmt.Errorf("recover: %w", err), "Nothing was changed. 'vigie fsck' tells what is wrong with the data folder.")
	}
	rep := recoverReport{Done: done, RecoverPlan: plan, Confirm: plan.Words()}
	if plan.HoldsAccess {
		if rep.ContextFile, err = saveRecoveryKey(env, c, plan.Cluster, chooseStoredKey(c, token)); err != nil {
			env.Note("the new key is in no file, so keep it from this output: %v", err)
		}
		if err != nil || !mayStoreKey(c) {
			rep.AdminKey = token
		}
		rep.contextFlag = contextFlag(env, rep.ContextFile)
	}
	return env.Emit(rep, func(w io.Writer) { writeRecovery(w, &rep, cli.ShellQuote(c.Path())) })
}

// saveRecoveryKey writes the key of whoever has recovered a node into a context file, and returns its path.
func saveRecoveryKey(env *cli.Env, c *config.Config, cluster, token string) (string, error) {
	ca, err := readCA(c)
	if err != nil {
		return "", err
	}
	link := cli.Link{Server: "https://" + c.Advertise.API, CA: string(encodeCertPEM(ca)), Key: token, ClusterID: cluster}
	return saveContext(env, c, link)
}

func writeRecovery(w io.Writer, rep *recoverReport, config string) {
	cli.Row(w, "node", rep.Name, fmt.Sprintf("its log ends at index %d of term %d; known to be committed: up to %d",
		rep.LogIndex, rep.LogTerm, rep.Applied))
	for _, m := range rep.Members {
		what := "forget"
		if m.Stays {
			what = "stays"
		}
		cli.Row(w, what, fmt.Sprintf("%s (%s)", m.Name, m.Role), m.Why)
	}
	if len(rep.Commits) == 0 {
		cli.Row(w, "commit", "nothing that is in doubt")
	}
	for _, u := range rep.Commits {
		cli.Row(w, "commit", fmt.Sprintf("index %d, %s, by %s", u.Index, cli.FormatMillis(u.Time), u.Actor),
			strings.TrimSpace(u.What+" "+strings.Join(u.Subjects, " ")))
	}
	if rep.PhotosMissing > 0 {
		cli.Row(w, "photos", fmt.Sprintf("%d are not on this node", rep.PhotosMissing), "nodes that stay may have them")
	}
	if rep.Epoch > 0 {
		cli.Row(w, "partners", fmt.Sprintf("what they are told begins epoch %d", rep.Epoch),
			"they get nothing new until the offline key has signed for it: 'vigie country request', 'sign', 'install'")
		cli.Row(w, "", "what they hold of the lost end comes back, photos included: 'vigie country returned'")
	}
	if !rep.IsEdgePost {
		writeLostDecisions(w)
		cli.Row(w, "  Accounts, keys, partners and posts that were shut out after this node's last write come back.")
	}
	cli.Row(w, "")
	if rep.Done {
		writeOperatorKey(w, rep.AdminKey)
		cli.Row(w, "Recovered. Next:")
		cli.Row(w, "  vigie serve --config "+config)
		if rep.HoldsAccess {
			writeAccessStep(w, rep.contextFlag)
		}
		cli.Row(w, "  vigie status"+rep.contextFlag, "what to check and confirm; until then, edge posts get no new entries")
		cli.Row(w, "  vigie token create", "to add nodes; the forgotten ones join with an empty data folder: keep what it held, it is evidence")
		return
	}
	cli.Row(w, "Nothing was changed. If the nodes to forget are lost for good:")
	cli.Row(w, "  vigie recover --config "+config+" --reason '…' --confirm "+cli.ShellQuote(rep.Confirm))
}
