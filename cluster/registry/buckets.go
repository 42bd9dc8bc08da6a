package registry

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"hash"
	"sync"

	"vigie/watchlist"
)

// bucket describes one bbolt bucket.
type bucket struct {
	name string
	// hidden: keys in the file are keyed hashes, and the sealed value begins with
	// the real key.
	hidden bool
	// derived: rebuilt from other buckets, neither in snapshots nor in the state
	// hash.
	derived bool
	// account: records are remembered in memory, see accounts.
	account bool
	// note: edge posts copy the records, see PostNotes.
	note bool
	// since is the format that brought the bucket, 0 for the first one.
	since uint16
	// hiddenSince is the format that hid the keys of a bucket that began with keys in the clear, and otherwise 0.
	hiddenSince uint16
}

// BucketEntries names the bucket of the watchlist entries in a Record.
const BucketEntries = "entries"

// The buckets that are read and written by hand. tables.go declares the others. In all of them, only ids of entries, reports,
// adjudications, cases, nodes and closed accounts, times, raft indexes and numbers of decisions and of changes to the table of spelling
// families stand in the clear.
var (
	bucketEntries = bucket{name: BucketEntries}
	bucketLogins  = bucket{name: "logins", hidden: true, derived: true}
	bucketCluster = bucket{name: "cluster", hidden: true}
	bucketIdem    = bucket{name: "idem", hidden: true}
	bucketUndo    = bucket{name: "undo", hidden: true}
	bucketExpiry  = bucket{name: "expiry"}

	bucketReports    = bucket{name: "reports", since: 3}
	bucketReportUndo = bucket{name: "report_undo", hidden: true, since: 3}

	// What this country is to its partners, and the leaves of the feeds to them and from them.
	bucketBorder          = bucket{name: "border", hidden: true, since: 5}
	bucketFeedLeaves      = bucket{name: "feed_leaves", since: 5}
	bucketFeedRecords     = bucket{name: "feed_records", since: 5}
	bucketReceivedRecords = bucket{name: "received_records", since: 6}
	bucketReceivedTable   = bucket{name: "received_table", since: 6}
	bucketReceivedPieces  = bucket{name: "received_pieces", since: 6}

	// What people made of candidates, in the order of the last change; where each record
	// is; and how far the nodes' audit logs were looked at for findings.
	bucketAdjudications   = bucket{name: "adjudications", since: 8}
	bucketAdjudicationIDs = bucket{name: "adjudication_ids", since: 8}
	bucketSentOn          = bucket{name: "sent_on", hidden: true, since: 8}
	// Edge posts, and the home of a cluster that is one.
	bucketEdge = bucket{name: "edge", hidden: true, since: 12}
	// What proves to partners that they signed what is held of them.
	bucketReceivedLeaves = bucket{name: "received_leaves", since: 14}
	// The passkeys of accounts.
	bucketPasskeys = bucket{name: "passkeys", hidden: true, since: 16}
	// Changes of entries, with the values before.
	bucketEntryChanges = bucket{name: "entry_changes", since: 17}
	// The log of the heads of this country's feeds.
	bucketHeads = bucket{name: "heads", since: 18}
	// What of the feeds is forgotten, since their recipients have it.
	bucketFeedTrims = bucket{name: "feed_trims", since: 19}
	// How entries ended that have left the registry.
	bucketEndNotes  = bucket{name: "end_notes", since: 20}
	bucketDigestKey = bucket{name: "digest_key", since: 20}
	bucketPostTerms = bucket{name: "post_terms", note: true, since: 23}
)

// declared is a bucket, or a table with its bucket.
type declared interface{ layout() bucket }

func (b bucket) layout() bucket { return b }

// keyedBucket is a table, which reads one of its records and returns the key that the record belongs under.
type keyedBucket interface {
	decode(Record) (key []byte, err error)
}

// schema lists all buckets and tables in the order of a snapshot. A new one goes to the end.
var schema = []declared{
	bucketCluster, Members, Tokens, Users, bucketLogins, Sessions, APIKeys, bucketEntries, Batches, bucketUndo, bucketIdem, bucketExpiry,
	Calibrations, bucketReports, bucketReportUndo, FamilyChanges, bucketBorder, SharingDecisions, Partners, Feeds, bucketFeedLeaves,
	bucketFeedRecords, ReceivedFeeds, bucketReceivedRecords, bucketReceivedTable, bucketReceivedPieces, Erasures, bucketAdjudications,
	bucketAdjudicationIDs, bucketSentOn, Clearances, HitReports, Checkpoints, Tallies, Cases, Canaries, Exhibits, bucketEdge,
	RuleChanges, Webhooks, bucketReceivedLeaves, ReturnedItems, bucketPasskeys, bucketEntryChanges, bucketHeads, Disclosures,
	DisclosedEntries, bucketFeedTrims, bucketEndNotes, Arrests, bucketDigestKey, TakenOff, MergedParts, PostsOfNodes, ListSources,
	RuledOut, PartnerDecisions, ScreenedCopies, UnsentReports, PartnerStates, bucketPostTerms, SentVersions, Journal, ReturnedDecisions,
	Holds, Troubles,
}

// buckets lists the buckets of the schema.
func buckets() (all []bucket) {
	return watchlist.Map(schema, declared.layout)
}

// named is the schema by the names of its buckets.
var named = sync.OnceValue(func() map[string]declared {
	return watchlist.IndexBy(schema, func(d declared) string { return d.layout().name })
})

func bucketByName(name string) (bucket, bool) {
	if d, ok := named()[name]; ok {
		return d.layout(), true
	}
	return bucket{}, false
}

// BucketName is string(name), without memory of its own for the name of a bucket: there is
// one in each record.
func BucketName(name []byte) string {
	if d, ok := named()[string(name)]; ok {
		return d.layout().name
	}
	return string(name)
}

// The meta bucket holds the file's own data, outside the replicated state.
var (
	metaBucket   = []byte("meta")
	metaFormat   = []byte("format")
	metaSecret   = []byte("secret")
	metaPosition = []byte("position")
	metaChecksum = []byte("checksum")

	keyClock = []byte("clock")
)

// undoPrefix is how many bytes of the batch's hash begin a key of bucketUndo.
const undoPrefix = 16

var errUndoKey = errors.New("malformed key in bucket undo")

// fileKey gives the key of a record in the file. Keys of bucketUndo begin with
// and bucketReportUndo begin with the hash of their batch and end with the entry's
// or report's id, so that one batch is one range in the order of ids.
func (g *generation) fileKey(b bucket, key []byte) ([]byte, error) {
	if !g.hidesKeys(b) {
		return key, nil
	}
	if b.name != bucketUndo.name && b.name != bucketReportUndo.name {
		return g.hide(b.name, key), nil
	}
	batch, id, err := splitUndoKey(key)
	if err != nil {
		return nil, err
	}
	last := g.batch.Load()
	if last == nil || last.bucket != b.name || last.name != string(batch) {
		last = &hiddenBatch{b.name, string(batch), g.hide(b.name, batch)[:undoPrefix]}
		g.batch.Store(last)
	}
	return append(append(make([]byte, 0, undoPrefix+len(id)), last.hash...), id...), nil
}

// hiddenBatch is the name of a batch with its hash: an import asks for it at each entry.
type hiddenBatch struct {
	bucket, name string
	hash         []byte
}

func (g *generation) hide(name string, key []byte) []byte {
	m, ok := g.hiders.Get().(hash.Hash) // one that was used is half as much work
	if !ok {
		m = hmac.New(sha256.New, g.secret)
	}
	m.Write(append(append(make([]byte, 0, 64), name...), 0))
	m.Write(key)
	sum := m.Sum(make([]byte, 0, sha256.Size))
	m.Reset()
	g.hiders.Put(m)
	return sum
}

func undoKey[ID ~string](batch watchlist.BatchID, id ID) []byte {
	return append(prefixed([]byte(batch)), id...)
}

func splitUndoKey(key []byte) (batch, id []byte, err error) {
	batch, id, ok := cutPrefixed(key)
	if !ok {
		return nil, nil, errUndoKey
	}
	return batch, id, nil
}

// prefixed gives b behind its length as a varint.
func prefixed(b []byte) []byte {
	return append(binary.AppendUvarint(make([]byte, 0, len(b)+64), uint64(len(b))), b...)
}

// cutPrefixed splits what prefixed wrote from what follows it.
func cutPrefixed(b []byte) (head, rest []byte, ok bool) {
	n, w := binary.Uvarint(b)
	if w <= 0 || n > uint64(len(b)-w) {
		return nil, nil, false
	}
	return b[w : w+int(n)], b[w+int(n):], true
}
