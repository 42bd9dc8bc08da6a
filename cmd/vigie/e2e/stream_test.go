//go:build e2e

package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// eventSource reads the stream of records, and resumes as the HTML standard says.
type eventSource struct {
	t          *testing.T
	client     *http.Client
	url, token string
	lastID     string
	lines      *bufio.Scanner
	leave      func()
}

// connect opens the stream and reads its first event. It gives up before the node would end the stream by itself.
func (s *eventSource) connect() {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), 50*time.Second)
	s.leave = cancel
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.url+"/v1/adjudications/stream", nil)
	must(s.t, err)
	req.Header.Set("Authorization", "Bearer "+s.token)
	if s.lastID != "" {
		req.Header.Set("Last-Event-ID", s.lastID)
	}
	res, err := s.client.Do(req)
	must(s.t, err)
	s.t.Cleanup(func() { _ = res.Body.Close() })
	s.lines = bufio.NewScanner(res.Body)
	s.await("event: still")
}

// readEvent returns the next event, or "" at the stream's end.
func (s *eventSource) readEvent() string {
	s.t.Helper()
	var event strings.Builder
	for s.lines.Scan() && s.lines.Text() != "" {
		event.WriteString(s.lines.Text())
		if id, ok := strings.CutPrefix(s.lines.Text(), "id: "); ok {
			s.lastID = id
		}
	}
	must(s.t, s.lines.Err())
	return event.String()
}

func (s *eventSource) await(text string) {
	s.t.Helper()
	for event := s.readEvent(); !strings.Contains(event, text); event = s.readEvent() {
		if event == "" {
			s.t.Fatalf("the stream ends without %q", text)
		}
	}
}

// checkResumes refers a traveller while the client is away, and another one while it listens.
func (s *eventSource) checkResumes(d *desk, meanwhile func()) {
	s.t.Helper()
	s.connect()
	s.leave()
	missed, _ := d.refer(d.match(d.officer, referredName))
	meanwhile()
	s.connect()
	defer s.leave()
	s.await(missed.Id)
	live, _ := d.refer(d.match(d.officer, referredName))
	s.await(live.Id)
}

func openStreamDesk(t *testing.T, c *clustertest.Cluster) (*desk, *eventSource) {
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	return d, &eventSource{t: t, client: &http.Client{Transport: c.Client().Transport}, url: c.URL(0), token: readToken(d.second)}
}

// startNginx runs nginx with one server block, which listens at an address.
func startNginx(t *testing.T, address, server string) {
	const program = "/usr/sbin/nginx"
	if _, err := os.Stat(program); err != nil {
		loudSkip(t, "nginx is not installed")
	}
	dir := t.TempDir()
	config := writeFile(t, filepath.Join(dir, "nginx.conf"), fmt.Appendf(nil, `daemon off; master_process off; pid pid; events {}
http {
  access_log off; client_body_temp_path a; proxy_temp_path b; fastcgi_temp_path c; uwsgi_temp_path d; scgi_temp_path e;
  %s
}`, server))
	cmd := exec.CommandContext(t.Context(), program, "-p", dir, "-c", config, "-e", "stderr")
	cmd.Stderr = os.Stderr
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	until(t, patience, "nginx does not listen", func() bool {
		conn, err := net.Dial("tcp", address)
		return err == nil && conn.Close() == nil
	})
}

func TestE2EStreamBehindNginx(t *testing.T) {
	t.Parallel()
	d, stream := openStreamDesk(t, startNodes(t, clustertest.Options{Nodes: 1}))
	d.enrols(referredName, watchlist.ActionArrest)
	address := freeAddr(t)
	// This block leaves nginx its default buffering.
	const proxy = "server { listen %s; location / { proxy_pass %s; proxy_ssl_protocols TLSv1.3; } }"
	startNginx(t, address, fmt.Sprintf(proxy, address, stream.url))
	stream.client, stream.url = &http.Client{}, "http://"+address
	stream.checkResumes(d, func() {})
}

func TestE2EStreamOnACutOffVoter(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	d, stream := openStreamDesk(t, c)
	d.enrols(referredName, watchlist.ActionArrest)
	earlier := d.referName()
	must(t, c.Stop(1))
	must(t, c.Stop(2))
	until(t, patience, "the node does not notice", func() bool { return !d.readRecord(earlier).EntryNow.Stamp.Connected })
	stream.checkResumes(d, func() {})
	stream.checkResumes(d, func() {
		c.Kill9(0)
		restartAlone(t, c, 0)
	})
	stream.checkResumes(d, func() { stream.lastID = "99999.1" }) // The client comes from a node that is ahead.
}

func TestE2EStreamOnAnEdgePost(t *testing.T) {
	t.Parallel()
	w := newLifeWorld(t)
	o := &outpost{t: t, home: w.home, homeV: newCLI(t, w.home), served: partnerAddr(t, w.home, 0), link: clustertest.NewLink(t)}
	o.link.LeadTo(o.served)
	o.join()
	o.entries = map[string]string{referredName: newDesk(t, w.home, nil, nil).enrols(referredName, watchlist.ActionArrest)}
	o.until("the list", func() bool { return o.finds(referredName) })
	d, stream := openStreamDesk(t, o.post)
	o.appointSupervisor("second.line")
	stream.checkResumes(d, func() {})
	o.link.Close()
	stream.checkResumes(d, func() {
		o.post.Kill9(0)
		must(t, o.post.Restart(t.Context(), 0))
	})
}

func TestE2EStreamEndsWithTheAccount(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"node.post": "Rosso"}})
	d, stream := openStreamDesk(t, c)
	d.enrols(referredName, watchlist.ActionArrest)
	admin, leaver := newCLI(t, c), newAccount(t, c, "leaver", "supervisor", 0)
	changeRole := func(id string) {
		call(t, c, 0, "PATCH", "/v1/users/"+id, []byte(`{"role":"partner"}`), "Content-Type", "application/merge-patch+json")
	}
	for _, way := range []struct {
		name, token string
		end         func(id string)
	}{
		{"disabled", stream.token, func(string) { admin.ok("user", "disable", "second.line") }},
		{"signed out", readToken(leaver), func(string) {
			call(t, c, 0, "DELETE", "/v1/sessions/current", nil, "Authorization", "Bearer "+readToken(leaver))
		}},
		{"other role", readToken(newAccount(t, c, "mover", "supervisor", 0)), changeRole},
		{"revoked", newKeyHolder(t, c, "--role", "supervisor").env["VIGIE_KEY"], func(id string) { admin.ok("key", "revoke", id) }},
	} {
		stream.token, stream.lastID = way.token, ""
		stream.connect()
		bearer := []string{"Authorization", "Bearer " + way.token}
		var referrals struct{ Version string }
		must(t, json.Unmarshal(call(t, c, 0, "GET", "/v1/me/referrals", nil, bearer...).body, &referrals))
		polls := []string{"/v1/adjudications?wait=20&since=" + stream.lastID, "/v1/me/referrals?wait=20&seen=" + referrals.Version}
		statuses := make(chan int, len(polls))
		for _, path := range polls {
			go func() {
				answer, _ := request(t.Context(), c, 0, "GET", path, nil, bearer...) // A failure gives status 0.
				statuses <- answer.status
			}()
		}
		var me client.Me
		call(t, c, 0, "GET", "/v1/me", nil, bearer...).decode(t, &me)
		way.end(me.Id)
		d.referName()
		for event := stream.readEvent(); event != ""; event = stream.readEvent() {
			if !strings.Contains(event, "event: still") {
				t.Errorf("%s: the stream still delivers", way.name)
			}
		}
		for range polls {
			if status := <-statuses; status != http.StatusUnauthorized && status != http.StatusForbidden {
				t.Errorf("%s: a long poll answers %d", way.name, status)
			}
		}
	}
}
