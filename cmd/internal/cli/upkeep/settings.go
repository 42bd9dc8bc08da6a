package upkeep

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/node/config"
	"vigie/watchlist"
)

// maxSettingFile is how many bytes of a file are sent as a value. No setting takes as many, so the node refuses a longer file.
const maxSettingFile = 20_000

// SettingsCmd returns the command 'vigie settings'.
func SettingsCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("settings", "Show or change what all nodes and posts go by", "", showSettingsCmd(env), setSettingsCmd(env))
}

func listSettingKeys() (keys []string) {
	return watchlist.Map(config.Rows, func(r *config.Row) string { return r.Key })
}

func showSettingsCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show [KEY|SECTION]", Short: "Show the settings in force, or explain some", ValidArgs: listSettingKeys(),
		Args:    cli.Args(cobra.MaximumNArgs(1), "at most one key or section"),
		Example: "  vigie settings show\n  vigie settings show retention",
		RunE: func(cmd *cobra.Command, args []string) error {
			list, err := cli.Answer[client.SettingList](env.Client().ListSettings(cmd.Context()))
			if err != nil {
				return err
			}
			if len(args) == 1 {
				isOther := func(s client.Setting) bool { return !strings.HasPrefix(s.Key+".", args[0]+".") }
				list.Items = slices.DeleteFunc(list.Items, isOther)
				if len(list.Items) == 0 {
					return cli.Usagef("%q is no setting of the cluster: 'vigie settings show' lists them", args[0])
				}
			}
			if list.Upgrading {
				env.Note("Until all members are upgraded, each goes by its own file. These are the values of the node that was asked.")
			}
			return env.Emit(list, func(w io.Writer) { writeSettings(w, list.Items, len(args) == 1) })
		},
	}
}

func writeSettings(w io.Writer, settings []client.Setting, isExplained bool) {
	for _, s := range settings {
		var notes []string
		if s.Value != s.Default && s.Default != "" {
			notes = append(notes, "default "+s.Default)
		}
		if s.FromHome {
			notes = append(notes, "follows the home")
		} else if s.ChangedBy != "" {
			notes = append(notes, fmt.Sprintf("set by %s on %s", s.ChangedBy, cli.FormatDate(s.ChangedAt)))
		}
		if s.InFile != nil {
			notes = append(notes, "the node's file says "+abridge(*s.InFile)+", which does not count")
		}
		if isExplained {
			cli.Row(w, s.Key, cli.Dash(s.Value))
			cli.FieldEach(w, "", append(notes, s.Help.En))
		} else {
			cli.Row(w, s.Key, abridge(s.Value), strings.Join(notes, "; "))
		}
	}
}

// abridge shortens a value for a table.
func abridge(value string) string {
	const most = 40
	if runes := []rune(value); len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return cli.Dash(value)
}

func setSettingsCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	var files []string
	var in client.SettingsInput
	cmd := &cobra.Command{
		Use: "set KEY=VALUE...", Short: "Change settings on all nodes and posts, without a restart",
		Long: `Says what the change costs, and then makes all of it or nothing. A list is written as
'first, second', and a map as 'key: value, other: value'. KEY= empties a text, a list or a
secret. A secret is given with --file, so that no history and no list of processes shows it.`,
		Example: `  vigie settings set retention.ended=90d sign_in.idle=15m --reason 'order 14/2027'
  vigie settings set --file sign_in.provider.client_secret=secret.txt`,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if in.Values, err = readSettingValues(env, args, files); err != nil {
				return err
			}
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{Settings: in.Values}); !goOn {
				return err
			}
			reply := cli.Receive[client.SettingChanges](env.Client().ChangeSettings(cmd.Context(), in))
			return reply.Emit(env, writeSettingChanges)
		},
	}
	cmd.Flags().StringArrayVar(&files, "file", nil, "KEY=FILE reads a value from a file, and KEY=- from standard input; may be repeated")
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why, for the audit log")
	return preview.AddFlags(cmd)
}

// writeSettingChanges also names the commands that try a destination or a mail server, which no check of a value can do.
func writeSettingChanges(w io.Writer, made *client.SettingChanges) {
	trialOf := map[string]string{"backup": "vigie backup now", "alarm": "vigie alarm test"}
	var trials []string
	for _, change := range made.Changes {
		to := cli.Dash(change.To)
		if strings.Contains(to, "\n") {
			to = abridge(to)
		}
		cli.Row(w, change.Key, to, "was "+abridge(change.From))
		if section, _, _ := strings.Cut(change.Key, "."); trialOf[section] != "" && !slices.Contains(trials, trialOf[section]) {
			trials = append(trials, trialOf[section])
		}
	}
	for _, trial := range trials {
		cli.Rowf(w, "Try it: %s", trial)
	}
}

// readSettingValues returns the values of the arguments and of --file, by key. No error repeats an argument, which may be a secret.
func readSettingValues(env *cli.Env, args, files []string) (map[string]string, error) {
	values := map[string]string{}
	for i, pair := range slices.Concat(args, files) {
		key, value, isPair := strings.Cut(pair, "=")
		if _, isRepeated := values[key]; !isPair || isRepeated {
			return nil, cli.Usagef("give each setting once, as KEY=VALUE or --file KEY=FILE")
		}
		if i >= len(args) {
			content, err := readSettingFile(env, value)
			if err != nil {
				return nil, cli.Usagef("--file %s: name a file that you can read and that is not empty, or - for standard input", key)
			}
			value = content
		} else if r := config.FindRow(key); r != nil && r.IsSecret() && value != "" {
			return nil, cli.Usagef("%s is a secret: give it with --file %[1]s=FILE, or --file %[1]s=- to type it", key)
		}
		values[key] = value
	}
	if len(values) == 0 {
		return nil, cli.Usagef("give KEY=VALUE; 'vigie settings show' lists the keys")
	}
	return values, nil
}

func readSettingFile(env *cli.Env, name string) (string, error) {
	source := env.In
	if name != "-" {
		file, err := os.Open(name)
		if err != nil {
			return "", err
		}
		defer file.Close()
		source = file
	} else if env.IsAttended() {
		return env.ReadSecret(bufio.NewReader(env.In), "Value: ")
	}
	content, err := io.ReadAll(io.LimitReader(source, maxSettingFile))
	text := strings.TrimSpace(strings.ReplaceAll(string(content), "\r\n", "\n"))
	if err == nil && text == "" {
		err = io.ErrUnexpectedEOF
	}
	return text, err
}

// checkSettings warns of the lines of a configuration that the cluster overrules, also if the node has not read them yet.
func (d *doctor) checkSettings(ctx context.Context, c *client.Client, conf *config.Config) {
	list, err := cli.Answer[client.SettingList](c.ListSettings(ctx))
	if err != nil || list.Upgrading {
		return // The caller is no administrator, or the file still counts.
	}
	stated := conf.ListStated()
	for _, s := range list.Items {
		isFromFile := list.EdgePost && !s.FromHome
		if inFile, isStated := stated[s.Key]; isStated && inFile != s.Value && !isFromFile {
			d.warn("settings", "delete the line from "+conf.Path()+", or use 'vigie settings set'",
				"%s is %s in the file, but the cluster's %s counts", s.Key, abridge(inFile), abridge(s.Value))
		}
	}
}
