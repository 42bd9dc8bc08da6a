package demo

import (
	"context"
	"crypto/rand"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// openStartPage serves the start page until the demonstration ends.
func (d *demo) openStartPage(ctx context.Context) error {
	t := &tour{home: d.home, edge: d.edge, neighbour: d.neighbour, link: &d.link, cast: d.cast, keepsData: d.flags.data != ""}
	if _, err := t.run(ctx, "reset", nil); err != nil {
		return err
	}
	host, port, err := net.SplitHostPort(d.listener.Addr().String())
	if err != nil {
		return err
	}
	lasting, err := t.listLasting(ctx)
	if err != nil {
		return err
	}
	backend := &pageBackend{tour: t, key: d.officerKey, hasFaces: d.machine.Faces}
	page := &StartPage{Demo: backend, Secret: rand.Text(), Port: port, Lasting: lasting}
	if net.ParseIP(host).IsUnspecified() {
		host = "localhost"
	}
	d.startURL = "http://" + net.JoinHostPort(host, port) + "/?secret=" + page.Secret
	web := &http.Server{Handler: page.Handler(ctx), ReadHeaderTimeout: time.Minute}
	go func() { _ = web.Serve(d.listener) }() // It ends when it is closed.
	d.closePage = func() {
		web.Close()
		t.mu.Lock() // No action may start a node again from now on.
	}
	return nil
}

// pageBackend implements demo.Demo.
type pageBackend struct {
	tour     *tour
	key      string
	hasFaces bool
}

// pageState is State of api/console/web/demo/server.ts.
type pageState struct {
	HasFaces     bool                `json:"has_faces"`
	HasPortraits bool                `json:"has_portraits"`
	KeepsData    bool                `json:"keeps_data"`
	IsCut        bool                `json:"is_cut"`
	IsKilled     bool                `json:"is_killed"`
	Key          string              `json:"key"`
	Search       client.MatchRequest `json:"search"`
}

func (b *pageBackend) Describe() any {
	t := b.tour
	return pageState{
		HasFaces: b.hasFaces, HasPortraits: t.cast.stranger != nil, KeepsData: t.keepsData,
		IsCut: t.link.isDown(), IsKilled: t.home.dead.Load() != 0, Key: b.key, Search: misspeltName(),
	}
}

// findAccount returns the cluster and the login of a role of the start page, or nil.
func (b *pageBackend) findAccount(role string) (*country, string) {
	switch {
	case slices.Contains(roles, role):
		return b.tour.home, role
	case role == "edge-officer", role == "edge-supervisor":
		return b.tour.edge, edgePrefix + strings.TrimPrefix(role, "edge-")
	case role == "neighbour":
		return b.tour.neighbour, neighbourAccount.login
	}
	return nil, ""
}

func (b *pageBackend) SignIn(ctx context.Context, role string) (string, error) {
	c, login := b.findAccount(role)
	if c == nil {
		return "", ErrUnknown
	}
	api, err := c.staff.signIn(ctx, login)
	if err != nil {
		api, err = b.tour.readmit(ctx, c, login)
	}
	if err != nil {
		return "", err
	}
	me, err := cli.Answer[client.Me](api.GetMe(ctx))
	if err != nil {
		return "", err
	}
	return me.Id, nil
}

func (b *pageBackend) Route(role string) Route {
	c, login := b.findAccount(role)
	if c == nil {
		c = b.tour.home
	}
	if slices.Contains([]string{"administrator", "keeper", "neighbour"}, role) {
		c.staff.keepProved(login)
	}
	return Route{Address: c.Addr(c.findRunning()), Transport: c.Client().Transport, Token: c.staff.findToken(login)}
}

func (b *pageBackend) Run(ctx context.Context, action string, photo []byte) (string, error) {
	return b.tour.run(ctx, action, photo)
}

func (b *pageBackend) ReadPhoto(traveller string) ([]byte, error) {
	s, err := b.tour.findScene(traveller)
	if err == nil && s.photo == nil {
		err = ErrUnknown
	}
	return s.photo, err
}
