package api

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/registry"
	"vigie/models"
	"vigie/node"
	"vigie/node/account"
	"vigie/node/config"
	"vigie/node/upkeep"
	"vigie/node/upkeep/backup"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	testModel = models.DlibModel
	testOwner = watchlist.Country("SEN")
)

var (
	testNow = time.Date(2026, 11, 23, 10, 0, 0, 0, time.UTC)
	errFake = errors.New("fake failure")
)

// newCluster is the data folder of a cluster of one node, which each rig starts a copy of. It has one API key for each role.
var newCluster struct {
	dir    string
	tokens map[watchlist.Role]string
	keys   []watchlist.APIKey
}

func TestMain(m *testing.M) {
	account.LowerPasswordCostForTests()
	backup.WaitToBeAskedForTests()
	dir, err := os.MkdirTemp("", "vigie-api-")
	if err == nil {
		newCluster.dir = dir
		err = errors.Join(drawRoleKeys(), initCluster(dir, testNow))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	defer os.RemoveAll(dir)
	m.Run()
}

func drawRoleKeys() error {
	newCluster.tokens = map[watchlist.Role]string{}
	for i, role := range account.Roles() {
		token := account.NewAPIKeyToken(watchlist.KeyID(fmt.Sprintf("%016x", i+1)))
		newCluster.tokens[role] = token.String()
		newCluster.keys = append(newCluster.keys, watchlist.APIKey{ID: token.ID, SecretHash: token.Hash(), Role: role, Label: string(role)})
	}
	return nil
}

// configureNode returns the default configuration of a node in dir, on a free port of loopback.
func configureNode(dir string) (*config.Config, error) {
	c, err := config.Parse(filepath.Join(dir, "vigie.yaml"), []byte(
		"node: {name: dakar-1, data_dir: data}\norigin: {country: SEN, authority: Direction nationale}\n"+
			"sign_in: {origins: ['"+testOrigin+"']}"))
	if err == nil {
		c.Listen.Cluster, c.Advertise.Cluster = "127.0.0.1:0", ""
		c.Match.TargetFPIR, c.SignIn.Idle, c.SignIn.Offline = 0.03, 0, 0
	}
	return c, err
}

func initCluster(dir string, now time.Time) error {
	c, err := configureNode(dir)
	if err != nil {
		return err
	}
	first := offline.InitConfig{
		DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile, Name: c.Node.Name,
		Origin: c.Origin.Owner(), Now: func() time.Time { return now }, Logger: slog.New(slog.DiscardHandler),
	}
	for _, key := range newCluster.keys {
		first.Commands = append(first.Commands, command.New("local", command.APIKeyPut{Key: key}))
	}
	first.Commands = append(first.Commands, command.New("local", config.PlanSetUp(c.ListValues())))
	_, err = offline.Init(context.Background(), first)
	return err
}

// setup is what a test may choose of its rig.
type setup struct {
	Options
	*config.Config
	// makeData fills the data folder in dir. By default it copies newCluster.
	makeData func(dir string) error
	// isLive runs the node on the machine's clock. Otherwise it is testNow until the test calls advance.
	isLive bool
}

// rig is a real node and its API in the test's process. Only the face engine is a stand-in.
type rig struct {
	testing.TB
	node     *node.Node
	s        *Server
	options  Options
	tap      *tap
	log      *syncBuffer
	tokens   map[watchlist.Role]string
	stopNode func()
	// elapsed is how far both clocks of the machine have gone, and jump how far its wall clock has been set beyond that.
	elapsed, jump atomic.Int64
}

func newRig(t testing.TB, change ...func(*setup)) *rig {
	t.Helper()
	r := &rig{TB: t, tap: &tap{}, log: &syncBuffer{}, tokens: maps.Clone(newCluster.tokens)}
	dir := t.TempDir()
	conf, err := configureNode(dir)
	r.must(err)
	s := setup{
		Options: Options{ReadPatience: time.Minute, StreamLife: time.Millisecond, Contract: sharedContract()}, Config: conf,
		makeData: copyNewCluster,
	}
	for _, f := range change {
		f(&s)
	}
	r.must(s.makeData(dir))

	clock := node.Clock{Now: r.now, Uptime: func() time.Duration { return time.Hour + time.Duration(r.elapsed.Load()) }}
	if s.isLive {
		clock = node.Clock{}
	}
	log := slog.New(slog.NewJSONHandler(r.log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	r.node = node.New(conf, "test", log, clock, &upkeep.OwnCertificate{Config: conf})
	r.node.Faces = faceEngine{tap: r.tap, model: testModel}
	if conf.Faces.Second.On() {
		r.node.Faces = faceEngine{tap: r.tap, model: mustRead(models.OpenRecipe(conf.Faces.Second.Recipe)).CompositeModel()}
	}
	r.tap.node, r.node.Consensus = r.node, r.tap
	r.stopNode = sync.OnceFunc(func() { r.must(r.node.Stop()) })
	t.Cleanup(r.stopNode)
	r.must(r.node.Start(context.Background()))
	r.tap.attach()

	r.options = s.Options
	r.s, err = New(r.node, r.options)
	r.must(err)
	r.await("a leader", func() bool { return r.node.Cluster.Linearizable(context.Background()) == nil && r.stamp().Connected })
	// The node records its new port by itself. No test must see that write in the middle of its own.
	r.await("the node's address", func() bool {
		self, err := r.node.Registry.Member(r.stamp().Node)
		return err == nil && self.ClusterAddr == r.node.Cluster.Addr()
	})
	r.must(r.node.Cluster.Linearizable(context.Background()))
	if values := conf.ListValues(); !maps.Equal(values, r.node.Settings().ListValues()) {
		r.set(values)
	}
	return r
}

// set changes the cluster's settings, without any check.
func (r *rig) set(values map[string]string) {
	r.Helper()
	r.await("the settings", func() bool { return r.node.ExplainSettings().Stored.Revision > 0 })
	put := config.PlanSetUp(values)
	put.IfRevision = r.node.ExplainSettings().Stored.Revision
	r.propose(put)
}

// readNewCluster reads the files of newCluster once. Most of the registry's file is zeros, which a copy need not write.
var readNewCluster = sync.OnceValues(func() (files []dataFile, _ error) {
	err := filepath.WalkDir(newCluster.dir, func(path string, file fs.DirEntry, err error) error {
		if err != nil || file.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		files = append(files, dataFile{strings.TrimPrefix(path, newCluster.dir), bytes.TrimRight(content, "\x00"), int64(len(content))})
		return err
	})
	return files, err
})

type dataFile struct {
	name      string
	beginning []byte
	size      int64
}

func copyNewCluster(dir string) error {
	files, err := readNewCluster()
	for _, f := range files {
		to := filepath.Join(dir, f.name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(to), 0o700), os.WriteFile(to, f.beginning, 0o600), os.Truncate(to, f.size))
	}
	return err
}

// withSecondEncoder configures the recommended second encoder, whose model the stand-in for the face engine does not need.
func withSecondEncoder(s *setup) { s.Faces.Second.Recipe = "reid-0095" }

func (r *rig) must(err error) {
	r.Helper()
	if err != nil {
		r.Fatal(err)
	}
}

// await waits for what the node does in the background.
func (r *rig) await(what string, isDone func() bool) {
	r.Helper()
	for begin := time.Now(); !isDone(); time.Sleep(2 * time.Millisecond) {
		if time.Since(begin) > 2*time.Minute {
			r.Fatalf("waited in vain for %s", what)
		}
	}
}

func (r *rig) now() time.Time { return testNow.Add(time.Duration(r.elapsed.Load() + r.jump.Load())) }

func (r *rig) advance(d time.Duration) { r.elapsed.Add(int64(d)) }

func (r *rig) stamp() watchlist.ListStamp { return r.node.Cluster.Stamp() }

// restart replaces the API by a new one, which knows only what the node knows.
func (r *rig) restart() {
	r.Helper()
	var err error
	r.options.Registry = prometheus.NewRegistry()
	r.s, err = New(r.node, r.options)
	r.must(err)
}

// propose applies a command that the state machine must accept.
func (r *rig) propose(body command.Body) {
	r.Helper()
	result, err := r.node.Cluster.Propose(context.Background(), command.New("local", body))
	if err != nil || result.Code != command.OK {
		r.Fatalf("%T: %+v, %v", body, result, err)
	}
}

// addSilentMember adds a member without a vote that never answers, and returns its id.
func (r *rig) addSilentMember(name string) watchlist.NodeID {
	r.Helper()
	port, err := net.Listen("tcp", "127.0.0.1:0")
	r.must(err)
	r.Cleanup(func() { port.Close() })
	go func() {
		for conn, err := port.Accept(); err == nil; conn, err = port.Accept() {
			conn.Close()
		}
	}()
	member := watchlist.Member{
		ID: watchlist.NodeID(uuid.NewString()), Name: name, Role: watchlist.NodeNonvoter, SPKI: strings.Repeat("ab", 32),
		ClusterAddr: port.Addr().String(),
	}
	plantEach(r, registry.Members.Put, member)
	r.propose(command.MemberPut{Member: member}) // The node reads its members again.
	r.await("the member", func() bool { return len(r.node.Cluster.Directory.Others()) > 0 })
	return member.ID
}
