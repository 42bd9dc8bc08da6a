package clitest

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/upkeep"
	"vigie/cmd/internal/server"
	"vigie/node"
	"vigie/node/account"
	"vigie/node/config"
	"vigie/node/upkeep/backup"
	"vigie/watchlist/command"
)

// timeout bounds every wait. It is long because the machine may be busy.
const timeout = 2 * time.Minute

// Node is the only node of a new cluster. ContextFile and API act as its administrator.
type Node struct {
	clustertest.Admin
	URL string
	API *client.Client
	// PartnerAddr is where the node serves partners and edge posts. An edge post has none.
	PartnerAddr string
	// DebugLog holds the log of a node with the setting log.level=debug. Other nodes write theirs to standard error.
	DebugLog Log

	t                   testing.TB
	configFile, dataDir string
	// stop ends the running node and waits for that.
	stop    func()
	running atomic.Pointer[node.Node]
}

// StartNode runs a node on loopback until the test ends, and waits until it has all features. Each setting is KEY=VALUE.
func StartNode(t testing.TB, settings ...string) *Node {
	t.Helper()
	return startNode(t, []string{"init", "--country", "SEN"}, settings)
}

// StartCountry is StartNode for a node that serves partners and edge posts.
func StartCountry(t testing.TB, country string, settings ...string) *Node {
	t.Helper()
	addr := reserveAddr(t)
	n := startNode(t, []string{"init", "--country", country}, append([]string{"listen.partners=" + addr}, settings...))
	n.PartnerAddr = addr
	return n
}

// StartPost is StartNode for an edge post of Senegal, which joins with an invitation.
func StartPost(t testing.TB, invitation string, settings ...string) *Node {
	t.Helper()
	return startNode(t, []string{"join", "--feed", invitation, "--country", "SEN"}, settings)
}

func reserveAddr(t testing.TB) string {
	addrs, release, err := clustertest.Reserve(1)
	must(t, err)
	t.Cleanup(release)
	return addrs[0]
}

// startNode creates a node with the command that args begin, and runs it.
func startNode(t testing.TB, args, settings []string) *Node {
	t.Helper()
	account.LowerPasswordCostForTests()
	backup.WaitToBeAskedForTests()
	dir, apiAddr := t.TempDir(), reserveAddr(t)
	configFile, dataDir := filepath.Join(dir, "vigie.yaml"), filepath.Join(dir, "data")
	args = append(args,
		"--config", configFile, "--data-dir", dataDir, "--name", "node1", "--authority", "DPAF",
		"--api", apiAddr, "--cluster", reserveAddr(t),
	)
	isSet := map[string]bool{} // A key may be given only once, so the test's own settings displace the usual ones.
	for _, setting := range slices.Concat(settings, []string{"faces.engine=off", "faces.second.recipe=", "log.level=error"}) {
		if key, _, _ := strings.Cut(setting, "="); !isSet[key] {
			args, isSet[key] = append(args, "--set", setting), true
		}
	}
	n := &Node{URL: "https://" + apiAddr, t: t, configFile: configFile, dataDir: dataDir, stop: func() {}}
	NewUser(t, upkeep.InitCmd, upkeep.JoinCmd).Decode(&n.Admin, args...)
	t.Cleanup(func() { n.stop() })
	n.start()
	return n
}

// start runs the node, and waits until it has all features.
func (n *Node) start() {
	t := n.t
	t.Helper()
	n.stop = n.serve(n.configFile)
	link, err := cli.ReadContext(n.ContextFile)
	must(t, err)
	n.API, err = cli.NewClient(link, timeout, 0)
	must(t, err)

	n.await("the node has all features", func() bool {
		if cli.Check(n.API.GetReady(t.Context())) != nil {
			return false
		}
		status, err := client.Answer[struct{ Reader uint16 }](n.API.GetCluster(t.Context()))
		return err == nil && status.Reader == command.Level
	})
}

// serve runs a node in the background until the test ends or stop is called.
func (n *Node) serve(configFile string) (stop func()) {
	t := n.t
	conf, err := config.Load(configFile)
	must(t, err)
	logger := conf.Log.Logger(os.Stderr)
	if conf.Log.Level == "debug" {
		logger = conf.Log.Logger(&n.DebugLog)
	}
	stopped := make(chan struct{})
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		defer close(stopped)
		if err := server.RunWith(ctx, conf, "test", logger, server.Options{Observe: n.running.Store}); err != nil {
			t.Errorf("the node has ended: %v", err)
		}
	}()
	return func() {
		cancel()
		<-stopped
	}
}

// SumNotes returns the checksum of the notes that a home has for its posts, or of a post's copies. No request shows it.
func (n *Node) SumNotes() uint64 {
	notes, err := n.running.Load().Registry.PostNotes()
	must(n.t, err)
	return notes.Sum
}

// Await waits until isDone reports true. It gives up if the test has failed.
func Await(t testing.TB, what string, isDone func() bool) {
	t.Helper()
	awaitUnless(t, what, isDone, t.Failed)
}

// await is Await that overlooks earlier failures, because subtests share a node and each of them may restart it.
func (n *Node) await(what string, isDone func() bool) {
	n.t.Helper()
	hadFailed := n.t.Failed()
	awaitUnless(n.t, what, isDone, func() bool { return n.t.Failed() && !hadFailed })
}

func awaitUnless(t testing.TB, what string, isDone, isHopeless func() bool) {
	t.Helper()
	for deadline := time.Now().Add(timeout); !isDone(); time.Sleep(20 * time.Millisecond) {
		if isHopeless() || time.Now().After(deadline) {
			t.Fatalf("waited in vain until %s", what)
		}
	}
}
