package cli

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// neighbourCommands are the groups of commands that people take for each other. It is only read.
var neighbourCommands = [][]string{
	{"hit report", "hit decide", "hit answer"},
	{"hit report", "hit reports"},
	{"hit clear", "hit clearances"},
	{"hit list", "hit shift"},
	{"hit show", "hit await"},
	{"hit export", "export", "audit export", "partner export"},
	{"import file", "import csv", "import jsonl"},
	{"import file", "document import", "user import", "partner import"},
	{"import undo", "document undo"},
	{"entry add", "provisional add"},
	{"entry edit", "entry edit-many"},
	{"entry withdraw", "document remove", "provisional discard"},
	{"entry get", "document show", "hit show"},
	{"entry merge", "entry link"},
	{"partner init", "country key", "country setup"},
	{"calibrate", "calibration"},
	{"key create", "token create"},
	{"incident open", "incident add"},
	{"cluster remove", "cluster post remove"},
}

// neighbourWords are the groups of words that mean the same in the names of commands, or of flags. It is only read.
var neighbourWords = [][]string{
	{"add", "create", "open", "new", "face-add"},
	{"remove", "withdraw", "discard", "revoke", "disable", "face-rm", "rm", "delete", "end", "close"},
	{"get", "show"},
	{"edit", "edit-many", "set", "change", "update"},
	{"relist", "restore", "undo"},
	{"--to", "--out", "--output"},
}

// misfitError is a command line that does not fit its command. word is the subcommand or the flag that the command lacks, or "".
type misfitError struct {
	error
	word string
}

// RefuseFlag makes an error in the flags of a command a usage error.
func RefuseFlag(cmd *cobra.Command, err error) error {
	if cmd.HasSubCommands() && len(listOthers(neighbourWords, cmd.Flags().Arg(0))) > 0 {
		return NoSubcommand(cmd, cmd.Flags().Args()) // The flag is for a subcommand that does not exist.
	}
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		err = &misfitError{err, "--" + unknown.GetSpecifiedName()}
	}
	return AsUsage(err)
}

// listOthers returns the names that share a group with a name.
func listOthers(groups [][]string, name string) (others []string) {
	for _, group := range groups {
		if slices.Contains(group, name) {
			others = append(others, group...)
		}
	}
	return slices.DeleteFunc(others, func(other string) bool { return other == name })
}

// listNeighbours returns the command lines that may have been meant when cmd is refused with err. That is so if the line does not fit
// the command, or if the node refuses it for the caller's role, for an id that it does not know, or for the state of a record.
func listNeighbours(cmd *cobra.Command, err error) (meant []string) {
	misfit, isMisfit := errors.AsType[*misfitError](err)
	problem, isProblem := errors.AsType[*ProblemError](err)
	isMistaken := isMisfit || (isProblem && isAboutTheCommand(problem))
	word := ""
	if isMisfit {
		word = misfit.word
	}
	flag, isFlag := strings.CutPrefix(word, "--")
	for _, other := range listOthers(neighbourWords, word) {
		if isFlag && cmd.Flag(strings.TrimPrefix(other, "--")) != nil {
			return []string{cmd.CommandPath() + " " + other}
		}
		if sub, _, _ := cmd.Find([]string{other}); !isFlag && sub != nil && sub != cmd && sub.Name() == other {
			meant = append(meant, sub.CommandPath())
		}
	}
	for _, path := range listOthers(neighbourCommands, strings.TrimPrefix(cmd.CommandPath(), cmd.Root().Name()+" ")) {
		other, rest, _ := cmd.Root().Find(strings.Fields(path))
		if other == nil || len(rest) > 0 {
			continue
		}
		if sub, _, _ := other.Find(cmd.Flags().Args()); sub != nil && sub != other {
			return []string{sub.CommandPath()} // The argument is the neighbour's subcommand.
		}
		if isMistaken && (!isFlag || other.Flag(flag) != nil) {
			meant = append(meant, other.CommandPath())
		}
	}
	return meant
}

func isAboutTheCommand(p *ProblemError) bool {
	return p.Code == "forbidden" || p.Code == "bad_transition" || p.Status == http.StatusNotFound
}

// tellNeighbours names what may have been meant. The commands' summaries exist in English only.
func (env *Env) tellNeighbours(l Language, cmd *cobra.Command, err error) {
	for i, line := range listNeighbours(cmd, err) {
		if i == 0 {
			env.Note("%s", l.Text("Did you mean:"))
		}
		if other, _, _ := cmd.Root().Find(strings.Fields(line)[1:]); l == English && other != nil && other != cmd {
			line += ": " + other.Short
		}
		env.Note("  %s", line)
	}
}
