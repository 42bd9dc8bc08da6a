package feedserve_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"vigie/cluster/fsm"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/internal/testkit"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"

	"github.com/hashicorp/raft"
	"golang.org/x/mod/sumdb/note"
)

var must = testkit.Must

// world is an origin of one node without raft: commands are applied as they come.
type world struct {
	t     *testing.T
	key   *seal.Key
	reg   *registry.Store
	fsm   *fsm.FSM
	mu    sync.Mutex
	index uint64
	// offline signs certificates.
	offline note.Signer
	country string
	addr    string
	server  *feedserve.Server
	keeper  *feedserve.Keeper
	// told are the disclosures that were recorded, guarded by toldMu.
	toldMu sync.Mutex
	told   []string
}

// disclosed implements feedserve.Config.Disclosed.
func (w *world) disclosed(_ context.Context, to watchlist.Country, part string) error {
	w.toldMu.Lock()
	defer w.toldMu.Unlock()
	w.told = append(w.told, string(to)+" "+part)
	return nil
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t}
	var err error
	if w.key, err = seal.NewKey(); err != nil {
		t.Fatal(err)
	}
	if w.reg, err = registry.Open(filepath.Join(t.TempDir(), "registry.db"), w.key); err != nil {
		t.Fatal(err)
	}
	if w.fsm, err = fsm.New(w.reg, w.key, nil, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	w.offline, w.country = offlineKey(t, "SEN/country/1")
	w.keeper = &feedserve.Keeper{Registry: w.reg, Leads: func() bool { return true }, Propose: w.propose, Logger: slog.New(slog.DiscardHandler)}
	if w.server, err = feedserve.New(feedserve.Config{Registry: w.reg, Wait: func(ctx context.Context, i uint64) error { return w.fsm.WaitApplied(ctx, i) }, Logger: slog.New(slog.DiscardHandler), Disclosed: w.disclosed}); err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	w.addr = l.Addr().String()
	done := make(chan error, 1)
	go func() { done <- w.server.Serve(l) }()
	t.Cleanup(func() {
		w.fsm.Close()
		for _, err := range []error{w.server.Close(), <-done, w.reg.Close()} {
			if err != nil {
				t.Error(err)
			}
		}
	})
	w.do(command.ClusterSetup{ClusterID: "c", Origin: watchlist.Origin{Country: "SEN", Authority: "DPAF"}, CACert: []byte("c"), CAKey: []byte("k")})
	w.do(command.LevelPut{Version: command.OldestLevel})
	return w
}

func offlineKey(t *testing.T, name string) (note.Signer, string) {
	t.Helper()
	secret, public, err := note.GenerateKey(rand.Reader, name)
	must(t, err)
	s, err := note.NewSigner(secret)
	must(t, err)
	return s, public
}

func (w *world) propose(_ context.Context, env command.Envelope) (command.Result, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.index++
	env.Time = time.Now().UnixMilli()
	data, err := fsm.SealCommand(w.key, &env)
	if err != nil {
		return command.Result{}, err
	}
	r, _ := w.fsm.Apply(&raft.Log{Index: w.index, Term: 1, Type: raft.LogCommand, Data: data}).(command.Result)
	return r, nil
}

// do applies a command that must be accepted.
func (w *world) do(b command.Body) command.Result {
	w.t.Helper()
	r, err := w.propose(w.t.Context(), command.New("admin", b))
	if err != nil || r.Code != command.OK {
		w.t.Fatalf("%T: %s %v %v", b, r.Code, r.Fields, err)
	}
	return r
}

// finish applies FeedTicks until nothing is left to do.
func (w *world) finish() {
	w.t.Helper()
	for w.do(command.FeedTick{}).More {
	}
}

// setUp makes the border and has it certified for an epoch.
func (w *world) setUp() {
	w.t.Helper()
	b, err := feedserve.NewBorder("SEN", time.Now())
	must(w.t, err)
	b.Name, b.CountryKeys, b.Threshold = "DPAF", []string{w.country}, 1
	w.do(command.BorderPut{Border: b})
	w.certify(1, 1)
}

func (w *world) certify(serial, epoch uint64) {
	w.t.Helper()
	b, err := registry.Border.Get(w.reg)
	must(w.t, err)
	cert, err := feed.Certificate{
		Origin: "SEN", Serial: serial, Country: feed.Country{Threshold: 1, Keys: []string{w.country}},
		Keys: []feed.FeedKey{{Key: b.Signers[0].Verifier, From: epoch, To: epoch, Until: time.Now().AddDate(1, 0, 0).UnixMilli()}},
	}.Sign(w.offline)
	must(w.t, err)
	w.do(command.BorderCertify{Certificate: cert})
}

// pair makes another country and pairs with it.
func (w *world) pair(c watchlist.Country) watchlist.Border {
	w.t.Helper()
	b, err := feedserve.NewBorder(c, time.Now())
	must(w.t, err)
	_, key := offlineKey(w.t, string(c)+"/country/1")
	b.Name, b.CountryKeys, b.Threshold = "Police", []string{key}, 1
	card, err := feedserve.Card(c, b)
	must(w.t, err)
	id, err := feedserve.NewFeedID("SEN", c)
	must(w.t, err)
	keys, err := feedserve.NewKeys(id, 1, 1, b.RecipientPublic)
	must(w.t, err)
	w.do(command.PartnerPut{Card: card, Create: true, Keys: &keys})
	w.do(command.FeedBodies{Feed: keys.Feed, Version: feed.BodiesV8})
	return b
}

func (w *world) policy(version uint64, groups sharing.Groups, to ...watchlist.Country) {
	w.t.Helper()
	var p sharing.Policy
	for _, c := range to {
		p.Grants = append(p.Grants, sharing.Grant{To: sharing.Recipient{Kind: sharing.Partner, Country: c}, Groups: groups})
	}
	w.do(command.SharingPut{Policy: p, IfVersion: version})
}

// person is an entry with a planted word in every group.
func person(n int) watchlist.Entry {
	v := make([]float32, 128)
	for i := range v {
		v[i] = float32((n*131+i*17)%257)/257 - 0.5
	}
	now := time.Now().UnixMilli()
	return watchlist.Entry{
		ID: watchlist.NewEntryID("SEN", fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", n)), Origin: watchlist.Origin{Country: "SEN", Authority: "DPAF"},
		Category: watchlist.CategorySmuggler, Action: watchlist.ActionArrest, Status: watchlist.StatusActive,
		Names:      []watchlist.Name{{Kind: watchlist.NamePrimary, Full: fmt.Sprintf("Plantedname %d", n)}},
		Documents:  []watchlist.Document{{Type: "passport", Number: fmt.Sprintf("PLANTEDDOC%d", n), Issuer: "SEN"}},
		Faces:      []watchlist.Face{{ID: "f1", Template: watchlist.EncodeTemplate(v), Model: "m1", Photo: watchlist.BlobID(fmt.Sprintf("%064x", n+0xabcdef))}},
		Facts:      "plantedfacts",
		LegalBasis: "plantedlaw", Offence: "plantedoffence", CaseReference: "plantedcase",
		Issued: now, ReviewBy: now + 1e9, ExpiresAt: now + 1e10, Specimen: true, ReleasableTo: []watchlist.Country{"MLI", "GMB"},
	}
}

func (w *world) put(n int, ifRevision uint64, change func(*watchlist.Entry)) {
	w.t.Helper()
	p := command.EntryPut{Op: command.OpReplace, Entry: person(n), IfRevision: ifRevision}
	if old, err := w.reg.Entry(p.Entry.ID); err == nil {
		p.Entry.Issued, p.Entry.ReviewBy, p.Entry.ExpiresAt = old.Issued, old.ReviewBy, old.ExpiresAt
	}
	if change != nil {
		change(&p.Entry)
	}
	w.do(p)
}

func (w *world) withdraw(n int, revision uint64) {
	w.t.Helper()
	w.put(n, revision, func(e *watchlist.Entry) { e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "found" })
}

func (w *world) feeds() []registry.Feed {
	w.t.Helper()
	list, err := registry.Feeds.List(w.reg)
	must(w.t, err)
	return list
}

// records is the whole state, for takeBack.
func (w *world) records() (out []registry.Record) {
	w.t.Helper()
	v, err := w.reg.View()
	must(w.t, err)
	defer v.Close()
	for r, err := range v.Records() {
		must(w.t, err)
		out = append(out, r)
	}
	return out
}

// takeBack puts an earlier state in place of the present one, as a cluster that lost the
// end of its log has it.
func (w *world) takeBack(list []registry.Record) {
	w.t.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	err := w.reg.Replace(func(add func(registry.Record) error) (registry.State, error) {
		st := registry.State{Index: w.index, Term: 1}
		for _, r := range list {
			st.Hash.Add(r)
			st.Records++
			if r.Bucket == registry.BucketEntries {
				st.Entries++
			}
			if err := add(r); err != nil {
				return st, err
			}
		}
		return st, nil
	})
	must(w.t, err)
	w.fsm.Close()
	if w.fsm, err = fsm.New(w.reg, w.key, nil, slog.New(slog.DiscardHandler)); err != nil {
		w.t.Fatal(err)
	}
}
