package clustertest

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const contextName = "context.json"

// Admin is what `vigie init` printed for the operator. All of it is secret.
type Admin struct {
	Login    string `json:"admin_login"`
	Password string `json:"admin_password"`
	// Key is an API key of the role administrator.
	Key           string `json:"admin_key"`
	CAFile        string `json:"ca_file"`
	CAFingerprint string `json:"ca_fingerprint"`
	ContextFile   string `json:"context_file"`
	ClusterID     string `json:"cluster_id"`
}

// Cluster is a running cluster. See the package documentation for its life.
type Cluster struct {
	// Admin holds the operator's credentials, and ContextFile the same as the
	// command line tool reads it.
	Admin Admin

	opt    Options
	env    []string
	spawn  *spawner
	nodes  []*node
	client atomic.Pointer[http.Client]
	once   sync.Once
	// release gives the nodes' ports back.
	release []func()
}

// node is one place of the cluster: its files, and the process when it runs.
type node struct {
	name, dir, api, cluster string
	partners                string // "" without Options.Partners
	binary                  string // "" for Options.Binary
	host                    int    // in Options.Network

	mu   sync.Mutex // held while the process is started, stopped or replaced
	proc *process
}

// Start makes a new cluster and waits until all its nodes are ready. When it
// fails, everything that was started has been stopped; the logs stay in Dir.
func Start(ctx context.Context, opt Options) (*Cluster, error) {
	if err := opt.fill(); err != nil {
		return nil, err
	}
	c := &Cluster{opt: opt}
	if c.spawn = (&spawner{on: opt.On, close: func() {}}); opt.On == nil {
		c.spawn = newSpawner()
	}
	c.env = watchlist.Filter(opt.Env, func(kv string) bool { return !strings.HasPrefix(kv, "VIGIE_") })
	c.env = append(c.env, "VIGIE_CONTEXT="+filepath.Join(opt.Dir, contextName))
	for range opt.Nodes {
		n, err := c.place()
		if err != nil {
			return nil, errors.Join(err, c.Close())
		}
		c.nodes = append(c.nodes, n)
	}
	if err := c.start(ctx); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// place gives the next node its name, folder and addresses.
func (c *Cluster) place() (*node, error) {
	i := len(c.nodes)
	n := &node{name: fmt.Sprintf("node%d", i+1), host: c.opt.Host + i}
	n.dir = filepath.Join(c.opt.Dir, n.name)
	if c.opt.Network != nil {
		n.api, n.cluster = c.opt.Network.addrs(n.host)
		return n, nil
	}
	ports := 2
	if c.opt.Partners {
		ports++
	}
	addrs, release, err := Reserve(ports)
	if err != nil {
		return nil, err
	}
	c.release = append(c.release, release)
	n.api, n.cluster = addrs[0], addrs[1]
	if c.opt.Partners {
		n.partners = addrs[2]
	}
	return n, nil
}

// command is how a program is started on a node's host.
func (c *Cluster) command(n *node, binary string, args []string) (string, []string) {
	if c.opt.Network == nil || n == nil {
		return binary, args
	}
	return c.opt.Network.command(n.host, binary, args)
}

func (c *Cluster) start(ctx context.Context) error {
	if err := c.makeFirstNode(ctx); err != nil {
		return err
	}
	pem, err := os.ReadFile(c.Admin.CAFile)
	if err != nil {
		return fmt.Errorf("read the CA that init wrote: %w", err)
	}
	if err := c.Trust(pem); err != nil {
		return fmt.Errorf("%s: %w", c.Admin.CAFile, err)
	}
	for i, n := range c.nodes {
		if i > 0 {
			if err := c.join(ctx, n, "voter"); err != nil {
				return err
			}
		}
		c.opt.Progress(n.name + ": vigie serve")
		if err := c.Restart(ctx, i); err != nil {
			return err
		}
	}
	return c.waitVoting(ctx)
}

// makeFirstNode writes the first node's configuration and data, and keeps the operator's credentials.
func (c *Cluster) makeFirstNode(ctx context.Context) (err error) {
	first, flags := []string{"init"}, c.newNodeArgs(c.nodes[0])
	if c.opt.Feed != "" {
		first = []string{"join", "--feed", c.opt.Feed}
	}
	c.opt.Progress("node1: vigie " + first[0])
	if c.opt.Init != nil {
		c.Admin, err = c.opt.Init(ctx, append(flags, "--context", filepath.Join(c.opt.Dir, contextName)))
		return err
	}
	return c.vigie(ctx, c.nodes[0], &c.Admin, append(first, flags...)...)
}

// Trust has Client know the nodes by the certificates of these authorities (PEM) alone, as
// when one takes another's place. Requests under way go on.
func (c *Cluster) Trust(pem []byte) error {
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(pem) {
		return errors.New("no certificate")
	}
	tr := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS13}, MaxIdleConnsPerHost: 64}
	if c.opt.On != nil {
		tr.DialContext = func(ctx context.Context, network, addr string) (conn net.Conn, err error) {
			c.opt.On(func() { conn, err = (&net.Dialer{}).DialContext(ctx, network, addr) })
			return conn, err
		}
	}
	c.client.Store(&http.Client{Timeout: time.Minute, Transport: tr})
	return nil
}

// join admits a node with a fresh token, as an operator would.
func (c *Cluster) join(ctx context.Context, n *node, role string) error {
	c.opt.Progress(n.name + ": vigie token create, vigie join")
	var token struct {
		Token string `json:"token"`
	}
	ctx, cancel := context.WithTimeout(ctx, c.opt.ReadyTimeout)
	defer cancel()
	for {
		err := c.vigie(ctx, nil, &token, "token", "create", "--role", role)
		if err == nil {
			break
		}
		// As an operator does while a busy machine elects a leader.
		if passes := strings.Contains(err.Error(), "(no_leader") || strings.Contains(err.Error(), "(outcome_unknown"); !passes || ctx.Err() != nil {
			return err
		}
	}
	return c.vigie(ctx, n, nil, append([]string{"join", "--token", token.Token}, c.newNodeArgs(n)...)...)
}

// newNodeArgs are the flags of init and join that write a node's configuration.
func (c *Cluster) newNodeArgs(n *node) []string {
	engine := "off"
	if c.opt.Faces {
		engine = "on"
	}
	args := []string{
		"--config", filepath.Join(n.dir, "vigie.yaml"), "--name", n.name, "--data-dir", filepath.Join(n.dir, "data"),
		"--country", c.opt.Country, "--authority", c.opt.Authority, "--api", n.api, "--cluster", n.cluster,
	}
	settings := map[string]string{
		"faces.engine": engine, "faces.models_dir": c.opt.ModelsDir, "faces.workers": strconv.Itoa(c.opt.Workers), "log.format": "text",
	}
	if n.partners != "" {
		settings["listen.partners"] = n.partners
	}
	if c.opt.Network != nil { // Such a node listens beyond loopback.
		settings["node.master_key"] = "none"
	}
	maps.Copy(settings, c.opt.Set)
	for k, v := range settings {
		args = append(args, "--set", k+"="+v)
	}
	return args
}

// vigie runs one command with --json on the host of node n, nil for the operator's, to
// its end and decodes what it prints. Its
// standard error becomes the error's text; its arguments don't, since a join
// token may be among them.
func (c *Cluster) vigie(ctx context.Context, n *node, into any, args ...string) error {
	ctx, cancel := context.WithTimeout(ctx, c.opt.ReadyTimeout)
	defer cancel()
	binary, all := c.command(n, c.opt.Binary, append(args, "--json"))
	cmd := exec.CommandContext(ctx, binary, all...)
	var out, errs bytes.Buffer
	cmd.Env, cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = c.env, &out, &errs, childAttr()
	cmd.WaitDelay = 5 * time.Second
	if err := c.spawn.start(cmd); err != nil {
		return fmt.Errorf("start %s: %w", c.opt.Binary, err)
	}
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("vigie %s: %w: %s", args[0], err, strings.TrimSpace(errs.String()))
	}
	if into == nil {
		return nil
	}
	return wrap.Errorf(json.Unmarshal(out.Bytes(), into), "vigie %s printed no JSON", args[0])
}

// Run runs a vigie command as the cluster's administrator, and decodes its JSON output unless into is nil.
func (c *Cluster) Run(ctx context.Context, into any, args ...string) error {
	return c.vigie(ctx, nil, into, args...)
}

// PartnerAddr is the address of node i for partners, host:port. It is empty without Options.Partners.
func (c *Cluster) PartnerAddr(i int) string { return c.nodes[i].partners }

// Len is the number of nodes, running or not.
func (c *Cluster) Len() int { return len(c.nodes) }

// Addr is the API address of node i, host:port. Nodes count from 0.
func (c *Cluster) Addr(i int) string { return c.nodes[i].api }

// URL is the API of node i.
func (c *Cluster) URL(i int) string { return "https://" + c.nodes[i].api }

// Name is the name of node i, Dir its folder and LogFile what it printed.
func (c *Cluster) Name(i int) string { return c.nodes[i].name }

// Dir is the folder of node i.
func (c *Cluster) Dir(i int) string { return c.nodes[i].dir }

// LogFile holds what node i printed since the cluster was made.
func (c *Cluster) LogFile(i int) string { return filepath.Join(c.nodes[i].dir, "serve.log") }

// Client trusts the cluster's CA. It adds no credentials.
func (c *Cluster) Client() *http.Client { return c.client.Load() }

// Running reports whether the process of node i is alive.
func (c *Cluster) Running(i int) bool {
	return c.PID(i) != 0
}

// PID is the process id of node i, 0 when it does not run.
func (c *Cluster) PID(i int) int {
	n := c.nodes[i]
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.proc == nil || !n.proc.running() {
		return 0
	}
	return n.proc.cmd.Process.Pid
}

// Kill9 kills node i with SIGKILL, as a power cut would end it, and waits until
// it is gone. Killing a dead node does nothing.
func (c *Cluster) Kill9(i int) {
	n := c.nodes[i]
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.proc != nil {
		n.proc.kill()
	}
}

// Stop ends node i with SIGTERM and waits up to 90 s; the error tells when it
// had to be killed or did not exit with 0.
func (c *Cluster) Stop(i int) error {
	n := c.nodes[i]
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.proc == nil || !n.proc.running() {
		return nil
	}
	if err := n.proc.stop(90 * time.Second); err != nil {
		return fmt.Errorf("%s: %w; its log ends:\n%s", n.name, err, tail(n.dir))
	}
	return nil
}

// Restart starts node i, which must not run, and waits until it is ready.
func (c *Cluster) Restart(ctx context.Context, i int) error {
	n := c.nodes[i]
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.proc != nil && n.proc.running() {
		return fmt.Errorf("%s runs already", n.name)
	}
	binary, args := c.command(n, cmp.Or(n.binary, c.opt.Binary), []string{"serve", "--config", filepath.Join(n.dir, "vigie.yaml")})
	p, err := c.spawn.run(binary, c.LogFile(i), c.env, args...)
	if err != nil {
		return err
	}
	n.proc = p
	return c.waitReady(ctx, n)
}

// waitReady polls /health/ready until it answers 200 with a leader in sight, the
// process ends, or the timeout passes.
func (c *Cluster) waitReady(ctx context.Context, n *node) error {
	ctx, cancel := context.WithTimeout(ctx, c.opt.ReadyTimeout)
	defer cancel()
	tick := time.NewTicker(25 * time.Millisecond)
	defer tick.Stop()
	for {
		var h struct {
			Connected bool `json:"connected"`
		}
		if err := c.get(ctx, n, "/health/ready", poll, &h); err == nil && (h.Connected || c.opt.Feed != "" || c.awaitsOthers(ctx, n)) {
			return nil
		}
		select {
		case <-n.proc.done:
			return fmt.Errorf("%s ended before it was ready (%v); its log %s ends:\n%s", n.name, n.proc.err, filepath.Join(n.dir, "serve.log"), tail(n.dir))
		case <-ctx.Done():
			return fmt.Errorf("%s is not ready: %w; its log %s ends:\n%s", n.name, ctx.Err(), filepath.Join(n.dir, "serve.log"), tail(n.dir))
		case <-tick.C:
		}
	}
}

func tail(dir string) string {
	b, _ := os.ReadFile(filepath.Join(dir, "serve.log"))
	if at := strings.LastIndex(string(b), "\npanic: "); at >= 0 {
		return string(b[at+1:]) // The cause of a panic stands above its stack.
	}
	lines := strings.Split(strings.TrimSpace(string(b)), "\n")
	return strings.Join(lines[max(0, len(lines)-8):], "\n")
}

const (
	// poll is how long a node may take to answer before the next one is asked, patience
	// when there is no next one: the machine may have much else to do.
	poll     = 2 * time.Second
	patience = 30 * time.Second
)

// get reads a JSON document from a node with the administrator's key.
func (c *Cluster) get(ctx context.Context, n *node, path string, limit time.Duration, into any) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+n.api+path, nil)
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+c.Admin.Key)
	res, err := c.Client().Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	b, err := io.ReadAll(io.LimitReader(res.Body, 1<<20))
	if err != nil {
		return err
	}
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: GET %s: %s", n.name, path, res.Status)
	}
	return json.Unmarshal(b, into)
}

// Status is what a node says of itself.
type Status struct {
	State string              `json:"state"`
	Term  uint64              `json:"term"`
	Stamp watchlist.ListStamp `json:"stamp"`
	// Reader is the feature level of the cluster, and that of a member is the one of its program.
	Reader uint16 `json:"reader"`
	// Members are the nodes that the node knows of.
	Members []struct {
		Name   string `json:"name"`
		Reader uint16 `json:"reader"`
		Voting bool   `json:"voting"`
	} `json:"members"`
}

// awaitsOthers reports whether an upgraded node counts as cut off only because another member is too old. A node that was not upgraded
// is not asked: after a recovery it refuses the key, and twenty refusals would shut the test's address out.
func (c *Cluster) awaitsOthers(ctx context.Context, n *node) bool {
	var s Status
	if n.binary == "" || c.get(ctx, n, "/v1/cluster", poll, &s) != nil || s.Reader >= command.OldestLevel {
		return false
	}
	for _, m := range s.Members {
		if m.Name != n.name && m.Reader > 0 && m.Reader < command.OldestLevel {
			return true
		}
	}
	return false
}

// Status asks node i for its state.
func (c *Cluster) Status(ctx context.Context, i int) (Status, error) {
	return c.status(ctx, i, patience)
}

func (c *Cluster) status(ctx context.Context, i int, limit time.Duration) (s Status, err error) {
	err = c.get(ctx, c.nodes[i], "/v1/cluster", limit, &s)
	return s, err
}

// Close stops all nodes at once, followers and leader together, and waits. It
// does not remove Dir. Further calls do nothing.
func (c *Cluster) Close() error {
	var all error
	c.once.Do(func() {
		errs := make([]error, len(c.nodes))
		var wg sync.WaitGroup
		for i := range c.nodes {
			wg.Go(func() { errs[i] = c.Stop(i) })
		}
		wg.Wait()
		if client := c.Client(); client != nil {
			client.CloseIdleConnections()
		}
		c.spawn.close()
		for _, release := range c.release {
			release()
		}
		all = errors.Join(errs...)
	})
	return all
}
