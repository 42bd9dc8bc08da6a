package wanted

import (
	"cmp"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

var (
	// streetName matches the name of a street or a building, in which any word may stand.
	streetName = lazyregexp.New(`(\p{Lu}[\pL']+ ){1,2}(?i:road|rd|street|lane|highway|square|terminal|junction|estate|avenue$)\b|` +
		`\b(?i:(rue|avenue|boulevard|route|place|cité|quartier|gare|quai|terminal|rua|avenida|bairro|calle) ` +
		`(d(es?|u|[ao]s?) (la |l['’])?\pL+|(?-i:\p{Lu}\p{Ll}+)))`)
	paper = lazyregexp.New(`(?i)\b(pass?[ea]?porte?|card|carte|cartão|bilhete|cni|cin|id|visa|visto|permi[st]|licen[cs]e|` +
		`documento?|pièce|titre de (séjour|voyage))s?\b`)
	measure = lazyregexp.New(`(?i)\b(manda[td]|warrant|avis|notice|list|mesure|measure|medida|recherch|fiche|signalement|alert|` +
		`ban\b|interdiction|opposition|sanction|orde[rn]|dossier|case)`)
	expiry       = lazyregexp.New(`(?i)\b(expir|caduc)\pL*`)
	cancellation = lazyregexp.New(`(?i)\b(an+ul|cancel|r[eé]vo[kqg])\pL*`)
	// death matches the folded words that say that somebody has died.
	death = lazyregexp.New(`\b(deceased|dead|died|(was|reportedly|believed|been) killed|decede|dcd|defunt|mort (le|en|a)\b|` +
		`falec|fallec|morreu)|(^|[.;] )killed (in|on|by)|†|توف`)
)

// DropStreets returns a text without the names of streets: "Passenger Terminal Road" speaks of no passenger.
func DropStreets(text string) string { return streetName.ReplaceAllString(text, "x") }

// dropPaperEnds returns a text without the words that end a passport or a card, and not the search.
func dropPaperEnds(text string) string {
	clauses := clauseEnd.Split(text, -1)
	followsPaper := false
	for i, clause := range clauses {
		switch {
		case measure.MatchString(clause):
			followsPaper = false
		case paper.MatchString(clause):
			followsPaper = true
			clauses[i] = cancellation.ReplaceAllString(clause, "")
		}
		if followsPaper {
			clauses[i] = expiry.ReplaceAllString(clauses[i], "")
		}
	}
	return strings.Join(clauses, ";")
}

// MentionsDeath reports whether a text says that somebody has died.
func MentionsDeath(text string) bool { return death.MatchString(cell.Fold(text)) }

// MentionsProtected reports whether a text has a word for a victim, a migrant, a witness or a child.
func MentionsProtected(text string) bool {
	return hasAny(loadPhrases().classify(text), protected, protectedGroup, mayBeProtected)
}

// Quote returns the alarming clauses of a text, or the whole text if it has none.
func Quote(text string) string {
	alarming := slices.DeleteFunc(clauseEnd.Split(text, -1), func(clause string) bool { return SearchText(clause) == Neutral })
	return strings.TrimSpace(cmp.Or(strings.Join(alarming, " … "), text))
}
