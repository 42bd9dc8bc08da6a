package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/cluster/feedserve"
	"vigie/internal/config"
	"vigie/watchlist"
)

// TestJoinFeedKeepsTheConfiguration: a machine that is set up anew has its configuration already.
// An invitation goes with it, and is not used up where it can't.
func TestJoinFeedKeepsTheConfiguration(t *testing.T) {
	border, err := feedserve.NewEdgeBorder("SEN", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	inv, _, err := feedserve.NewInvitation(watchlist.Origin{Country: "SEN", Authority: "A"}, border, "kidira", []string{"127.0.0.1:1"}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	word, err := inv.Text()
	if err != nil {
		t.Fatal(err)
	}
	v := &cli{t: t, env: map[string]string{"HOME": t.TempDir()}}
	for country, want := range map[string]string{"SEN": "join the home cluster", "GMB": "The invitation still works"} {
		dir := t.TempDir()
		file := filepath.Join(dir, "vigie.yaml")
		b, err := config.Example(map[string]string{"origin.country": country, "origin.authority": "B", "node.data_dir": filepath.Join(dir, "data")})
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, b, 0o600); err != nil {
			t.Fatal(err)
		}
		v.fails(exitFailure, want, "join", "--feed", word, "--config", file)
		if now, err := os.ReadFile(file); err != nil || string(now) != string(b) {
			t.Errorf("%s: the configuration was changed: %v", country, err)
		}
	}
	// One that is written now belongs to the home's country, without a flag.
	v.fails(exitFailure, "join the home cluster", "join", "--feed", word, "--config", filepath.Join(t.TempDir(), "vigie.yaml"), "--data-dir", t.TempDir())
}
