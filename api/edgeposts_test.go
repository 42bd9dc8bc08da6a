package api

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func (f *partnersFake) EdgePosts() ([]region.EdgePostStatus, error) {
	at := testNow.UnixMilli()
	return []region.EdgePostStatus{
		{EdgePost: watchlist.EdgePost{Name: "kidira", SPKI: "plantedsecret", Recipient: []byte("plantedsecret"), AddedBy: "u1", AddedAt: at, EndsAt: at, JoinedAt: at}, Records: 3, Size: 5, Verified: 4, Asked: testNow},
		{EdgePost: watchlist.EdgePost{Name: "podor", AddedBy: "u1", AddedAt: at, EndsAt: at}},
		{EdgePost: watchlist.EdgePost{Name: "rosso", AddedBy: "u1", AddedAt: at, EndsAt: at, JoinedAt: at, RemovedAt: at}},
	}, nil
}

func (f *partnersFake) Invite(name string, addresses []string) (command.EdgePostPut, string, error) {
	if addresses[0] == "nowhere" {
		return command.EdgePostPut{}, "", watchlist.ValidationError{{Pointer: "/addresses", Code: "malformed", Detail: "another form"}}
	}
	return command.EdgePostPut{Post: watchlist.EdgePost{Name: name, EndsAt: testNow.UnixMilli()}}, "vigie-post1.secret", nil
}

func (f *partnersFake) MoveHome(_ context.Context, _ string, addresses []string) (command.Result, error) {
	switch addresses[0] {
	case "nowhere":
		return command.Result{Code: command.Invalid, Fields: watchlist.ValidationError{{Pointer: "/addresses", Code: "malformed", Detail: "another form"}}}, nil
	case "centre:1":
		return command.Result{}, watchlist.ErrNotFound
	}
	return command.Result{Code: command.OK, Index: 7}, nil
}

// TestMoveHome: an edge post is told where its home is reached, and any other cluster says
// that it is none.
func TestMoveHome(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	put := func(address string) ask {
		return ask{method: "PUT", path: "/v1/cluster/home", role: admin, body: `{"addresses":["` + address + `"]}`}
	}
	r.want(http.StatusNoContent, put("sn2.example:8445"))
	if e := r.lastEvent(); e.Subject != "home" || !strings.Contains(strings.Join(e.Changes, " "), "sn2.example:8445") {
		t.Errorf("audited: %+v", e)
	}
	r.problem("invalid", put("nowhere"))
	r.problem("no_edge_post", put("centre:1"))
}

// TestEdgePosts: a post is invited with one word, which neither the audit log nor the list
// repeats, and removed by name.
func TestEdgePosts(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const path = "/v1/edge-posts"
	in := decode[client.EdgePostInvitation](t, r.want(http.StatusCreated, ask{method: "POST", path: path, role: admin, body: `{"name":"kidira","addresses":["sn.example:8445"]}`}))
	if in.Invitation != "vigie-post1.secret" || in.Index == 0 {
		t.Errorf("invited: %+v", in)
	}
	if e := r.lastEvent(); e.Subject != "edge-post:kidira" || strings.Contains(strings.Join(e.Changes, " "), "secret") {
		t.Errorf("audited: %+v", e)
	}
	r.problem("invalid", ask{method: "POST", path: path, role: admin, body: `{"name":"kidira","addresses":["nowhere"]}`})
	r.problem("invalid_request", ask{method: "POST", path: path, role: admin, body: `{"name":"../x","addresses":["sn.example:8445"]}`})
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
