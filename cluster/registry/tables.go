package registry

import (
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// Accounts and members. Store.User, Store.Session and Store.APIKey read the first three from memory.
var (
	// Users are the accounts. Tx.PutUser and Tx.DropUser keep their logins in step.
	Users = newRecords(bucket{name: "users", hidden: true, account: true}, func(x watchlist.User) watchlist.UserID { return x.ID })
	// Sessions stand under their token's hash, also past their end.
	Sessions = newTable(bucket{name: "sessions", hidden: true, account: true}, func(x watchlist.Session) string { return x.TokenHash })
	// APIKeys include those that are revoked or past their end.
	APIKeys = newTable(bucket{name: "apikeys", hidden: true, account: true}, func(x watchlist.APIKey) watchlist.KeyID { return x.ID })
	// Members are the nodes.
	Members = newTable(bucket{name: "members", hidden: true}, func(x watchlist.Member) watchlist.NodeID { return x.ID })
	// Tokens are the join tokens that are not used yet, by the hash of their secret.
	Tokens = newTable(bucket{name: "tokens", hidden: true}, func(x command.TokenPut) []byte { return x.Hash })
)

// The list.
var (
	// Batches are the imports that can still be undone. Drop one only after its Undo records.
	Batches = newTable(bucket{name: "batches", hidden: true}, func(x watchlist.Batch) watchlist.BatchID { return x.ID })
	// Erasures note the ids of erased records.
	Erasures = newTable(bucket{name: "erasures", since: 7}, func(x watchlist.Erasure) string { return x.Record })
	// TakenOff has the digests of erased entries, which later editions of a list must know.
	TakenOff = newTable(bucket{name: "taken_off", since: 20}, func(x watchlist.TakenOff) watchlist.EntryID { return x.Entry })
	// MergedParts are what merged entries were made of.
	MergedParts = newGrouped[watchlist.EntryID](bucket{name: "merged_parts", since: 20}, mergedPartKey)
	// ListSources say how the editions of each owner's named lists are read.
	ListSources = newTable(bucket{name: "list_sources", hidden: true, since: 20, hiddenSince: 22}, listSourceKey)
	// SentVersions are what senders have sent of an entry or a reported document, by revision and sender.
	SentVersions = newGrouped[watchlist.EntryID](bucket{name: "sent_versions", since: 23}, sentKey)
)

// Numbered decisions, the oldest first. The numbers of FamilyChanges and RuleChanges begin at 1 and leave none out.
var (
	// Calibrations are the calibration decisions. The last is in force.
	Calibrations = newTable(bucket{name: "calibrations", since: 2},
		func(x watchlist.CalibrationDecision) []byte { return numberKey(x.Number) })
	// FamilyChanges are the changes to the table of spelling families.
	FamilyChanges = newTable(bucket{name: "families", note: true, since: 4},
		func(x watchlist.FamilyChange) []byte { return numberKey(x.Number) })
	// RuleChanges are the decisions on the search rules.
	RuleChanges = newTable(bucket{name: "search_rules", since: 13}, func(x watchlist.RuleChange) []byte { return numberKey(x.Number) })
	// SharingDecisions are the sharing policies so far. The last is in force.
	SharingDecisions = newTable(bucket{name: "sharing", since: 5}, func(x SharingDecision) []byte { return numberKey(x.Policy.Version) })
)

// Stops. A group is an entry, and for Holds the entry that stands for the person.
var (
	// Clearances are the travellers who are known to be others than the person of an entry, also those whose time is over.
	Clearances = newGrouped[watchlist.EntryID](bucket{name: "clearances", note: true, since: 9},
		func(x watchlist.Clearance) []byte { return StopKey(x.Entry, x.Adjudication) })
	// Arrests say who is in custody on which entry.
	Arrests = newGrouped[watchlist.EntryID](bucket{name: "arrests", note: true, since: 20},
		func(x watchlist.Arrest) []byte { return StopKey(x.Entry, x.Record) })
	// Holds say who is held as which listed person.
	Holds = newGrouped[watchlist.EntryID](bucket{name: "holds", note: true, since: 24},
		func(x watchlist.Hold) []byte { return StopKey(x.Person, x.Record) })
	// RuledOut notes the travellers whom an owner may wrongly take for the wanted person.
	RuledOut = newTable(bucket{name: "ruled_out", since: 21}, func(x lifecycle.RuledOut) watchlist.AdjudicationID { return x.Record })
	// HitReports tell of encounters with a partner's entries, from here and from there, with the acknowledgments written here.
	HitReports = newTable(bucket{name: WalkHits, since: 10}, func(x watchlist.HitReport) watchlist.AdjudicationID { return x.ID })
	// UnsentReports are the hit reports that wait here. View.UnsentReports also tells which count as withheld.
	UnsentReports = newTable(bucket{name: "unsent_reports", since: 23},
		func(x watchlist.UnsentReport) watchlist.AdjudicationID { return x.Report.ID })
	// Exhibits are entries as they stood when they came up.
	Exhibits = newTable(bucket{name: "exhibits", since: 11}, func(x watchlist.Exhibit) []byte { return ExhibitKey(x.ID, x.Revision) })
	// Webhooks are the receivers that are told of the second line's records.
	Webhooks = newTable(bucket{name: "webhooks", hidden: true, since: 14}, func(x watchlist.Webhook) string { return x.Name })
)

// Audit.
var (
	// Checkpoints say how far each node's audit log had come, the oldest first.
	Checkpoints = newGrouped[watchlist.NodeID](bucket{name: "checkpoints", since: 11},
		func(x watchlist.AuditCheckpoint) []byte { return CheckpointKey(x.Node, x.Number) })
	// Tallies count the searches, and the candidates whose records are deleted, per month, post and service. Tx.AddTally writes them.
	Tallies = newRecords(bucket{name: "tallies", hidden: true, since: 11}, func(x watchlist.Tally) string {
		return strings.TrimSuffix(x.Month+"/"+x.Post+"\x00"+x.Service, "\x00")
	})
	// Cases are what must be dealt with by a deadline.
	Cases = newTable(bucket{name: "cases", since: 11}, func(x watchlist.Case) watchlist.CaseID { return x.ID })
	// Canaries mark the entries that nobody has business with.
	Canaries = newTable(bucket{name: "canaries", note: true, hidden: true, since: 11},
		func(x watchlist.Canary) watchlist.EntryID { return x.Entry })
	// Troubles are the tasks that the alarm has taken up.
	Troubles = newTable(bucket{name: "troubles", since: 25}, func(x watchlist.Trouble) string { return x.ID })
	// PostsOfNodes has the posts that each present or former member serves.
	PostsOfNodes = newTable(bucket{name: "node_posts", since: 20}, func(x NodePosts) watchlist.NodeID { return x.Node })
)

// Partners and edge posts.
var (
	// Partners are the paired countries.
	Partners = newTable(bucket{name: "partners", hidden: true, since: 5},
		func(x watchlist.Partner) watchlist.Country { return x.Card.Country })
	// Feeds are those that this cluster sends, by the numbers in their ids, which are drawn by chance. See Tx.PutFeed.
	Feeds = newRecords(bucket{name: "feeds", since: 5}, func(x Feed) []byte { return x.key() })
	// ReceivedFeeds has what is kept of each partner's feed. See Tx.PutReceived.
	ReceivedFeeds = newRecords(bucket{name: "received", since: 6}, func(x Received) watchlist.Country { return x.Origin })
	// Disclosures let partners see more of single entries than the sharing policy grants.
	Disclosures = newTable(bucket{name: "disclosures", since: 15}, func(x Disclosure) []byte { return DisclosureKey(x.To, x.Entry) })
	// DisclosedEntries has what partners have disclosed of theirs.
	DisclosedEntries = newTable(bucket{name: "disclosed", since: 15}, func(x Disclosed) watchlist.EntryID { return x.Entry })
	// PartnerDecisions are what this country has decided on its partners' items. An id begins with its country.
	PartnerDecisions = newTable(bucket{name: "partner_decisions", since: 23},
		func(x watchlist.PartnerDecision) watchlist.EntryID { return x.Item })
	// ScreenedCopies are what is kept of partners' items beside the list. See Tx.PutScreenedCopy.
	ScreenedCopies = newRecords(bucket{name: "screened_copies", since: 23},
		func(x watchlist.ScreenedCopy) watchlist.EntryID { return x.ID })
	// PartnerStates note the state of present and former partners. See Tx.UpdatePartnerState.
	PartnerStates = newRecords(bucket{name: "partner_states", since: 23},
		func(x watchlist.PartnerState) watchlist.Country { return x.Country })
)

// What a restore needs.
var (
	// ReturnedItems has what partners or posts told of own records after a loss. See Tx.PutReturned.
	ReturnedItems = newRecords(bucket{name: "returned", since: 14}, func(x Returned) watchlist.EntryID { return x.Entry })
	// Journal has the last decision of people on each subject.
	Journal = newTable(bucket{name: "journal", note: true, since: 24}, func(x watchlist.Decision) string { return x.Key() })
	// ReturnedDecisions are those that edge posts have returned after a restore. A group is a key of Journal.
	ReturnedDecisions = newGrouped[string](bucket{name: "returned_decisions", since: 24}, ReturnedKey)
)

// The records of which there is one.
var (
	// Cluster is what the cluster was set up with.
	Cluster = Single[command.ClusterSetup]{bucketCluster, []byte("setup"), nil}
	// Level is the feature level that commands of the cluster may need, 1 at first.
	Level = Single[uint16]{bucketCluster, []byte("reader"), new(uint16(1))}
	// FaceSearch is the switch for face search: on, unless somebody has decided.
	FaceSearch = Single[watchlist.FaceSearch]{bucketCluster, []byte("faces"), new(watchlist.FaceSearch)}
	// Settings are the cluster's settings, and the zero value while it has none.
	Settings = Single[watchlist.Settings]{bucketCluster, []byte("settings"), new(watchlist.Settings)}
	// LastRestoration is the zero value if the cluster never went back.
	LastRestoration = Single[Restoration]{bucketCluster, []byte("restoration"), new(Restoration)}
	// Backups is the state of the cluster's own backups.
	Backups = Single[command.BackupState]{bucketCluster, []byte("backups"), new(command.BackupState)}
	// FormerLogs lists the audit logs of the nodes that were removed or lost, in the order in which they left. See Tx.AddFormerLogs.
	FormerLogs = Single[[]command.FormerLog]{bucketCluster, []byte("former_logs"), new([]command.FormerLog)}
	// Border is what this country is to its partners.
	Border = Single[watchlist.Border]{bucketBorder, []byte("border"), nil}
	// EdgeBorder is what edge posts know this cluster by.
	EdgeBorder = Single[watchlist.Border]{bucketEdge, []byte("border"), nil}
	// Home is the cluster whose list this one follows as an edge post.
	Home = Single[watchlist.Home]{bucketEdge, []byte("home"), nil}
	// DigestKey is the key of the digests in TakenOff, and nil before the first is stored.
	DigestKey = Single[[]byte]{bucketDigestKey, []byte("key"), new([]byte)}
)

// StopKey names what a hit or a hit report has left on an entry: a clearance, an arrest or a hold.
func StopKey(entry watchlist.EntryID, record watchlist.AdjudicationID) []byte {
	return []byte(string(entry) + "/" + string(record))
}
