package list

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
)

// NamesCmd returns the command 'vigie names'.
func NamesCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("names", "Show or change how names are compared, for the whole cluster",
		`Manages the cluster's knowledge of the region's names, which adds to the program's built-in
rules.`, namesFamilyCmd(env))
}

func namesFamilyCmd(env *cli.Env) *cobra.Command {
	return cli.Group("family", "Manage spelling families, such as Diallo, Jallow and Djaló",
		`A search for one spelling of a family finds the other spellings. Vigie has a built-in table
of families, and administrators can add to it. One administrator proposes a change, with a
source and a reason. Another checks its effect on the list, and accepts or refuses it. Every
node applies an accepted change at once, without an upgrade. Leads and audit events name the
table that was used (models: names), such as wa-4+2.

Both steps need a personal account ('vigie login'), because anybody could be using an API
key.`,
		familyListCmd(env), familyShowCmd(env), familyProposeCmd(env), familyWithdrawCmd(env), familyReviewCmd(env), familyHistoryCmd(env))
}

func familyListCmd(env *cli.Env) *cobra.Command {
	spelling, added := "", false
	cmd := &cobra.Command{
		Use: "list", Short: "List the families in force", Args: cli.NoArgs,
		Long:    "If a change added a spelling, the number of that change follows in brackets.",
		Example: "  vigie names family list --added\n  vigie names family list --spelling Jallow",
		RunE: func(cmd *cobra.Command, _ []string) error {
			t, err := fetchFamilies(cmd.Context(), env, spelling)
			if err != nil {
				return err
			}
			if added {
				t.Items = slices.DeleteFunc(t.Items, func(f client.NameFamily) bool { return !wasExtended(f) })
			}
			return env.Emit(t, func(w io.Writer) {
				cli.Head(w, "FAMILY", "PART", "SOURCE", "SPELLINGS")
				for _, f := range t.Items {
					cli.Row(w, f.Id, f.Part, truncate(f.Provenance), formatSpellings(f))
				}
				cli.Rowf(w, "table %s, %d accepted changes", t.Version, t.Revision)
			})
		},
	}
	cmd.Flags().StringVar(&spelling, "spelling", "", "only families that this spelling belongs to")
	cmd.Flags().BoolVar(&added, "added", false, "only families with something that an administrator added")
	return cmd
}

func fetchFamilies(ctx context.Context, env *cli.Env, spelling string) (*client.NameFamilies, error) {
	return cli.Answer[client.NameFamilies](env.Client().ListNameFamilies(ctx, &client.ListNameFamiliesParams{Spelling: spelling}))
}

// wasExtended reports whether a change added anything to a family.
func wasExtended(f client.NameFamily) bool {
	return slices.ContainsFunc(f.Spellings, func(s client.FamilySpelling) bool { return s.Change != 0 })
}

func formatSpellings(f client.NameFamily) string {
	words := make([]string, len(f.Spellings))
	for i, s := range f.Spellings {
		if words[i] = s.Spelling; s.Change != 0 {
			words[i] += fmt.Sprintf(" [%d]", s.Change)
		}
	}
	return strings.Join(words, ", ")
}

// truncate shortens a text for a table.
func truncate(s string) string {
	const most = 40
	if r := []rune(s); len(r) > most {
		return string(r[:most-1]) + "…"
	}
	return s
}

func familyShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show FAMILY|SPELLING|NUMBER", Short: "Show a family, or a change and what it would do",
		Args: cli.ExactArgs(1, "a family, a spelling or the number of a change"),
		Long: `With a number, shows that change. If the change still waits for a review, the command also
shows its effect on the node's entries. Check the effect before you accept the change:

  linked   entries with a word that counts as a different name today, and will
           count as the same name as one of the spellings
  nearer   entries with a word that is alike already and will score higher
  parted   entries with a word that will score lower, or count as another name`,
		Example: "  vigie names family show Jallow\n  vigie names family show surname/Diallo\n  vigie names family show 3",
		RunE: func(cmd *cobra.Command, args []string) error {
			if n, err := strconv.ParseInt(args[0], 10, 64); err == nil {
				return showFamilyChange(cmd.Context(), env, n)
			}
			spelling := args[0]
			if strings.Contains(spelling, "/") {
				spelling = "" // the argument is an id, so search the whole table
			}
			t, err := fetchFamilies(cmd.Context(), env, spelling)
			if err != nil {
				return err
			}
			found := slices.DeleteFunc(t.Items, func(f client.NameFamily) bool { return spelling == "" && f.Id != args[0] })
			if len(found) == 0 {
				return hint.Wrap(fmt.Errorf("no family has that id or spelling in table %s", t.Version), "'vigie names family list' shows all of them.")
			}
			return env.Emit(found, func(w io.Writer) {
				for _, f := range found {
					cli.Row(w, "family", f.Id)
					cli.Row(w, "part", f.Part)
					cli.Row(w, "source", f.Provenance)
					if f.Frequency > 0 {
						cli.Fieldf(w, "names with it", "about %.0f of a million", f.Frequency*1e6)
					}
					cli.Row(w, "spellings", formatSpellings(f))
				}
			})
		},
	}
}

func showFamilyChange(ctx context.Context, env *cli.Env, number int64) error {
	reply := cli.Receive[client.FamilyChangeDetail](env.Client().GetFamilyChange(ctx, number, &client.GetFamilyChangeParams{}))
	return reply.Emit(env, func(w io.Writer, d *client.FamilyChangeDetail) {
		writeFamilyChange(w, &d.Change)
		if d.Change.Status == "proposed" {
			writeFamilyPreview(w, &d.Preview)
		}
	})
}
