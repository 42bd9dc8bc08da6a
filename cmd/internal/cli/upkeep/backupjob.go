package upkeep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	agefile "filippo.io/age"

	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/node/upkeep/backup"
	"vigie/watchlist"
)

// partialSuffix marks a backup that has not been verified yet.
const partialSuffix = ".partial"

// backupJob writes and verifies one backup.
type backupJob struct {
	path       string
	recipients []agefile.Recipient
	incomplete bool
	opt        backup.Options
	// running is the connection to the node, or nil if the node is stopped.
	running *backup.Client
}

// run writes FILE.partial, verifies that file, and renames it to FILE.
func (j *backupJob) run(ctx context.Context) (rep backupReport, err error) {
	if _, err := os.Lstat(j.path); err == nil {
		return rep, cli.Usagef("%s exists; a backup never replaces another", j.path)
	}
	trial, err := agefile.GenerateX25519Identity()
	if err != nil {
		return rep, fmt.Errorf("draw a key: %w", err)
	}
	partial := j.path + partialSuffix
	f, err := os.OpenFile(partial, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return rep, hint.Wrap(fmt.Errorf("make the backup's file: %w", err),
			"The folder must exist and be writable. If a run before was ended, remove the .partial file.")
	}
	defer func() {
		err = errors.Join(err, f.Close())
		if err != nil && partial != "" {
			err = errors.Join(err, os.Remove(partial))
		}
	}()
	var lackedBy []string
	if j.incomplete {
		j.opt.Lacking = func(record string, _ watchlist.BlobID) { lackedBy = append(lackedBy, record) }
	}
	if err := j.write(ctx, f, append(j.recipients, trial.Recipient())); err != nil {
		return rep, err
	}
	if err := f.Sync(); err != nil {
		return rep, fmt.Errorf("sync the backup: %w", err)
	}
	if rep, err = verifyBackup(partial, trial); err != nil {
		return rep, cmp.Or(explainNoRoom(err), fmt.Errorf("the backup is NOT good and was removed: %w", err))
	}
	if err := os.Rename(partial, j.path); err != nil {
		return rep, fmt.Errorf("name the backup: %w", err)
	}
	partial = ""
	rep.File, rep.LackedBy = j.path, lackedBy
	return rep, durable.SyncDir(filepath.Dir(j.path))
}

// write reads the data folder of a stopped node, or asks the node if it runs.
func (j *backupJob) write(ctx context.Context, w io.Writer, recipients []agefile.Recipient) error {
	_, err := backup.Write(ctx, j.opt, w, recipients...)
	otherwise := "'vigie fsck' tells what is wrong with the data folder."
	if errors.Is(err, datadir.ErrInUse) {
		if j.running, err = backup.Dial(ctx, j.opt.Dir); err != nil {
			return hint.Wrap(fmt.Errorf("the data folder is in use, but no node offers a backup: %w", err),
				"A node does once it is ready; its log says if it cannot.")
		}
		yieldToNode()
		err, otherwise = j.running.Write(w, j.opt.Lacking, recipients...), "See the node's log, and run the backup again."
	}
	switch {
	case err == nil:
		return nil
	case errors.Is(err, backup.ErrEarlierKey):
		return hint.Wrap(err, "Put audit-before.key back beside the node's key, or move the folder audit-before to where that key is kept.")
	case errors.Is(err, watchlist.ErrNotFound), errors.Is(err, blob.ErrCorrupt):
		return hint.Wrap(err,
			"A photo is not whole on this node: back up another one, and run 'vigie fsck' here. If no other one is left: --incomplete.")
	case isNoRoom(err):
		return hint.Wrap(err, "Make room where the backup is written, lower --keep, or name another disk. Nothing is wrong with the node.")
	}
	return hint.Wrap(err, "%s", otherwise)
}

// recordSuccess lets the node know of the backup, for its status and metrics.
func (j *backupJob) recordSuccess(proved backup.Verified) error {
	if j.running != nil {
		return j.running.Confirm(proved)
	}
	return backup.WriteLast(j.opt.Dir, proved)
}

func (j *backupJob) close() {
	if j.running != nil {
		j.running.Close()
		j.running = nil
	}
}
