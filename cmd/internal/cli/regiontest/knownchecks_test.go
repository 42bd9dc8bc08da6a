package regiontest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"vigie/api/client"
)

// This file compares what owners and posts read with knownmodel_test.go.

// ownersLine is a stop in a case or in the owner's list.
type ownersLine struct {
	Id, Outcome, Measure string
	Held                 bool
	HeldTwice            bool `json:"held_twice"`
	Title                client.Advice
	Warnings             []client.StopWarning
}

type ownersView struct {
	Stops, Items []ownersLine
	Tasks        []client.CaseTask
}

// listKnownFaults returns one line for each statement that goes beyond the events, and for each event that a view lacks.
func (p *knownPlayer) listKnownFaults() string {
	faults := slices.Concat(p.listOwnersFaults(), p.listCustomsFaults())
	for _, s := range p.known.stops {
		faults = append(faults, p.listDeskFaults(s)...)
	}
	return strings.Join(faults, "\n")
}

// listMarkFaults checks that a view has the marks of a stop, and no others of those kinds.
func (p *knownPlayer) listMarkFaults(view string, s knownStop, warnings []client.StopWarning, kinds ...string) (faults []string) {
	isDue := map[string]bool{
		"stolen_machine":   p.known.isStolen && s.desk == edgeDesk,
		"account_disabled": p.known.isDismissed && s.hasLeaver,
	}
	for _, kind := range kinds {
		if has := slices.ContainsFunc(warnings, func(w client.StopWarning) bool { return w.Kind == kind }); has != isDue[kind] {
			faults = append(faults, fmt.Sprintf("that %s marks stop %d with %s is %t", view, s.stoppedAt, kind, has))
		}
	}
	return faults
}

// listOwnersFaults checks the case and the stops of the present listing.
func (p *knownPlayer) listOwnersFaults() (faults []string) {
	w, entry := &p.known, p.listings[p.known.listing]
	found := send[ownersView](p.player, p.keeper, "GET", "entries/"+entry+"/case", nil)
	open := send[ownersView](p.player, p.keeper, "GET", "stops?entry_id="+entry, nil)
	for _, l := range open.Items {
		i := slices.IndexFunc(w.arrived, func(s knownStop) bool { return p.stopRecords[s.stoppedAt] == l.Id })
		isHeld := i >= 0 && findKnownOutcome(w.arrived[i], w.arrived) == "held"
		if l.Held != isHeld || (i < 0 && l.Outcome != "handed_over_before") {
			faults = append(faults, fmt.Sprintf("the owner's list has a stop as %s, and that he is held is %t", l.Outcome, l.Held))
		}
	}
	mustAsk := false
	for _, s := range w.arrived {
		id := p.stopRecords[s.stoppedAt]
		isAbroad := id[:3] != entry[:3]
		if s.listing != w.listing || (isAbroad && !s.isHit()) { // A partner need not report a traveller whom it has not confirmed.
			continue
		}
		i := slices.IndexFunc(found.Stops, func(l ownersLine) bool { return l.Id == id })
		if i < 0 {
			faults = append(faults, fmt.Sprintf("the case lacks stop %d", s.stoppedAt))
			continue
		}
		l, outcome := found.Stops[i], findKnownOutcome(s, w.arrived)
		if isTwice := isHeldTwice(s, w.arrived); l.Outcome != outcome || l.HeldTwice != isTwice {
			faults = append(faults, fmt.Sprintf("the case has stop %d as %s, held twice %t, and not as %s, %t",
				s.stoppedAt, l.Outcome, l.HeldTwice, outcome, isTwice))
		}
		kinds := []string{"stolen_machine", "account_disabled"}
		if isAbroad || (s.measure == "released" && !s.isHit()) {
			kinds = kinds[:1] // A partner learns nothing of another country's staff, and nothing rests on a lone confirmation any more.
		}
		faults = append(faults, p.listMarkFaults("the case", s, l.Warnings, kinds...)...)
		if i := slices.IndexFunc(open.Items, func(l ownersLine) bool { return l.Id == id }); i >= 0 {
			faults = append(faults, p.listMarkFaults("the owner's list", s, open.Items[i].Warnings, kinds...)...)
		}
		mustAsk = mustAsk || followsHandover(s, w.arrived)
	}
	// A man who is listed again may be linked with his earlier listing, whose handovers then count too.
	asks := slices.ContainsFunc(found.Tasks, func(t client.CaseTask) bool { return t.Kind == "ask_authority" })
	if asks != mustAsk && (mustAsk || w.listing == 0) {
		faults = append(faults, fmt.Sprintf("that the owner is to ask the authority is %t", asks))
	}
	return faults
}

// listCustomsFaults checks that the second service reads the measure of each stop in which it has seen the man.
func (p *knownPlayer) listCustomsFaults() (faults []string) {
	w := &p.known
	for _, s := range w.arrived {
		if !s.isSeenByCustoms || s.listing != w.listing {
			continue
		}
		found := send[ownersView](p.player, p.customs, "GET", "entries/"+p.discreetEntry+"/case", nil)
		i := slices.IndexFunc(found.Stops, func(l ownersLine) bool { return l.Id == p.discreetRecords[s.stoppedAt] })
		if i < 0 {
			return []string{"customs lack their sighting"}
		}
		l := found.Stops[i]
		hasMeasure := slices.ContainsFunc(l.Warnings, func(w client.StopWarning) bool { return w.Kind == "other_alert" })
		if hasMeasure != (s.measure != "") || (strings.Contains(l.Title.En, "left free") && s.measure != "released") {
			faults = append(faults, fmt.Sprintf("customs read %q and %v after the measure %q", l.Title.En, l.Warnings, s.measure))
		}
	}
	return faults
}

// listDeskFaults checks a stop's record at its own desk. A post that is cut off may lack what has happened at home.
func (p *knownPlayer) listDeskFaults(s knownStop) (faults []string) {
	w := &p.known
	record, err := try[client.Adjudication](p.player, p.desks[s.desk].supervisor, "GET", "adjudications/"+p.stopRecords[s.stoppedAt], nil)
	if err != nil {
		return []string{fmt.Sprintf("the desk lacks stop %d: %v", s.stoppedAt, err)}
	}
	text, _ := json.Marshal(record)
	hasOverlapped := slices.ContainsFunc(w.stops, func(x knownStop) bool {
		isUnheard := w.isCut && x.desk != s.desk && x.handedOverAt > w.cutAt // No handover crosses a link that is cut.
		return x.stoppedAt != s.stoppedAt && x.isHit() && x.listing == s.listing && (isUnheard || !x.precedes(s)) && !s.precedes(x)
	})
	if strings.Contains(string(text), "held as this person") && !hasOverlapped {
		faults = append(faults, fmt.Sprintf("stop %d says that another traveller is held", s.stoppedAt))
	}
	if w.isCut {
		return faults
	}
	isInQuestion := isHeldTwice(s, w.stops) || followsHandover(s, w.stops)
	if order := record.Stop.Instruction.Order; isInQuestion && s.isAtPost() && order != client.OrderCallOwner {
		faults = append(faults, fmt.Sprintf("stop %d has the order %s, although another man may be held", s.stoppedAt, order))
	}
	isBlamed := record.Conflict == client.RecordConflictAccountRevoked
	if isBlamed != s.isLeaverLate && s.measure == "" {
		faults = append(faults, fmt.Sprintf("that stop %d blames a dismissed account is %t", s.stoppedAt, isBlamed))
	}
	if isHit := record.Status == client.VerdictConfirmed; isHit != s.isHit() {
		faults = append(faults, fmt.Sprintf("that stop %d is a hit is %t", s.stoppedAt, isHit))
	}
	kinds := []string{"stolen_machine", "account_disabled"}
	if !s.isAtPost() {
		kinds = kinds[:1] // The post is not told of a dismissal again once nothing keeps its traveller.
	}
	return append(faults, p.listMarkFaults("the desk", s, record.View.Warnings, kinds...)...)
}
