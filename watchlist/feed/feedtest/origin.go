package feedtest

import (
	"bytes"
	"crypto/ed25519"
	"crypto/hpke"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"testing"

	"golang.org/x/mod/sumdb/note"

	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// Time is the moment at which an Origin begins, in 2027, Unix milliseconds.
const Time = int64(1_800_000_000_000)

// Shown is what an Origin's partner sees of an entry: photo and case stay withheld.
const Shown = sharing.Core | sharing.Identity | sharing.Templates | sharing.Documents

// Key makes a note key pair from a word, the same on every run.
func Key(t testing.TB, name, word string) (note.Signer, string) {
	t.Helper()
	seed := sha256.Sum256([]byte(word))
	pub := ed25519.NewKeyFromSeed(seed[:]).Public().(ed25519.PublicKey)
	key := append([]byte{1}, pub...)
	sum := sha256.Sum256(append([]byte(name+"\n"), key...))
	h := binary.BigEndian.Uint32(sum[:])
	s, err := note.NewSigner(fmt.Sprintf("PRIVATE+KEY+%s+%08x+%s", name, h, base64.StdEncoding.EncodeToString(append([]byte{1}, seed[:]...))))
	must(t, err)
	return s, fmt.Sprintf("%s+%08x+%s", name, h, base64.StdEncoding.EncodeToString(key))
}

var must = testkit.Must

// Recipient gives the key pair that a partner takes content keys with, the same on
// every run.
func Recipient(t testing.TB) (private, public []byte) {
	t.Helper()
	private = Secret("recipient")
	k, err := hpke.MLKEM768X25519().NewPrivateKey(private)
	must(t, err)
	return private, k.PublicKey().Bytes()
}

// Origin is a small country that publishes to one partner. It is for one goroutine.
type Origin struct {
	ID      feed.ID
	Epoch   uint64
	Fork    *feed.Fork
	Country feed.Country
	// Policy and Index are those of the next checkpoint, Now its time of issue.
	Policy, Index uint64
	Now           int64
	// Items are all leaves as they travel; an entry may be elided or spoilt.
	Items []feed.Item
	Tree  *feed.Tree
	Live  *feed.Live
	// Page is how many records one revocation set names, 0 for all.
	Page int

	t         testing.TB
	recipient []byte
	salts     *feed.Salts
	codec     *feed.Codec
	content   []byte
	last      map[string]feed.Item
	gone      []feed.Revocation
	offline   [3]note.Signer
	online    note.Signer
	verifier  string
}

// New makes the origin of a feed. recipient is the partner's public key.
func New(t testing.TB, id feed.ID, recipient []byte) *Origin {
	o := &Origin{
		ID: id, Epoch: 1, Policy: 1, Now: Time, Tree: feed.NewTree(), Live: feed.NewLive(),
		t: t, recipient: recipient, last: map[string]feed.Item{}, content: Secret("content " + string(id)),
	}
	var err error
	o.codec, err = feed.NewCodec()
	must(t, err)
	o.Country.Threshold = 2
	for i := range o.offline {
		var v string
		o.offline[i], v = Key(t, fmt.Sprintf("%s/country/%d", id.Origin(), i), fmt.Sprintf("country %s %d", id.Origin(), i))
		o.Country.Keys = append(o.Country.Keys, v)
	}
	o.online, o.verifier = Key(t, string(id.Origin())+"/feed/1", "online "+string(id.Origin()))
	o.salts, err = feed.NewSalts(id, 1, Secret("salts"))
	must(t, err)
	return o
}

// Online signs for the country.
func (o *Origin) Online() note.Signer { return o.online }

// Verifier is the online key that signs.
func (o *Origin) Verifier() string { return o.verifier }

// Secret makes 32 bytes from a word.
func Secret(word string) []byte {
	s := sha256.Sum256([]byte(word))
	return s[:]
}

func (o *Origin) add(p feed.Published, err error) {
	o.t.Helper()
	must(o.t, err)
	must(o.t, o.Tree.Append(p.Hash))
	o.Items = append(o.Items, p.Item)
	switch l := p.Leaf; l.Type {
	case feed.Put:
		o.Live.Put(l.Record, p.Hash)
		o.last[l.Record] = p.Item
	case feed.Tombstone:
		o.Live.Drop(l.Record)
		delete(o.last, l.Record)
		o.gone = append(o.gone, feed.Revocation{Record: l.Record, Seq: uint64(len(o.Items) - 1)})
	}
}

// Put publishes an entry as the partner may see it.
func (o *Origin) Put(e *watchlist.Entry, shown sharing.Groups) {
	o.t.Helper()
	o.Index++
	p, err := feed.PublishEntry(o.salts, e, sharing.View{Groups: shown}, o.Index, o.Now)
	o.add(p, err)
}

// Report publishes a reported document.
func (o *Origin) Report(r *watchlist.ReportedDocument) {
	o.t.Helper()
	o.Index++
	p, err := feed.PublishReport(o.salts, r, sharing.View{Groups: sharing.Core | sharing.Documents}, o.Index, o.Now)
	o.add(p, err)
}

// Withdraw publishes that a record is shown no more.
func (o *Origin) Withdraw(kind feed.Kind, record string, revision uint64) {
	o.t.Helper()
	o.Index++
	p, err := feed.PublishPlain(o.ID, feed.Leaf{Type: feed.Tombstone, Kind: kind, Record: record, Revision: revision, Index: o.Index, Time: o.Now})
	o.add(p, err)
}

// Reopen opens the next epoch with the first keep leaves alone, as an origin does that
// was restored from a backup.
func (o *Origin) Reopen(keep uint64) {
	o.t.Helper()
	root, err := feed.Root(o.Tree, keep)
	must(o.t, err)
	items := o.Items[:keep]
	o.Fork, o.Epoch = &feed.Fork{Epoch: o.Epoch, Size: keep, Root: root}, o.Epoch+1
	o.Items, o.Tree, o.Live, o.last, o.gone = nil, feed.NewTree(), feed.NewLive(), map[string]feed.Item{}, nil
	r, err := feed.Pair(o.ID, o.Country)
	must(o.t, err)
	for _, it := range items {
		c, err := r.OpenItem(it)
		o.add(feed.Published{Leaf: c.Leaf, Hash: c.Hash, Item: it}, err)
	}
}

// Size is the number of leaves.
func (o *Origin) Size() uint64 { return o.Tree.Size() }

// Certificate is signed by two of the three offline keys. Without keys it lists the
// online one, for nine epochs.
func (o *Origin) Certificate(serial uint64, keys ...feed.FeedKey) []byte {
	o.t.Helper()
	if len(keys) == 0 {
		keys = []feed.FeedKey{{Key: o.verifier, From: 1, To: 9, Until: Time + 1e12}}
	}
	b, err := feed.Certificate{Origin: o.ID.Origin(), Serial: serial, Country: o.Country, Keys: keys}.Sign(o.offline[0], o.offline[2])
	must(o.t, err)
	return b
}

// Statement is the checkpoint of now, unsigned.
func (o *Origin) Statement() feed.Checkpoint {
	o.t.Helper()
	root, err := feed.Root(o.Tree, o.Size())
	must(o.t, err)
	return feed.Checkpoint{
		Feed: o.ID, Size: o.Size(), Root: root, Epoch: o.Epoch, Fork: o.Fork, State: o.Live.Root(), Live: o.Live.Len(),
		Policy: o.Policy, Index: o.Index, Issued: o.Now, Due: o.Now + 300_000,
	}
}

// Sign signs a checkpoint with the online key.
func (o *Origin) Sign(c feed.Checkpoint) []byte {
	o.t.Helper()
	b, err := c.Sign(o.online)
	must(o.t, err)
	return b
}

// Checkpoint is the signed checkpoint of now.
func (o *Origin) Checkpoint() []byte { return o.Sign(o.Statement()) }

// Proof is the proof of consistency between two sizes, hash after hash.
func (o *Origin) Proof(from, to uint64) []byte {
	o.t.Helper()
	p, err := feed.Consistency(o.Tree, from, to)
	must(o.t, err)
	return feed.JoinHashes(p)
}

// Frontier is that of now, hash after hash.
func (o *Origin) Frontier() []byte {
	o.t.Helper()
	f, err := feed.Frontier(o.Tree, o.Size())
	must(o.t, err)
	return feed.JoinHashes(f)
}

// WrappedKey is the content key behind its generation.
func (o *Origin) WrappedKey() []byte {
	o.t.Helper()
	w, err := feed.WrapKey(o.recipient, o.ID, o.Epoch, 1, o.content)
	must(o.t, err)
	return append(binary.BigEndian.AppendUint32(nil, 1), w...)
}

// Frame gives the frame that begins at first, and its end: at most size.
func (o *Origin) Frame(first, size uint64) (box []byte, end uint64) {
	o.t.Helper()
	end = min((first/feed.FrameLeaves+1)*feed.FrameLeaves, size)
	return o.Box(first, o.Items[first:end]), end
}

// Box seals items as the frame that begins at first.
func (o *Origin) Box(first uint64, items []feed.Item) []byte {
	o.t.Helper()
	b, err := o.codec.Frame(o.ID, o.Epoch, first, items, 1, o.content)
	must(o.t, err)
	return b
}

// Bucket is one bucket of the state as of now.
func (o *Origin) Bucket(n int) []byte {
	o.t.Helper()
	items := watchlist.Map(o.Live.Records(n), func(id string) feed.Item { return o.last[id] })
	b, err := o.codec.Bucket(o.ID, o.Epoch, o.Size(), n, items, 1, o.content)
	must(o.t, err)
	return b
}

// Revocations is the signed set of what was taken away from a leaf on.
func (o *Origin) Revocations(from uint64) []byte {
	o.t.Helper()
	b, _ := o.PageRevocations(from)
	return b
}

// PageRevocations gives at most Page of them, and from where the others follow.
func (o *Origin) PageRevocations(from uint64) (set []byte, next uint64) {
	o.t.Helper()
	s := feed.RevocationSet{Feed: o.ID, Epoch: o.Epoch, From: from, Size: o.Size()}
	for _, r := range o.gone {
		if r.Seq >= from && o.last[r.Record].Leaf == nil {
			if o.Page > 0 && len(s.Records) == o.Page {
				next = r.Seq
				break
			}
			s.Records = append(s.Records, r)
		}
	}
	b, err := s.Sign(o.codec, 1, o.content, o.online)
	must(o.t, err)
	return b, next
}

// File is a courier's file: the leaves from a size on, or with state the whole state,
// for a receiver whose last checkpoint was of that size.
func (o *Origin) File(from uint64, state bool) []byte {
	o.t.Helper()
	var b bytes.Buffer
	w, err := feed.NewContainerWriter(&b)
	must(o.t, err)
	add := func(t feed.PartType, part []byte) {
		o.t.Helper()
		must(o.t, w.Add(t, part))
	}
	add(feed.PartCertificate, o.Certificate(1))
	add(feed.PartKey, o.WrappedKey())
	add(feed.PartCheckpoint, o.Checkpoint())
	add(feed.PartConsistency, o.Proof(from, o.Size()))
	add(feed.PartRevocations, o.Revocations(from))
	if !state {
		for from < o.Size() {
			box, end := o.Frame(from, o.Size())
			if add(feed.PartFrame, box); end < o.Size() {
				add(feed.PartFrameProof, o.Proof(end, o.Size()))
			}
			from = end
		}
	} else {
		add(feed.PartFrontier, o.Frontier())
		add(feed.PartTable, o.Live.Table())
		for n := range feed.Buckets {
			if len(o.Live.Records(n)) > 0 {
				add(feed.PartBucket, o.Bucket(n))
			}
		}
	}
	must(o.t, w.Close())
	return b.Bytes()
}
