package regionalbench

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"path/filepath"
	"slices"
	"time"

	"github.com/google/uuid"
	bolt "go.etcd.io/bbolt"
	"golang.org/x/sync/errgroup"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// One referral in five ends in a clearance, and one in fifty in a handover.
	clearedEvery, arrestedEvery = 5, 50
	// appenders is how many events share a sync of the audit log.
	appenders = 1024
)

func (h *history) findPaths(voter int) datadir.Layout {
	return datadir.Layout(filepath.Join(h.home.Dir(voter), "data"))
}

func (h *history) loadIdentity(voter int) (watchlist.NodeID, *seal.Key) {
	paths := h.findPaths(voter)
	nodeFile, clusterFile := cluster.KeyFiles(string(paths), "", "")
	nodeKey, errNode := seal.Load(nodeFile)
	clusterKey, errCluster := seal.Load(clusterFile)
	must(h.b, errors.Join(errNode, errCluster))
	identity, err := offline.ReadIdentity(string(paths), nodeKey, clusterKey)
	must(h.b, err)
	return identity.Node, nodeKey
}

func (h *history) pickEntry(n int) watchlist.EntryID {
	return watchlist.EntryID(h.listed[n%len(h.listed)].ID)
}

// fillAudit adds searches to a stopped voter's log, modelled on its first real one. One in a hundred shows an entry. They follow the hits,
// and so are all of today.
func (h *history) fillAudit(total int) {
	node, key := h.loadIdentity(searchingVoter)
	log, err := audit.Open(h.findPaths(searchingVoter).Audit(),
		audit.Options{Sealer: key, Node: node, Logger: slog.New(slog.DiscardHandler)})
	must(h.b, err)
	model := h.findSearch(log)
	var group errgroup.Group
	for appender := range appenders {
		group.Go(func() (err error) {
			for n := h.events + appender; n < total && err == nil; n += appenders {
				e, gate := model, n/100%*postCount
				e.Principal, e.Role, e.Post = fmt.Sprintf("%016x", gate), watchlist.RoleOfficer, namePost(gate)
				e.Query, e.Entries, e.LeadOutcome = watchlist.QueryID(uuid.NewString()), nil, watchlist.OutcomeNone
				if n%100 == 0 {
					e.Entries, e.LeadOutcome = []watchlist.EntryID{h.pickEntry(n / 100)}, watchlist.OutcomeRefer
				}
				_, err = log.Append(h.b.Context(), e)
			}
			return err
		})
	}
	must(h.b, errors.Join(group.Wait(), log.Close()))
}

func (h *history) findSearch(log *audit.Log) watchlist.AuditEvent {
	for from := uint64(1); ; {
		events, err := log.Read(from, audit.MaxRead)
		must(h.b, err)
		if at := slices.IndexFunc(events, func(e watchlist.AuditEvent) bool { return e.Operation == "match" }); at >= 0 {
			return events[at]
		}
		from = events[len(events)-1].Seq + 1
	}
}

// fillRegistry adds decided referrals to a stopped voter's registry. Every voter gets the same ones, and so keeps the common state hash.
func (h *history) fillRegistry(voter, total int) {
	_, key := h.loadIdentity(voter)
	searchedAt, _ := h.loadIdentity(searchingVoter)
	path := h.findPaths(voter).Registry()
	before := h.measurePages(path)
	store, err := registry.Open(path, key)
	must(h.b, err)
	index, term, _ := store.Position()
	must(h.b, store.Update(index+1, term, func(tx *registry.Tx) (err error) {
		for n := total - 1; n >= h.records && err == nil; n-- {
			err = h.putReferral(tx, n, searchedAt)
		}
		return err
	}))
	// The raft log has no entry for that change, so the state is written anew at the position that it had.
	view, err := store.View()
	must(h.b, err)
	must(h.b, store.Replace(func(add func(registry.Record) error) (registry.State, error) {
		for record, err := range view.Records() {
			must(h.b, errors.Join(err, add(record)))
		}
		state := view.State()
		state.Index = index
		return state, nil
	}))
	must(h.b, errors.Join(view.Close(), store.Close()))
	if voter == searchingVoter && h.records > 0 {
		h.b.Logf("the registry grew by %d bytes a referral", (h.measurePages(path)-before)/(total-h.records))
	}
}

// measurePages returns the bytes of a registry's pages in use. The file itself grows in large steps.
func (h *history) measurePages(path string) (size int) {
	db, err := bolt.Open(path, 0o600, &bolt.Options{ReadOnly: true})
	must(h.b, err)
	err = db.View(func(tx *bolt.Tx) error {
		return tx.ForEach(func(_ []byte, bucket *bolt.Bucket) error {
			stats := bucket.Stats()
			size += stats.LeafAlloc + stats.BranchAlloc
			return nil
		})
	})
	must(h.b, errors.Join(err, db.Close()))
	return size
}

// makeReferral returns a dismissed referral. The higher n, the older it is: the whole history covers 300 days, and ends two days ago.
// 10,000 of today cover eight hours.
func (h *history) makeReferral(n int, node watchlist.NodeID) watchlist.Adjudication {
	days := 2 + float64(n)/(100**historyScale)
	if h.isOfToday {
		days = float64(n) / 30_000
	}
	at := h.began.Add(-time.Duration(days * float64(24*time.Hour))).UnixMilli()
	id, post := uuid.NewSHA1(uuid.Nil, fmt.Append(nil, n)).String(), namePost(n%*postCount)
	e := watchlist.Encounter{
		Query: watchlist.QueryID(id), Entry: h.pickEntry(n), Revision: 1, Band: watchlist.BandStrong,
		CarriedBy: []watchlist.EvidenceKind{watchlist.EvidenceName}, At: at, Node: node, Post: post, By: h.account,
	}
	referral := watchlist.VerdictStep{ID: id, Verdict: watchlist.VerdictPossible, By: e.By, Role: watchlist.RoleOfficer, Post: post, At: at}
	decision := referral
	decision.Verdict, decision.Role = watchlist.VerdictNotSamePerson, watchlist.RoleSupervisor
	decision.Grounds = []watchlist.Ground{watchlist.GroundInterview}
	return watchlist.Adjudication{
		ID: watchlist.NewAdjudicationID(e.Entry.Origin(), e.Query, e.Entry), Encounter: e, Action: watchlist.ActionArrest,
		Status: decision.Verdict, Steps: []watchlist.VerdictStep{referral, decision},
		Stop:     watchlist.StopFacts{ID: e.Query, Searched: true},
		OpenedAt: at, ChangedAt: at, DecidedAt: at, Index: 1, Place: math.MaxInt32 - uint32(n),
	}
}

// putReferral stores a referral with its clearance or arrest, and queues its deletion once for each verdict.
func (h *history) putReferral(tx *registry.Tx, n int, node watchlist.NodeID) (err error) {
	a := h.makeReferral(n, node)
	switch {
	case n%clearedEvery == 0:
		salt := bytes.Repeat([]byte{1}, watchlist.ClearanceSalt)
		err = registry.Clearances.Put(tx, watchlist.Clearance{
			Adjudication: a.ID, Entry: a.EntryID(), Salt: salt,
			Marks:  [][]byte{watchlist.MarkDocument(salt, a.EntryID(), fmt.Sprint("B", n))},
			Reason: "stopped for the name alone", By: h.account, At: a.ChangedAt, Until: a.ChangedAt + watchlist.MaxClearance,
		})
	case n%arrestedEvery == 1:
		err = h.putHandover(tx, &a)
	}
	for step := range a.Steps {
		due := registry.Due{At: a.KeepUntil() + int64(step), Index: a.Index, Bucket: registry.DueAdjudication, Key: []byte(a.ID)}
		err = errors.Join(err, tx.Enqueue(due))
	}
	return errors.Join(err, tx.PutAdjudication(a))
}

// putHandover turns a referral into a hit whose person was handed over. It stores the arrest, and an entry that has ended with it.
func (h *history) putHandover(tx *registry.Tx, a *watchlist.Adjudication) error {
	entry, err := tx.Entry(watchlist.EntryID(h.ended))
	if err != nil {
		return err
	}
	entry.ID = watchlist.EntryID(a.ID)
	a.Encounter.Entry, a.Status, a.Steps[1].Verdict = entry.ID, watchlist.VerdictConfirmed, watchlist.VerdictConfirmed
	a.FollowUps = []watchlist.FollowUp{{Measure: watchlist.MeasureHandedOver, By: h.account, At: a.ChangedAt}}
	a.Stop.Measure, a.ActionNow = watchlist.MeasureHandedOver, entry.Action
	a.Ended, a.EndKind, a.EndedAt = watchlist.EndingWithdrawn, watchlist.EndExecuted, a.ChangedAt
	arrest, _ := lifecycle.FindArrest(a)
	return errors.Join(tx.PutEntry(entry), registry.Arrests.Put(tx, arrest))
}
