package audit

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

const (
	// maxEntryChoices is the most entries that are offered for a name or a case, out of at most maxEntryHits that the index finds.
	maxEntryChoices = 50
	maxEntryHits    = 2000
	// maxEntryWords is the most words that a text query takes.
	maxEntryWords = 16
	minReason     = 3
)

// SearchAudit answers who saw and did what, by the logs of all nodes.
func (h *Handler) SearchAudit(ctx context.Context, req gen.SearchAuditRequestObject) (gen.SearchAuditResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason = strings.TrimSpace(in.Reason)
	d := dossier.JournalDisclosure{From: in.Since, Until: in.Until, Account: in.Account, Post: in.Post}
	sought := strings.TrimSpace(in.Entry)
	if id := watchlist.EntryID(sought); id.Valid() {
		d.Entry = id
	}
	d, err := h.checkJournal(c, d)
	if err != nil {
		return nil, err
	}
	out := gen.SearchAudit200JSONResponse{
		Items: []client.AuditEvent{}, Entries: []client.AuditedEntry{}, Nodes: []string{}, Gaps: []client.AuditGap{},
	}
	if sought != "" && d.Entry == "" {
		if out.Entries, out.MoreEntries, err = h.offerEntries(ctx, sought, in.Names); err != nil {
			return nil, err
		}
		if len(out.Entries) != 1 {
			return out, nil
		}
		d.Entry = watchlist.EntryID(out.Entries[0].Id)
	}
	trail, err := request.RunJob(ctx, h.Scheduler, h.Node.Papers.ReadTrail, d)
	if err != nil {
		return nil, err
	}
	for _, e := range trail.Events {
		item := auditOut(e.AuditEvent)
		item.Node, item.Refreshes, item.RefreshedAt = e.Node, e.Refreshes, wire.OptionalTime(e.RefreshedAt)
		out.Items = append(out.Items, item)
	}
	h.nameActors(out.Items)
	out.People = summariseTrail(&trail)
	out.Gaps = wire.Map(trail.Gaps, gapOut)
	out.Nodes = append(out.Nodes, trail.Nodes...)
	out.NextUntil = wire.OptionalTime(trail.NextUntil)
	if in.Names {
		err = h.nameEntries(c, out.Items)
	}
	return out, err
}

// summariseTrail says who did what, the earliest first.
func summariseTrail(trail *dossier.TrailPage) (people []client.AuditActor) {
	var summary watchlist.AuditSummary
	for _, e := range slices.Backward(trail.Events) {
		summary.Add(&e.AuditEvent, e.RefreshedAt)
	}
	for _, a := range summary {
		actor := client.AuditActor{
			Principal: a.Principal, Name: cmp.Or(trail.Names[a.Principal], a.Principal),
			First: wire.TimeAt(a.First), Last: wire.TimeAt(a.Last),
		}
		for _, act := range a.Acts {
			actor.Acts = append(actor.Acts, client.AuditAct{Operation: act.Operation, Refused: act.Refused, Count: act.Count})
		}
		people = append(people, actor)
	}
	return people
}

// nameActors adds the names of the accounts, keys and nodes that the events mention.
func (h *Handler) nameActors(events []client.AuditEvent) {
	known := map[string]string{"": ""}
	findName := func(id string) string {
		if _, ok := known[id]; !ok {
			known[id] = h.Node.Papers.NameActor(id)
		}
		return known[id]
	}
	for i := range events {
		events[i].PrincipalName = findName(events[i].Principal)
		events[i].SubjectName = findName(events[i].Subject)
	}
}

// offerEntries lists the entries of a case or with a name, and reports whether there are more. The answer tells whether a person is
// listed, so the call needs a reason and is audited as a search.
func (h *Handler) offerEntries(ctx context.Context, sought string, wantsNames bool) (offered []client.AuditedEntry, more bool, _ error) {
	c := request.CallOf(ctx)
	if utf8.RuneCountInString(c.Event.Reason) < minReason {
		return nil, false, request.FailField("invalid", "/reason", "too_short", "say in a few words why this name or case is looked up")
	}
	c.Event.Kind = watchlist.AuditSearch
	v := h.Access.VisibilityOf(c)
	ids, err := h.findEntries(ctx, v, sought)
	if err != nil {
		return nil, false, err
	}
	offered = []client.AuditedEntry{}
	var persons []watchlist.EntryID // A person gets a number, since his id may be that of an entry which the caller must not see.
	for _, id := range ids {
		e, err := h.Node.Registry.Entry(id)
		switch {
		case errors.Is(err, watchlist.ErrNotFound):
			continue
		case err != nil:
			return nil, false, err
		case !v.GroupsOf(e).Has(sharing.Whole): // Finding the entry would tell what stands in a field that its service does not show.
			continue
		case len(offered) == maxEntryChoices:
			return offered, true, nil
		}
		c.Event.Entries = append(c.Event.Entries, id)
		persons = watchlist.AppendMissing(persons, e.PersonID())
		one := client.AuditedEntry{
			Id: string(id), Origin: wire.OriginOut(e.Origin), Issued: wire.TimeAt(e.Issued),
			Status: client.EntryStatus(e.EffectiveStatus(h.Now().UnixMilli())), Person: slices.Index(persons, e.PersonID()) + 1,
		}
		if wantsNames && account.Allowed(c.Caller.Principal, account.EntriesRead) {
			one.Name, one.CaseReference = access.VisibleName(v, e), e.CaseReference
		}
		offered = append(offered, one)
	}
	return offered, false, nil
}

// findByNumber returns the entries with a short number, and those on which the traveller with that ticket was stopped.
func (h *Handler) findByNumber(v access.Visibility, sought string) ([]watchlist.EntryID, error) {
	ids := request.FindByShortNumber(&h.Node.Listing, sought)
	number := request.ReadShortNumber(sought)
	if number == "" {
		return ids, nil
	}
	records, err := h.Node.Registry.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, Ticket: number[:3] + "-" + number[3:], Limit: maxEntryHits,
	})
	for i := range records {
		if !h.Access.HidesRecord(v, &records[i]) {
			ids = append(ids, records[i].EntryID())
		}
	}
	return ids, err
}

// findEntries finds entries by number, and asks the text index for a case reference and for the words of a name in any order. It
// forgives no wrong letter, because an auditor does not see the name and could not tell that the entry is somebody else's.
func (h *Handler) findEntries(ctx context.Context, v access.Visibility, sought string) ([]watchlist.EntryID, error) {
	ids, err := h.findByNumber(v, sought)
	if err != nil {
		return nil, err
	}
	sought = strings.ReplaceAll(sought, `"`, " ")
	words := slices.DeleteFunc(strings.Fields(sought), func(word string) bool {
		return !strings.ContainsFunc(word, unicode.IsLetter) && !strings.ContainsFunc(word, unicode.IsDigit)
	})
	unreadable := request.FailField("invalid", "/entry", "malformed", "give an entry's id, a ticket, a case or up to 16 words of a name")
	if len(words) == 0 || len(words) > maxEntryWords {
		return nil, unreadable
	}
	if err := h.AwaitTexts(ctx); err != nil {
		return nil, err
	}
	for _, text := range []string{`case:"` + sought + `"`, `name:"` + strings.Join(words, `" name:"`) + `"`} {
		found, err := h.Node.Texts.Search(ctx, watchlist.TextQuery{Text: text, K: maxEntryHits})
		if errors.As(err, new(watchlist.FieldError)) {
			return nil, unreadable
		} else if err != nil {
			return nil, err
		}
		for _, m := range found.Matches {
			ids = append(ids, m.Entry)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
}
