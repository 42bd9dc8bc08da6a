package wanted

import (
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

// Column is what the header of a column that fits no field says about its cells.
type Column int

// The kinds of column.
const (
	// Other is any column that is none of the following.
	Other Column = iota
	// Details holds a trade, a place or a description, where "Capitaine" or "En fuite" says nothing about the other rows.
	Details
	// Remarks holds free text.
	Remarks
	// Labels holds a role or a status.
	Labels
	// Endings is filled for those who are not wanted, as "Date de mainlevée" and "Date de sauvetage" are.
	Endings
	// Validity holds the last day of something, which may be the listing.
	Validity
	// Searches says yes for those who are wanted.
	Searches
	// Victims marks, counts or names victims, migrants, witnesses or children.
	Victims
	// Sensitive holds ethnicity, religion, politics or health, for which an entry has no place.
	Sensitive
	// Reasons says why the persons are sought.
	Reasons
)

var (
	sensitiveHeader = lazyregexp.New(`\b(ethni\w*|etni\w*|tribe|tribu|tribo|race|raca|raza|caste|religi\w*|confession|confrerie|` +
		`parti|politi\w*|sante|health|saude|salud|maladie|medical\w*)\b|قبيلة|ديانة`)
	remarksHeader = lazyregexp.New(`^(obs|remar|comm?ent|not[ae]|mention|antecedent|casier|update|suivi|evolution|follow|progress|` +
		`feedback|historique|precision|divers|(autres? |other |additional )?(info|renseignement|detail))|ملاحظ`)
	labelsHeader = lazyregexp.New(`^(type|tipo|suites?|sort)$|\b(statut|status|estatuto|situa[tc]\w+|role|rol|papel|qualite|` +
		`qualidade|calidad|condicion|capacity|implication|involvement|position|profil|decision|outcome|result\w*|disposal|disposition|` +
		`categor\w+|classification|suites? (donnee|judiciaire|reservee)s?|(type|tipo) \w+ pe[rs]so\w+|(etat|estado) d\w+|` +
		`(lien|relation|relationship|link|fonction) (avec|dans|a bord|to|with)|destination donnee)\b|صفة|وضعية|حالة`)
	privateLife   = lazyregexp.New(`matrimonia|marital|famil|civil|profession|geograph|connue|known|اجتماعية`)
	detailsHeader = lazyregexp.New(`\b(prof\w*|metier|occupation|ocupa\w+|activite|emploi|job|grade|rank|alias|surnom|lieu|place|` +
		`locali[sz]a\w+|location|whereabouts|paradeiro|paradero|domicil\w*|ad+ress\w*|residen\w+|morada|signalement|description)\b|مهنة`)
	reasonsHeader = lazyregexp.New(`^(motifs?|raisons?|causes?|reasons?|grounds?|motivos?|razao|causa|procurad[oa] por|case type)$|` +
		`^(motif|raison|cause|objet|nature|type|reason|ground|motivo|razao|causa|natureza|tipo)s? (\w{1,3} ){1,2}` +
		`(recherche|signalement|inscription|affaire|alert[ea]?|search|listing|case|procura|busca|inclusao|caso)s?$`)
	// migrantHeader matches what is recorded of migrants alone.
	migrantHeader = lazyregexp.New(`\b(sauvetage|rescue|resgate|rescate|rapatriement|repatriation|` +
		`(somme|montant|prix) (versee?|payee?)|(amount|fee|fare) paid)\b`)
	validityHeader = lazyregexp.New(`^((date|fin|data|fecha|de|d|of) )*(valid|valable|expir|caduc|vencim)\w*( (date|until|till|to|le|` +
		`jusqu au|ate|hasta))?$|^(au|jusqu au|until)$`)
)

// ReadHeader tells the kind of a column.
func ReadHeader(header string) Column {
	classes, words := loadPhrases().classify(header), strings.Join(cell.Words(header), " ")
	switch first := findFirst(classes); {
	case sensitiveHeader.MatchString(words):
		return Sensitive
	case remarksHeader.MatchString(words):
		return Remarks
	case labelsHeader.MatchString(words) && !privateLife.MatchString(words):
		return Labels
	case reasonsHeader.MatchString(words):
		return Reasons
	case migrantHeader.MatchString(words):
		return Endings
	case validityHeader.MatchString(words):
		return Validity
	case hasAny(classes, protected, protectedGroup, mayBeProtected):
		return Victims
	case hasAny(classes, over, mayBeOver):
		return Endings
	case first == sought || first == inForce || first == offender:
		return Searches
	case detailsHeader.MatchString(words) || privateLife.MatchString(words):
		return Details
	}
	return Other
}

// ReadTick reads a cell that says yes or no. ok is false for any other.
func ReadTick(text string) (yes, ok bool) {
	switch cell.Fold(text) {
	case "x", "o", "y", "s", "oui", "yes", "sim", "si", "vrai", "true", "✓", "✔", "☑", "☒", "نعم":
		return true, true
	case "n", "0", "non", "no", "nao", "faux", "false", "☐", "لا":
		return false, true
	}
	return false, false
}
