package feedserve

import (
	"errors"
	"net/http"
	"strconv"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// notesPerPage is the number of notes after which an answer begins no further group.
const notesPerPage = 256

// NotesQuery asks for the groups of notes, from number From on, whose checksums at home are not those of Sums.
type NotesQuery struct {
	Sums [registry.NoteGroups]uint64 `cbor:"1,keyasint"`
	From uint8                       `cbor:"2,keyasint,omitempty"`
}

// NotesPage answers a NotesQuery. Notes are all that the groups numbered in Groups hold. Next is the From of the next query, or 0.
type NotesPage struct {
	Mark   string               `cbor:"1,keyasint"`
	Groups []uint8              `cbor:"2,keyasint,omitempty"`
	Notes  []watchlist.PostNote `cbor:"3,keyasint,omitempty"`
	Next   uint8                `cbor:"4,keyasint,omitempty"`
	// IsUnconfirmed tells that the notes lack what the post has returned to its restored home.
	IsUnconfirmed bool `cbor:"5,keyasint,omitempty"`
}

// MarkNotes returns the text that tells these notes from others.
func MarkNotes(notes *registry.PostNotes) string { return strconv.FormatUint(notes.Sum, 16) }

// markNotes returns the mark of this cluster's notes, or "" if they can't be read.
func (s *Server) markNotes() string {
	notes, err := s.cfg.Registry.PostNotes()
	if err != nil {
		s.cfg.Logger.Warn("the notes for edge posts can't be read", "error", err)
		return ""
	}
	return MarkNotes(notes)
}

// serveNotes sends an edge post the clearances, arrests, spelling families and decoys in which it differs from its home.
func (s *Server) serveNotes(w http.ResponseWriter, req *http.Request) {
	var q NotesQuery
	g, ok := s.received(w, req, &q, true)
	if !ok || s.refuseUntilReturned(w, g) {
		return
	}
	s.toPost(w, req, func() ([]byte, error) {
		// The feed is read first. If it is confirmed by then, the notes have what the post has returned.
		f, errFeed := s.head(g.to)
		notes, errNotes := s.cfg.Registry.PostNotes()
		if err := errors.Join(errFeed, errNotes); err != nil {
			return nil, err
		}
		page := q.Answer(notes)
		page.IsUnconfirmed = f.UnconfirmedAt != 0
		return command.Marshal(page)
	})
}

// Answer returns the page that a home with these notes sends.
func (q *NotesQuery) Answer(notes *registry.PostNotes) NotesPage {
	page := NotesPage{Mark: MarkNotes(notes)}
	for group := int(q.From); group < registry.NoteGroups; group++ {
		if notes.Sums[group] == q.Sums[group] {
			continue
		}
		if len(page.Notes) >= notesPerPage {
			page.Next = uint8(group)
			break
		}
		page.Groups = append(page.Groups, uint8(group))
		page.Notes = append(page.Notes, notes.Groups[group]...)
	}
	return page
}
