package api

import (
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// codeIndistinct is the warning that an entry singles nobody out.
const codeIndistinct = "indistinct"

// Distinctness judges whether an entry says enough to raise a lead at a border check.
type Distinctness interface {
	// ToAdd names what an entry lacks when it singles nobody out, and returns nil for any other entry.
	ToAdd(e *watchlist.Entry) []watchlist.Settle
}

// additions words the codes of ToAdd for a warning. It is only read.
var additions = map[string]string{
	watchlist.SettleBirthOfListed:    "the full date of birth",
	watchlist.SettlePhotoOfListed:    "a photo",
	watchlist.SettleDocumentOfListed: "a document number",
}

// toAdd is Distinctness.ToAdd for an entry that has not ended.
func (s *service) toAdd(e *watchlist.Entry) []watchlist.Settle {
	if s.deps.Distinctness == nil || e.Ended(s.opt.Now().UnixMilli()) {
		return nil
	}
	return s.deps.Distinctness.ToAdd(e)
}

// isIndistinct flags an entry in a list. The flag would tell a reader who sees a part of the entry
// that it has no photo and no document, so it is for readers who see all of it.
func (s *service) isIndistinct(v sight, e *watchlist.Entry) bool {
	return v.of(e).Has(sharing.All) && len(s.toAdd(e)) > 0
}

// warnOfIndistinct warns of an entry that will raise no lead, and says what to add.
func (s *service) warnOfIndistinct(e *watchlist.Entry) []gen.Warning {
	missing := s.toAdd(e)
	if len(missing) == 0 || e.AlertsAnyway() {
		return nil
	}
	words := list(missing, func(m watchlist.Settle) string { return additions[m.Code] })
	last := len(words) - 1
	return []gen.Warning{{
		Pointer: "/names", Code: codeIndistinct,
		Detail: "too many travellers fit this entry, so it raises no lead at a border check: add " +
			strings.Join(words[:last], ", ") + " or " + words[last],
	}}
}
