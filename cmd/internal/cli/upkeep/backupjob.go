package upkeep

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	agefile "filippo.io/age"

	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/upkeep/backup"
	"vigie/watchlist"
)

// backupJob writes and verifies one backup.
type backupJob struct {
	path       string
	recipients []agefile.Recipient
	incomplete bool
	opt        backup.Options
	// running is the connection to the node, or nil if the node is stopped.
	running *backup.Client
}

func (j *backupJob) run(ctx context.Context, env *cli.Env) (rep backupReport, err error) {
	if _, err := os.Lstat(j.path); err == nil {
		return rep, cli.Usagef("%s exists; a backup never replaces another", j.path)
	}
	var lackedBy []string
	if j.incomplete {
		j.opt.Lacking = func(record string, _ watchlist.BlobID) { lackedBy = append(lackedBy, record) }
	}
	bar := env.ProgressInBytes(0, "writing the backup")
	job := backup.Job{Path: j.path, Step: ctx.Err, Tested: bar}
	proof, err := job.Make(j.recipients, func(w io.Writer, to []agefile.Recipient) error {
		err := j.write(ctx, io.MultiWriter(w, bar), to)
		env.ProgressInBytes(bar.Done(), "testing the backup")
		return err
	})
	rep = makeReport(j.path, proof)
	rep.LackedBy = lackedBy
	return rep, cli.ExplainInterruption(ctx, explainNoRoom(err), cli.NoFileWritten)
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
	case backup.IsNoRoom(err):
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
