package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"time"

	agefile "filippo.io/age"
	"github.com/spf13/cobra"

	"vigie/cluster"
	"vigie/cluster/backup"
	"vigie/cluster/blob"
	"vigie/internal/cli"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/watchlist"
)

const backupLong = `Writes the whole state of the cluster into one encrypted file: the registry of one
moment, the photos and calibration files that it refers to, and this node's audit log.
The node must be stopped; the others go on, so back up a node that does not lead and
start it again. The file is encrypted for the recipients (age, X25519): this machine
can't read it again, and the private key belongs elsewhere.

The backup is good only when it says so: the file is read back, restored into a
temporary folder, and the state hash compared. To that end it is also encrypted for a
key that is drawn for this run and forgotten.`

// backupReport is what 'vigie backup' and 'vigie backup verify' print.
type backupReport struct {
	File string `json:"file"`
	// Verified reports that the backup was restored into a temporary folder and had the right state hash.
	Verified bool      `json:"verified"`
	Cluster  string    `json:"cluster"`
	Node     string    `json:"node"`
	Taken    time.Time `json:"taken"`
	// Current is when the node last knew that its list was current. It is absent if unknown.
	Current   time.Time `json:"current,omitzero"`
	Index     uint64    `json:"index"`
	StateHash string    `json:"state_hash"`
	Entries   uint64    `json:"entries"`
	Blobs     int       `json:"blobs"`
	// Lacks counts the photos and files that the backup lacks. LackedBy names the records that refer to them, and is known
	// only while the backup is made.
	Lacks       int      `json:"lacks,omitempty"`
	LackedBy    []string `json:"lacked_by,omitempty"`
	AuditEvents uint64   `json:"audit_events"`
	Bytes       int64    `json:"bytes"`
}

// BackupCmd returns the command 'vigie backup'.
func BackupCmd(env *cli.Env) *cobra.Command {
	var to string
	var recipients []string
	var incomplete bool
	cmd := &cobra.Command{
		Use: "backup --to FILE --recipient age1…", Short: "Back the cluster up into one encrypted file, and prove that it can be restored",
		Long: backupLong, Args: cli.NoSubcommand,
		Example: "  vigie backup key --out backup-key.txt           # once, on a machine that is not this one\n" +
			"  systemctl stop vigie\n  vigie backup --config /etc/vigie/vigie.yaml --to 2026-11-24.vigie --recipient age1…\n  systemctl start vigie",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if to == "" || len(recipients) == 0 {
				return hint.Wrap(cli.Usagef("--to and --recipient are required"), "A recipient is what 'vigie backup key' prints.")
			}
			keys, err := cli.ParseRecipients("recipient", recipients)
			if err != nil {
				return err
			}
			return runBackup(cmd.Context(), env, backupTarget{to, keys, incomplete})
		},
	}
	env.AddConfigFlag(cmd)
	cmd.Flags().StringVar(&to, "to", "", "file to write; it must not exist")
	cmd.Flags().StringArrayVar(&recipients, "recipient", nil, "public key to encrypt for, age1…; may be repeated")
	cmd.Flags().BoolVar(&incomplete, "incomplete", false, "leave out photos that are missing or damaged here, and name their entries")
	cmd.AddCommand(backupKeyCmd(env), backupVerifyCmd(env))
	return cmd
}

// backupTarget says where a backup goes and who can decrypt it.
type backupTarget struct {
	path       string
	recipients []agefile.Recipient
	// incomplete allows the backup to lack photos.
	incomplete bool
}

// runBackup writes FILE.partial, verifies that file, and renames it to FILE.
func runBackup(ctx context.Context, env *cli.Env, t backupTarget) (err error) {
	c, err := env.LoadConfig()
	if err != nil {
		return err
	}
	if _, err := os.Lstat(t.path); err == nil {
		return cli.Usagef("%s exists; a backup never replaces another", t.path)
	}
	trial, err := agefile.GenerateX25519Identity()
	if err != nil {
		return fmt.Errorf("draw a key: %w", err)
	}
	partial := t.path + ".partial"
	f, err := os.OpenFile(partial, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return hint.Wrap(fmt.Errorf("make the backup's file: %w", err), "If a run before was ended, remove the .partial file.")
	}
	defer func() {
		err = errors.Join(err, f.Close())
		if err != nil && partial != "" {
			err = errors.Join(err, os.Remove(partial))
		}
	}()
	opt := backup.Options{
		Dir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile,
		Version: env.Build().Version, Now: time.Now(),
	}
	var lackedBy []string
	if t.incomplete {
		opt.Lacking = func(record string, _ watchlist.BlobID) { lackedBy = append(lackedBy, record) }
	}
	_, err = backup.Write(ctx, opt, f, append(t.recipients, trial.Recipient())...)
	switch {
	case errors.Is(err, cluster.ErrInUse):
		return hint.Wrap(err, "Stop this node first (systemctl stop vigie); the other nodes go on. Start it again afterwards.")
	case errors.Is(err, watchlist.ErrNotFound), errors.Is(err, blob.ErrCorrupt):
		return hint.Wrap(err,
			"A photo is not whole on this node: back up another one, and run 'vigie fsck' here. If no other one is left: --incomplete.")
	case isNoRoom(err):
		return hint.Wrap(err, "Make room where the backup is written, or name another disk by --to. Nothing is wrong with the node.")
	case err != nil:
		return hint.Wrap(err, "'vigie fsck' tells what is wrong with the data folder.")
	}
	if err := f.Sync(); err != nil {
		return fmt.Errorf("sync the backup: %w", err)
	}
	rep, err := verifyBackup(partial, trial)
	if err != nil {
		return cmp.Or(explainNoRoom(err), fmt.Errorf("the backup is NOT good and was removed: %w", err))
	}
	if err := os.Rename(partial, t.path); err != nil {
		return fmt.Errorf("name the backup: %w", err)
	}
	partial = ""
	if err := durable.SyncDir(filepath.Dir(t.path)); err != nil {
		return err
	}
	rep.File, rep.LackedBy = t.path, lackedBy
	return emitBackup(env, rep)
}

// verifyBackup reads a backup to its end and restores it into a temporary folder.
func verifyBackup(path string, keys ...agefile.Identity) (rep backupReport, err error) {
	f, err := os.Open(path)
	if err != nil {
		return rep, fmt.Errorf("open the backup: %w", err)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	st, err := f.Stat()
	if err != nil {
		return rep, fmt.Errorf("open the backup: %w", err)
	}
	a, err := openBackup(f, keys)
	if err != nil {
		return rep, err
	}
	events, err := backup.Verify(a)
	m := a.Manifest()
	return backupReport{
		File: path, Verified: err == nil, Cluster: m.Cluster, Node: string(m.Node), Taken: m.Taken, Current: m.Current,
		Index: m.Index, StateHash: m.StateHash,
		Entries: m.Entries, Blobs: m.Blobs, Lacks: m.Lacks, AuditEvents: events, Bytes: st.Size(),
	}, err
}

// explainNoRoom returns the error to show if a backup, which may well be good, could not be verified for lack of disk
// space. It returns nil for any other err.
func explainNoRoom(err error) error {
	if !isNoRoom(err) {
		return nil
	}
	return hint.Wrap(fmt.Errorf("the backup could not be tried: %w", err), "That takes room for the whole list in the folder for temporary "+
		"files, %s. Name another one: TMPDIR=/var/tmp vigie backup …", os.TempDir())
}

func isNoRoom(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

func openBackup(r io.Reader, keys []agefile.Identity) (*backup.Archive, error) {
	a, err := backup.Open(r, keys...)
	var none *agefile.NoIdentityMatchError
	if errors.As(err, &none) {
		return nil, hint.Wrap(err, "The backup was made for other keys than those in the file of --identity.")
	}
	return a, err
}

// staleListAge is how long a node may have been stopped or cut off before its backup gets a warning.
const staleListAge = time.Hour

func emitBackup(env *cli.Env, rep backupReport) error {
	return env.Emit(rep, func(w io.Writer) {
		cli.Fieldf(w, "good", "%s, %.1f MB, restored beside and compared", rep.File, float64(rep.Bytes)/1e6)
		cli.Row(w, "taken", cli.FormatTime(rep.Taken), fmt.Sprintf("of node %s, cluster %s", rep.Node, rep.Cluster))
		if !rep.Current.IsZero() && rep.Taken.Sub(rep.Current) > staleListAge {
			cli.Row(w, "OLD LIST", "the node last knew on "+cli.FormatTime(rep.Current)+" that it was current",
				"if other nodes have run since: back up one of them, or let this one catch up first")
		}
		cli.Fieldf(w, "holds", "%d entries at index %d, %d photos and files, %d audit events", rep.Entries, rep.Index, rep.Blobs, rep.AuditEvents)
		cli.Row(w, "state", rep.StateHash)
		if rep.Lacks > 0 {
			cli.Row(w, "INCOMPLETE", fmt.Sprintf("%d photos or files that the list refers to are not in it", rep.Lacks), "enrol the photos again")
		}
		for _, record := range rep.LackedBy {
			cli.Row(w, "lacks one of", record)
		}
	})
}

func backupKeyCmd(env *cli.Env) *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use: "key --out FILE", Short: "Make a key pair for backups", Args: cli.NoArgs,
		Long: `Writes a private key (age, X25519), mode 0600, and prints the recipient to back up for.
Make it on a machine that is not a node, and keep two copies of the file in safes: without
it no backup can be read, and with it every one can.`,
		RunE: func(*cobra.Command, []string) error {
			if out == "" {
				return cli.Usagef("--out is required")
			}
			k, err := agefile.GenerateX25519Identity()
			if err != nil {
				return fmt.Errorf("draw a key: %w", err)
			}
			f, err := os.OpenFile(out, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
			if err != nil {
				return fmt.Errorf("write the key: %w", err)
			}
			_, err = fmt.Fprintf(f, "# vigie backup key, made %s\n# public key: %s\n%s\n", cli.FormatTime(time.Now()), k.Recipient(), k)
			if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
				return fmt.Errorf("write the key: %w", err)
			}
			return env.Emit(struct {
				Recipient string `json:"recipient"`
				File      string `json:"file"`
			}{k.Recipient().String(), out}, func(w io.Writer) {
				cli.Row(w, "recipient", k.Recipient())
				cli.Row(w, "private key", out, "keep two copies in safes, none on a node")
			})
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "file to write; it must not exist")
	return cmd
}

func backupVerifyCmd(env *cli.Env) *cobra.Command {
	var identity string
	cmd := &cobra.Command{
		Use: "verify FILE --identity KEY-FILE", Short: "Prove that a backup can still be restored", Args: cli.ExactArgs(1, "one backup"),
		Long: `Reads the whole file, restores it into a temporary folder, and compares the state hash,
the photos and the audit chain. Works anywhere; no node is touched.`,
		RunE: func(_ *cobra.Command, args []string) error {
			keys, err := cli.ReadIdentities(identity)
			if err != nil {
				return err
			}
			rep, err := verifyBackup(args[0], keys...)
			if err != nil {
				return cmp.Or(explainNoRoom(err), fmt.Errorf("this backup is NOT good: %w", err))
			}
			return emitBackup(env, rep)
		},
	}
	cmd.Flags().StringVar(&identity, "identity", "", "file of the private key, as 'vigie backup key' writes it (required)")
	return cmd
}
