package upstream_test

import (
	"context"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/mod/sumdb/note"

	"vigie/cluster/fsm"
	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/internal/testkit"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

const fromMali = feed.ID("MLI/partner/SEN/0123456789abcdef")

// lone is a cluster of one state machine without raft.
type lone struct {
	t   testing.TB
	key *seal.Key
	reg *registry.Store
	fsm *fsm.FSM

	mu    sync.Mutex
	index uint64
	now   int64
	// bytes counts what went into the log.
	bytes int
	// restores counts those of a backup.
	restores int
	// idle is how long a partner's answer may stand still, 0 for the default.
	idle time.Duration
	// offline is the country's offline key, nil before border.
	offline note.Signer
	// photos are those that this country's disks have.
	photos album
}

func newLone(t testing.TB) *lone { return newCountry(t, "SEN") }

func newCountry(t testing.TB, country watchlist.Country) *lone {
	t.Helper()
	return newCountryAt(t, country, command.OldestLevel)
}

func newCountryAt(t testing.TB, country watchlist.Country, level uint16) *lone {
	t.Helper()
	key, err := seal.NewKey()
	must(t, err)
	l := &lone{t: t, key: key, now: feedtest.Time}
	l.reg, err = registry.Open(filepath.Join(t.TempDir(), "registry.db"), key)
	must(t, err)
	l.fsm, err = fsm.New(l.reg, key, nil, slog.New(slog.DiscardHandler))
	must(t, err)
	t.Cleanup(func() { l.fsm.Close(); must(t, l.reg.Close()) })
	_, err = l.Propose(t.Context(), command.New("a", command.ClusterSetup{ClusterID: "c", Origin: watchlist.Origin{Country: country, Authority: "DPAF"}, CACert: []byte("c"), CAKey: []byte("k")}))
	must(t, err)
	l.do(command.LevelPut{Version: level})
	return l
}

var must = testkit.Must

func (l *lone) Registry() *registry.Store                     { return l.reg }
func (l *lone) WaitIndex(ctx context.Context, i uint64) error { return l.machine().WaitApplied(ctx, i) }

func (l *lone) Clock() (int64, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.now, true
}

// machine is the state machine; a restore puts another in its place.
func (l *lone) machine() *fsm.FSM {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.fsm
}

func (l *lone) Propose(_ context.Context, env command.Envelope) (command.Result, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.index++
	env.Time = l.now
	data, err := fsm.SealCommand(l.key, &env)
	if err != nil {
		return command.Result{}, err
	}
	l.bytes += len(data)
	res, ok := l.fsm.Apply(&raft.Log{Index: l.index, Term: 1, Type: raft.LogCommand, Data: data}).(command.Result)
	if !ok {
		return res, errors.New("not applied")
	}
	return res, nil
}

// pair makes a made-up Mali and pairs the cluster with it.
func (l *lone) pair() *originServer {
	l.t.Helper()
	private, public := feedtest.Recipient(l.t)
	o := feedtest.New(l.t, fromMali, public)
	cert, key := makeIdentity(l.t)
	parsed, err := x509.ParseCertificate(cert)
	must(l.t, err)
	s := serveOrigin(l.t, o, cert, key)
	own, ownKey := makeIdentity(l.t)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.index++
	must(l.t, l.reg.Update(l.index, 1, func(tx *registry.Tx) error {
		card := watchlist.PartnerCard{Country: "MLI", CountryKeys: o.Country.Keys, Threshold: o.Country.Threshold, SPKI: pki.SPKI(parsed), Addresses: []string{s.Addr}}
		return errors.Join(registry.Partners.Put(tx, watchlist.Partner{Card: card, Follow: true}),
			registry.Border.Put(tx, watchlist.Border{Recipient: private, TLSCert: own, TLSKey: ownKey}))
	}))
	return s
}

// pull follows the partners until the test ends.
func (l *lone) pull() *upstream.Puller {
	p, stop := l.follow(slog.New(slog.NewTextHandler(testWriter{l.t}, nil)))
	l.t.Cleanup(stop)
	return p
}

// pullUntil follows the partners until stop is called.
func (l *lone) pullUntil() (stop func()) {
	_, stop = l.follow(slog.New(slog.DiscardHandler))
	return stop
}

func (l *lone) follow(log *slog.Logger) (p *upstream.Puller, stop func()) {
	p = upstream.New(l, upstream.PullOptions{
		Logger: log, Actor: "system", Pause: 10 * time.Millisecond, Idle: l.idle, Photo: l.photos.held,
	})
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); p.Run(ctx, func() bool { return true }) }()
	return p, func() { cancel(); <-done }
}

type testWriter struct{ t testing.TB }

func (w testWriter) Write(b []byte) (int, error) { w.t.Log(string(b)); return len(b), nil }

var _ io.Writer = testWriter{}

func (l *lone) kept() registry.Received {
	l.t.Helper()
	list, err := registry.ReceivedFeeds.List(l.reg)
	must(l.t, err)
	if len(list) == 0 {
		return registry.Received{}
	}
	return list[0]
}

// until waits for what is kept of the feed to be as ok wants it.
func (l *lone) until(what string, ok func(registry.Received) bool) registry.Received {
	l.t.Helper()
	for end := time.Now().Add(3 * time.Minute); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if k := l.kept(); ok(k) {
			return k
		}
	}
	k := l.kept()
	k.Ratchet = nil
	l.t.Fatalf("%s: not within three minutes: %+v", what, k)
	return k
}

// holds waits until the copies agree with the origin's newest state.
func (l *lone) holds(s *originServer, entries uint64) registry.Received {
	l.t.Helper()
	var now int64
	s.Do(func(o *feedtest.Origin) { now = o.Now })
	return l.until("the list", func(k registry.Received) bool { return k.VerifiedAt == now && k.Entries == entries })
}
