package sim

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// playImports imports two editions of a list with a second warrant for a listed person, and undoes both. It then merges a duplicate.
func playImports(s *script) {
	listed, imported, duplicate := s.newEntry(0), s.newEntry(1), s.newEntry(2)
	listed.Documents = []watchlist.Document{{Type: "passport", Number: "A0193456"}}
	imported.Documents, imported.CaseReference = listed.Documents, "another case"
	s.send(admin, command.EntryPut{Op: command.OpCreate, Entry: listed}, hasStatus(listed.ID, watchlist.StatusActive))

	hasPerson := func(want any) fact {
		return newFact("person", (*registry.View).Entry, imported.ID, want, func(e *watchlist.Entry) any { return e.Person })
	}
	s.importEdition("first", command.EntryPut{Op: command.OpCreate, Entry: imported}, hasPerson(listed.ID))
	imported.Person, imported.Status = listed.ID, watchlist.StatusSuspended
	suspension := command.EntryPut{Op: command.OpReplace, IfRevision: 1, Entry: imported}
	s.importEdition("second", suspension, hasStatus(imported.ID, watchlist.StatusSuspended))

	undo := command.BatchUndo{Batch: "second", Reason: "wrong file"}
	s.send(admin, command.EditionUndo{Undo: undo}, hasStatus(imported.ID, watchlist.StatusActive), hasSource("first"))
	undo.Batch = "first"
	s.send(admin, undo, hasStatus(imported.ID, watchlist.StatusWithdrawn), hasSource(absent))
	erasure := command.Erase{Entries: []watchlist.EntryID{imported.ID}, Reason: "listed by mistake"}
	s.send(admin, erasure, hasStatus(imported.ID, absent), hasPerson(absent))

	s.send(admin, command.EntryPut{Op: command.OpCreate, Entry: duplicate}, hasStatus(duplicate.ID, watchlist.StatusActive))
	merge := command.EntryMerge{Duplicate: duplicate.ID, Into: listed.ID, Reason: "listed twice"}
	s.send(admin, merge, hasStatus(duplicate.ID, watchlist.StatusWithdrawn))
}

func (s *script) importEdition(batch watchlist.BatchID, row command.EntryPut, effect fact) {
	s.send(admin, command.EntryBatch{Batch: batch, Items: []command.EntryPut{row}}, effect)
	s.send(admin, command.SourcePut{Owner: origin, Name: "list", Batch: batch, Settings: []byte(batch)}, hasSource(batch))
}

// newEntry returns an entry that no other client writes.
func (s *script) newEntry(i int) watchlist.Entry {
	e := entry(entryID(s.i<<32+i), "scripted")
	e.Faces = nil
	return e
}

func (s *script) fetchEntry(id watchlist.EntryID) watchlist.Entry {
	e := fetch(s, func(v *registry.View) (*watchlist.Entry, error) { return v.Entry(id) })
	if e == nil {
		return watchlist.Entry{}
	}
	return *e
}

func hasStatus(id watchlist.EntryID, want watchlist.Status) fact {
	return newFact("status", (*registry.View).Entry, id, want, func(e *watchlist.Entry) any { return e.Status })
}

// hasSource says which batch has given the list its settings.
func hasSource(want watchlist.BatchID) fact {
	return fact{"settings of the list", want, func(v *registry.View) (any, error) {
		sources, err := registry.ListSources.List(v)
		if len(sources) == 0 {
			return absent, err
		}
		return string(sources[0].Settings), err
	}}
}
