package api

import (
	"net/http"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
)

// TestMoveHome: an edge post is told where its home is reached, and any other cluster says
// that it is none.
func TestMoveHome(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	put := func(address string) ask {
		return ask{method: "PUT", path: "/v1/cluster/home", role: admin, body: `{"addresses":["` + address + `"]}`}
	}
	r.problem("no_edge_post", put("centre:1"))
	own := mustRead(feedserve.NewBorder(testOwner, testNow))
	_, key := feedtest.Key(t, "SEN/feed/1", "online")
	r.propose(command.HomePut{Home: watchlist.Home{
		Feed: "SEN/post/kidira/0123456789abcdef", Post: "kidira", Addresses: []string{"127.0.0.1:1"}, SPKI: strings.Repeat("ab", 32),
		Key:     key,
		TLSCert: own.TLSCert, TLSKey: own.TLSKey, Recipient: own.Recipient,
	}})
	r.want(http.StatusNoContent, put("127.0.0.1:2"))
	if e := r.lastEvent(); e.Subject != "home" || !strings.Contains(strings.Join(e.Changes, " "), "127.0.0.1:2") {
		t.Errorf("audited: %+v", e)
	}
	r.problem("invalid", put("nowhere"))
}

func listenForPosts(s *setup) { s.Listen.Partners = "127.0.0.1:0" }

func askToInvite(name, address string) ask {
	return ask{method: "POST", path: "/v1/edge-posts", role: admin, body: map[string]any{"name": name, "addresses": []string{address}}}
}

// TestEdgePosts: a post is invited with one word, which neither the audit log nor the list
// repeats, and removed by name.
func TestEdgePosts(t *testing.T) {
	t.Parallel()
	r := newRig(t, listenForPosts)
	r.certifyCountry()
	const path = "/v1/edge-posts"
	in := decode[client.EdgePostInvitation](t, r.want(http.StatusCreated, askToInvite("kidira", "127.0.0.1:1")))
	if !strings.HasPrefix(in.Invitation, "vigie-post") || in.Index == 0 {
		t.Errorf("invited: %+v", in)
	}
	if e := r.lastEvent(); e.Subject != "edge-post:kidira" || strings.Contains(strings.Join(e.Changes, " "), in.Invitation) {
		t.Errorf("audited: %+v", e)
	}
	r.problem("invalid", askToInvite("kidira", "nowhere"))
	r.problem("invalid_request", askToInvite("../x", "127.0.0.1:1"))
	at, secret := testNow.UnixMilli(), "plantedsecret"
	plantEach(r, (*registry.Tx).PutEdgePost,
		watchlist.EdgePost{Name: "diama", SPKI: secret, Recipient: []byte(secret), AddedBy: "u1", AddedAt: at, EndsAt: at, JoinedAt: at},
		watchlist.EdgePost{Name: "rosso", AddedBy: "u1", AddedAt: at, EndsAt: at, JoinedAt: at, RemovedAt: at})
	res := r.want(http.StatusOK, ask{method: "GET", path: path, role: admin})
	if strings.Contains(res.Body.String(), "planted") {
		t.Error("keys are listed")
	}
	states := ""
	for _, p := range decode[client.EdgePostList](t, res).Items {
		states += string(p.State) + " "
	}
	if states != "joined invited removed " {
		t.Errorf("states: %s", states)
	}
	r.want(http.StatusNoContent, ask{method: "DELETE", path: path + "/kidira", role: admin})
}
