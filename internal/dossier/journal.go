package dossier

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"vigie/cluster"
	"vigie/watchlist"
)

// The files of a journal's archive: what was asked and answered, with proofs; the events, one
// a line, for other programs; and the page.
const (
	journalFile     = "journal.json"
	journalLines    = "events.jsonl"
	journalPageFile = "journal.html"
)

// Journal is what a court is told of who did what in a time.
type Journal struct {
	Disclosed
	Asked cluster.JournalQuery `json:"asked"`
}

// Part is what was read of a node's log: events by their numbers, 0 for none, how many of
// them are in the journal, and when the last one was.
type Part struct {
	Node        string
	First, Last uint64
	Until       time.Time
	Shown       int
}

// journalView is what the page of a journal is made of.
type journalView struct {
	*Journal
	Lines []line
	Gaps  []string
	Parts []Part
}

// PackJournal writes a journal into a signed archive, as Pack does a hit.
func PackJournal(j *Journal, authority []byte, s Signer) ([]byte, error) {
	j.Format = Format
	v := journalView{Journal: j, Parts: j.Parts()}
	var err error
	if v.Lines, v.Gaps, err = j.lines(); err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	if files[journalPageFile], err = render("journal.tmpl", v, j.name); err != nil {
		return nil, err
	}
	var lines bytes.Buffer
	enc := json.NewEncoder(&lines)
	enc.SetEscapeHTML(false)
	for i := range v.Lines {
		l := &v.Lines[i]
		if err := enc.Encode(struct {
			At   time.Time `json:"at"`
			Node string    `json:"node"`
			Who  string    `json:"who"`
			*watchlist.AuditEvent
		}{l.At, l.Node, l.Who, &l.AuditEvent}); err != nil {
			return nil, fmt.Errorf("write %s: %w", journalLines, err)
		}
	}
	files[journalLines] = lines.Bytes()
	return j.pack(journalFile, j, files, authority, s)
}

// Parts says what was read of each log, by the checkpoints that the other nodes remember.
func (j *Journal) Parts() (out []Part) {
	for _, l := range j.Logs {
		p := Part{Node: string(l.Node), Shown: len(l.Events)}
		if name := j.Nodes[l.Node]; name != "" {
			p.Node = name
		}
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

// Sight says whether an event showed an entry to whoever asked: "" when it did.
func (l line) Sight(id watchlist.EntryID) string {
	for _, x := range l.Entries {
		if x == id {
			return ""
		}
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
