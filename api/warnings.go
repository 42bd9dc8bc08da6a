package api

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sensitive"
	"vigie/watchlist/sheet"
)

const (
	// codeWords is the warning that a text speaks of somebody's ethnicity, religion,
	// politics or health.
	codeWords = "sensitive_words"
	// codeLetters is the warning that a name's letters were changed on the way here.
	codeLetters = "letters_changed"
	// codeLikely is the warning that the person may be on the list already.
	codeLikely = "likely_duplicate"
	// likelyName is how alike two names are, 0 to 1, that make a person likely to be
	// the same beside the same date of birth.
	likelyName = 0.9
)

// codeFaceUnlike is the warning that a photo does not look like the entry's others.
const codeFaceUnlike = "face_unlike_others"

// warnOfUnlikeFaces warns of each face that looks like none of the others, among those whose place about accepts. pointer gives a
// face's place in the request.
func (s *service) warnOfUnlikeFaces(faces []watchlist.Face, about func(place int) bool, pointer func(place int) string) (out []gen.Warning) {
	if len(faces) < 2 {
		return nil
	}
	for _, i := range s.deps.Faces.Apart(faces) {
		if about(i) {
			out = append(out, gen.Warning{
				Pointer: pointer(i), Code: codeFaceUnlike,
				Detail: "this photo does not look like the entry's others: make sure that it shows the same person; it is compared by itself",
			})
		}
	}
	return out
}

// warnOfFaces returns the warnings about an entry whose faces a request gives.
func (s *service) warnOfFaces(e *watchlist.Entry) []gen.Warning {
	return s.warnOfUnlikeFaces(e.Faces, func(int) bool { return true }, func(i int) string { return "/faces/" + strconv.Itoa(i) })
}

// warnOfAddedFace returns the warnings about a face that is added to others.
func (s *service) warnOfAddedFace(others []watchlist.Face, face watchlist.Face) []gen.Warning {
	faces := slices.DeleteFunc(slices.Clone(others), func(f watchlist.Face) bool { return f.ID == face.ID })
	pointer := "/photo"
	if face.Photo == "" {
		pointer = "/template"
	}
	return s.warnOfUnlikeFaces(append(faces, face), func(i int) bool { return i == len(faces) }, func(int) string { return pointer })
}

// warnOfWords returns the warnings about the texts of an entry that differ from the version before, which may be nil.
func warnOfWords(e, before *watchlist.Entry) (out []gen.Warning) {
	if before == nil {
		before = &watchlist.Entry{}
	}
	look := func(pointer, text string) {
		for _, hit := range sensitive.Find(text) {
			out = append(out, gen.Warning{
				Pointer: pointer, Code: codeWords,
				Detail: fmt.Sprintf("%q may speak of the person's %s: leave that out, unless the law allows it and the case needs it", hit.Words, hit.Kind),
			})
		}
	}
	for _, f := range []struct{ pointer, now, was string }{
		{"/facts", e.Facts, before.Facts},
		{"/assessments", e.Assessments, before.Assessments},
		{"/legal_basis", e.LegalBasis, before.LegalBasis},
		{"/offence", e.Offence, before.Offence},
		{"/reason", e.WithdrawnReason, before.WithdrawnReason},
	} {
		if f.now != f.was {
			look(f.pointer, f.now)
		}
	}
	for i, n := range e.Names {
		if sheet.Misread(n.Full) && !slices.Contains(before.Names, n) {
			out = append(out, gen.Warning{
				Pointer: "/names/" + strconv.Itoa(i) + "/full", Code: codeLetters,
				Detail: "a program has changed letters of this name by a wrong encoding: write it as its source has it",
			})
		}
	}
	for i, c := range e.Caveats {
		if !slices.Contains(before.Caveats, c) {
			look("/caveats/"+strconv.Itoa(i), c)
		}
	}
	return out
}

// warnOfPerson warns of the owner's entries with nearly the same name and the same date of birth as a new entry. It is only advice,
// so it returns nothing if names can't be searched.
func (s *service) warnOfPerson(ctx context.Context, e *watchlist.Entry) (out []gen.Warning) {
	full := func(b watchlist.Birth) bool { return b.From.Day != 0 && b.To.IsZero() }
	if len(e.Names) == 0 || !slices.ContainsFunc(e.Births, full) {
		return nil
	}
	hits, _, err := s.deps.Names.Alike(ctx, e.Names[:1], likelyName)
	if err != nil {
		return nil
	}
	now := s.opt.Now().UnixMilli()
	for _, hit := range hits {
		if hit.Entry == e.ID {
			continue
		}
		o, err := s.deps.Entries.Entry(hit.Entry)
		if err != nil || o.Origin != e.Origin || o.Ended(now) || e.DistinctFrom(o) || !slices.ContainsFunc(o.Births, func(b watchlist.Birth) bool {
			return full(b) && slices.ContainsFunc(e.Births, func(x watchlist.Birth) bool { return full(x) && x.From == b.From })
		}) {
			continue
		}
		callOf(ctx).recordDisclosed(o.ID)
		out = append(out, gen.Warning{
			Pointer: "/names/0/full", Code: codeLikely,
			Detail: fmt.Sprintf("entry %s has a name like this and the same date of birth: if that is the same person, withdraw one of the two", o.ID),
		})
	}
	return out
}

// FaceComparer holds an entry's faces against each other. It is safe for
// concurrent use.
type FaceComparer interface {
	// Apart lists the places of faces that look like none of the others.
	Apart(faces []watchlist.Face) []int
}
