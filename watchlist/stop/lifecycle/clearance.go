package lifecycle

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
)

// CanClear reports whether a record shows that its traveller is not the person whom the entry describes now.
func CanClear(a *watchlist.Adjudication, alert Alert) bool {
	if a.Status != watchlist.VerdictNotSamePerson || a.Document || alert.Entry == nil || alert.Entry.ID != a.EntryID() {
		return false
	}
	for _, step := range slices.Backward(a.Steps) {
		if step.Verdict != watchlist.VerdictNotSamePerson || step.Late {
			continue
		}
		seen := alert.FindVersionAt(step.At)
		if step.Revision != 0 {
			seen = alert.findStandingVersion(step.Revision)
		}
		return seen != nil && !alert.Contradicts(seen)
	}
	return false
}

// IsBarred reports whether a clearance counts for nothing, because the entry lists one of its documents.
func IsBarred(c *watchlist.Clearance, e *watchlist.Entry, now int64) bool {
	return !MayCoverListed(c) && c.Covers(e.Documents, now)
}

// MayCoverListed reports whether a clearance may cover a document that the entry lists. Only the owner can say that the wanted
// person misuses that identity.
func MayCoverListed(c *watchlist.Clearance) bool { return c.Misused && c.ByOwner }

// Clears reports whether a clearance applies to a traveller. shown are the traveller's documents, and listed those of them that a
// search takes for documents of the entry.
func Clears(c *watchlist.Clearance, e *watchlist.Entry, shown, listed []watchlist.Document, now int64) bool {
	for _, d := range listed {
		if !MayCoverListed(c) || !c.Covers([]watchlist.Document{d}, now) {
			return false
		}
	}
	return c.Covers(shown, now) && !IsBarred(c, e, now)
}

// ListGrounds returns the grounds of the verdicts on which a record's decision rests, each once.
func ListGrounds(a *watchlist.Adjudication) (grounds []watchlist.Ground) {
	for _, v := range a.Steps[a.Round:] {
		if v.Verdict == a.Status && !v.Late && !v.Void {
			grounds = addMissing(grounds, v.Grounds, isEqual)
		}
	}
	return grounds
}

var groundWords = map[watchlist.Ground]watchlist.Advice{
	watchlist.GroundFace:         {French: "visages comparés", English: "faces compared", Portuguese: "rostos comparados"},
	watchlist.GroundDocument:     {French: "document examiné", English: "document examined", Portuguese: "documento examinado"},
	watchlist.GroundInterview:    {French: "entretien", English: "interview", Portuguese: "entrevista"},
	watchlist.GroundFingerprints: {French: "empreintes digitales", English: "fingerprints", Portuguese: "impressões digitais"},
	watchlist.GroundOwner:        {French: "service signalant consulté", English: "owner consulted", Portuguese: "emissor consultado"},
}

// DescribeGrounds words a list of grounds. It is zero for none.
func DescribeGrounds(grounds []watchlist.Ground) watchlist.Advice {
	var french, english, portuguese []string
	for _, g := range grounds {
		french = append(french, groundWords[g].French)
		english = append(english, groundWords[g].English)
		portuguese = append(portuguese, groundWords[g].Portuguese)
	}
	return watchlist.Advice{
		French: strings.Join(french, ", "), English: strings.Join(english, ", "), Portuguese: strings.Join(portuguese, ", "),
	}
}

// DescribeDoubtedClearance says that a traveller has the listed face, although the holder of his document was ruled out before.
func DescribeDoubtedClearance(c *watchlist.EarlierClearance) watchlist.Advice {
	day := time.UnixMilli(c.At).UTC().Format("02/01/2006")
	grounds := DescribeGrounds(c.Grounds)
	fill := func(pattern, grounds string) string {
		if grounds == "" {
			return fmt.Sprintf(pattern, day)
		}
		return fmt.Sprintf(pattern, day+" ("+grounds+")")
	}
	return watchlist.Advice{
		French: fill("Le titulaire de ce document a été écarté le %s, mais ce visage ressemble à la fiche. Ce peut être lui, ou la "+
			"personne recherchée avec ses papiers : la deuxième ligne refait cette vérification.", grounds.French),
		English: fill("The holder of this document was ruled out on %s, but this face is like the entry's. It may be the holder, or "+
			"the wanted person with his papers: the second line repeats that check.", grounds.English),
		Portuguese: fill("O titular deste documento foi excluído em %s, mas este rosto parece o da ficha. Pode ser ele, ou a pessoa "+
			"procurada com os seus papéis: a segunda linha repete essa verificação.", grounds.Portuguese),
	}
}
