package offline

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/cluster/member/pki"
	"vigie/cluster/replica"
	"vigie/cluster/seam"
	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

var (
	must       = testkit.Must
	origin     = watchlist.Origin{Country: "SEN", Authority: "DPAF"}
	founding   = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	lostMember = watchlist.Member{
		ID: "0192f0c1-0000-7000-8000-000000000001", Name: "lost", Role: watchlist.NodeVoter, SPKI: strings.Repeat("a", 64),
	}
)

// newConfig configures an empty data folder on a machine that reaches nobody, and whose clock stands at founding.
func newConfig(t *testing.T) *cluster.Config {
	keys := t.TempDir()
	cfg := &cluster.Config{
		DataDir: t.TempDir(), NodeKeyFile: filepath.Join(keys, "node.key"), ClusterKeyFile: filepath.Join(keys, "cluster.key"),
		Logger: noLog, MaxClockJump: 48 * time.Hour,
		Seams: seam.Seams{Uptime: func() time.Duration { return 0 }},
		Dial:  func(context.Context, string, string) (net.Conn, error) { return nil, net.ErrClosed },
	}
	setClock(cfg, founding)
	must(t, cfg.SetDefaults())
	return cfg
}

func setClock(cfg *cluster.Config, now time.Time) { cfg.Now = func() time.Time { return now } }

// admitLostMember returns the commands by which lostMember joins.
func admitLostMember() []command.Body {
	hash := pki.SecretHash([]byte("secret"))
	return []command.Body{
		command.TokenPut{Hash: hash, Role: lostMember.Role, ExpiresAt: founding.Add(time.Hour).UnixMilli()},
		command.TokenBurn{Hash: hash, Member: lostMember},
	}
}

// initNode makes a new cluster that has applied the given commands.
func initNode(t *testing.T, first ...command.Body) *cluster.Config {
	t.Helper()
	cfg := newConfig(t)
	ic := InitConfig{
		DataDir: cfg.DataDir, NodeKeyFile: cfg.NodeKeyFile, ClusterKeyFile: cfg.ClusterKeyFile, Now: cfg.Now, Origin: origin, Name: "n0",
	}
	for _, body := range first {
		ic.Commands = append(ic.Commands, command.New(replica.NodeActor, body))
	}
	_, err := Init(t.Context(), ic)
	must(t, err)
	return cfg
}

func TestReadIdentityChecksWhatInitMade(t *testing.T) {
	t.Parallel()
	cfg := initNode(t)
	dir := datadir.Layout(cfg.DataDir)
	id, err := datadir.LoadIdentity(dir, cfg.NodeKeyFile, cfg.ClusterKeyFile)
	must(t, err)
	if got, err := ReadIdentity(cfg.DataDir, id.NodeKey, id.ClusterKey); err != nil || got.Name != "n0" || got.Setup.Origin != origin {
		t.Errorf("%q of %v, %v", got.Name, got.Setup.Origin, err)
	}
	if _, err := ReadIdentity(cfg.DataDir, id.NodeKey, id.NodeKey); err == nil {
		t.Error("a wrong cluster key was taken")
	}
	must(t, os.WriteFile(dir.IdentityFile(datadir.RosterFile), []byte("damaged"), 0o600))
	if _, err := ReadIdentity(cfg.DataDir, id.NodeKey, id.ClusterKey); err == nil {
		t.Error("a damaged member list was taken")
	}
}
