package dossier

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// NoteGaps says whether the logs lack events of the hit itself. A copy that ends early may lack later looks, which the file always
// notes. It is a gap if it may also lack the search, a verdict or a measure.
func (h *Hit) NoteGaps() error {
	lines, _, err := h.lines()
	if err != nil {
		return err
	}
	met := &h.Record.Encounter
	isSearch := func(l line) bool { return l.Kind == watchlist.AuditSearch && l.Query == met.Query }
	h.LacksSearch = !slices.ContainsFunc(lines, isSearch)
	unlogged := h.listUnlogged(lines)
	for i := range h.Logs {
		l := &h.Logs[i]
		if l.Copy == nil {
			continue
		}
		for account, at := range unlogged {
			if post, _ := watchlist.SplitAccount(account); post != l.Copy.Post {
				continue
			}
			l.Until = cmp.Or(l.Until, l.Copy.Until)
			if l.Copy.Post != "" && l.Copy.LastEvent < at && l.Copy.LastEvent > 0 {
				l.Until = cmp.Or(l.Until, l.Copy.LastEvent) // The record has overtaken its events.
			}
		}
	}
	return nil
}

// listUnlogged returns the accounts that have done more on the record than the lines show, with the time of their last act.
func (h *Hit) listUnlogged(lines []line) map[string]int64 {
	acts, lastAt := map[string]int{}, map[string]int64{}
	add := func(account string, at int64) {
		acts[account]++
		lastAt[account] = max(lastAt[account], at)
	}
	if h.LacksSearch && !lifecycle.IsFoundByNode(&h.Record) {
		add(h.Record.Encounter.By, h.Record.Encounter.At)
	}
	for i, s := range h.Record.Steps {
		isByHand := i > 0 || !h.Record.OtherLead
		if s.GivenOn == "" && isByHand {
			add(s.By, s.At)
		}
	}
	for _, f := range h.Record.FollowUps {
		add(f.By, f.At)
	}
	for _, r := range h.Record.Reviews {
		add(r.Reviewer.By, r.Reviewer.At)
		if r.IsError() {
			add(r.Measure.By, r.Measure.At)
		}
	}
	for _, l := range lines {
		record, _ := audit.FindRecord(&l.AuditEvent)
		isOwn := record == h.Record.ID || l.Operation == "addFollowUp" // A measure reaches all warrants of its stop.
		if isOwn && l.Outcome == "ok" && slices.Contains([]string{"giveVerdict", "decideAdjudication", "addFollowUp"}, l.Operation) {
			acts[l.Principal]--
		}
	}
	maps.DeleteFunc(lastAt, func(account string, _ int64) bool { return acts[account] <= 0 })
	return lastAt
}

// listGaps says what the logs lack.
func (d *Disclosed) listGaps() (gaps []gap) {
	return watchlist.FlatMap(d.Logs, func(l evidence.NodeEvidence) []gap { return describeGaps(&l, d.nameNode(l.Node)) })
}

func (h *Hit) listGaps() []gap {
	gaps := h.Disclosed.listGaps()
	if h.LacksSearch {
		node := h.nameNode(h.Record.Encounter.Node)
		gaps = slices.Insert(gaps, 0, gap{Node: node, Reason: "no_search", text: "n'a pas fourni l'événement de la recherche"})
	}
	return gaps
}

func (d *Disclosed) nameNode(id watchlist.NodeID) string { return cmp.Or(d.Nodes[id], string(id)) }

// DescribeCopies says in French which logs were read from a copy, and how far these reach.
func (d *Disclosed) DescribeCopies() (notes []string) {
	for _, l := range d.Logs {
		note := "Les journaux des postes reliés sont lus dans leur copie au centre, où leurs dernières minutes peuvent manquer."
		switch {
		case l.Copy == nil, l.Copy.Until == 0 && l.Copy.Post == "":
			continue
		case l.Copy.Until > 0:
			note = "Le journal de " + d.nameNode(l.Node) + " est lu dans une copie qui s'arrête au " + formatTime(time.UnixMilli(l.Copy.Until)) +
				" : ce qui a été fait ensuite sur cette machine n'y figure pas."
		}
		notes = watchlist.AppendMissing(notes, note)
	}
	return notes
}

// ReadGaps returns a Trail with only the gaps that an archive of this node states. It verifies nothing.
func ReadGaps(archive []byte) (Trail, error) {
	files, err := unpack(archive)
	if err != nil {
		return Trail{}, err
	}
	content, ok := files[caseFile]
	if !ok {
		content = files[journalFile] // A journal has the same header.
	}
	var h Hit
	err = json.Unmarshal(content, &h)
	return Trail{Gaps: h.listGaps()}, err
}
