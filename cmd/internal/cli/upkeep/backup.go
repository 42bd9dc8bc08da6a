package upkeep

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"syscall"
	"time"

	agefile "filippo.io/age"
	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/upkeep/backup"
)

const backupLong = `Writes the whole state of the cluster into one encrypted file: the registry as it is at one
moment, the photos and calibration files that it refers to, and all audit logs that this
node stores. Run it on the node's machine, as the node's user or root. The node can be
running or stopped; a running node keeps answering. The file is encrypted for the recipients
(age, X25519). This machine cannot read the file, and you must keep the private key
elsewhere.

With --dir the file is named by node and time, and --keep deletes this node's older files of
such names there, once the new backup is verified. The package's timer does that daily. While
new backups lack a hit's traveller, the last backup that did not lack it stays too.

Trust a backup only if the command reports success. The command reads the file back,
restores it into a temporary folder, and compares the state hash. For this test, the file is
also encrypted for a temporary key, which is not kept.`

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
	// Deleted names the older backups that --keep removed.
	Deleted []string `json:"deleted,omitempty"`
	// Gaps names the evidence that the node could not give.
	Gaps []string `json:"gaps,omitempty"`
}

// backupFlags are the flags of 'vigie backup'.
type backupFlags struct {
	to, dir, recipientsFile string
	recipients              []string
	keep                    int
	// incomplete allows the backup to lack photos.
	incomplete bool
}

// BackupCmd returns the command 'vigie backup'.
func BackupCmd(env *cli.Env) *cobra.Command {
	var f backupFlags
	cmd := &cobra.Command{
		Use: "backup --to FILE --recipient age1…", Short: "Write an encrypted backup of the cluster, and test that it can be restored",
		Long: backupLong, Args: cli.NoSubcommand,
		Example: "  vigie backup key --out backup-key.txt           # once, on a machine that is not this one\n" +
			"  vigie backup --config /etc/vigie/vigie.yaml --to 2026-11-24.vigie --recipient age1…\n" +
			"  vigie backup --dir /var/backups/vigie --keep 14 --recipients-file /etc/vigie/backup.recipients",
		RunE: func(cmd *cobra.Command, _ []string) error {
			switch {
			case f.to == "" && f.dir == "" || len(f.recipients) == 0 && f.recipientsFile == "":
				return hint.Wrap(cli.Usagef("--to and --recipient are required"),
					"A recipient is what 'vigie backup key' prints. --dir and --recipients-file can take their place.")
			case f.to != "" && f.dir != "":
				return cli.Usagef("--to and --dir do not go together; give one of them")
			case cmd.Flags().Changed("keep") && (f.keep < 1 || f.dir == ""):
				return cli.Usagef("--keep takes 1 or more, and needs --dir")
			}
			return runBackup(cmd.Context(), env, f)
		},
	}
	env.AddConfigFlag(cmd)
	cmd.Flags().StringVar(&f.to, "to", "", "file to write; it must not exist")
	cmd.Flags().StringVar(&f.dir, "dir", "", "folder to write into, in place of --to")
	cmd.Flags().IntVar(&f.keep, "keep", 0, "with --dir: how many of this node's backups stay there (default all)")
	cmd.Flags().StringArrayVar(&f.recipients, "recipient", nil, "public key to encrypt for, age1…; may be repeated")
	cmd.Flags().StringVar(&f.recipientsFile, "recipients-file", "", "file of public keys, one per line")
	cmd.Flags().BoolVar(&f.incomplete, "incomplete", false, "leave out photos that are missing or damaged here, and name their entries")
	cmd.AddCommand(backupKeyCmd(env), backupVerifyCmd(env))
	return cmd
}

func runBackup(ctx context.Context, env *cli.Env, f backupFlags) error {
	recipients, err := readRecipients(f)
	if err != nil {
		return err
	}
	c, err := env.LoadConfig()
	if err != nil {
		return err
	}
	clock := readBackupClock(c)
	folder := backupFolder{dir: f.dir, node: c.Node.Name, now: clock.trusted}
	if f.dir != "" {
		f.to = folder.nameNext()
	}
	job := &backupJob{path: f.to, recipients: recipients, incomplete: f.incomplete, opt: backup.Options{
		Dir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile, Version: env.Build().Version, Now: clock.now,
	}}
	defer job.close()
	rep, err := job.run(ctx)
	if isNoRoom(err) && f.keep > 0 {
		// As many as --keep stay until the new backup is verified.
		freed, undeleted := folder.deleteOld(f.keep, "")
		if undeleted != nil {
			env.Note("warning: the disk is full, and old backups could not be deleted: %v", undeleted)
		}
		if len(freed) > 0 {
			env.Note("note: the disk is full, so the backups beyond --keep were deleted first")
			job.close()
			rep, err = job.run(ctx)
			rep.Deleted = freed
		}
	}
	if err != nil {
		return err
	}
	if err := job.recordSuccess(backup.Verified{Taken: rep.Taken, Index: rep.Index}); err != nil {
		env.Note("warning: the backup is good, but 'vigie status' may not show it: %v", err)
	}
	if f.dir != "" {
		if err := writeGaps(f.to, rep.Gaps); err != nil {
			return fmt.Errorf("%s lacks evidence, and that could not be noted: copy the older backups elsewhere: %w", f.to, err)
		}
	}
	if f.keep > 0 {
		deleted, err := folder.deleteOld(f.keep-1, f.to)
		rep.Deleted = append(rep.Deleted, deleted...)
		if err != nil {
			return fmt.Errorf("%s is good, but older backups could not be deleted: %w", f.to, err)
		}
	}
	return emitBackup(env, rep)
}

// readRecipients returns the keys of --recipient and --recipients-file.
func readRecipients(f backupFlags) ([]agefile.Recipient, error) {
	keys, err := cli.ParseRecipients("recipient", f.recipients)
	if err != nil || f.recipientsFile == "" {
		return keys, err
	}
	b, err := os.ReadFile(f.recipientsFile)
	if err != nil {
		return nil, fmt.Errorf("--recipients-file: %w", err)
	}
	more, err := agefile.ParseRecipients(bytes.NewReader(b))
	if err != nil {
		// The cause may quote a line, which may be a private key.
		return nil, hint.Wrap(cli.Usagef("--recipients-file: %s is not a list of public keys", f.recipientsFile),
			"Write one key a line. A public key begins with age1; the private one belongs on another machine.")
	}
	return append(keys, more...), nil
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
		Entries: m.Entries, Blobs: m.Blobs, Lacks: m.Lacks, AuditEvents: events, Bytes: st.Size(), Gaps: a.ListGaps(),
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
	if _, ok := errors.AsType[*agefile.NoIdentityMatchError](err); ok {
		return nil, hint.Wrap(err, "The backup was made for other keys than those in the file of --identity.")
	}
	return a, err
}

// staleListAge is how long a node may have been stopped or cut off before its backup gets a warning.
const staleListAge = time.Hour

func emitBackup(env *cli.Env, rep backupReport) error {
	return env.Emit(rep, func(w io.Writer) {
		verdict := "good"
		if len(rep.Gaps) > 0 {
			verdict = "good only in part"
		}
		cli.Fieldf(w, verdict, "%s, %.1f MB, restored beside and compared", rep.File, float64(rep.Bytes)/1e6)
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
		cli.FieldEach(w, "lacks one of", rep.LackedBy)
		cli.FieldEach(w, "MISSING", rep.Gaps)
		cli.FieldEach(w, "deleted", rep.Deleted)
	})
}

func backupKeyCmd(env *cli.Env) *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use: "key --out FILE", Short: "Make a key pair for backups", Args: cli.NoArgs,
		Long: `Writes a private key (age, X25519) with mode 0600, and prints the public key for
--recipient. Run the command on a machine that is not a node, and keep two copies of the
file in safes. Nobody can read a backup without this file, and anybody who has it can read
every backup.`,
		RunE: func(*cobra.Command, []string) error {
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
	cli.RequireFlags(cmd, "--out is required", "out")
	return cmd
}

func backupVerifyCmd(env *cli.Env) *cobra.Command {
	var identity string
	cmd := &cobra.Command{
		Use: "verify FILE --identity KEY-FILE", Short: "Test that a backup can still be restored", Args: cli.ExactArgs(1, "one backup"),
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
