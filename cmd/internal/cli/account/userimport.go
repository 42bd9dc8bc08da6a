package account

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
)

const userImportLong = `Reads a table (xlsx, xls, ods, docx or CSV) with headers in French, English or Portuguese:

  Login      Name          Role        Post     Status    Renew
  a.diop     Awa Diop      supervisor  kidira
  m.fall     Moussa Fall   officer     rosso    disabled

It shows a plan and asks before it writes. Accounts without a row, and values whose cell is
empty, stay as they are. If a row has a problem, nothing is written. If an import is
interrupted, run it again: no change is made twice.

New, moved and renewed accounts get a one-time password, which is shown once.`

// staffImport is one run of 'vigie user import'.
type staffImport struct {
	env       *cli.Env
	sheet     client.StaffSheet
	passwords passwordFile
	yes       bool
}

func userImportCmd(env *cli.Env) *cobra.Command {
	s := &staffImport{env: env}
	cmd := &cobra.Command{
		Use: "import FILE", Short: "Create, move, renew and disable accounts from a staff sheet", Long: userImportLong,
		Example: "  vigie user import staff.xlsx --passwords passwords.xlsx", Args: cli.ExactArgs(1, "a staff sheet"),
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if s.sheet.File, err = os.ReadFile(args[0]); err != nil {
				return err
			}
			return s.run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.BoolVar(&s.sheet.DryRun, "dry-run", false, "show the plan, and write nothing")
	f.BoolVar(&s.yes, "yes", false, "do not ask for confirmation")
	f.StringVar(&s.passwords.path, "passwords", "", "write the one-time passwords into this new .xlsx file, and not to the screen")
	f.StringVar(&s.sheet.Sheet, "sheet", "", "the sheet to read, if several sheets list staff")
	f.StringArrayVar(&s.sheet.NewPosts, "new-post", nil, "accept this new post, which has no machine and no account yet; may be repeated")
	return cmd
}

func (s *staffImport) run(ctx context.Context) error {
	c := s.env.Client()
	question := s.sheet
	question.DryRun = true
	plan, err := cli.Answer[client.StaffImport](c.ImportStaff(ctx, question))
	if err != nil {
		return err
	}
	isLast := s.sheet.DryRun || len(plan.Changes) == 0
	if isLast || !s.env.JSON {
		err := s.env.Emit(plan, func(w io.Writer) { writeStaffPlan(w, plan) })
		if isLast || err != nil {
			return cli.FailIf(len(plan.Problems) > 0, err)
		}
	}
	if !s.yes && !s.confirm() {
		return hint.Wrap(errors.New("nothing was written"), "To make these changes, answer yes or add --yes.")
	}
	if err := s.passwords.create(plan.Changes); err != nil {
		return err
	}
	done, err := s.apply(ctx, c, plan)
	if err != nil {
		err = hint.Wrap(err, "Run it again for the rest, with another file for passwords. "+
			"Renew the accounts of this plan whose password comes out in neither run.")
	}
	return errors.Join(s.report(done, findWarnedUsers(ctx, c, done.Changes)), err)
}

func (s *staffImport) confirm() bool {
	if in, _ := s.env.In.(io.Writer); s.env.JSON || !cli.IsTerminal(in) {
		return false
	}
	s.env.Note("Type yes to make these changes:")
	answer, _ := bufio.NewReader(s.env.In).ReadString('\n')
	return cli.IsYes(answer)
}

// apply sends the sheet until nothing remains. It returns what was done, also with an error.
func (s *staffImport) apply(ctx context.Context, c *client.Client, plan *client.StaffImport) (client.StaffImport, error) {
	for _, change := range plan.Changes {
		if change.Post != "" && !slices.Contains(s.sheet.NewPosts, change.Post) {
			s.sheet.NewPosts = append(s.sheet.NewPosts, change.Post)
		}
	}
	done := *plan
	done.Changes = []client.StaffChange{}
	for done.Remaining > 0 {
		if ctx.Err() != nil {
			return done, errors.New("interrupted")
		}
		// An interruption waits for the answer, which alone has the passwords.
		part, err := cli.Answer[client.StaffImport](c.ImportStaff(context.WithoutCancel(ctx), s.sheet))
		if err != nil {
			return done, err
		}
		done.Changes = append(done.Changes, part.Changes...)
		done.Remaining, done.Problems = part.Remaining, part.Problems
		if err := s.passwords.save(done.Changes); err != nil {
			return done, err
		}
		if len(part.Problems) > 0 {
			return done, fmt.Errorf("line %d: %s", part.Problems[0].Line, part.Problems[0].Detail)
		}
		if len(done.Changes)+done.Remaining > len(plan.Changes) {
			return done, errors.New("somebody else is changing these accounts")
		}
		if done.Remaining > 0 && cli.IsTerminal(s.env.Err) {
			s.env.Note("%d of %d", len(done.Changes), len(plan.Changes))
		}
	}
	return done, nil
}

// findWarnedUsers returns the changed accounts with their warnings. It leaves out the new ones that are merely on their way to a post.
func findWarnedUsers(ctx context.Context, c *client.Client, changes []client.StaffChange) (users []client.User) {
	isChanged := map[string]bool{}
	isNew := map[string]bool{}
	for _, change := range changes {
		isChanged[change.Login] = true
		isNew[change.Login] = change.FormerRole == ""
	}
	isFault := func(w client.OfficeWarning) bool { return w.Code != "not_heard" }
	isLeftOut := func(u client.User) bool {
		isOnItsWay := isNew[u.Login] && !slices.ContainsFunc(watchlist.ValueOf(u.PostWarnings), isFault)
		return !isChanged[u.Login] || isOnItsWay
	}
	ctx, cancel := context.WithTimeout(ctx, postTimeout)
	defer cancel()
	for ; ; time.Sleep(postPollInterval) {
		list, err := cli.Answer[client.UserList](c.ListUsers(ctx, &client.ListUsersParams{}))
		if err != nil {
			return users // The changes are stored, and 'vigie user list' has the warnings too.
		}
		users = slices.DeleteFunc(list.Items, isLeftOut)
		if !slices.ContainsFunc(users, isStillOpen) {
			return users
		}
	}
}

func isStillOpen(u client.User) bool {
	return slices.ContainsFunc(watchlist.ValueOf(u.PostWarnings), func(w client.OfficeWarning) bool { return w.Code == "still_open" })
}

func (s *staffImport) report(done client.StaffImport, warned []client.User) error {
	if s.passwords.isSaved {
		for i := range done.Changes {
			done.Changes[i].OneTimePassword = ""
		}
	}
	return s.env.Emit(done, func(w io.Writer) {
		cli.Rowf(w, "Accounts changed: %d.", len(done.Changes))
		if s.passwords.isSaved {
			cli.Rowf(w, "The one-time passwords are in %s: print it, give each person their line, and delete it.", s.passwords.path)
		} else if rows := listPasswordRows(done.Changes); len(rows) > 1 {
			for _, row := range rows {
				cli.Row(w, cli.Dash(row.Cells[0]), cli.Dash(row.Cells[1]), row.Cells[2], row.Cells[3])
			}
		}
		writePostWarnings(w, warned...)
	})
}

func writeStaffPlan(w io.Writer, plan *client.StaffImport) {
	if len(plan.Changes) > 0 {
		cli.Head(w, "LINE", "LOGIN", "CHANGE", "ROLE", "POST", "SERVICE", "NAME")
	}
	for _, c := range plan.Changes {
		cli.Row(w, c.Line, c.Login, strings.Join(c.Actions, ", "), describeChange(string(c.FormerRole), string(c.Role)),
			describeChange(c.FormerPost, c.Post), cli.Dash(c.Authority), cli.Dash(c.FullName))
	}
	for _, p := range plan.Problems {
		place := "the file"
		if p.Line > 0 {
			place = strings.TrimSuffix(fmt.Sprintf("line %d, %s", p.Line, p.Column), ", ")
		}
		cli.Rowf(w, "%s: %s", place, p.Detail)
	}
	writeNames := func(label string, names []string) {
		if len(names) > 0 {
			cli.Rowf(w, "%s: %s", label, strings.Join(names, ", "))
		}
	}
	writeNames("Columns that are not read", plan.UnreadColumns)
	writeNames("Unknown posts (--new-post NAME declares one)", plan.UnknownPosts)
	writeNames("Sheets with staff (--sheet NAME chooses one)", plan.Sheets)
	writeNames("To disable, but WITHOUT AN ACCOUNT here (mistyped, or a post's local account?)", plan.WithoutAccount)
	writeNames("LEFT OUT, since a sheet gives no access back ('vigie user enable' and 'vigie user edit' do)", plan.NotGivenBack)
	if len(plan.Problems) > 0 {
		cli.Row(w, "Nothing was written.")
	} else {
		cli.Rowf(w, "%d to change, %d unchanged.", len(plan.Changes), plan.Unchanged)
	}
}

func describeChange(before, after string) string {
	if before == "" || before == after {
		return cli.Dash(after)
	}
	return before + " -> " + after
}
