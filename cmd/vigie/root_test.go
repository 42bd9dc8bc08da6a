package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/root"
)

func TestNextPage(t *testing.T) {
	for _, tc := range []struct{ typed, flag, want string }{
		{"entry list", "cursor", "vigie entry list --cursor c2"},
		{"entry list --cursor c1 --status active --limit=5", "cursor", "vigie entry list --limit 5 --status active --cursor c2"},
		{"hit list --key vigie_secret --token secret", "before", "vigie hit list --before c2"},
		{"hit list --all --before c1", "before", "vigie hit list --all --before c2"},
		{"audit list --newest --entry SEN-1", "cursor", "vigie audit list --entry SEN-1 --newest --cursor c2"},
		{"entry history SEN-1 --context a;b", "cursor", "vigie entry history SEN-1 --context 'a;b' --cursor c2"},
	} {
		cmd, rest, err := root.NewCommand(&cli.Env{}).Find(strings.Fields(tc.typed))
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.ParseFlags(rest); err != nil {
			t.Fatal(err)
		}
		var b strings.Builder
		cli.MoreRow(&b, cmd, tc.flag, "c2")
		if got := b.String(); got != "more:\t"+tc.want+"\n" {
			t.Errorf("after %q: got %q, want %q", tc.typed, got, tc.want)
		}
	}
}

func TestReplayNeedsItsFlags(t *testing.T) {
	v := &runner{t: t, env: map[string]string{"HOME": t.TempDir()}}
	bad := filepath.Join(t.TempDir(), "t.json")
	if err := os.WriteFile(bad, []byte(`{"values":[1]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	whole := []string{"audit", "replay", "--template", bad, "--as-of", "7", "--purpose", "test", "--reason", "abc"}
	for want, args := range map[string][]string{
		"give the face":                  {"audit", "replay", "--as-of", "7"},
		"--as-of":                        {"audit", "replay", "--photo", "x.jpg"},
		"--purpose and --reason":         {"audit", "replay", "--photo", "x.jpg", "--as-of", "7"},
		"goes with --min-score":          append(whole, "--second-min-score", "0"),
		"--min-score and --fmr":          append(whole, "--min-score", "0", "--fmr", "1e-6"),
		"no arguments":                   append(whole, "more"),
		"border_check, second_line":      {"audit", "replay", "--template", bad, "--as-of", "7", "--purpose", "curiosity", "--reason", "abc"},
		"at most four photos":            append(whole, "--photo", "a", "--photo", "b", "--photo", "c", "--photo", "d", "--photo", "e"),
		"invalid argument \"x\" for \"-": append(whole, "--min-score", "x"),
	} {
		v.fails(cli.ExitUsage, want, args...)
	}
	v.fails(cli.ExitFailure, "holds no template", whole...)
	v.has(v.ok("audit", "replay", "--help"), "--as-of", "--min-score", "vigie audit list", "Only auditors and administrators")
}

func TestARefusedCommandNamesItsNeighbour(t *testing.T) {
	v := &runner{t: t, env: map[string]string{"HOME": t.TempDir()}}
	for typed, meant := range map[string]string{
		"hit report SEN-1":          "vigie hit decide",
		"hit reports --lead l":      "vigie hit report:",
		"hit get":                   "vigie hit show",
		"entry end --case A":        "vigie entry withdraw",
		"entry remove":              "vigie entry withdraw",
		"entry edit --case A":       "vigie entry edit-many",
		"key add":                   "vigie key create",
		"calibrate show":            "vigie calibration",
		"export --out list.csv":     "vigie export --to",
		"backup key --to key":       "vigie backup key --out",
		"import csv --source mbour": "vigie import file",
	} {
		v.fails(cli.ExitUsage, meant, strings.Fields(typed)...)
	}
}
