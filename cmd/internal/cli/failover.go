package cli

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/api/client"
)

// probeTimeout is how long a node may take to show that it is ready, before the next one is asked.
const probeTimeout = 5 * time.Second

// ownPaths begin the writes that concern the machine that answers. Another voter would do something else.
var ownPaths = []string{"/v1/clock", "/v1/provisional", "/v1/cluster/keys"}

// voters is the node of the context file and the cluster's other members, among which one run of vigie chooses.
type voters struct {
	mu sync.Mutex
	// chosen is the address that was found ready, or "". hasLearnt tells that the context file has the members of today.
	chosen    string
	hasLearnt bool
}

// failover sends the requests for the context file's node to a node that is ready. It chooses before it sends, so no write goes to two.
type failover struct {
	next client.HttpRequestDoer
	env  *Env
	link Link
}

// Do implements client.HttpRequestDoer.
func (f *failover) Do(req *http.Request) (*http.Response, error) {
	isOwn := slices.ContainsFunc(ownPaths, func(path string) bool { return strings.HasPrefix(req.URL.Path, path) })
	if isOwn && req.Method != http.MethodGet {
		return f.next.Do(req)
	}
	server := f.choose(req.Context(), "")
	res, err := f.send(req, server)
	if err != nil && req.Context().Err() == nil && f.link.Others != "" {
		if req.Method != http.MethodGet {
			f.env.Tell("No answer came, so this went to no other node. Look whether it was done before you repeat it.")
		} else if other := f.choose(req.Context(), server); other != server {
			return f.send(req, other)
		}
	}
	// A credential that has just worked, and that the request cannot have ended, costs no failed attempt.
	isStillValid := err == nil && res.StatusCode < 300 && req.Header.Get("Authorization") != "" && req.Method != http.MethodDelete
	if isStillValid && req.URL.Path != "/v1/me/password" {
		f.learnOnce(req.Context(), server)
	}
	return res, err
}

func (f *failover) send(req *http.Request, server string) (*http.Response, error) {
	to, err := url.Parse(server)
	if err != nil {
		return nil, err
	}
	req = req.Clone(req.Context())
	req.URL.Host, req.Host = to.Host, to.Host
	return f.next.Do(req)
}

// choose returns the first node that is ready, and says so if that is not the usual one. It looks again if the chosen one has failed.
func (f *failover) choose(ctx context.Context, failed string) string {
	v := f.env.voters
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.chosen != "" && v.chosen != failed {
		return v.chosen
	}
	v.chosen = f.link.Server
	if f.link.Others == "" {
		return v.chosen
	}
	for _, server := range strings.Fields(f.link.Server + " " + f.link.Others) {
		probe := func(ctx context.Context, c *client.Client) error { return Check(c.GetReady(ctx)) }
		if askBriefly(ctx, Link{Server: server, CA: f.link.CA}, probe) == nil {
			v.chosen = server
			break
		}
	}
	if v.chosen != f.link.Server {
		f.env.Tell("%s is not answering. Going on with %s.", f.link.Server, v.chosen)
	}
	return v.chosen
}

func (f *failover) learnOnce(ctx context.Context, server string) {
	v := f.env.voters
	v.mu.Lock()
	defer v.mu.Unlock()
	if !v.hasLearnt {
		v.hasLearnt = true
		link := f.link
		link.Server = server
		f.env.learnOthers(ctx, link)
	}
}

// learnOthers asks a node for the cluster's members, and keeps their addresses in the context file. A failure leaves the file as it is.
func (env *Env) learnOthers(ctx context.Context, link Link) {
	_ = askBriefly(ctx, link, func(ctx context.Context, c *client.Client) error {
		me, err := Answer[client.Me](c.GetMe(ctx))
		if err != nil {
			return err
		}
		file, err := ReadContext(env.ContextPath())
		others := []string{link.Server}
		for _, n := range me.OtherNodes {
			others = append(others, n.Url)
		}
		if link.Server == env.followLocalNode(env.ContextPath(), file) {
			others = others[1:]
		}
		others = slices.DeleteFunc(others, func(server string) bool { return server == file.Server })
		if err != nil || strings.Join(others, " ") == file.Others {
			return err
		}
		file.Others = strings.Join(others, " ")
		return WriteContext(env.ContextPath(), file)
	})
}

// askBriefly makes one short attempt, on a connection of its own.
func askBriefly(ctx context.Context, link Link, ask func(context.Context, *client.Client) error) error {
	c, err := NewClient(link, probeTimeout, -1)
	if err != nil {
		return err
	}
	defer c.CloseIdleConnections()
	return ask(ctx, c)
}
