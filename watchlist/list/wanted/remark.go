package wanted

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

// ReadRemark reads a cell of remarks by allow-list. It returns what SearchText finds, or else Unknown if a sentence has no known
// topic: offices have too many ways to say "arrested" or "rescued" for a list of those to be whole.
func ReadRemark(text string) Meaning {
	meaning := ReadAside(text)
	if meaning != Neutral || endsSought(text) {
		return meaning
	}
	for sentence := range strings.SplitSeq(sentenceEnd.ReplaceAllString(text, "$1;"), ";") {
		if !hasKnownTopic(sentence) {
			return Unknown
		}
	}
	return Neutral
}

// ReadAside reads words that stood beside a name. Most are nicknames or trades, so only a clause that tells of an unknown event,
// or that makes the person a mere relative, is Unknown.
func ReadAside(text string) Meaning {
	meaning := SearchText(text)
	if meaning == Neutral && !endsSought(text) &&
		(onlyRelated.MatchString(cell.Fold(text)) || slices.ContainsFunc(clauseEnd.Split(text, -1), tellsUnknownEvent)) {
		return Unknown
	}
	return meaning
}

var (
	// sentenceEnd leaves out the full stop of a short abbreviation, such as "Tél." or "M.".
	sentenceEnd = lazyregexp.New(`\n|(\pL{4}|\d)\.\s`)
	// onlyRelated matches a folded remark that gives a tie to a suspect as the only reason for the row.
	onlyRelated = lazyregexp.New(`^(simple )?(homonyme|namesake)\b|^(son |sa |his |her )?(epouse|femme|mere|pere|fille|soeur|` +
		`voisine?|wife|mother|father|daughter|sister|neighbour|esposa|mae)( (du|de la|of the|do|del) \pL+)?\.?$`)
	// event matches a clause that opens with a past participle, such as "Ramené de Dakhla" or "was taken to Banjul". The first group
	// is the clause from the participle on, and the second is the participle.
	event = lazyregexp.New(`(?i)^(?:(?:il|elle|a été|aurait été|s['’]est|se serait|est|serait|déjà|récemment|finalement|` +
		`he|she|was|has been|has|already|recently|reportedly|foi|já|fue|ha sido)\s+)*` +
		`((\pL{2,}(?:ée?s?|ed|ad[oa]|id[oa])|(?:re)?prise?|(?:re|ad)?mise?|(?:re)?conduite?|(?:rend|reven|entend|reten|vend)ue?|` +
		`(?:pun|sais|sort|bann)ie?|shot|held|taken|sent|brought|put|sold|set|let|entregue|devuelt[oa]|puest[oa])(?:\s.*|\.?))$`)
	// notParticiple matches the nouns and names that end like a participle.
	notParticiple = lazyregexp.New(`(?i)(ités?|[hm]ed|fred)$`)
)

// endsSought reports whether the last clause of a text says that the search is on.
func endsSought(text string) bool {
	clauses := clauseEnd.Split(strings.TrimRight(text, " .)]"), -1)
	return findFirst(loadPhrases().classify(clauses[len(clauses)-1]), inForce) == sought
}

// tellsUnknownEvent reports whether a clause opens with something that was done to the person, and that no word list has.
func tellsUnknownEvent(clause string) bool {
	m := event.FindStringSubmatch(strings.TrimSpace(clause))
	if m == nil || notParticiple.MatchString(m[2]) {
		return false
	}
	return loadPhrases().classify(m[1])[0] == unknownWord && !harmlessTopic().MatchString(strings.Join(splitWords(m[1]), " "))
}

// maxTopicDistance is how many unknown words may stand before the one that gives a sentence its topic.
const maxTopicDistance = 2

// hasKnownTopic reports whether a sentence opens with a role or a harmless topic, or has no unknown word at all.
func hasKnownTopic(sentence string) bool {
	words := strings.Fields(dropCountries(sentence))
	if !hasAny(loadPhrases().classify(strings.Join(words, " ")), unknownWord) {
		return true
	}
	for i, unknown := 0, 0; i < len(words) && unknown <= maxTopicDistance; i++ {
		rest := strings.Join(words[i:min(len(words), i+maxPhraseWords)], " ")
		switch first := loadPhrases().classify(rest)[0]; {
		case first == offender || first == sought || harmlessTopic().MatchString(rest):
			return true
		case first == relative && unknown == 0:
			return true
		case first == unknownWord:
			unknown++
		}
	}
	return false
}
