package main

import (
	"bytes"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cmd/internal/cli"
	"vigie/node/config"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
)

// TestInitBesideAnEarlierCluster: a new cluster on a machine that had one leaves the certificate
// by which the earlier one's files for a court are verified, and the commands that it names lead
// to the new one.
func TestInitBesideAnEarlierCluster(t *testing.T) {
	dir := t.TempDir()
	v := &runner{t: t, env: map[string]string{"HOME": dir}}
	conf, ca := filepath.Join(dir, "vigie.yaml"), filepath.Join(dir, "ca.pem")
	out := v.ok("init", "--config", conf, "--country", "SEN", "--authority", "A", "--data-dir", filepath.Join(dir, "data"))
	if strings.Contains(out, "--context") {
		t.Errorf("the context file is where commands look, but:\n%s", out)
	}
	first := readFile(t, ca)
	if err := os.Rename(filepath.Join(dir, "data"), filepath.Join(dir, "old")); err != nil {
		t.Fatal(err)
	}
	v.has(v.ok("init", "--config", conf), "vigie status --context "+filepath.Join(dir, "context.json"))
	kept, err := filepath.Glob(filepath.Join(dir, "ca-before-*.pem"))
	if err != nil || len(kept) != 1 || !bytes.Equal(readFile(t, kept[0]), first) || bytes.Equal(readFile(t, ca), first) {
		t.Errorf("%v, kept: %v", err, kept)
	}
}

// TestJoinFeedKeepsTheConfiguration: a machine that is set up anew has its configuration already.
// An invitation goes with it, and is not used up where it can't.
func TestJoinFeedKeepsTheConfiguration(t *testing.T) {
	border, err := feedserve.NewEdgeBorder("SEN", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	inv, _, err := feedserve.NewInvitation(watchlist.Origin{Country: "SEN", Authority: "A"}, border, "kidira",
		[]string{"127.0.0.1:1"},
		pki.NewCode(), time.Now())
	if err != nil {
		t.Fatal(err)
	}
	word, err := inv.Text()
	if err != nil {
		t.Fatal(err)
	}
	v := &runner{t: t, env: map[string]string{"HOME": t.TempDir()}}
	for country, want := range map[string]string{"SEN": "join the home cluster", "GMB": "The invitation still works"} {
		dir := t.TempDir()
		file := filepath.Join(dir, "vigie.yaml")
		b, err := config.Example(map[string]string{
			"origin.country": country, "origin.authority": "B", "node.data_dir": filepath.Join(dir, "data"),
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, b, 0o600); err != nil {
			t.Fatal(err)
		}
		v.fails(cli.ExitFailure, want, "join", "--feed", word, "--config", file)
		if now, err := os.ReadFile(file); err != nil || string(now) != string(b) {
			t.Errorf("%s: the configuration was changed: %v", country, err)
		}
	}
	// One that is written now belongs to the home's country, without a flag.
	v.fails(cli.ExitFailure, "join the home cluster", "join", "--feed", word, "--config",
		filepath.Join(t.TempDir(), "vigie.yaml"), "--data-dir", t.TempDir())
}

// TestRootWritesNothingForOthers: files of root's in the folder of the service's user
// would keep the node from starting.
func TestRootWritesNothingForOthers(t *testing.T) {
	if runtime.GOOS != "linux" || os.Geteuid() != 0 {
		t.Skip("only root can give a folder away")
	}
	dir := t.TempDir()
	if err := os.Chown(dir, 65534, 65534); err != nil {
		t.Fatal(err)
	}
	v := &runner{t: t, env: map[string]string{}}
	v.fails(cli.ExitFailure, "runuser -u nobody", "init", "--config", filepath.Join(t.TempDir(), "vigie.yaml"), "--name", "n",
		"--country", "SEN", "--authority", "A", "--set", "node.data_dir="+filepath.Join(dir, "new"))
}

// TestInitLeavesAWholeFolder: a node that has never run passes fsck and can be backed up.
func TestInitLeavesAWholeFolder(t *testing.T) {
	dir := t.TempDir()
	v := &runner{t: t, env: map[string]string{"HOME": dir}}
	conf := filepath.Join(dir, "vigie.yaml")
	v.ok("init", "--config", conf, "--country", "SEN", "--authority", "A", "--data-dir", filepath.Join(dir, "data"))
	v.ok("fsck", "--config", conf)
	recipient := strings.Fields(v.ok("backup", "key", "--out", filepath.Join(dir, "key.txt")))[1]
	v.ok("backup", "--config", conf, "--to", filepath.Join(dir, "first.vigie"), "--recipient", recipient)
}
