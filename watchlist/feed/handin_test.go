package feed_test

import (
	"testing"

	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// handedIn is what a partner gives back of one entry, as it should.
func handedIn(t *testing.T, o *feedtest.Origin, id string) feed.HandIn {
	t.Helper()
	b := feed.Bucket(id)
	h := feed.HandIn{Checkpoint: o.Checkpoint(), Buckets: []feed.HeldBucket{{Number: b, Proof: o.Live.Proof(b), Records: []feed.HeldRecord{}}}}
	for _, it := range o.Items {
		if it.Leaf != nil && it.Leaf.Record == id {
			h.Buckets[0].Records = []feed.HeldRecord{{ID: id, Item: it}}
		}
	}
	return h
}

// TestAttackHandIn: an origin takes nothing back that it has not signed, whoever hands it in.
func TestAttackHandIn(t *testing.T) {
	_, public := feedtest.Recipient(t)
	o := feedtest.New(t, testFeed, public)
	other := feedtest.New(t, "SEN/partner/GMB/0123456789abcdef", public)
	a := feedtest.Person("SEN", 1)
	id := string(a.ID)
	o.Put(a, feedtest.Shown)
	other.Put(a, feedtest.Shown)
	keys := []string{o.Verifier()}
	good := handedIn(t, o, id)
	b, err := good.Encode()
	must(t, err)
	again, err := feed.DecodeHandIn(b)
	must(t, err)
	c, got, err := again.Open(o.ID, keys, 1, 2)
	if err != nil || c.Size != 1 || len(got) != 1 || got[0][0].Entry == nil || got[0][0].Entry.Names[0].Full != a.Names[0].Full {
		t.Fatalf("what is true is refused: %v", err)
	}

	changed := feedtest.Person("SEN", 1)
	changed.Names[0].Full = "Somebody Else"
	forger := feedtest.New(t, o.ID, public)
	forger.Put(changed, feedtest.Shown)
	forged := handedIn(t, forger, id)
	withheld := handedIn(t, o, id)
	withheld.Buckets[0].Records = nil
	moved := handedIn(t, o, id)
	moved.Buckets[0].Number ^= 1
	renamed := handedIn(t, o, id)
	renamed.Buckets[0].Records[0].ID = string(feedtest.Person("SEN", 2).ID)
	elsewhere := handedIn(t, other, id)
	for name, x := range map[string]struct {
		h     feed.HandIn
		keys  []string
		epoch uint64
		want  feed.Reason
	}{
		"an entry that was never signed": {feed.HandIn{Checkpoint: good.Checkpoint, Buckets: forged.Buckets}, keys, 1, feed.StateMismatch},
		"an entry left out":              {withheld, keys, 1, feed.StateMismatch},
		"a bucket for another":           {moved, keys, 1, feed.Malformed},
		"an entry under another id":      {renamed, keys, 1, feed.Malformed},
		"another partner's feed":         {elsewhere, keys, 1, feed.WrongFeed},
		"another epoch":                  {good, keys, 2, feed.OldEpoch},
		"a key that was revoked":         {good, nil, 1, feed.BadSignature},
	} {
		if _, _, err := x.h.Open(o.ID, x.keys, x.epoch, x.epoch+1); feed.ReasonOf(err) != x.want {
			t.Errorf("%s: %v", name, err)
		}
	}
}
