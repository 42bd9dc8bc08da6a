package list

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

func entryHistoryCmd(env *cli.Env) *cobra.Command {
	params := client.ListEntryChangesParams{}
	cmd := &cobra.Command{
		Use: "history ID", Short: "Show who changed an entry, when and why, with the old and new values",
		Long: `The newest change comes first. A person who was listed again has the history of all his
entries in that case. The values are erased together with the entry. To see who read the
entry, use 'vigie audit list'.`,
		Example: "  vigie entry history SEN-0192…",
		Args:    cli.ExactArgs(1, "the id of an entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c := env.Client()
			list, err := cli.Answer[client.EntryChangeList](c.ListEntryChanges(cmd.Context(), args[0], &params))
			if err != nil {
				return err
			}
			if env.JSON {
				return env.EmitJSON(list)
			}
			who := fetchLogins(cmd.Context(), c)
			return env.Print(list, func(w *cli.Printer) {
				changes := slices.Concat(list.Items, list.OtherListings)
				if len(list.OtherListings) > 0 {
					slices.SortStableFunc(changes, func(a, b client.EntryChange) int { return b.At.Compare(a.At) })
				}
				writeHistory(w, changes, who)
				cli.MoreRow(w, cmd, "cursor", list.Next)
			})
		},
	}
	cli.AddPageFlags(cmd, &params.Limit, &params.Cursor, "maximum number of changes")
	return cmd
}

// writeHistory writes a row for each changed field. A terminal names the author under BY. A pipe keeps the id there for a key, and
// for an account that logins lacks, because released scripts read it. It gets the author's name in a last column.
func writeHistory(w *cli.Printer, changes []client.EntryChange, logins map[string]string) {
	columns := []string{"REVISION", "TIME", "BY", "WHAT", "BEFORE", "AFTER", "REASON"}
	if cli.IsPiped(w) {
		columns = append(columns, "LOGIN")
	}
	w.Head(columns...)
	for _, x := range changes {
		by := cmp.Or(logins[x.By], fmt.Sprintf("%.13s", x.By))
		var last []any
		if cli.IsPiped(w) {
			last = []any{cli.Dash(x.ByLogin)}
		} else {
			by = cmp.Or(x.ByLogin, by)
		}
		head := []any{x.Revision, cli.FormatTime(x.At), by}
		if len(x.Fields) == 0 {
			row := append(head, w.Word(x.Operation), "-", "-", cli.Dash(x.Reason))
			cli.Row(w, append(row, last...)...)
		}
		for i, f := range x.Fields {
			if i > 0 {
				head = []any{"", "", ""}
				x.Reason = ""
			}
			before, after := formatCell(w.Language, f.Field, f.Before), formatCell(w.Language, f.Field, f.After)
			row := append(head, w.Word(f.Field), cli.Dash(before), cli.Dash(after), x.Reason)
			cli.Row(w, append(row, last...)...)
		}
	}
}

// fetchLogins returns logins by account id, as far as the caller may read them.
func fetchLogins(ctx context.Context, c *client.Client) map[string]string {
	out := map[string]string{}
	if users, err := cli.Answer[client.UserList](c.ListUsers(ctx, &client.ListUsersParams{})); err == nil {
		for _, u := range users.Items {
			out[u.Id] = u.Login
		}
	}
	return out
}

// codedFields hold codes of the contract, and no text of a person's own.
var codedFields = []string{"status", "category", "action", "warnings", "type", "state", "alert_override", "specimen"}

// formatCell formats a field's JSON value for a table: a name by its full form, any other value with all its parts.
func formatCell(l cli.Language, field string, v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case []any:
		return strings.Join(watchlist.Map(v, func(x any) string { return formatCell(l, field, x) }), "; ")
	case map[string]any:
		if full, ok := v["full"]; ok {
			return fmt.Sprint(full)
		}
		var out []string
		for _, k := range slices.Sorted(maps.Keys(v)) {
			if k == "father" || k == "mother" {
				out = append(out, l.Word(k)+":")
			}
			out = append(out, formatCell(l, k, v[k]))
		}
		return strings.Join(out, " ")
	}
	if slices.Contains(codedFields, field) {
		return l.Word(v)
	}
	return fmt.Sprint(v)
}
