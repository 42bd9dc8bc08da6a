package upkeep

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	agefile "filippo.io/age"
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/internal/wrap"
	"vigie/node/upkeep/backup"
)

func backupKeyCmd(env *cli.Env) *cobra.Command {
	var out string
	var takes bool
	cmd := &cobra.Command{
		Use: "key [--take] --out FILE", Short: "Take the key of the backups from the cluster, or make a new one", Args: cli.NoArgs,
		Long: `Writes a private key (age, X25519) with mode 0600, and prints its public key. With --take it
is the key that the cluster has drawn, which the cluster then forgets. Otherwise it is a new
one, for --recipient or the setting backup.recipients.

Run the command on a machine that is not a node, and keep two copies of the file in safes.
Nobody can read a backup without this file, and anybody who has it can read every backup.`,
		Example: "  " + takeKeyCommand,
		RunE: func(cmd *cobra.Command, _ []string) error {
			save := saveNewKey
			if takes {
				save = func(path string) (string, error) { return takeKey(cmd.Context(), env, path) }
			}
			recipient, err := save(out)
			if err != nil {
				return err
			}
			return env.Emit(struct {
				Recipient string `json:"recipient"`
				File      string `json:"file"`
			}{recipient, out}, func(w io.Writer) {
				cli.Row(w, "recipient", recipient)
				cli.Row(w, "private key", out, "keep two copies in safes, none on a node")
			})
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "file to write; it must not exist")
	cmd.Flags().BoolVar(&takes, "take", false, "take the cluster's own key; afterwards the file is its only copy")
	cli.RequireFlags(cmd, "--out is required", "out")
	return env.WithLinkFlags(cmd)
}

func saveNewKey(path string) (recipient string, _ error) {
	key, err := seal.NewFileKey()
	if err != nil {
		return "", fmt.Errorf("draw a key: %w", err)
	}
	recipient = key.Recipient().String()
	return recipient, writeKeyFile(path, backup.FormatKey(recipient, key.String()))
}

// takeKey lets the cluster forget its key only once the file is on the disk.
func takeKey(ctx context.Context, env *cli.Env, path string) (recipient string, _ error) {
	c := env.Client()
	key, err := cli.Answer[client.BackupKey](c.GetBackupKey(ctx))
	if err != nil {
		return "", err
	}
	if err := writeKeyFile(path, key.File); err != nil {
		return "", err
	}
	if err := cli.Check(c.ConfirmBackupKey(ctx, client.BackupKeyConfirmation{Recipient: key.Recipient})); err != nil {
		return "", hint.Wrap(err,
			"Keep %s: it is the key. The cluster may still hold it too, until 'vigie backup verify' has used it.", path)
	}
	return key.Recipient, nil
}

func writeKeyFile(path, text string) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err == nil {
		_, err = f.WriteString(text)
		err = errors.Join(err, f.Sync(), f.Close(), durable.SyncDir(filepath.Dir(path)))
	}
	return wrap.Error(err, "write the key")
}

func backupVerifyCmd(env *cli.Env) *cobra.Command {
	var identity string
	cmd := &cobra.Command{
		Use: "verify FILE --identity KEY-FILE", Short: "Test that a backup can still be restored", Args: cli.ExactArgs(1, "one backup"),
		Long: `Reads the whole file, restores it into a temporary folder, and compares the state hash,
the photos and the audit chain. Works anywhere. If you are signed in as an administrator, it
tells the cluster that its key still opens a backup, which is due every 90 days.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			keys, err := cli.ReadIdentities(identity)
			if err != nil {
				return err
			}
			var opener agefile.Identity
			for i, key := range keys {
				keys[i] = watchedKey{key, &opener}
			}
			bar := env.ProgressInBytes(readFileSize(args[0]), "testing the backup")
			proof, err := backup.Job{Path: args[0], Step: cmd.Context().Err, Tested: bar}.Verify(keys...)
			if err != nil {
				return cli.ExplainInterruption(cmd.Context(), explainNoRoom(err), "The backup is not tested. Run the command again.")
			}
			rep := makeReport(args[0], proof)
			if key, ok := opener.(*agefile.X25519Identity); ok {
				rep.Noted = reportOpened(cmd.Context(), env, key.Recipient().String())
			}
			return emitBackup(env, rep)
		},
	}
	cmd.Flags().StringVar(&identity, "identity", "", "file of the private key, as 'vigie backup key' writes it (required)")
	return env.WithLinkFlags(cmd)
}

// watchedKey notes that it was the one which opened a file.
type watchedKey struct {
	key    agefile.Identity
	opener *agefile.Identity
}

// Unwrap implements age.Identity.
func (k watchedKey) Unwrap(stanzas []*agefile.Stanza) ([]byte, error) {
	fileKey, err := k.key.Unwrap(stanzas)
	if err == nil {
		*k.opener = k.key
	}
	return fileKey, err
}

// reportOpened tells the cluster, if the user has one, that a key has opened a backup. It reports whether the cluster has noted that.
func reportOpened(ctx context.Context, env *cli.Env, recipient string) bool {
	if link, err := env.ResolveLink(); err != nil || link.Server == "" {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	err := cli.Check(env.Client().ConfirmBackupKey(ctx, client.BackupKeyConfirmation{Recipient: recipient, Opened: true}))
	if err != nil {
		env.Note("note: the backup is good, but the cluster has not noted that it was opened: %v", err)
	}
	return err == nil
}
