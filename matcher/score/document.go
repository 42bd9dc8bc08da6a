package score

import (
	"vigie/watchlist"
	"vigie/watchlist/country"
	"vigie/watchlist/docnum"
)

// The codes of document evidence.
const (
	CodeDocumentExact       = "document_same"
	CodeDocumentOtherIssuer = "document_same_other_issuer"
	CodeDocumentConfusable  = "document_confusable"
	CodeDocumentNear        = "document_near"
	CodeDocumentDiffers     = "document_different"
	// CodeDocumentCommon: the number is the same, or near, but so short, or such a filling
	// (00000, INCONNU), that it is not one document's alone.
	CodeDocumentCommon = "document_number_common"
)

// CompareDocument holds each document of the probe against each of the entry and
// reports the most telling pair. Params are "type" and "status" of the entry's
// document, so that a lost or stolen one shows. It returns false when no two are
// alike and no two are of one known type and issuer.
func CompareDocument(probe, entry []watchlist.Document) (watchlist.Evidence, bool) {
	var best watchlist.Evidence
	found := false
	for _, p := range probe {
		for _, e := range entry {
			ev, ok := compareDocument(p, e)
			if ok && (!found || ev.LLR > best.LLR) {
				best, found = ev, true
			}
		}
	}
	return best, found
}

func compareDocument(p, e watchlist.Document) (watchlist.Evidence, bool) {
	set := func(score, llr float64, code, reason string) (watchlist.Evidence, bool) {
		ev := watchlist.Evidence{Kind: watchlist.EvidenceDocument, Params: map[string]string{"type": e.Type}}
		if e.Status != "" {
			ev.Params["status"] = string(e.Status)
		}
		ev.Score, ev.LLR, ev.Code, ev.Reason = score, llr, code, reason
		return ev, true
	}
	a, b := docnum.Read(p.Number), docnum.Read(e.Number)
	otherIssuer := p.Issuer != "" && e.Issuer != "" && !country.Same(p.Issuer, e.Issuer)
	likeness := docnum.Compare(a, b)
	same := likeness >= docnum.Padded
	switch {
	case a.Bare == "" || b.Bare == "" || likeness != docnum.Same && otherIssuer:
		return watchlist.Evidence{}, false
	case !docnum.Identifies(a.Bare) || !docnum.Identifies(b.Bare):
		if likeness == docnum.Different {
			return watchlist.Evidence{}, false
		}
		return set(1, 0, CodeDocumentCommon, "Même numéro, mais trop court ou trop courant pour désigner un seul document.")
	case same && otherIssuer:
		return set(0.8, documentOtherIssuer, CodeDocumentOtherIssuer, "Même numéro de document, mais un autre pays de délivrance.")
	case same && (p.Issuer == "" || e.Issuer == ""):
		return set(1, documentNoIssuer, CodeDocumentExact, "Même numéro de document ; le pays de délivrance n'est pas connu des deux côtés.")
	case same:
		return set(1, documentExact, CodeDocumentExact, "Même numéro de document et même pays de délivrance.")
	case likeness == docnum.Confusable:
		return set(0.95, documentConfusable, CodeDocumentConfusable,
			"Même numéro de document, à des zéros, un préfixe ou des caractères près que la lecture optique confond.")
	case likeness == docnum.Near:
		return set(0.85, documentNear, CodeDocumentNear, "Numéro de document voisin : un caractère diffère.")
	case p.Type == e.Type && p.Type != "other" && p.Issuer != "" && country.Same(p.Issuer, e.Issuer):
		return set(0, documentDiffers, CodeDocumentDiffers, "Autre numéro pour un document du même type et du même pays.")
	}
	return watchlist.Evidence{}, false
}
