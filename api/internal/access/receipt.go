package access

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"slices"
	"time"

	"vigie/node/stop"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// Receipts issues and checks the receipts of leads.
type Receipts struct {
	*request.Env
}

// receipt lets the reader of a lead give verdicts on its candidates, at any node and after any restart, although leads are not
// stored. Only members of the cluster can make a receipt, and it holds nothing of the probe.
type receipt struct {
	_     struct{} `cbor:",toarray"`
	Query watchlist.QueryID
	At    int64
	Node  watchlist.NodeID
	Post  string
	By    string
	Shown []receiptItem
}

// receiptItem is one candidate. An item without a band names another entry of the first item's person: a merged or a linked one.
type receiptItem struct {
	_         struct{} `cbor:",toarray"`
	Entry     watchlist.EntryID
	Revision  uint64
	Band      watchlist.Band
	CarriedBy []watchlist.EvidenceKind
	// results, cleared and rule travel beside the array; see receiptWithResults.
	results watchlist.ComparisonResults
	cleared *watchlist.EarlierClearance
	rule    watchlist.ReferralRule
}

// One of these marks follows the kinds of an item that the second line has found. A receipt is an array, and takes no further field.
const (
	restrictedMark watchlist.EvidenceKind = "restricted"
	forDeskMark    watchlist.EvidenceKind = "for_desk"
)

// makeEncounter returns what is recorded of a candidate.
func (r *receipt) makeEncounter(c receiptItem) watchlist.Encounter {
	isRestricted, isForDesk := slices.Contains(c.CarriedBy, restrictedMark), slices.Contains(c.CarriedBy, forDeskMark)
	if isRestricted || isForDesk {
		c.CarriedBy = c.CarriedBy[:len(c.CarriedBy)-1]
	}
	return watchlist.Encounter{
		Query: r.Query, Entry: c.Entry, Revision: c.Revision, Band: c.Band, CarriedBy: c.CarriedBy, Results: c.results,
		Cleared: c.cleared, Rule: c.rule,
		At: r.At, Node: r.Node, Post: r.Post, By: r.By, Restricted: isRestricted, ForDesk: isForDesk,
	}
}

// newReceipt returns the receipt of a lead, still without items.
func (rc *Receipts) newReceipt(c *request.Call, l *watchlist.Lead) *receipt {
	return &receipt{Query: l.Query, At: rc.Now().UnixMilli(), Node: l.Stamp.Node, Post: rc.PostOf(c), By: c.Caller.ID}
}

// Issue seals the receipt of a lead's candidates and reported documents. It returns "" if the lead has neither.
func (rc *Receipts) Issue(c *request.Call, l *watchlist.Lead) (string, error) {
	r := rc.newReceipt(c, l)
	r.Shown = wire.Map(l.Candidates, makeCandidateItem)
	for i, x := range l.Candidates {
		r.Shown[i].rule = x.Rule
		if x.IsClearanceInDoubt {
			r.Shown[i].cleared = &watchlist.EarlierClearance{At: x.Cleared.At, Grounds: x.Cleared.Grounds}
		}
	}
	for _, f := range l.Documents {
		if f.Kind != watchlist.ReportNear { // A near number only asks to be read again.
			r.Shown = append(r.Shown, makeItem(stop.MakeDocumentEncounter(watchlist.Encounter{}, f)))
		}
	}
	if len(r.Shown) == 0 {
		return "", nil
	}
	rc.markAudience(c, r, l)
	return rc.sealReceipt(r)
}

// markAudience says of all that the second line has found whether officers may be shown it: no minor, and nothing of an investigation.
func (rc *Receipts) markAudience(c *request.Call, r *receipt, l *watchlist.Lead) {
	if !c.Caller.Role.SecondLine() {
		return
	}
	for i := range r.Shown {
		isMinor := i < len(l.Candidates) && l.Candidates[i].Entry.Minor(r.At) && !l.Candidates[i].HasAdultPapers
		mark := forDeskMark
		if isMinor || c.Event.Purpose == watchlist.PurposeInvestigation {
			mark = restrictedMark
		}
		r.Shown[i].CarriedBy = append(r.Shown[i].CarriedBy, mark)
	}
}

// Reissue seals a new receipt for the caller's own referral, so that the caller can compare and confirm long after the search.
// revision is the one that the caller is shown now, and view has the photos that it may look at, or is nil.
func (rc *Receipts) Reissue(c *request.Call, r *watchlist.Referral, revision uint64, view *client.StopView) (string, error) {
	d := &r.Details
	again := rc.newReceipt(c, &watchlist.Lead{Query: d.Query, Stamp: watchlist.ListStamp{Node: d.Node}})
	again.Shown = []receiptItem{{Entry: cmp.Or(r.State.MergedFrom, r.Entry), Revision: revision, Band: d.Band}}
	if r.State.MergedFrom != "" {
		again.Shown = append(again.Shown, receiptItem{Entry: r.Entry})
	}
	for _, photo := range cmp.Or(view, new(client.StopView)).Photos {
		entry := watchlist.EntryID(photo.EntryId)
		if !slices.ContainsFunc(again.Shown, func(item receiptItem) bool { return item.Entry == entry }) {
			again.Shown = append(again.Shown, receiptItem{Entry: entry})
		}
	}
	return rc.sealReceipt(again)
}

// Open checks a receipt and returns what it says of one entry. The error points at the faulty field.
func (rc *Receipts) Open(text string, entry watchlist.EntryID) (watchlist.Encounter, error) {
	r, err := rc.readReceipt(text)
	if err != nil {
		return watchlist.Encounter{}, err
	}
	for _, c := range r.Shown {
		if c.Entry == entry && c.Band == "" {
			return r.makeEncounter(r.Shown[0]), nil
		}
		if c.Entry == entry {
			return r.makeEncounter(c), nil
		}
	}
	return watchlist.Encounter{}, request.FailField("invalid", "/entry_id", "not_in_lead", "no candidate or reported document of that lead")
}

// ListLeads returns all that a receipt's search asked to refer. It leaves out the namesakes that were shown only to be asked about.
func (rc *Receipts) ListLeads(text string) (leads []watchlist.Encounter, err error) {
	r, err := rc.readReceipt(text)
	for _, c := range r.Shown {
		if e := r.makeEncounter(c); e.IsUnsettled() || c.Band == watchlist.BandPossible || c.Band == watchlist.BandStrong {
			leads = append(leads, e)
		}
	}
	return leads, err
}

// Sign returns the MACs of b under all keys that count. The first is under the newest key.
func (rc *Receipts) Sign(b []byte) (out [][]byte, err error) {
	keys, err := rc.Node.DeriveReceiptKeys()
	for _, key := range keys {
		m := hmac.New(sha256.New, key)
		m.Write(b)
		out = append(out, m.Sum(nil))
	}
	return out, err
}

// Withhold moves the candidates that the caller must not learn of from a lead into the audit event, from which the second line is
// notified.
func (rc *Receipts) Withhold(c *request.Call, l *watchlist.Lead) {
	r := rc.newReceipt(c, l)
	for _, x := range l.Withheld {
		e := r.makeEncounter(makeCandidateItem(x))
		e.Discreet, e.Rule = true, x.Rule
		c.Event.Findings = append(c.Event.Findings, watchlist.Finding{Encounter: e})
	}
	l.Withheld, l.Stages, c.PadLatency = nil, nil, true
}

// CompareWindow is how long after a search its officer may look at the candidates' photos.
const CompareWindow = 15 * time.Minute

// ShowedEntry reports whether a receipt proves that a lead showed the entry to the caller, a person, a short while ago.
func (rc *Receipts) ShowedEntry(c *request.Call, receipt string, entry watchlist.EntryID) bool {
	e, err := rc.Open(receipt, entry)
	if err != nil || e.IsUnsettled() {
		return false
	}
	return !c.Caller.Machine && e.By == c.Caller.ID && rc.Now().UnixMilli()-e.At <= CompareWindow.Milliseconds()
}

func makeCandidateItem(c watchlist.Candidate) receiptItem {
	return makeItem(stop.MakeEncounter(watchlist.Encounter{}, c))
}

func makeItem(e watchlist.Encounter) receiptItem {
	return receiptItem{Entry: e.Entry, Revision: e.Revision, Band: e.Band, CarriedBy: e.CarriedBy, results: e.Results}
}
