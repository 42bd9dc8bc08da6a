package dossier

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"vigie/node/audit/evidence"
	"vigie/watchlist"
	"vigie/watchlist/plaintext"
)

// The files of a journal's archive: the query and its result with proofs, the events as JSON lines for other programs,
// and the page.
const (
	journalFile     = "journal.json"
	journalLines    = "events.jsonl"
	journalPageFile = "journal.html"
)

// Journal is the content of the file about who did what in a period.
type Journal struct {
	Disclosed
	Asked evidence.JournalQuery `json:"asked"`
}

// Part describes what was read of one node's log: the first and last event numbers (0 for none), the time of the last
// event, and how many events the journal shows.
type Part struct {
	Node        string
	First, Last uint64
	Until       time.Time
	Shown       int
}

// journalView is the data of a journal's page.
type journalView struct {
	*Journal
	Lines []line
	Gaps  []gap
	Parts []Part
}

// PackJournal writes a journal into a signed archive, as Pack does for a hit.
func PackJournal(j *Journal, authority []byte, s Signer) ([]byte, error) {
	j.Format = Format
	v := journalView{Journal: j, Parts: j.Parts()}
	var err error
	if v.Lines, v.Gaps, err = j.lines(); err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	var lines bytes.Buffer
	enc := plaintext.NewJSONEncoder(&lines)
	for i := range v.Lines {
		l := &v.Lines[i]
		if err := enc.Encode(struct {
			At          time.Time `json:"at"`
			Node        string    `json:"node"`
			Who         string    `json:"who"`
			Refreshes   int       `json:"refreshes,omitempty"`
			RefreshedAt int64     `json:"refreshed_at,omitempty"`
			*watchlist.AuditEvent
		}{l.At, l.Node, l.Who, l.Refreshes, l.RefreshedAt, &l.AuditEvent}); err != nil {
			return nil, fmt.Errorf("write %s: %w", journalLines, err)
		}
	}
	files[journalLines] = lines.Bytes()
	v.Lines = foldRefreshes(v.Lines)
	if files[journalPageFile], err = render("journal.tmpl", v, j.name); err != nil {
		return nil, err
	}
	return j.pack(journalFile, j, files, authority, s)
}

// Parts describes what was read of each log, according to the replicated checkpoints.
func (j *Journal) Parts() (out []Part) {
	for _, l := range j.Logs {
		p := Part{Node: j.nameNode(l.Node), Shown: len(l.Events)}
		for i, c := range l.Checkpoints {
			if i == 0 {
				p.First = c.First
			}
			p.Last, p.Until = c.Last, time.UnixMilli(c.Until)
		}
		if !l.Missing {
			out = append(out, p)
		}
	}
	return out
}

// Sight explains, in French, why an entry was found but not shown to the person who searched. It returns "" if the
// entry was shown.
func (l line) Sight(id watchlist.EntryID) string {
	if slices.Contains(l.Entries, id) {
		return ""
	}
	switch {
	case id == "":
		return ""
	case len(l.Suppressed) > 0:
		return "trouvée, non montrée : voyageur déjà écarté, autre visage"
	case len(l.Findings) > 0:
		return "trouvée, non montrée : deuxième ligne avertie"
	}
	return ""
}
