package fsm

import (
	"bytes"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxReencoded bounds the bytes of an entry that re-encoding has enlarged. A larger entry would fit no command any more, and
// partners and edge posts would refuse the feed that carries it, with all withdrawals after it.
const maxReencoded = command.MaxEncoded - 1<<10

// reencode gives stored faces the values of a second encoder, or their unified quality score.
func (s *step) reencode(c *command.Reencode) (command.Result, error) {
	out := command.Result{Code: command.OK}
	for _, item := range c.Items {
		code, err := s.reencodeEntry(c.Model, item)
		if err != nil {
			return command.Result{}, err
		}
		out.Items = append(out.Items, command.Result{Index: s.index, Code: code, Entry: item.Entry})
	}
	return out, nil
}

// reencodeEntry changes the faces of the entry as it is now, and nothing else of it. The revision stays, so that an
// edit that was begun before, and the undoing of an import, still apply.
func (s *step) reencodeEntry(model string, item command.ReencodeEntry) (command.Code, error) {
	old, found, err := optional(s.tx.Entry(item.Entry))
	switch {
	case err != nil || !found:
		return command.NotFound, err
	case old.ID.Origin() != s.setup.origin.Country:
		return command.ForeignOrigin, nil
	case old.Ended(s.now):
		return command.BadTransition, nil
	}
	e := old.Clone()
	for _, in := range item.Faces {
		i := slices.IndexFunc(e.Faces, func(f watchlist.Face) bool { return f.ID == in.ID })
		if i < 0 || e.Faces[i].Photo != in.Photo || e.Faces[i].Model != in.IfModel {
			return command.Conflict, nil
		}
		f := &e.Faces[i]
		if in.Quality != nil {
			if f.Quality.IsRated() {
				return command.Conflict, nil // Another node was first.
			}
			f.Quality = *in.Quality
		}
		if in.Quality != nil && len(in.Values) == 0 {
			continue
		}
		if f.FirstPart() == nil || len(in.Values) == 0 || !watchlist.ModelHasPart(model, watchlist.FirstModel(f.Model)) {
			return command.Invalid, nil
		}
		f.Template, f.Model = append(f.FirstPart(), in.Values...), model
	}
	if len(item.Faces) == 0 || e.ValidateFaces() != nil {
		return command.Invalid, nil
	}
	typed := *e
	typed.Extensions, typed.Creation, typed.AlertOverride = nil, nil, nil
	if b, err := command.Marshal(typed); err != nil || len(b) > maxReencoded {
		return command.Invalid, err
	}
	return command.OK, s.write(record{entry: e, anew: true})
}

// withReturnedTemplates returns old with the templates of those returned faces that differ from its own by re-encoding
// alone. They are then recognised as the same faces, and keep their ids and photos.
func withReturnedTemplates(old *watchlist.Entry, returned []watchlist.Face) *watchlist.Entry {
	e := old.Clone()
	for i := range e.Faces {
		f := &e.Faces[i]
		at := slices.IndexFunc(returned, func(r watchlist.Face) bool {
			return f.FirstPart() != nil && bytes.Equal(f.FirstPart(), r.FirstPart()) &&
				watchlist.FirstModel(f.Model) == watchlist.FirstModel(r.Model)
		})
		if at >= 0 {
			f.Template, f.Model = returned[at].Template, returned[at].Model
		}
	}
	return e
}
