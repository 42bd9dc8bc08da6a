package dossier

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
)

// maxHandoverLines is how many confirmations, and how many measures, fit on the handover page.
const maxHandoverLines = 3

// maxTitleName is how many characters of a name head a paper. The comparison has more of it.
const maxTitleName = 40

// Handover is the content of the one page that goes with a person who is handed over.
type Handover struct {
	// Language is "fr", "en" or "pt".
	Language          string
	Origin            watchlist.Origin
	MadeAt            time.Time
	MadeBy, Recipient string
	Record            watchlist.Adjudication
	Stop              Stop
	// Entry is the entry as it was compared, or nil.
	Entry *watchlist.Entry
	Overview
	// Changed tells that the entry has changed since it was compared.
	Changed bool
	// Stale tells that the owner may have changed the entry since KnownAt, which is zero if the list's age is unknown.
	Stale   bool
	KnownAt time.Time
	// Clock is the doubt about the clock of the node that makes the page, or zero.
	Clock watchlist.ClockDoubt
	// FontSize is set by Page, in points.
	FontSize int
}

// markup matches all of a page that is not its text.
var markup = regexp.MustCompile(`(?s)<head>.*</head>|<[^>]*>`)

// Page renders the handover as HTML. name maps an account id to the account's name. The page may run no script, so it is fitted to
// one sheet by the length of its text. The steps suit DejaVu Sans, a wide font.
func (h *Handover) Page(name func(string) string) ([]byte, error) {
	draft, err := render("handover.tmpl", h, name)
	if err != nil {
		return nil, err
	}
	switch length := utf8.RuneCount(markup.ReplaceAll(draft, nil)); {
	case length < 1900:
		h.FontSize = 9
	case length < 2700:
		h.FontSize = 8
	default:
		h.FontSize = 7
	}
	return render("handover.tmpl", h, name)
}

// Word returns a label or a code in the page's language.
func (h *Handover) Word(code any) string {
	return cmp.Or(h.Say(texts.Find("paper", code)), h.Say(texts.Label(code)), fmt.Sprint(code))
}

// Say returns a text in the page's language.
func (h *Handover) Say(a watchlist.Advice) string { return a.In(h.Language) }

// Instruction returns what the post is told, or "" while the alert is in force and supports what was done.
func (h *Handover) Instruction() string {
	next := lifecycle.Instruct(&h.Record, lifecycle.Alert{})
	if next.Ended == "" && next.Order != lifecycle.OrderCallOwner {
		return ""
	}
	return h.Say(next.Advice)
}

// LaterChanges says what has changed since the arrest.
func (h *Handover) LaterChanges() (sentences []string) {
	return watchlist.Map(listLaterChanges(&h.Record), func(code string) string { return h.Word(code) })
}

// IsGroundless reports whether the page may only tell what happened, because the record is no ground to hold anybody.
func (h *Handover) IsGroundless() bool {
	a := &h.Record
	isVoid := a.EndKind == watchlist.EndLifted || a.EndKind == watchlist.EndMistaken
	return isVoid || a.Status != watchlist.VerdictConfirmed || (isReleased(a) && !a.HasEscaped()) || lifecycle.IsFreed(a)
}

// IsMistaken reports whether the owner has said that the entry was a mistake.
func (h *Handover) IsMistaken() bool { return Warrant{Record: h.Record}.IsMistaken() }

// ListedHeading returns the words under which the listed person stands.
func (h *Handover) ListedHeading() string {
	if h.IsMistaken() {
		return h.Word("listed_in_error")
	}
	return h.Word("entry")
}

// DescribeRights says when an account that acted at a time has lost its right to, or returns "" if it has not.
func (h *Handover) DescribeRights(account string, at int64) string {
	m := lifecycle.FindAuthorsMark(&h.Record, account)
	if m.At == 0 {
		return ""
	}
	key := "paper.right_lost_before"
	if at < m.At {
		key = "paper.right_lost_since"
	}
	return h.Say(texts.Get(key, texts.Find("lost_right", m.Kind), formatTime(time.UnixMilli(m.At))))
}

// FindCheck returns when and by whom the traveller was stopped, or nil if that is no longer known.
func (h *Handover) FindCheck() *Check {
	if h.IsFoundByNode() {
		return h.Check
	}
	return &Check{At: h.Record.Encounter.At, By: h.Record.Encounter.By}
}

// IsFoundByNode reports whether the lead comes from a node's own search of somebody who was stopped already.
func (h *Handover) IsFoundByNode() bool { return lifecycle.IsFoundByNode(&h.Record) }

// IsExecuted reports whether the alert has ended by this arrest.
func (h *Handover) IsExecuted() bool {
	next := lifecycle.Instruct(&h.Record, lifecycle.Alert{})
	return next.IsExecuted()
}

// IsRevisionCertain reports whether Entry is known to be the revision that was compared. Before feature level 10 a verdict named none,
// and the revision that a cut-off post confirmed may be gone.
func (h *Handover) IsRevisionCertain() bool {
	var confirmed uint64
	for _, step := range h.Confirmations() {
		confirmed = max(confirmed, step.Revision)
	}
	if confirmed == 0 {
		return h.Entry.Revision == h.Record.Encounter.Revision
	}
	return confirmed <= h.Entry.Revision
}

// ListAge returns how old the list is in hours and minutes, or "" if that is not known.
func (h *Handover) ListAge() string {
	if h.KnownAt.IsZero() {
		return ""
	}
	minutes := int(h.MadeAt.Sub(h.KnownAt).Minutes())
	return fmt.Sprintf("%d h %02d min", minutes/60, minutes%60)
}

// ClockNotice says between which times the page was made, for a node whose clock is in doubt.
func (h *Handover) ClockNotice() string {
	return h.Say(h.Clock.Notice())
}

// ExpiryCheck returns the advice for an entry that may have expired, or "".
func (h *Handover) ExpiryCheck() string {
	if h.Entry == nil || h.Record.Ended != "" || !h.Clock.MayHaveEnded(h.Entry.ExpiresAt) {
		return ""
	}
	return h.Say(watchlist.MayHaveExpiredAdvice())
}

// Confirmations returns the last verdicts that made the hit, even if it no longer stands.
func (h *Handover) Confirmations() []watchlist.VerdictStep {
	if h.Record.Status == watchlist.VerdictConfirmed {
		return lastLines(h.Record.Confirmations())
	}
	isOther := func(s watchlist.VerdictStep) bool { return s.Verdict != watchlist.VerdictConfirmed || s.Late }
	return lastLines(slices.DeleteFunc(slices.Clone(h.Record.Steps), isOther))
}

// Explain says against which evidence a confirmation was given, and why. It returns "" if neither face nor birth differs.
func (h *Handover) Explain(v watchlist.VerdictStep) string {
	for _, e := range h.Evidence {
		if objection := h.Say(e.Objection); objection != "" && slices.Contains(e.Entries, h.Record.EntryID()) {
			return objection + h.Word(":") + " " + cmp.Or(shorten(watchlist.MaxNote, v.Note), h.Word("no_reason"))
		}
	}
	return ""
}

// IsInCare reports whether the page goes with a child who was not arrested.
func (h *Handover) IsInCare() bool { return lifecycle.IsInCare(&h.Record) }

// Title returns the page's title.
func (h *Handover) Title() string {
	if h.IsInCare() {
		return h.Word("title_care")
	}
	return h.Word("title")
}

// TravellerName returns the name that the traveller gave, or "" if the paper does not have it.
func (h *Handover) TravellerName() string {
	for _, row := range h.Stop.Comparison {
		if row.Field == "name" && len(row.Traveller) > 0 {
			return shorten(maxTitleName, row.Traveller[0])
		}
	}
	return ""
}

// Measures returns the arrest, from which the time in custody runs, and the last measures.
func (h *Handover) Measures() stopview.Custody {
	last := lastLines(h.Custody)
	if arrest := h.Custody.FindArrest(); arrest != nil && !slices.Contains(last, *arrest) {
		return append(stopview.Custody{*arrest}, last...)
	}
	return last
}

// measureLine is a measure with the paper that words it.
type measureLine struct {
	stopview.Measure
	Paper *Handover
}

// Line prepares a measure for the template that both papers share.
func (h *Handover) Line(m stopview.Measure) any { return measureLine{m, h} }

// HasMore reports whether a confirmation or a measure did not fit.
func (h *Handover) HasMore() bool {
	return len(h.Record.Confirmations()) > maxHandoverLines || len(h.Custody) > len(h.Measures())
}

func lastLines[T any](all []T) []T { return all[max(0, len(all)-maxHandoverLines):] }

// shorten puts a text on one line of at most limit characters, and marks the cut.
func shorten(limit int, text string) string {
	runes := []rune(strings.Join(strings.Fields(text), " "))
	if len(runes) > limit {
		return string(runes[:limit]) + " […]"
	}
	return string(runes)
}

var yearFirst = regexp.MustCompile(`\d{4}(-\d\d){1,2}`)

// joinValues returns the values of a compared field as one text, with dates day first as elsewhere on the pages.
func joinValues(field string, values []string) string {
	text := strings.Join(values, " ; ")
	if field != "birth" {
		return text
	}
	return yearFirst.ReplaceAllStringFunc(text, func(date string) string {
		parts := strings.Split(date, "-")
		slices.Reverse(parts)
		return strings.Join(parts, "/")
	})
}
