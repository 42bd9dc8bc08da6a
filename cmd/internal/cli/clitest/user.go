package clitest

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/internal/testkit"
)

// Command makes a top-level command, as list.EntryCmd does.
type Command = func(*cli.Env) *cobra.Command

// User runs commands. They see no variables but those in Env.
type User struct {
	Env map[string]string
	// Input is the standard input of each command.
	Input string

	t        testing.TB
	commands []Command
}

// NewUser returns a user of the given commands, with an empty home folder.
func NewUser(t testing.TB, commands ...Command) *User {
	return &User{Env: map[string]string{"HOME": t.TempDir()}, t: t, commands: commands}
}

// Run runs a command.
func (u *User) Run(args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	env := &cli.Env{In: strings.NewReader(u.Input), Out: &out, Err: &errs, Getenv: func(name string) string { return u.Env[name] }}
	defer env.CloseConnections()
	root := &cobra.Command{Use: "vigie", SilenceErrors: true, SilenceUsage: true}
	root.PersistentFlags().BoolVar(&env.JSON, "json", false, "")
	for _, makeCommand := range u.commands {
		root.AddCommand(makeCommand(env))
	}
	env.SetArgs(root, args)
	code = env.Exit(root.ExecuteContextC(u.t.Context()))
	return code, out.String(), errs.String()
}

// OK runs a command that must succeed, and returns its output.
func (u *User) OK(args ...string) string {
	u.t.Helper()
	code, out, errs := u.Run(args...)
	if code != cli.ExitOK {
		u.t.Fatalf("vigie %s: exit %d\n%s%s", strings.Join(args, " "), code, out, errs)
	}
	return out
}

// Decode runs a command that must succeed with --json, and decodes its output.
func (u *User) Decode(into any, args ...string) {
	u.t.Helper()
	out := u.OK(append(slices.Clone(args), "--json")...)
	must(u.t, json.Unmarshal([]byte(out), into))
}

// Fails runs a command that must end with an exit code and print a text.
func (u *User) Fails(code int, want string, args ...string) {
	u.t.Helper()
	got, out, errs := u.Run(args...)
	if got != code || !strings.Contains(out+errs, want) {
		u.t.Errorf("vigie %s: exit %d, want %d and %q\n%s%s", strings.Join(args, " "), got, code, want, out, errs)
	}
}

// Has fails the test if text lacks one of the words.
func (u *User) Has(text string, words ...string) {
	u.t.Helper()
	for _, word := range words {
		if !strings.Contains(text, word) {
			u.t.Errorf("no %q in:\n%s", word, text)
		}
	}
}

// WriteFile writes a file in the user's home folder, and returns its path.
func (u *User) WriteFile(name, content string) string {
	u.t.Helper()
	path := filepath.Join(u.Env["HOME"], name)
	must(u.t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

var must = testkit.Must
