package regionalbench

import (
	"net"
	"os"
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

func needPath(b *testing.B, variable string) string {
	path := os.Getenv(variable)
	if _, err := os.Stat(path); err != nil {
		b.Skipf("%s names no file or folder: run make bench-post", variable)
	}
	return path
}

// pair is a home and its edge post, with a link that counts.
type pair struct {
	b          *testing.B
	opt        clustertest.Options
	home, post *clustertest.Cluster
	address    string
	bytes      benchmarks.LinkCounter
}

func startHome(b *testing.B, opt clustertest.Options) *pair {
	addresses, release, err := clustertest.Reserve(1)
	must(b, err)
	b.Cleanup(release)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(b, err)
	b.Cleanup(func() { must(b, l.Close()) })
	p := &pair{b: b, opt: opt, address: l.Addr().String()}
	go p.bytes.Relay(l, addresses[0])
	p.home = p.startNode("", map[string]string{"listen.partners": addresses[0]})
	return p
}

func (p *pair) startNode(invitation string, settings map[string]string) *clustertest.Cluster {
	settings["faces.second.recipe"] = ""
	opt := p.opt
	opt.Nodes, opt.Feed, opt.Set = 1, invitation, settings
	c, err := benchmarks.StartCluster(p.b.Context(), opt)
	must(p.b, err)
	p.b.Cleanup(func() { must(p.b, benchmarks.RemoveCluster(c)) })
	return c
}

// startPost returns once the post has so many entries.
func (p *pair) startPost(entries int, settings map[string]string) {
	var out struct{ Invitation string }
	p.call(p.home, "POST", "/v1/edge-posts", map[string]any{"name": "bench", "addresses": []string{p.address}}, &out)
	p.post = p.startNode(out.Invitation, settings)
	must(p.b, eval.Poll(p.b.Context(), 100*time.Millisecond, func() (bool, error) {
		st, err := p.post.Status(p.b.Context(), 0)
		return st.Stamp.Entries == entries, err
	}))
}

func (p *pair) call(c *clustertest.Cluster, method, path string, in, out any) {
	p.b.Helper()
	must(p.b, benchmarks.CallPatiently(p.b.Context(), c, 0, method, path, in, out))
}
