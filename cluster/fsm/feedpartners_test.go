package fsm_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/hpke"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"
	"golang.org/x/mod/sumdb/note"

	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

func seeded(word string) []byte {
	s := sha256.Sum256([]byte(word))
	return s[:]
}

// noteKey makes a note key pair from its name, the same on every run.
func noteKey(t tester, name string) (secret, public string) {
	t.Helper()
	pub := ed25519.NewKeyFromSeed(seeded(name)).Public().(ed25519.PublicKey)
	key := append([]byte{1}, pub...)
	sum := sha256.Sum256(append([]byte(name+"\n"), key...))
	h := binary.BigEndian.Uint32(sum[:])
	return fmt.Sprintf("PRIVATE+KEY+%s+%08x+%s", name, h, base64.StdEncoding.EncodeToString(append([]byte{1}, seeded(name)...))),
		fmt.Sprintf("%s+%08x+%s", name, h, base64.StdEncoding.EncodeToString(key))
}

func recipientKey(t tester, word string) []byte {
	t.Helper()
	k, err := hpke.MLKEM768X25519().NewPrivateKey(seeded(word))
	must(t, err)
	return k.PublicKey().Bytes()
}

func border(t tester) command.BorderPut {
	secret, public := noteKey(t, "SEN/feed/1")
	_, country := noteKey(t, "SEN/country/1")
	return command.BorderPut{Border: watchlist.Border{
		Name: "DPAF", CountryKeys: []string{country}, Threshold: 1, TLSCert: []byte("cert"), TLSKey: []byte("key"),
		Recipient: []byte("private"), RecipientPublic: recipientKey(t, "SEN"), Signers: []watchlist.FeedSigner{{Verifier: public, Secret: secret}},
	}}
}

func certify(t tester, serial uint64, by string) command.BorderCertify {
	t.Helper()
	_, online := noteKey(t, "SEN/feed/1")
	_, country := noteKey(t, "SEN/country/1")
	secret, _ := noteKey(t, by)
	signer, err := note.NewSigner(secret)
	must(t, err)
	b, err := feed.Certificate{
		Origin: "SEN", Serial: serial, Country: feed.Country{Threshold: 1, Keys: []string{country}},
		Keys: []feed.FeedKey{{Key: online, From: 1, To: 1, Until: start + 1e12}},
	}.Sign(signer)
	must(t, err)
	return command.BorderCertify{Certificate: b}
}

func feedKeys(country watchlist.Country, pairing byte, generation uint32) *command.FeedKeys {
	word := fmt.Sprint(country, pairing, generation)
	return &command.FeedKeys{
		Feed: fmt.Sprintf("SEN/partner/%s/%x%02x00000000", country, string(country), pairing), Epoch: 1, Generation: generation,
		Content: seeded("content" + word), Salts: seeded("salts" + word), Wrapped: seeded("wrapped" + word),
	}
}

func pair(t tester, country watchlist.Country, pairing byte) command.PartnerPut {
	_, key := noteKey(t, string(country)+"/country/1")
	return command.PartnerPut{Create: true, Keys: feedKeys(country, pairing, 1), Card: watchlist.PartnerCard{
		Country: country, Name: "Police", CountryKeys: []string{key}, Threshold: 1,
		SPKI: fmt.Sprintf("%x", seeded(string(country))), Recipient: recipientKey(t, string(country)),
	}}
}

func policy(groups sharing.Groups, to ...watchlist.Country) sharing.Policy {
	var p sharing.Policy
	for _, c := range to {
		p.Grants = append(p.Grants, sharing.Grant{To: sharing.Recipient{Kind: sharing.Partner, Country: c}, Groups: groups, Reports: true})
	}
	return p
}

// checkFeeds holds every feed against what the policy says of every record, and its
// leaves against their tree.
func checkFeeds(t *testing.T, n *node, now int64) (shown int) {
	t.Helper()
	v, err := n.reg.View()
	must(t, err)
	defer v.Close()
	feeds, err := registry.Feeds.List(v)
	must(t, err)
	decisions, err := registry.SharingDecisions.List(v)
	must(t, err)
	for _, f := range feeds {
		if f.Ended || f.Walk != "" {
			t.Errorf("feed to %s is unfinished: %q, ended %v", f.Country, f.Walk, f.Ended)
			continue
		}
		tree, live := feed.NewTree(), map[string]feed.Kept{}
		for k, err := range v.FeedLeaves(&f, 0) {
			must(t, err)
			must(t, tree.Append(k.Hash))
			if k.Live() {
				if _, twice := live[k.Leaf.Record]; twice {
					t.Error("two leaves of one record are live")
				}
				live[k.Leaf.Record] = k
			}
		}
		root, err := feed.Root(tree, f.Size)
		must(t, err)
		if got, err := feed.FrontierRoot(f.Size, f.Frontier); err != nil || !bytes.Equal(got, root) || tree.Size() != f.Size || f.Live != uint64(len(live)) {
			t.Errorf("feed to %s: size %d, tree %d, live %d of %d, %v", f.Country, f.Size, tree.Size(), f.Live, len(live), err)
		}
		pol := &decisions[len(decisions)-1].Policy
		to := sharing.Recipient{Kind: sharing.Partner, Country: f.Country}
		check := func(id string, revision uint64, want sharing.Groups, e *watchlist.Entry, r *watchlist.ReportedDocument) {
			k, ok := live[id]
			if ok != (want != 0) || ok && (k.Leaf.Groups != want || k.Leaf.Revision != revision) {
				t.Errorf("feed to %s: record live %v, policy shows %v", f.Country, ok, want)
			}
			if ok {
				shown++
				checkItem(t, f.ID, k, e, r)
			}
		}
		for e, err := range v.Each() {
			must(t, err)
			want := sharing.Decide(pol, to, e).Groups
			if e.ExpiresAt <= now {
				want = 0
			}
			check(string(e.ID), e.Revision, want, e, nil)
		}
		for r, err := range n.reg.EachReport() {
			must(t, err)
			want := sharing.DecideReport(pol, to, r).Groups
			if r.KeepUntil <= now {
				want = 0
			}
			check(string(r.ID), r.Revision, want, nil, r)
		}
	}
	return shown
}

// checkItem makes the item again from what is kept and opens it as a partner does.
func checkItem(t *testing.T, id feed.ID, k feed.Kept, e *watchlist.Entry, r *watchlist.ReportedDocument) {
	t.Helper()
	it, err := k.Item(e, r)
	must(t, err)
	_, key := noteKey(t, "SEN/country/1")
	ratchet, err := feed.Pair(id, feed.Country{Threshold: 1, Keys: []string{key}})
	must(t, err)
	c, err := ratchet.OpenItem(it)
	if err != nil || !bytes.Equal(c.Hash, k.Hash) {
		t.Errorf("an item made again is not what was published: %v", err)
	}
}

// share adds n commands that concern partners to the journal, chosen by seed.
func (j *journal) share(n int, seed uint64) {
	r := rand.New(rand.NewPCG(seed, 3))
	countries := []watchlist.Country{"MLI", "GMB", "GIN"}
	revisions := map[int]uint64{}
	version, pairings, generations := uint64(0), map[watchlist.Country]byte{}, map[watchlist.Country]uint32{}
	paired := map[watchlist.Country]bool{}
	for i := range n {
		c := countries[r.IntN(3)]
		switch k := r.IntN(20); {
		case k < 11:
			id := r.IntN(60)
			p := create(id)
			p.Entry.ReleasableTo = countries[:r.IntN(4)]
			p.Entry.ExpiresAt = j.now + int64(100+r.IntN(400))
			if revisions[id] > 0 {
				p.Op, p.IfRevision = command.OpReplace, revisions[id]
				p.Entry.Status = []watchlist.Status{"active", "active", "suspended"}[r.IntN(3)]
			}
			revisions[id]++
			j.add(p)
		case k < 13:
			it := reportItem(100+i, command.OpReplace, 0)
			it.Report.ReleasableTo, it.Report.KeepUntil = countries, j.now+int64(50+r.IntN(900))
			j.add(command.ReportPut{Items: []command.ReportItem{it}})
		case k == 13:
			j.add(command.SharingPut{Policy: policy(sharing.Groups(2+r.IntN(62)), countries[:1+r.IntN(3)]...), IfVersion: version})
			version++
		case k < 16 && !paired[c]:
			pairings[c]++
			j.add(pair(j.t, c, pairings[c]))
			paired[c], generations[c] = true, 1
		case k == 16 && paired[c] && r.IntN(3) == 0:
			j.add(command.PartnerDrop{Country: c})
			paired[c] = false
		case k == 17 && paired[c]:
			generations[c]++
			j.add(command.FeedRekey{Keys: *feedKeys(c, pairings[c], generations[c])})
		default:
			j.add(command.FeedTick{})
		}
	}
	for range 3 {
		j.add(command.FeedTick{})
	}
}

// TestFeedsAgree: nodes that cut the log into other transactions, restart and restore
// on the way have the same feeds, and these show what the policy says and no more.
func TestFeedsAgree(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	testkit.SkipInShortRace(t)
	key := newKey(t)
	j := newJournal(t, key)
	j.add(setupBody())
	j.add(border(t))
	j.share(600, 5)
	a, b := newNode(t, t.TempDir(), key), newNode(t, t.TempDir(), key)
	defer a.close()
	defer func() { b.close() }()
	var ra, rb []command.Result
	for _, l := range j.logs {
		ra = append(ra, a.apply(l)...)
	}
	for i, r := range ra {
		if r.Code != command.OK {
			t.Fatalf("command %d: %s %v", i, r.Code, r.Fields)
		}
	}
	r := rand.New(rand.NewPCG(7, 7))
	for i := 0; i < len(j.logs); {
		n := min(1+r.IntN(30), len(j.logs)-i)
		rb = append(rb, b.apply(j.logs[i:i+n]...)...)
		i += n
		switch r.IntN(10) {
		case 0:
			b.close()
			b.open()
		case 1:
			data := b.persist()
			b.close()
			b = newNode(t, t.TempDir(), key)
			must(t, b.fsm.Restore(reader(data)))
		}
	}
	if d := cmp.Diff(ra, rb); d != "" {
		t.Errorf("results differ: %s", d)
	}
	if a.fsm.StateHash() != b.fsm.StateHash() {
		t.Error("the states differ")
	}
	for _, n := range []*node{a, b} {
		if err := n.reg.Verify(t.Context()); err != nil {
			t.Error(err)
		}
		if in, err := n.reg.Inspect(t.Context(), nil); err != nil || len(in.Problems) > 0 {
			t.Errorf("%+v %v", in.Problems, err)
		}
	}
	if shown := checkFeeds(t, a, j.now-1); shown < 30 {
		t.Errorf("only %d records are shown: the log is too tame", shown)
	}
	pin(t, "feeds.golden", a.fsm.StateHash())
}

// TestPartnerRefusals: what is refused changes nothing.
func TestPartnerRefusals(t *testing.T) {
	o := newOne(t)
	o.want(command.NotFound, pair(t, "MLI", 1))
	o.want(command.NotFound, certify(t, 1, "SEN/country/1"))
	o.want(command.OK, border(t))
	o.want(command.Exists, border(t))
	o.want(command.Invalid, certify(t, 1, "SEN/feed/1"))
	o.want(command.OK, certify(t, 2, "SEN/country/1"))
	o.want(command.Conflict, certify(t, 2, "SEN/country/1"))
	o.want(command.Invalid, pair(t, "SEN", 1))
	o.want(command.OK, pair(t, "MLI", 1))
	o.want(command.Exists, pair(t, "MLI", 2))
	taken := pair(t, "GMB", 1)
	taken.Card.SPKI = pair(t, "MLI", 1).Card.SPKI
	o.want(command.Invalid, taken)
	o.want(command.Conflict, command.SharingPut{Policy: policy(sharing.All, "MLI"), IfVersion: 3})
	o.want(command.Invalid, command.SharingPut{Policy: policy(sharing.All, "SEN")})
	o.want(command.Conflict, command.FeedRekey{Keys: *feedKeys("MLI", 1, 3)})
	o.want(command.NotFound, command.FeedRekey{Keys: *feedKeys("MLI", 2, 2)})
	o.want(command.NotFound, command.PartnerDrop{Country: "GIN"})
	renewed := pair(t, "MLI", 1)
	renewed.Create, renewed.Keys, renewed.Card.Recipient = false, nil, recipientKey(t, "another")
	o.want(command.Invalid, renewed)
	renewed.Keys = feedKeys("MLI", 1, 2)
	o.want(command.OK, renewed)
}

// TestEpochOfANumber: whoever opens an epoch may give it a number, for all feeds.
func TestEpochOfANumber(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, border(t))
	o.want(command.OK, pair(t, "MLI", 1))
	o.want(command.Conflict, command.BorderEpoch{IfEpoch: 2, To: 500})
	for _, x := range []struct{ to, want uint64 }{{500, 500}, {400, 501}, {0, 502}} {
		b, err := registry.Border.Get(o.reg)
		must(t, err)
		o.want(command.OK, command.BorderEpoch{IfEpoch: b.Epoch, To: x.to})
		list, err := registry.Feeds.List(o.reg)
		if err != nil || list[0].Epoch != x.want || list[0].Fork.Epoch != b.Epoch {
			t.Errorf("%+v: %+v %v", x, list[0], err)
		}
	}
}

// TestRestoredFeedsFork: the state of a backup opens the next epoch where its leaves
// end, and publishes nothing more before it has new keys.
func TestRestoredFeedsFork(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, border(t))
	o.want(command.OK, pair(t, "MLI", 1))
	before, err := registry.Feeds.List(o.reg)
	must(t, err)
	v, err := o.reg.View()
	must(t, err)
	defer v.Close()
	for r, err := range v.Records() {
		must(t, err)
		if r.Bucket != "feeds" {
			continue
		}
		r, keep, err := registry.Rebase(r, setupBody(), start)
		if err != nil || !keep {
			t.Fatal(err)
		}
		var f registry.Feed
		must(t, command.Unmarshal(r.Value, &f))
		root, err := feed.FrontierRoot(before[0].Size, before[0].Frontier)
		if err != nil || f.Epoch != uint64(start/1000) || f.Fork == nil || f.Fork.Epoch != 1 || f.Fork.Size != before[0].Size || !bytes.Equal(f.Fork.Root, root) || f.Keys.Epoch != 1 {
			t.Errorf("%+v %v", f, err)
		}
	}
}

// BenchmarkPartners applies new entries, 64 to a transaction, that so many partners may
// see. cpu-us is processor time for an entry, which a busy disk does not change.
func BenchmarkPartners(b *testing.B) {
	countries := []watchlist.Country{"MLI", "GMB", "GIN", "MRT", "GNB", "CPV"}
	for _, partners := range []int{0, 1, 6} {
		b.Run(fmt.Sprint(partners), func(b *testing.B) {
			key := newKey(b)
			n := newNode(b, b.TempDir(), key)
			defer n.close()
			j := newJournal(b, key)
			n.apply(j.add(setupBody()), j.add(border(b)), j.add(command.SharingPut{Policy: policy(sharing.Identity|sharing.Templates, countries...)}))
			for _, c := range countries[:partners] {
				n.apply(j.add(pair(b, c, 1)), j.add(command.FeedTick{}))
			}
			logs := make([]*raft.Log, 0, b.N)
			for i := range b.N {
				p := create(i)
				p.Entry.ReleasableTo, p.Entry.ExpiresAt = countries, start*2
				logs = append(logs, j.add(p))
			}
			b.ReportAllocs()
			b.ResetTimer()
			before := processorTime(b)
			for i := 0; i < len(logs); i += 64 {
				n.fsm.ApplyBatch(logs[i:min(i+64, len(logs))])
			}
			b.ReportMetric(float64((processorTime(b)-before).Microseconds())/float64(b.N), "cpu-us")
			b.StopTimer()
			feeds, err := registry.Feeds.List(n.reg)
			if err != nil || len(feeds) != partners || partners > 0 && feeds[0].Live != uint64(b.N) {
				b.Fatalf("%d feeds: %v", len(feeds), err)
			}
		})
	}
}

func processorTime(b *testing.B) time.Duration {
	b.Helper()
	var u syscall.Rusage
	must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// pin compares with a golden file that UPDATE_GOLDEN rewrites.
func pin(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if os.Getenv("UPDATE_GOLDEN") != "" {
		must(t, os.WriteFile(path, []byte(got+"\n"), 0o644))
	}
	want, err := os.ReadFile(path)
	must(t, err)
	if got+"\n" != string(want) {
		t.Errorf("the pinned log leads to %s, and led to %s", got, want)
	}
}
