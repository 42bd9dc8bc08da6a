package upkeep

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/cluster/clock"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/config"
	"vigie/node/upkeep/backup"
	"vigie/node/upkeep/offline"
	"vigie/watchlist/command"
)

const restoreLong = `Makes a new cluster of one node, in an empty data folder, with the state of a backup:
entries, photos, accounts, API keys, imports, reported documents, calibration decisions. The
new cluster has a new id, certificate authority and keys. Nodes of the old cluster cannot
join it or talk to it. Never run both clusters as if they had the same list. Join new nodes
with 'vigie token create'. Members, join tokens and sessions are not restored.

A DESTINATION is written like the setting backup.to, and gives its newest backup. To take
another, add its name to the path.

What was written after the backup is lost. The new audit log begins with the restore. The
old log is in DATA_DIR/audit-before, with the logs of earlier restores, and its key is
beside the node's key ('vigie audit verify --dir').

A backup does not know who was shut out after it. So its accounts and API keys wait for
'vigie cluster confirm --access', and a new key for you is written into the context file.
A node with sealed key files that listens beyond loopback prints that key instead.
Edge posts go on with their staff, and get no new entries before 'vigie cluster confirm
--post NAME'.

A backup whose time is ahead of this machine's clock needs --today. Its time is then set
back, as by 'vigie clock reset'.`

// restoreOutput is what restore prints.
type restoreOutput struct {
	ClusterID     string    `json:"cluster_id"`
	NodeID        string    `json:"node_id"`
	FromCluster   string    `json:"from_cluster"`
	Taken         time.Time `json:"taken"`
	Current       time.Time `json:"current,omitzero"` // Current is as in backupReport.
	Index         uint64    `json:"index"`
	Entries       uint64    `json:"entries"`
	ConfigFile    string    `json:"config_file"`
	DataDir       string    `json:"data_dir"`
	CAFile        string    `json:"ca_file"`
	CAFingerprint string    `json:"ca_fingerprint"`
	ContextFile   string    `json:"context_file"`
	// AdminKey is given only if no context file holds it.
	AdminKey    string `json:"admin_key,omitempty"`
	HoldsAccess bool   `json:"holds_access"`

	Clock *offline.ClockPlan `json:"clock_reset,omitempty"`
	// Admitted names everybody to whom the backup gives access.
	Admitted *registry.Admitted `json:"brought_back"`

	contextFlag string
	start       string
	faces       config.Faces
}

// restoreFlags are the flags that only 'vigie restore' has.
type restoreFlags struct {
	identity, secretFile, reason, today string
	keepsAccess                         bool
}

const keepAccessUsage = "for a drill: let all accounts and API keys work at once, even those that were shut out since"

// RestoreCmd returns the command 'vigie restore'.
func RestoreCmd(env *cli.Env) *cobra.Command {
	var own restoreFlags
	cmd := &cobra.Command{
		Use: "restore FILE|DESTINATION --identity KEY-FILE --reason TEXT", Short: "Make a new cluster of one node from a backup",
		Long: restoreLong, Args: cli.ExactArgs(1, "one backup"),
		Example: `  vigie restore 2026-11-24.vigie --identity backup-key.txt --reason 'fire in Dakar, ticket 71' --name dakar-1 --config ` +
			`/etc/vigie/vigie.yaml
  vigie serve --config /etc/vigie/vigie.yaml`,
	}
	flags := addNodeFlags(env, cmd)
	cmd.Flags().StringVar(&own.identity, "identity", "", "file of the private key (required)")
	cmd.Flags().StringVar(&own.secretFile, "secret-file", "", "file with the destination's password or key, or - for standard input")
	cmd.Flags().StringVar(&own.reason, "reason", "", "why, for the audit log (required)")
	cmd.Flags().StringVar(&own.today, "today", "", todayUsage)
	cmd.Flags().BoolVar(&own.keepsAccess, "keep-access", false, keepAccessUsage)
	cli.ReadFlags(cmd, cli.ReadDay, "today")
	cmd.Flags().StringVar(&env.ContextFile, "context", "", "context file to write ($VIGIE_CONTEXT, else ~/.config/vigie/context.json)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		out, err := runRestore(cmd.Context(), env, args[0], own, flags)
		if out == nil {
			return cli.ExplainInterruption(cmd.Context(), err, "Nothing was restored. Run the command again.")
		}
		return errors.Join(env.Emit(out, func(w io.Writer) { writeRestore(w, out) }), err)
	}
	cli.RequireFlags(cmd, "--reason is required: it goes into the audit log", "reason")
	return cmd
}

// runRestore opens the backup, writes a configuration if there is none, and restores the backup.
func runRestore(ctx context.Context, env *cli.Env, source string, own restoreFlags, flags *nodeFlags) (out *restoreOutput, err error) {
	keys, err := cli.ReadIdentities(own.identity)
	if err != nil {
		return nil, err
	}
	f, err := openSource(ctx, env, source, own.secretFile)
	if err != nil {
		return nil, fmt.Errorf("open the backup: %w", err)
	}
	keepOpen := context.AfterFunc(ctx, func() { _ = f.Close() }) // Ctrl-C makes the next read fail.
	defer func() {
		if keepOpen() {
			err = errors.Join(err, f.Close())
		}
	}()
	a, err := backup.Open(env.ProgressInBytes(readFileSize(source), "restoring").Count(f), keys...)
	if err != nil {
		return nil, err
	}
	m := a.Manifest()
	if _, err := os.Stat(config.Find(env.ConfigFile, env.Getenv)); err != nil {
		*flags.values["country"], *flags.values["authority"] = string(m.Origin.Country), m.Origin.Authority
	}
	c, created, err := loadOrCreateConfig(env, flags)
	if err != nil {
		return nil, err
	}
	if out, err = restoreInto(ctx, env, c, a, own); out != nil {
		out.faces = c.Faces
		if created {
			err = errors.Join(err, guardRetention(env, c))
		}
	} else if created {
		os.Remove(c.Path()) // This run wrote the configuration, and no node uses it.
	}
	return out, err
}

func restoreInto(ctx context.Context, env *cli.Env, c *config.Config, a *backup.Archive, flags restoreFlags) (*restoreOutput, error) {
	m := a.Manifest()
	if own := c.Origin.Owner(); own != m.Origin {
		return nil, hint.Wrap(cli.Usagef("%s: origin says %s, %s, the backup belongs to %s, %s",
			c.Path(), own.Country, own.Authority, m.Origin.Country, m.Origin.Authority),
			"The owner of a list never changes: correct the configuration.")
	}
	key, token, err := newOperatorKey(c.Node.Name, time.Now())
	if err != nil {
		return nil, err
	}
	key.Label = c.Node.Name + " (vigie restore)"
	defer warnOfFullDisk(env, c.Node.DataDir)()
	res, err := offline.Restore(ctx, offline.RestoreConfig{
		Init: initConfig(c, command.New("local", command.APIKeyPut{Key: key})),
		From: m.Cluster, FromNode: m.Node, Reason: flags.reason, Taken: m.Taken, MaxClockJump: c.Node.MaxClockJump.Std(),
		Today: flags.today, KeepsAccess: flags.keepsAccess,
	}, a)
	if errors.Is(err, datadir.ErrNotEmpty) {
		return nil, hint.Wrap(fmt.Errorf("%s: %w", c.Node.DataDir, err), "Choose another node.data_dir, or move the old one away.")
	} else if errors.Is(err, clock.ErrOtherDate) {
		return nil, explainOtherDate(err)
	} else if errors.Is(err, offline.ErrBackupAhead) {
		return nil, hint.Wrap(err, "This machine says that it is %s, the backup is of %s. If the machine is wrong, set its clock. "+
			"If it is right, prefer a backup from before the wrong date, or add --today YYYY-MM-DD to set this one's time back.",
			cli.FormatTime(time.Now()), cli.FormatTime(m.Taken))
	} else if errors.Is(err, transport.ErrClock) {
		return nil, hint.Wrap(err, "This machine says that it is %s, the backup is of %s. "+
			"Is that right? Then restore it with a longer node.max_clock_jump.", cli.FormatTime(time.Now()), cli.FormatTime(m.Taken))
	} else if err != nil {
		return nil, err
	}
	out := &restoreOutput{
		ClusterID: res.Cluster, NodeID: string(res.Node), FromCluster: m.Cluster, Taken: m.Taken, Current: m.Current,
		Index: res.Index, Entries: res.Entries, Clock: res.Clock, Admitted: res.Admitted,
		ConfigFile: c.Path(), DataDir: c.Node.DataDir, HoldsAccess: !flags.keepsAccess,
	}
	out.CAFile, out.CAFingerprint, out.ContextFile, err = saveAccessFiles(env, c, res.Cluster, chooseStoredKey(c, token))
	if out.ContextFile == "" || !mayStoreKey(c) {
		out.AdminKey = token
	}
	out.contextFlag = contextFlag(env, out.ContextFile)
	out.start = startCommand(env, c.Path())
	return out, err
}

func writeRestore(w io.Writer, out *restoreOutput) {
	asOf := out.Taken
	if !out.Current.IsZero() {
		asOf = out.Current // The node may have been cut off when it was backed up.
	}
	cli.Fieldf(w, "restored", "%d entries, as of index %d of cluster %s, %s", out.Entries, out.Index, out.FromCluster, cli.FormatTime(asOf))
	cli.Row(w, "new cluster", out.ClusterID, "keep the nodes of the old one switched off")
	cli.Row(w, "data", out.DataDir)
	if out.Clock != nil {
		writeClockPlan(w, out.Clock)
	} else if time.Until(out.Taken) > time.Hour {
		cli.Row(w, "clock", "the backup is dated after this machine's clock: set the clock right; 'vigie clock reset' then shows any leap")
	}
	writeEncoders(w, out.faces)
	writeAccessFiles(w, out.CAFile, "give it to clients: the old one is not trusted any more", out.CAFingerprint, out.ContextFile)
	writeOperatorKey(w, out.AdminKey)
	writeAdmitted(w, out.Admitted)
	writeLostDecisions(w)
	cli.Row(w, "")
	cli.Row(w, "Next:")
	cli.Row(w, "  "+out.start)
	if out.HoldsAccess {
		writeAccessStep(w, out.contextFlag)
	}
	cli.Row(w, "  vigie status"+out.contextFlag, "what to check and confirm; until then, edge posts get no new entries")
	cli.Row(w, "  vigie token create"+out.contextFlag, "to add further nodes: vigie join --token …")
	cli.Row(w, "  vigie country returned"+out.contextFlag,
		"what differs, by person, and what partners and edge posts give back once they come")
}

// chooseStoredKey returns what the context file gets of the key of whoever restores or recovers.
func chooseStoredKey(c *config.Config, key string) string {
	if mayStoreKey(c) {
		return key
	}
	return ""
}

// writeOperatorKey shows that key if no file holds it.
func writeOperatorKey(w io.Writer, key string) {
	if key != "" {
		cli.Row(w, "your API key", key, "shown once: put it into $VIGIE_KEY, and revoke it when you can sign in")
	}
}

// writeAccessStep names the step that ends the wait of accounts and keys.
func writeAccessStep(w io.Writer, contextFlag string) {
	cli.Row(w, "  vigie cluster confirm --access --reason '…'"+contextFlag, "until then NO ACCOUNT AND NO OTHER KEY WORKS here")
}

// writeAdmitted lists whom the backup knows.
func writeAdmitted(w io.Writer, a *registry.Admitted) {
	cli.Row(w, "")
	cli.Row(w, "Brought back, even if stolen, disabled or revoked after the backup:")
	cli.Row(w, "  edge posts", cli.Dash(strings.Join(a.Posts, ", ")))
	cli.Row(w, "  partners", cli.Dash(strings.Join(a.Partners, ", ")))
	cli.Row(w, "  accounts", cli.Dash(strings.Join(a.Accounts, ", ")))
	cli.Row(w, "  API keys", cli.Dash(strings.Join(a.Keys, ", ")))
}

// writeLostDecisions says what a restore and a recovery both do to the decisions of people.
func writeLostDecisions(w io.Writer) {
	cli.Row(w, "")
	cli.Row(w, "Later verdicts, measures, clearances, refusals, endings, erasures and disabled accounts are lost here:")
	cli.Row(w, "  Edge posts return those that they know. They count everywhere once you confirm the post.")
	cli.Row(w, "  A traveller who waits or is held is compared again, unless a post vouches for his record.")
	cli.Row(w, "  No clearance lets its holder pass until you confirm the clearances.")
}
