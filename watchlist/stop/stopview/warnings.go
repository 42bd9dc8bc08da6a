package stopview

import (
	"cmp"
	"slices"
	"strings"

	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Warning is something that whoever deals with a stop must know. It brings its own words, so a surface needs no code for a kind.
type Warning struct {
	Kind string           `json:"kind"`
	Text watchlist.Advice `json:"text"`
}

// rule finds the warnings of one kind on a lead. leads are all those of the stop.
type rule struct {
	kind string
	find func(l *Lead, leads []Lead) []watchlist.Advice
}

// rules are in the order in which the warnings are shown. The marks follow them.
var rules = []rule{
	{"specimen", warnOfSpecimen},
	makeSafetyRule(watchlist.WarningArmed),
	makeSafetyRule(watchlist.WarningViolent),
	makeSafetyRule(watchlist.WarningEscapeRisk),
	{"minor", warnOfMinor},
	{"stolen_document", warnOfStolenDocument},
	{"reported_document", warnOfReportedDocument},
	{"caveat", warnOfCaveats},
	{"already_arrested", warnOfArrest},
	{"cleared_document", warnOfClearedDocument},
	{"action_changed", warnOfChangedAction},
	{"awaits_review", warnOfUnreviewed},
	{"own_national", warnOfNational},
	{"overdue", warnOfDelay},
	{"history_gap", warnOfGap},
}

func listWarnings(leads []Lead) []Warning { return applyRules(slices.Concat(rules, markRules), leads) }

func applyRules(rules []rule, leads []Lead) (warnings []Warning) {
	for _, r := range rules {
		for i := range leads {
			for _, text := range r.find(&leads[i], leads) {
				if w := (Warning{r.kind, text}); !slices.Contains(warnings, w) {
					warnings = append(warnings, w)
				}
			}
		}
	}
	return warnings
}

func say(key string, values ...any) []watchlist.Advice {
	return []watchlist.Advice{texts.Get(key, values...)}
}

// mayBeListed reports whether what a lead's entry says may be true of the traveller.
func (l *Lead) mayBeListed() bool {
	a := &l.Record
	isRuledOut := a.Status == watchlist.VerdictNotSamePerson || lifecycle.StateOf(a) == lifecycle.Dismissed
	return l.Entry != nil && !isRuledOut && a.EndKind != watchlist.EndMistaken && a.EndKind != watchlist.EndLifted
}

func (l *Lead) isReal() bool {
	return !l.Record.Specimen && (l.Entry == nil || !l.Entry.Specimen) && (l.Report == nil || !l.Report.Specimen)
}

// warnOfSpecimen never calls a whole stop an exercise while one of its leads is real.
func warnOfSpecimen(l *Lead, leads []Lead) []watchlist.Advice {
	switch {
	case l.isReal():
		return nil
	case slices.ContainsFunc(leads, func(other Lead) bool { return other.isReal() }):
		return say("warning.specimen_and_real")
	}
	return say("warning.specimen")
}

func makeSafetyRule(danger watchlist.SafetyWarning) rule {
	return rule{string(danger), func(l *Lead, _ []Lead) []watchlist.Advice {
		if !l.mayBeListed() || !slices.Contains(l.Entry.Warnings, danger) {
			return nil
		}
		return []watchlist.Advice{texts.Find("card.warning", danger)}
	}}
}

func warnOfMinor(l *Lead, _ []Lead) []watchlist.Advice {
	if !l.IsMinor {
		return nil
	}
	if l.MayBeAdult {
		return say("warning.age_uncertain")
	}
	return say("warning.minor")
}

// warnOfStolenDocument is about a document of the entry. A record does not say which of them the traveller showed.
func warnOfStolenDocument(l *Lead, _ []Lead) []watchlist.Advice {
	if l.Entry == nil || !slices.Contains(l.Record.Encounter.Kinds(), watchlist.EvidenceDocument) {
		return nil
	}
	var numbers []string
	for _, d := range l.Entry.Documents {
		if d.Status == watchlist.DocumentLost || d.Status == watchlist.DocumentStolen {
			numbers = append(numbers, "…"+shortenNumber(d.Number))
		}
	}
	if len(numbers) == 0 {
		return nil
	}
	which := ""
	if len(numbers) < len(l.Entry.Documents) {
		which = " (" + strings.Join(numbers, ", ") + ")"
	}
	return say("warning.stolen_document", which)
}

// shortenNumber returns enough of a document's number to tell it from the entry's others.
func shortenNumber(number string) string {
	characters := []rune(number)
	return string(characters[max(0, len(characters)-4):])
}

// warnOfReportedDocument calls a document stolen only once somebody has confirmed that it is the reported one.
func warnOfReportedDocument(l *Lead, _ []Lead) []watchlist.Advice {
	if l.Report == nil || lifecycle.StateOf(&l.Record) == lifecycle.Dismissed {
		return nil
	}
	pattern := texts.Get("warning.document_unverified")
	if l.Record.Status == watchlist.VerdictConfirmed {
		pattern = texts.Get("warning.document_confirmed")
	}
	return []watchlist.Advice{pattern.Fill(texts.Find("report_status", l.Report.Status))}
}

func warnOfCaveats(l *Lead, _ []Lead) (caveats []watchlist.Advice) {
	if l.Entry == nil {
		return nil
	}
	return watchlist.Map(l.Entry.Caveats, texts.Same)
}

// warnOfArrest tells of the last arrest in another stop. Once the traveller is free, a later one says nothing of this stop.
func warnOfArrest(l *Lead, leads []Lead) []watchlist.Advice {
	a := &l.Record
	var last *watchlist.Arrest
	for _, x := range l.Arrests {
		isOwn := x.Record == a.ID || slices.Contains(a.Siblings, x.Record)
		isLater := lifecycle.IsFinished(a) && x.At > a.ChangedAt
		// The arrest of another traveller who is held at the same time must not read as this one's. The evidence tells of it.
		isOthers := len(a.OthersHeld) > 0 && x.At > a.ReferredAt()-watchlist.WatchHit
		if !isOwn && !isLater && !isOthers && (last == nil || x.At > last.At) {
			last = &x
		}
	}
	if last == nil || !l.mayBeListed() {
		return nil
	}
	// An arrest on two warrants gives one warning, also if only one of them is still in force.
	isInForce := slices.ContainsFunc(leads, func(other Lead) bool {
		return other.Record.Ended == "" && slices.ContainsFunc(other.Arrests, func(x watchlist.Arrest) bool { return x.At == last.At })
	})
	return []watchlist.Advice{lifecycle.AdviseOnArrest(*last, isInForce)}
}

func warnOfClearedDocument(l *Lead, _ []Lead) []watchlist.Advice {
	if c := l.Record.Encounter.Cleared; c != nil && l.Entry != nil {
		return []watchlist.Advice{lifecycle.DescribeDoubtedClearance(c)}
	}
	return nil
}

// warnOfChangedAction follows up a paper's action, which is the one on which the post has acted.
func warnOfChangedAction(l *Lead, _ []Lead) []watchlist.Advice {
	action, at := lifecycle.FindActionSince(&l.Record)
	if !l.IsOnPaper || l.Entry == nil || action == "" {
		return nil
	}
	// The group lacks the discreet check, which no paper names.
	words := []watchlist.Advice{cmp.Or(texts.Find("paper_action", action), texts.Get("warning.no_coercion"))}
	if at != 0 {
		words = append(words, texts.Get("warning.since", lifecycle.FormatMoment(at)))
	}
	return say("warning.action_changed", texts.List(words...))
}

func warnOfUnreviewed(l *Lead, _ []Lead) []watchlist.Advice {
	if !l.Record.NeedsReview() {
		return nil
	}
	return say("warning.awaits_review")
}

// warnOfNational points out that a partner wants one of this country's own, by its entry or by the traveller's papers.
func warnOfNational(l *Lead, _ []Lead) []watchlist.Advice {
	own := l.Record.ID.Origin()
	if !l.mayBeListed() || !lifecycle.IsForeign(&l.Record) || (l.shownNationality != own && !slices.Contains(l.Entry.Nationalities, own)) {
		return nil
	}
	return say("warning.own_national")
}

func warnOfDelay(l *Lead, _ []Lead) []watchlist.Advice {
	if !l.IsOverdue {
		return nil
	}
	return say("warning.overdue")
}

// warnOfGap says on paper what the instruction's notice says on a screen.
func warnOfGap(l *Lead, _ []Lead) []watchlist.Advice {
	if !l.IsOnPaper || l.Record.Gap.Until == 0 {
		return nil
	}
	return []watchlist.Advice{lifecycle.DescribeGap(l.Record.Gap)}
}

// ListWarningsWith returns the view's warnings, with those that follow from an attachment, which may be nil.
func (v View) ListWarningsWith(a *watchlist.Attachment) []Warning {
	if a == nil {
		return v.Warnings
	}
	leads := slices.Clone(v.compared[:len(v.Records)])
	for i := range leads {
		leads[i].shownNationality = a.Current().Nationality
	}
	return listWarnings(leads)
}
