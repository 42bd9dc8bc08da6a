package dossier

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"maps"
	"slices"
	"strings"
	"time"

	"vigie/node/audit/evidence"
	"vigie/watchlist"
	"vigie/watchlist/plaintext"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
)

//go:embed *.tmpl
var pages embed.FS

// line is an audit event as the page shows it.
type line struct {
	watchlist.AuditEvent
	At   time.Time
	Node string
	Who  string
	// Refreshes counts the later reads that only repeated this one. RefreshedAt is the time of the last, in Unix milliseconds.
	Refreshes   int
	RefreshedAt int64
}

// gap is something that a node's log lacks. Reason and Since are those of the API's AuditGap.
type gap struct {
	Node, Reason string
	Since        int64
	text         string
}

// String says in French what is missing.
func (g gap) String() string { return "le journal de " + g.Node + " " + g.text }

// hitView is the data of a hit's page.
type hitView struct {
	*Hit
	Lines  []line
	Search *line
	Photos []template.URL
	Gaps   []gap // Gaps says what is missing from the logs.
}

// ComparedFaces reports whether the search had a face.
func (v hitView) ComparedFaces() bool {
	return v.Search != nil && slices.Contains(v.Search.Evidence, watchlist.EvidenceFace)
}

// People sums the lines up by person.
func (v hitView) People() (summary watchlist.AuditSummary) {
	for _, l := range v.Lines {
		summary.Add(&l.AuditEvent, l.RefreshedAt)
	}
	return summary
}

// Sheet words the stop as the French handover page does.
func (v hitView) Sheet() *Handover {
	return &Handover{Language: "fr", Record: v.Record, Stop: v.Stop, Entry: cmp.Or(v.Alert, v.Compared, v.Entry), Overview: v.Overview}
}

// AllWarrants returns the file's own alert, and then the others.
func (v hitView) AllWarrants() []Warrant {
	own := Warrant{Record: v.Record, Entry: cmp.Or(v.Alert, v.Compared, v.Entry)}
	return append([]Warrant{own}, v.Warrants...)
}

// FormerGrounds returns the entry as it was compared if its case or legal basis has changed since, and otherwise nil.
func (v hitView) FormerGrounds() *watchlist.Entry {
	was, now := cmp.Or(v.Compared, v.Entry), v.Alert
	if was == nil || now == nil || was.LegalBasis == "" || now.LegalBasis == "" {
		return nil
	}
	if was.LegalBasis == now.LegalBasis && was.CaseReference == now.CaseReference {
		return nil
	}
	return was
}

// LiftedBlock says in French when the alert had no effect in this country, and that this was lifted.
func (v hitView) LiftedBlock() string { return lifecycle.DescribeLiftedBlock(&v.Record).French }

// Verdicts returns the verdicts as the console lists them.
func (v hitView) Verdicts() []watchlist.VerdictStep { return stopview.ListVerdicts(&v.Record) }

// Whereabouts says in French what was last recorded of the traveller.
func (v hitView) Whereabouts() string {
	switch measure := lifecycle.FindMeasure(&v.Record); {
	case v.Record.HasEscaped():
		return "évadée"
	case lifecycle.IsFreed(&v.Record):
		return "remise à une autorité, puis libérée"
	case measure == watchlist.MeasureHandedOver:
		return "remise à : " + cmp.Or(v.Custody.FindRecipient(), "une autorité qui n'a pas été notée")
	case measure == watchlist.MeasureArrested:
		return "interpellée, aux mains du poste"
	case measure == watchlist.MeasureReleased:
		return "relâchée"
	case measure == watchlist.MeasureRefused:
		return "entrée refusée"
	}
	return "aucune suite n'est encore notée"
}

// WhereaboutsSince dates Whereabouts, and says where Vigie's knowledge ends.
func (v hitView) WhereaboutsSince() string {
	var last int64
	for _, m := range v.Custody {
		if !m.IsError() {
			last = m.At
		}
	}
	switch measure := lifecycle.FindMeasure(&v.Record); {
	case lifecycle.IsFreed(&v.Record):
		return ". " + lifecycle.DescribeFreedom(v.Record.Stop.Freed).French
	case measure == "" || last == 0:
		return ""
	case measure == watchlist.MeasureHandedOver:
		return ", le " + formatTime(time.UnixMilli(last)) + ". Vigie ne sait pas ce qu'elle est devenue depuis."
	}
	return ", noté le " + formatTime(time.UnixMilli(last))
}

// PhotoFile returns the name of a photo within the archive.
func PhotoFile(id watchlist.BlobID) string { return "photos/" + string(id) + ".jpg" }

// hitPage renders the page of a hit. The photos are embedded, so that the page can be opened from within the archive.
func hitPage(h *Hit, files map[string][]byte) ([]byte, error) {
	v := hitView{Hit: h, Gaps: h.listGaps()}
	var err error
	if v.Lines, _, err = h.lines(); err != nil {
		return nil, err
	}
	v.Lines = foldRefreshes(v.Lines)
	isSearch := func(l *line) bool { return l.Kind == watchlist.AuditSearch && l.Query == h.Record.Encounter.Query }
	v.Search = watchlist.FindPointer(v.Lines, isSearch)
	for _, f := range slices.Sorted(maps.Keys(files)) {
		if strings.HasPrefix(f, "photos/") {
			v.Photos = append(v.Photos, embedPhoto(files[f]))
		}
	}
	return render("hit.tmpl", v, h.name)
}

func (d *Disclosed) name(account string) string { return cmp.Or(d.Accounts[account], account) }

// lines returns all events in order of time, and what is missing from the logs.
func (d *Disclosed) lines() (out []line, gaps []gap, err error) {
	for _, l := range d.Logs {
		node := d.nameNode(l.Node)
		for i := range l.Events {
			ev, err := l.OpenEvent(i)
			if err != nil {
				return nil, nil, err
			}
			shown := line{AuditEvent: ev, At: time.UnixMilli(ev.Time).UTC(), Node: node, Who: d.name(ev.Principal)}
			for _, r := range l.Refreshes {
				if r.Seq == ev.Seq {
					shown.Refreshes, shown.RefreshedAt = r.Count, r.Until
				}
			}
			out = append(out, shown)
		}
	}
	slices.SortStableFunc(out, func(a, b line) int { return a.At.Compare(b.At) })
	return out, d.listGaps(), nil
}

// describeGaps says what a node's log lacks.
func describeGaps(l *evidence.NodeEvidence, node string) (out []gap) {
	since := map[string]int64{"restored": l.LostFrom, "behind": l.Until}
	for _, g := range []struct {
		is           bool
		reason, text string
	}{
		{l.Removed && l.LostUntil != 0, "lost", "n'est pas ici : la machine a été perdue avant une restauration, et aucune de celles qui ont " +
			"répondu n'en a de copie"},
		{l.LostFrom != 0, "restored", "manque du " + formatTime(time.UnixMilli(l.LostFrom)) + " au " + formatTime(time.UnixMilli(l.LostUntil)) +
			", entre la sauvegarde et sa restauration, comme celui de toute machine ajoutée entre-temps"},
		{l.Removed && l.LostUntil == 0, "removed", "n'est pas ici : la machine a été retirée du système ; " +
			"il est sur son disque, s'il existe encore"},
		{l.Post != "", "edge_post", "n'est pas parvenu à cette machine : demandez-le au poste même"},
		{
			l.Missing && !l.Removed && !l.Damaged && l.Post == "", "unreachable",
			"n'a pu être consulté à temps (machine ou liaison coupée, ou journal très long) ; demandez un nouvel exemplaire plus tard",
		},
		{l.Damaged, "damaged", "est endommagé en partie, ou n'est plus celui dont les autres machines ont gardé le code de contrôle : " +
			"demandez pourquoi"},
		{l.Anew, "begun_anew", "a été recommencé depuis la recherche, et ce qu'il contenait avant manque : demandez pourquoi"},
		{l.Dropped, "dropped", "a été effacé en partie, à la fin de sa durée de conservation"},
		{l.Cut, gapCut, "compte plus d'événements qu'il n'en figure ici : les plus anciens manquent"},
		{l.Until > 0, "behind", "n'est prouvé que jusqu'au " + formatTime(time.UnixMilli(l.Until))},
	} {
		if g.is {
			out = append(out, gap{Node: node, Reason: g.reason, Since: since[g.reason], text: g.text})
		}
	}
	return out
}

// render executes a page's template. name maps an account id to the account's name.
func render(page string, v any, name func(string) string) ([]byte, error) {
	t, err := template.New(page).Funcs(template.FuncMap{
		"name":     name,
		"when":     func(ms int64) string { return formatTime(time.UnixMilli(ms)) },
		"day":      formatTime,
		"word":     Word,
		"describe": describeEntry,
		"model":    nameModel,
		"rate":     formatRate,
		"rounded":  formatRounded,
		"periods":  listPeriods,
		"period":   formatPeriod,
		"country":  nameCountry,
		"photo":    embedPhoto,
		"shorten":  shorten,
		"values":   joinValues,
		"born":     func(b watchlist.Birth) string { return joinValues("birth", []string{formatBirth(b)}) },
		"score":    func(x float64) string { return strings.Replace(fmt.Sprintf("%.2f", x), ".", ",", 1) },
		"warning":  shortenWarning,
		"short":    func(s any) string { return fmt.Sprintf("%.13s", fmt.Sprint(s)) },
	}).ParseFS(pages, page, "style.tmpl", "stop.tmpl")
	if err != nil {
		return nil, fmt.Errorf("read the page %s: %w", page, err)
	}
	var b bytes.Buffer
	if err := t.Execute(&b, v); err != nil {
		return nil, fmt.Errorf("write the page %s: %w", page, err)
	}
	// An older release, or a partner, may have stored characters that would reorder what the court reads.
	return []byte(plaintext.Neutralise(b.String())), nil
}

func formatTime(t time.Time) string {
	if t.IsZero() || t.UnixMilli() == 0 {
		return "—"
	}
	return t.UTC().Format("02/01/2006 15:04:05") + " UTC"
}

// formatRounded writes a count that was rounded to a step. A rounded 0 may stand for some.
func formatRounded(step int, count int64) string {
	if count == 0 && step > 1 {
		return fmt.Sprint("moins de ", (step+1)/2)
	}
	return fmt.Sprint(count)
}

// formatRate formats a fraction in French: as "1 sur N" if it is small, and otherwise in per cent.
func formatRate(x float64) string {
	switch {
	case x <= 0:
		return "aucune observée"
	case x < 0.01:
		return fmt.Sprintf("1 sur %.0f", 1/x)
	}
	return strings.Replace(fmt.Sprintf("%.1f %%", 100*x), ".", ",", 1)
}
