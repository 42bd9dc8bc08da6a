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

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/internal/wait"
)

func backupNowCmd(env *cli.Env) *cobra.Command {
	return env.WithLinkFlags(&cobra.Command{
		Use: "now", Short: "Have the cluster make a backup now, and send it", Args: cli.NoArgs,
		Long: "Waits until the backup is verified, and lies at the destination if there is one. The cluster goes on if you stop waiting.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx, c := cmd.Context(), env.Client()
			env.Progress(0, "waiting for the backup")
			state, err := cli.Answer[client.Backups](c.MakeBackup(ctx))
			for err == nil && state.Pending {
				if err = wait.Sleep(ctx, 250*time.Millisecond); err == nil {
					state, err = cli.Answer[client.Backups](c.GetBackups(ctx, nil))
				}
			}
			if err != nil {
				return cli.ExplainInterruption(ctx, err, "If the cluster has begun the backup, it goes on: see 'vigie backup list'.")
			}
			if state.Failure != "" {
				return hint.Wrap(errors.New(state.Failure), "Mend that. The cluster tries again by itself, at least once an hour.")
			}
			return env.Emit(state, func(w io.Writer) { writeBackupState(w, state) })
		},
	})
}

func writeBackupState(w io.Writer, state *client.Backups) {
	if last := state.Last; last.Name == "" {
		cli.Row(w, "last backup", "none yet")
	} else {
		cli.Row(w, "last backup", last.Name)
		cli.Row(w, "SHA-256", last.Sha256)
	}
	switch {
	case state.To == "":
		cli.Row(w, "destination", "NONE", "set one: vigie settings set backup.to=…")
	case state.Sent:
		cli.Row(w, "sent to", state.To)
	default:
		cli.Row(w, "NOT SENT to", state.To)
	}
	cli.OptionalField(w, "FAILED", state.Failure)
	cli.FieldEach(w, "public key", state.Recipients)
	if state.HoldsKey {
		cli.Row(w, "private key", "STILL ON THE NODES", takeKeyCommand)
	}
	if !state.OpenedAt.IsZero() {
		cli.Row(w, "last opened", cli.FormatTime(state.OpenedAt))
	}
}

// takeKeyCommand is what the office types to get the key that the cluster has drawn.
const takeKeyCommand = "vigie backup key --take --out backup.key"

func readBackupPlaces(ctx context.Context, env *cli.Env) (*client.Backups, error) {
	return cli.Answer[client.Backups](env.Client().GetBackups(ctx, &client.GetBackupsParams{Places: true}))
}

func backupListCmd(env *cli.Env) *cobra.Command {
	return env.WithLinkFlags(&cobra.Command{
		Use: "list", Short: "List the cluster's backups, on its nodes and at the destination", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			state, err := readBackupPlaces(cmd.Context(), env)
			if err != nil {
				return err
			}
			return env.Emit(state, func(w io.Writer) {
				writeBackupState(w, state)
				cli.Row(w, "")
				cli.Head(w, "PLACE", "BACKUP", "SIZE", "")
				for _, place := range state.Places {
					writeBackupPlace(w, place)
				}
			})
		},
	})
}

func writeBackupPlace(w io.Writer, place client.BackupPlace) {
	name := cmp.Or(place.Node, "destination")
	if place.Problem != "" {
		cli.Row(w, name, "UNKNOWN", "", place.Problem)
	}
	for _, f := range place.Files {
		note := ""
		if f.Incomplete {
			note = "incomplete"
		}
		cli.Row(w, name, f.Name, fmt.Sprintf("%.1f MB", float64(f.Bytes)/1e6), note)
	}
}

func backupFetchCmd(env *cli.Env) *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use: "fetch [NAME]", Short: "Copy a backup to this machine", Args: cli.Args(cobra.MaximumNArgs(1), "at most one name"),
		Long:    "Without a name from 'vigie backup list', it takes the newest backup. The file stays encrypted.",
		Example: "  vigie backup fetch --out vigie.backup\n  vigie backup verify vigie.backup --identity backup.key",
		RunE: func(cmd *cobra.Command, args []string) error {
			name, err := chooseBackup(cmd.Context(), env, args)
			if err != nil {
				return err
			}
			return fetchBackup(cmd.Context(), env, name, cmp.Or(out, name))
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "file to write; it must not exist (default: the backup's name)")
	return env.WithLinkFlags(cmd)
}

// chooseBackup returns the given name, or that of the newest backup that a place has.
func chooseBackup(ctx context.Context, env *cli.Env, args []string) (string, error) {
	if len(args) > 0 {
		return args[0], nil
	}
	state, err := readBackupPlaces(ctx, env)
	if err != nil {
		return "", err
	}
	var newest client.BackupFile
	for _, place := range state.Places {
		if len(place.Files) > 0 && place.Files[0].TakenAt.After(newest.TakenAt) {
			newest = place.Files[0]
		}
	}
	if newest.Name == "" {
		return "", hint.Wrap(errors.New("no place that answers has a backup"), "See 'vigie backup list', or make one: vigie backup now")
	}
	return newest.Name, nil
}

func fetchBackup(ctx context.Context, env *cli.Env, name, file string) error {
	if _, err := os.Lstat(file); err == nil {
		return cli.Usagef("%s exists; a backup never replaces another", file)
	}
	link, err := env.ResolveLink()
	if err != nil {
		return err
	}
	c, err := env.DialWithin(link, 24*time.Hour) // A large backup outlasts the usual timeout.
	if err != nil {
		return err
	}
	body, err := cli.Download(c.FetchBackup(ctx, name))
	if err != nil {
		return err
	}
	size, err := cli.SaveBody(file, env.ProgressInBytes(0, "fetching the backup").Count(body))
	if err != nil {
		return cli.ExplainInterruption(ctx, hint.Wrap(err, cli.NoFileWritten), cli.NoFileWritten)
	}
	return env.Emit(struct {
		Name  string `json:"name"`
		File  string `json:"file"`
		Bytes int64  `json:"bytes"`
	}{name, file, size}, func(w io.Writer) {
		cli.Fieldf(w, "fetched", "%s, %.1f MB", name, float64(size)/1e6)
		cli.Row(w, "next", "vigie backup verify "+cli.ShellQuote(file)+" --identity backup.key")
	})
}
