package upkeep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"vigie/cluster/store/datadir"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node"
	"vigie/node/upkeep/offline"
)

// exitNotChecked is fsck's exit code when the folder could not be checked.
const exitNotChecked = 2

const fsckLong = `Checks everything in the data folder of a stopped node, and writes nothing there. It checks
the raft log (checksums, gaps, every command), vote, snapshots, registry (pages, every
sealed value, the state hash computed again), photos, audit chain, face gallery, identity,
keys and file permissions. It also applies the newest snapshot and the log again in the
system's folder for temporary files (sealed, removed at the end) and compares the state hash
with the registry's.

Names, templates and document numbers are never shown. Each finding has a code, says what it
means and what to do. A note describes something that a crash left behind, and that the node
repairs by itself.

Exit codes: 0 clean, perhaps with notes; 1 damage was found; 2 it could not be
checked (the node runs, no keys, no data folder).`

// FsckCmd returns the command 'vigie fsck'.
func FsckCmd(env *cli.Env) *cobra.Command {
	var nodeKey, clusterKey string
	var explain bool
	cmd := &cobra.Command{
		Use: "fsck [DIR]", Short: "Check the data folder of a stopped node, offline", Long: fsckLong,
		Args: cli.Args(cobra.MaximumNArgs(1), "one data folder, or --config"),
		Example: "  vigie fsck /var/lib/vigie\n  vigie fsck --config /etc/vigie/vigie.yaml --json\n" +
			"  vigie fsck /mnt/copy --node-key-file node.key --cluster-key-file cluster.key",
		RunE: func(cmd *cobra.Command, args []string) error {
			if explain {
				return printFsckCodes(env)
			}
			opt := offline.FsckOptions{
				NodeKeyFile: nodeKey, ClusterKeyFile: clusterKey,
				Known: []string{node.GalleryFolder, node.SecondGalleryFolder, node.NamesFolder},
				Extra: []offline.Extra{{Name: "gallery", Check: checkGalleries}},
			}
			if len(args) == 1 {
				opt.Dir = args[0]
			} else if err := applyFsckConfig(env, &opt); err != nil {
				return cli.WithExitCode(err, exitNotChecked)
			}
			return runFsck(cmd.Context(), env, opt)
		},
	}
	env.AddConfigFlag(cmd)
	cmd.Flags().StringVar(&nodeKey, "node-key-file", "", "node key, when it is not DIR/keys/node.key")
	cmd.Flags().StringVar(&clusterKey, "cluster-key-file", "", "cluster key, when it is not DIR/keys/cluster.key")
	cmd.Flags().BoolVar(&explain, "explain", false, "list all codes with their meaning, and check nothing")
	return cmd
}

// applyFsckConfig takes the folder and the keys from the configuration, and adds a check that no other user can change
// the configuration file.
func applyFsckConfig(env *cli.Env, opt *offline.FsckOptions) error {
	c, err := env.LoadConfig()
	if err != nil {
		return err
	}
	opt.Dir = c.Node.DataDir
	opt.NodeKeyFile = cmp.Or(opt.NodeKeyFile, c.Node.NodeKeyFile)
	opt.ClusterKeyFile = cmp.Or(opt.ClusterKeyFile, c.Node.ClusterKeyFile)
	path := c.Path()
	opt.Before = func(rep *offline.FsckReport) {
		if st, err := os.Stat(path); err == nil && st.Mode().Perm()&0o022 != 0 {
			rep.Add(offline.ConfigRights, path, 0, "mode %04o", st.Mode().Perm())
		}
	}
	return nil
}

func runFsck(ctx context.Context, env *cli.Env, opt offline.FsckOptions) error {
	opt.Progress = fsckProgress(env)
	rep, err := offline.Fsck(ctx, opt)
	err = cli.ExplainInterruption(ctx, err, "The folder is as it was, and is not checked. Run the command again.")
	switch {
	case errors.Is(err, datadir.ErrInUse):
		return cli.WithExitCode(hint.Wrap(err, "Stop the node first: systemctl stop vigie. 'vigie doctor' checks a running one."), exitNotChecked)
	case err != nil:
		return cli.WithExitCode(err, exitNotChecked)
	}
	return cli.FailIf(!rep.Clean, env.Emit(rep, func(w io.Writer) { writeFsckReport(w, rep) }))
}

// fsckProgress returns a function that shows the progress of a long check. Without a terminal, it prints a line every five seconds.
func fsckProgress(env *cli.Env) func(part string, done, total int) {
	if env.ShowsProgress() {
		return env.SetProgress
	}
	const every = 5 * time.Second
	last := time.Now()
	return func(part string, done, total int) {
		if time.Since(last) < every {
			return
		}
		last = time.Now()
		if total > 0 {
			env.Note("fsck: %s, %d of %d", part, done, total)
			return
		}
		env.Note("fsck: %s, %d", part, done)
	}
}

func writeFsckReport(w io.Writer, rep *offline.FsckReport) {
	for _, part := range rep.Parts {
		cli.Row(w, "read", part.Name, fmt.Sprintf("%d %s, %d ms", part.Items, part.Unit, part.Took))
	}
	if rep.StateHash != "" {
		text := "not computed anew"
		if rep.Replayed {
			text = "computed anew from snapshot and log"
		}
		cli.Row(w, "state", fmt.Sprintf("index %d, term %d, %d entries", rep.Index, rep.Term, rep.Entries), rep.StateHash+", "+text)
	}
	damage := 0
	for _, f := range rep.Findings {
		if f.Level == offline.Damage {
			damage += f.Count
		}
		text := f.Meaning
		if f.Detail != "" {
			text = f.Detail + ". " + text
		}
		where := f.Where
		if f.Index > 0 {
			where += fmt.Sprintf(", index %d", f.Index)
		}
		if f.Count > 1 {
			where += fmt.Sprintf(" (%d times)", f.Count)
		}
		cli.Row(w, f.Level, string(f.Code)+" "+where, text)
		if f.Do != "" {
			cli.Row(w, "", "", "-> "+f.Do)
		}
	}
	if rep.Clean {
		cli.Row(w, "clean", rep.Dir, "")
	} else {
		cli.Row(w, "DAMAGED", rep.Dir, fmt.Sprintf("%d findings", damage))
	}
}

// fsckCode is one line of --explain.
type fsckCode struct {
	Code    offline.FindingCode  `json:"code"`
	Level   offline.FindingLevel `json:"level"`
	Meaning string               `json:"meaning"`
	Do      string               `json:"do,omitempty"`
}

func printFsckCodes(env *cli.Env) error {
	var list []fsckCode
	for _, c := range offline.FindingCodes() {
		level, meaning, do := offline.ExplainFinding(c)
		list = append(list, fsckCode{c, level, meaning, do})
	}
	return env.Emit(list, func(w io.Writer) {
		for _, c := range list {
			cli.Row(w, c.Code, c.Level, c.Meaning)
			if c.Do != "" {
				cli.Row(w, "", "", "-> "+c.Do)
			}
		}
	})
}
