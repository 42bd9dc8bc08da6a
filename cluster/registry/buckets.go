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

// The buckets. Only ids of entries, reports, adjudications, cases, nodes and closed accounts, times, raft indexes and
// numbers of decisions and of changes to the table of spelling families stand in the clear.
var (
	bucketEntries  = bucket{name: BucketEntries}
	bucketUsers    = bucket{name: "users", hidden: true, account: true}
	bucketLogins   = bucket{name: "logins", hidden: true, derived: true}
	bucketSessions = bucket{name: "sessions", hidden: true, account: true}
	bucketAPIKeys  = bucket{name: "apikeys", hidden: true, account: true}
	bucketMembers  = bucket{name: "members", hidden: true}
	bucketTokens   = bucket{name: "tokens", hidden: true}
	bucketCluster  = bucket{name: "cluster", hidden: true}
	bucketIdem     = bucket{name: "idem", hidden: true}
	bucketBatches  = bucket{name: "batches", hidden: true}
	bucketUndo     = bucket{name: "undo", hidden: true}
	bucketExpiry   = bucket{name: "expiry"}

	bucketCalibrations = bucket{name: "calibrations", since: 2}
	bucketReports      = bucket{name: "reports", since: 3}
	bucketReportUndo   = bucket{name: "report_undo", hidden: true, since: 3}
	bucketFamilies     = bucket{name: "families", note: true, since: 4}

	// What this country is to its partners, and the feeds to them. Ids of feeds are
	// numbers drawn by chance.
	bucketBorder          = bucket{name: "border", hidden: true, since: 5}
	bucketSharing         = bucket{name: "sharing", since: 5}
	bucketPartners        = bucket{name: "partners", hidden: true, since: 5}
	bucketFeeds           = bucket{name: "feeds", since: 5}
	bucketFeedLeaves      = bucket{name: "feed_leaves", since: 5}
	bucketFeedRecords     = bucket{name: "feed_records", since: 5}
	bucketReceived        = bucket{name: "received", since: 6}
	bucketReceivedRecords = bucket{name: "received_records", since: 6}
	bucketReceivedTable   = bucket{name: "received_table", since: 6}
	bucketReceivedPieces  = bucket{name: "received_pieces", since: 6}
	bucketErasures        = bucket{name: "erasures", since: 7}

	// What people made of candidates, in the order of the last change; where each record
	// is; and how far the nodes' audit logs were looked at for findings.
	bucketAdjudications   = bucket{name: "adjudications", since: 8}
	bucketAdjudicationIDs = bucket{name: "adjudication_ids", since: 8}
	bucketSentOn          = bucket{name: "sent_on", hidden: true, since: 8}
	// Travellers who are known to be others than the person of an entry.
	bucketClearances = bucket{name: "clearances", note: true, since: 9}
	// Reports on encounters with a partner's entries, from here and from there.
	bucketHitReports = bucket{name: WalkHits, since: 10}
	// Decisions on the search rules.
	bucketSearchRules = bucket{name: "search_rules", since: 13}

	// How far the nodes' audit logs had come, what was counted per month and post, what
	// must be dealt with by a deadline, entries that nobody has business with, and entries
	// as they stood when they came up.
	bucketCheckpoints = bucket{name: "checkpoints", since: 11}
	bucketTallies     = bucket{name: "tallies", hidden: true, since: 11}
	bucketCases       = bucket{name: "cases", since: 11}
	bucketCanaries    = bucket{name: "canaries", note: true, hidden: true, since: 11}
	bucketExhibits    = bucket{name: "exhibits", since: 11}
	// Edge posts, and the home of a cluster that is one.
	bucketEdge = bucket{name: "edge", hidden: true, since: 12}
	// Receivers that are told of the second line's records.
	bucketWebhooks = bucket{name: "webhooks", hidden: true, since: 14}

	// What proves to partners that they signed what is held of them, and own records that
	// came back after a loss.
	bucketReceivedLeaves = bucket{name: "received_leaves", since: 14}
	bucketReturned       = bucket{name: "returned", since: 14}

	// The passkeys of accounts.
	bucketPasskeys = bucket{name: "passkeys", hidden: true, since: 16}
	// Changes of entries, with the values before.
	bucketEntryChanges = bucket{name: "entry_changes", since: 17}
	// The log of the heads of this country's feeds.
	bucketHeads = bucket{name: "heads", since: 18}
	// What of the feeds is forgotten, since their recipients have it.
	bucketFeedTrims = bucket{name: "feed_trims", since: 19}
	// What partners see of single entries beyond the sharing policy, and what they have
	// shown of theirs.
	bucketDisclosures = bucket{name: "disclosures", since: 15}
	bucketDisclosed   = bucket{name: "disclosed", since: 15}
	// How entries ended that have left the registry, and who is in custody on which entry.
	bucketEndNotes = bucket{name: "end_notes", since: 20}
	bucketArrests  = bucket{name: "arrests", note: true, since: 20}
	// The travellers whom an owner may wrongly take for the wanted person.
	bucketRuledOut = bucket{name: "ruled_out", since: 21}
	// What later editions of a list must know: who was taken off, and what merged entries were made of.
	bucketDigestKey   = bucket{name: "digest_key", since: 20}
	bucketTakenOff    = bucket{name: "taken_off", since: 20}
	bucketMergedParts = bucket{name: "merged_parts", since: 20}
	// How the editions of each named list are read.
	bucketListSources = bucket{name: "list_sources", hidden: true, since: 20, hiddenSince: 22}
	// What this country makes of its partners' lists, and what it keeps from them.
	bucketPartnerDecisions = bucket{name: "partner_decisions", since: 23}
	bucketScreenedCopies   = bucket{name: "screened_copies", since: 23}
	bucketUnsentReports    = bucket{name: "unsent_reports", since: 23}
	bucketSentVersions     = bucket{name: "sent_versions", since: 23}
	bucketPartnerStates    = bucket{name: "partner_states", since: 23}
	bucketPostTerms        = bucket{name: "post_terms", note: true, since: 23}
	// The last decisions of people, and those that edge posts have returned after a restore.
	bucketJournal           = bucket{name: "journal", note: true, since: 24}
	bucketReturnedDecisions = bucket{name: "returned_decisions", since: 24}
	// Who is held as which listed person.
	bucketHolds = bucket{name: "holds", note: true, since: 24}
	// The posts that each node serves.
	bucketNodePosts = bucket{name: "node_posts", since: 20}
)

// buckets lists all of them in the order of a snapshot.
func buckets() []bucket {
	return []bucket{
		bucketCluster, bucketMembers, bucketTokens, bucketUsers, bucketLogins, bucketSessions,
		bucketAPIKeys, bucketEntries, bucketBatches, bucketUndo, bucketIdem, bucketExpiry, bucketCalibrations,
		bucketReports, bucketReportUndo, bucketFamilies,
		bucketBorder, bucketSharing, bucketPartners, bucketFeeds, bucketFeedLeaves, bucketFeedRecords,
		bucketReceived, bucketReceivedRecords, bucketReceivedTable, bucketReceivedPieces,
		bucketErasures,
		bucketAdjudications, bucketAdjudicationIDs, bucketSentOn, bucketClearances, bucketHitReports,
		bucketCheckpoints, bucketTallies, bucketCases, bucketCanaries, bucketExhibits, bucketEdge,
		bucketSearchRules, bucketWebhooks,
		bucketReceivedLeaves, bucketReturned, bucketPasskeys, bucketEntryChanges, bucketHeads, bucketDisclosures, bucketDisclosed, bucketFeedTrims,
		bucketEndNotes, bucketArrests, bucketDigestKey, bucketTakenOff, bucketMergedParts, bucketNodePosts, bucketListSources,
		bucketRuledOut, bucketPartnerDecisions, bucketScreenedCopies, bucketUnsentReports, bucketPartnerStates, bucketPostTerms,
		bucketSentVersions, bucketJournal, bucketReturnedDecisions, bucketHolds,
	}
}

// named are the buckets by their names.
var named = sync.OnceValue(func() map[string]bucket {
	m := map[string]bucket{}
	for _, b := range buckets() {
		m[b.name] = b
	}
	return m
})

func bucketByName(name string) (bucket, bool) {
	b, ok := named()[name]
	return b, ok
}

// BucketName is string(name), without memory of its own for the name of a bucket: there is
// one in each record.
func BucketName(name []byte) string {
	if b, ok := named()[string(name)]; ok {
		return b.name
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

	keySetup = []byte("setup")
	keyClock = []byte("clock")
	// keyFaces is there once face search was switched.
	keyFaces = []byte("faces")
	// keyReader is there once commands may need a later reader than the first.
	keyReader = []byte("reader")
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
