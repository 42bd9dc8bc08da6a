package wanted

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

var (
	kindHeader = lazyregexp.New(`\b(type|tipo|kind|nature|natureza|sorte|class|classe|clase|notices?|avis|aviso|difusao|rubrique)\b|نوع`)
	// thingHeader matches the headers of columns that sort something else than the persons.
	thingHeader = lazyregexp.New(`\b(doc\w*|piece|pass\w*ort\w*|id|identi\w+|visa|name|nom|nome|alias|date|data|calendar|` +
		`number|numero|n|no|ref\w*|regulation|program\w*|sanctions?|veh\w+|veiculo|voiture|car|bateau|pirogue|boat|vess\w*|ship|transport|` +
		`eyes?|yeux|olhos|ojos|hair|cheveux|cabelo|skin|peau|teint|pele|blood|sanguin|vetements?|phone|telephone|address|adresse)\b`)
	// anyMeasure matches a label that begins with a measure which is taken for victims too, so that the next words decide.
	anyMeasure = lazyregexp.New(`(?i)^\W*(avis|notices?|mesures?)\b`)
	// noticeColour matches the colours of INTERPOL's notices for the wanted and for the missing.
	noticeColour = lazyregexp.New(`^(red|rouge|vermelh[ao]|roj[ao]|yellow|jaune|amarel[ao]|amarill[ao]|حمراء|صفراء)$`)
)

// AreKinds reports whether the few different values of a column may say what each person is on the list for. Either the header
// speaks of kinds, or a value is one: the colour of a notice, or a word for the missing.
func AreKinds(header string, values []string) bool {
	header = strings.Join(cell.Words(header), " ")
	if thingHeader.MatchString(header) {
		return false
	}
	isKind := func(value string) bool {
		words := splitWords(value)
		return noticeColour.MatchString(cell.Fold(value)) || len(words) > 0 && findTopic(words, notAccusedTopic()) < min(len(words), 3)
	}
	return len(values) > 1 && kindHeader.MatchString(header) || slices.ContainsFunc(values, isKind)
}
