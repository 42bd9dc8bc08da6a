package upkeep

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	agefile "filippo.io/age"
	"github.com/spf13/cobra"

	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/upkeep/backup"
)

const backupLong = `The cluster backs itself up every night, and sends the file to the destination in the
setting backup.to. The commands below take its key, and list, fetch and test those backups.

This command makes one by hand: the registry as it is at one moment, the photos and
calibration files that it refers to, and all audit logs that this node stores. Run it on the
node's machine, as the node's user or root. The node can be running or stopped. The file is
encrypted for the recipients (age, X25519), whose private keys belong on other machines.

With --dir the file is named by node and time, and --keep deletes this node's older files of
such names there, once the new backup is verified. While new backups lack a hit's
traveller, the last backup that did not lack it stays too.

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
	SHA256      string   `json:"sha256"`
	// Noted reports that the cluster knows now that its key has opened a backup.
	Noted bool `json:"noted,omitempty"`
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
		Use: "backup --to FILE --recipient age1…", Short: "List, fetch and test the cluster's backups, or write one by hand",
		Long: backupLong, Args: cli.NoSubcommand,
		Example: "  vigie backup list\n" +
			"  vigie backup --config /etc/vigie/vigie.yaml --to 2026-11-24.vigie --recipient age1…",
		RunE: func(cmd *cobra.Command, _ []string) error {
			switch {
			case f.to == "" && f.dir == "" || len(f.recipients) == 0 && f.recipientsFile == "":
				return hint.Wrap(cli.Usagef("--to and --recipient are required"),
					"At the office, use 'vigie backup now' or 'list'. On a node, a recipient is what 'vigie backup key' prints; "+
						"--dir and --recipients-file can take their place.")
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
	cmd.AddCommand(backupNowCmd(env), backupListCmd(env), backupFetchCmd(env), backupKeyCmd(env), backupVerifyCmd(env))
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
	folder := backup.Folder{Dir: f.dir, Node: c.Node.Name, Now: clock.trusted}
	if f.dir != "" {
		f.to = filepath.Join(f.dir, folder.NameNext(ctx))
	}
	job := &backupJob{path: f.to, recipients: recipients, incomplete: f.incomplete, opt: backup.Options{
		Dir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile, Version: env.Build().Version, Now: clock.now,
	}}
	defer job.close()
	rep, err := job.run(ctx, env)
	if backup.IsNoRoom(err) && f.keep > 0 {
		// As many as --keep stay until the new backup is verified.
		freed, undeleted := folder.DeleteOld(ctx, f.keep, "")
		if undeleted != nil {
			env.Note("warning: the disk is full, and old backups could not be deleted: %v", undeleted)
		}
		if len(freed) > 0 {
			env.Note("note: the disk is full, so the backups beyond --keep were deleted first")
			job.close()
			rep, err = job.run(ctx, env)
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
		if err := folder.NoteGaps(ctx, filepath.Base(f.to), rep.Gaps); err != nil {
			return fmt.Errorf("%s lacks evidence, and that could not be noted: copy the older backups elsewhere: %w", f.to, err)
		}
	}
	if f.keep > 0 {
		deleted, err := folder.DeleteOld(ctx, f.keep, filepath.Base(f.to))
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
	more, err := seal.ReadRecipients(bytes.NewReader(b))
	if err != nil {
		// The cause may quote a line, which may be a private key.
		return nil, hint.Wrap(cli.Usagef("--recipients-file: %s is not a list of public keys", f.recipientsFile),
			"Write one key a line. A public key begins with age1; the private one belongs on another machine.")
	}
	return append(keys, more...), nil
}

func makeReport(path string, p backup.Proof) backupReport {
	return backupReport{
		File: path, Verified: true, Cluster: p.Cluster, Node: string(p.Node), Taken: p.Taken, Current: p.Current, Index: p.Index,
		StateHash: p.StateHash, Entries: p.Entries, Blobs: p.Blobs, Lacks: p.Lacks, AuditEvents: p.AuditEvents, Bytes: p.Bytes,
		SHA256: p.SHA256, Gaps: p.Gaps,
	}
}

// explainNoRoom adds a hint to the error of a backup that could not be verified for lack of disk space.
func explainNoRoom(err error) error {
	if !errors.Is(err, backup.ErrNotTried) {
		return err
	}
	return hint.Wrap(err, "That takes room for the whole list in the folder for temporary files, %s. "+
		"Name another one: TMPDIR=/var/tmp vigie backup …", os.TempDir())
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
		cli.Row(w, "SHA-256", rep.SHA256)
		if rep.Noted {
			cli.Row(w, "key", "the cluster has noted that it opens a backup")
		}
		if rep.Lacks > 0 {
			cli.Row(w, "INCOMPLETE", fmt.Sprintf("%d photos or files that the list refers to are not in it", rep.Lacks), "enrol the photos again")
		}
		cli.FieldEach(w, "lacks one of", rep.LackedBy)
		cli.FieldEach(w, "MISSING", rep.Gaps)
		cli.FieldEach(w, "deleted", rep.Deleted)
	})
}
