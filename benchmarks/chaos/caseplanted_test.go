package chaos

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/eval"
)

const patience = 2 * time.Minute

var must = testkit.Must

// openCountry starts one voter and a post. Once link is closed, the post makes no new connection to its home.
func openCountry(ctx context.Context, t *testing.T, binary string) (c *Country, link net.Listener) {
	start := func(opt clustertest.Options) *clustertest.Cluster {
		opt.Binary, opt.Dir, opt.Nodes = binary, t.TempDir(), 1
		nodes, err := clustertest.Start(ctx, opt)
		must(t, err)
		t.Cleanup(func() { must(t, nodes.Close()) })
		return nodes
	}
	home := start(clustertest.Options{Partners: true})
	link, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = link.Close() })
	go new(benchmarks.LinkCounter).Relay(link, home.PartnerAddr(0))
	invitation, err := InvitePost(ctx, home, []string{link.Addr().String()})
	must(t, err)
	c, err = OpenCountry(ctx, CaseOptions{Home: home, Post: start(clustertest.Options{Feed: invitation}), Binary: binary, Dir: t.TempDir()})
	must(t, err)
	return c, link
}

// fault stands between the staff and a machine, for the requests whose path contains a text.
type fault struct {
	path   string
	answer func(machine http.RoundTripper, r *http.Request) (*http.Response, error)
	next   http.RoundTripper
}

func (f fault) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.Contains(r.URL.Path, f.path) {
		return f.answer(f.next, r)
	}
	return f.next.RoundTrip(r)
}

func (f fault) plant(t *testing.T, at *site) {
	sound := at.client
	f.next = sound.Transport
	at.client = &http.Client{Transport: f}
	t.Cleanup(func() { at.client = sound })
}

func acknowledgeOnly(http.RoundTripper, *http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader("{}"))}, nil
}

func refuse(http.RoundTripper, *http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusConflict, Body: http.NoBody}, nil
}

// repeatWithoutKey does what a machine would that forgets an idempotency key.
func repeatWithoutKey(machine http.RoundTripper, r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodPost {
		first := r.Clone(r.Context())
		first.Header.Del("Idempotency-Key")
		first.Body, _ = r.GetBody() // The body is in memory.
		if res, err := machine.RoundTrip(first); err == nil {
			_ = res.Body.Close()
		}
	}
	return machine.RoundTrip(r)
}

// damageAnswer inverts more bytes than the unchecked fields of an archive's header have.
func damageAnswer(machine http.RoundTripper, r *http.Request) (*http.Response, error) {
	res, err := machine.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	for i := len(body) / 4; i < len(body)/2; i++ {
		body[i] ^= 0xff
	}
	return &http.Response{StatusCode: res.StatusCode, Body: io.NopCloser(bytes.NewReader(body))}, err
}

// awaitFindings waits until the checks of a case find exactly the given kinds.
func awaitFindings(ctx context.Context, t *testing.T, x *trial, want ...Kind) {
	t.Helper()
	slices.Sort(want)
	for deadline := time.Now().Add(patience); ; must(t, eval.Sleep(ctx, retryPause)) {
		findings := x.check(ctx)
		var got []Kind
		for _, f := range findings {
			got = append(got, f.Kind)
		}
		slices.Sort(got)
		if slices.Equal(slices.Compact(got), want) {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("found %q, want %q", findings, want)
		}
	}
}

func TestPlantedFaultsAreCaught(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	binary, err := provideBinary(t.TempDir())
	must(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	c, link := openCountry(ctx, t, binary)
	isSound := t.Run("no fault", func(t *testing.T) {
		var cases []*trial
		for _, story := range stories {
			cases = append(cases, c.newTrial(story.name, c.voters), c.newTrial(story.name, c.post))
		}
		playing, cancel := context.WithTimeout(ctx, patience)
		defer cancel()
		eval.RunEach(len(cases), func(i int) error {
			stories[i/2].play(playing, cases[i])
			return nil
		})
		for _, f := range checkUntilSound(ctx, cases, patience) {
			t.Error(f)
		}
	})
	if !isSound {
		return
	}
	disable := func(ctx context.Context, x *trial) { playDisabled(ctx, x, x.here) }
	for name, planted := range map[string]struct {
		fault fault
		play  func(context.Context, *trial)
		want  []Kind
	}{
		"verdict not written":   {fault{path: "/verdicts", answer: acknowledgeOnly}, playRuledOut, []Kind{verdictLost, orderWrong}},
		"arrest not written":    {fault{path: "/follow-ups", answer: acknowledgeOnly}, playTwoDesksAgree, []Kind{measureLost}},
		"ending not written":    {fault{path: "/withdraw", answer: acknowledgeOnly}, playLifted, []Kind{endingLost, orderWrong}},
		"disabling not written": {fault{path: "/users/", answer: acknowledgeOnly}, disable, []Kind{disablingLost}},
		"session left open":     {fault{path: "/v1/me", answer: acknowledgeOnly}, disable, []Kind{disablingLost}},
		"verdict written twice": {fault{path: "/adjudications", answer: repeatWithoutKey}, disable, []Kind{recordedTwice}},
		"verdict refused":       {fault{path: "/verdicts", answer: refuse}, playRuledOut, []Kind{unfinished}},
		"court file damaged":    {fault{path: "/dossier", answer: damageAnswer}, playTwoDesksAgree, []Kind{courtFileBad}},
	} {
		t.Run(name, func(t *testing.T) {
			planted.fault.plant(t, c.voters.sites[0])
			x := c.newTrial(name, c.voters)
			planted.play(ctx, x)
			awaitFindings(ctx, t, x, planted.want...)
		})
	}
	t.Run("post put back", func(t *testing.T) { testPostPutBack(ctx, t, c, link) })
	t.Run("audit log removed", func(t *testing.T) {
		x := c.newTrial("audit log removed", c.voters)
		playTwoDesksAgree(ctx, x)
		awaitFindings(ctx, t, x)
		changeFolder(ctx, t, c.opt.Home, func(data string) { must(t, os.RemoveAll(filepath.Join(data, "audit"))) })
		awaitFindings(ctx, t, x, courtFileBad)
		if detail := x.check(ctx)[0].Detail; !strings.Contains(detail, "it is incomplete") {
			t.Error(detail)
		}
	})
}

// changeFolder stops a machine, passes its data folder to change, and starts it again.
func changeFolder(ctx context.Context, t *testing.T, machine *clustertest.Cluster, change func(data string)) {
	must(t, machine.Stop(0))
	change(filepath.Join(machine.Dir(0), "data"))
	must(t, machine.Restart(ctx, 0))
}

// testPostPutBack puts an older copy of its folder back on a post, and takes its link so that it can't catch up.
func testPostPutBack(ctx context.Context, t *testing.T, c *Country, link net.Listener) {
	x := c.newTrial("post put back", c.post)
	p := x.listPerson(ctx, 1)
	officer := x.hire(ctx, "officer", PostName)
	s := x.refer(ctx, x.here, x.here.officer, p)
	older := filepath.Join(t.TempDir(), "data")
	changeFolder(ctx, t, c.opt.Post, func(data string) { must(t, eval.RunTool("cp", "-a", data, older)) })

	x.giveVerdict(ctx, s, x.here.officer, client.VerdictConfirmed)
	x.decide(ctx, x.here, s, client.VerdictConfirmed)
	x.obey(ctx, s, client.OrderAct, client.MeasureArrested)
	x.endAlert(ctx, p, client.EndKindLifted)
	x.disable(ctx, x.centre, officer)
	s.expect(client.OrderRelease)
	awaitFindings(ctx, t, x)

	must(t, link.Close())
	changeFolder(ctx, t, c.opt.Post, func(data string) {
		must(t, os.RemoveAll(data))
		must(t, os.Rename(older, data))
	})
	awaitFindings(ctx, t, x, verdictLost, measureLost, endingLost, disablingLost, ordersDiffer)
}
