package roster

import (
	"cmp"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// maxAsideWords is the length of a clause from which it has a subject of its own.
const maxAsideWords = 12

const documentLabel = `pass?[ea]?porte?s?|national id\w*|id(?:entity)? card|cni|carte d['’]identit.|c[eé]dula|d\.?n\.?i`

var (
	// proseHeader matches the result of splitHeader for the columns in which labelled values are read.
	proseHeader = lazyregexp.New(`^((other |additional |further |identifying |autres )?(info|informations?|details|remar(k|que)s?|` +
		`comment(aire)?s?\d?|notes?|obs|observa\w+|renseignements)|ids|)$`)
	// labelledValue matches a clause that opens with what it gives. Its groups are a birth, a nationality, an alias, a document and the
	// word before the document's type.
	labelledValue = lazyregexp.New(`(?i)^(?:alt\. )?(?:(?:dob|date of birth|date de naissance|born on|n[ée]e? le)[: ]+(.+)|` +
		`(?:nationality|citizen)[: ]+(.+)|[af]\.k\.a\. '(.+)'|((?:(\pL+) )??(?:` + documentLabel + `)[^\pL\d][^\d]{0,45}\d.*))`)
	// clauseBreaks match the gap between two clauses, with the end of one and the beginning of the other as their groups.
	clauseBreaks = []*lazyregexp.Regexp{
		lazyregexp.New(`(\pL{4}|[\d)])\. *(\p{Lu}\p{Ll}|[DP]OB|CNI)`),
		lazyregexp.New(`([^:\s])\s*[\n|]\s*(\p{Lu}\p{Ll}|[DP]OB|CNI)`),
		lazyregexp.New(`([^,:;\s]) +((?:(?:Passport|National [Ii]dentification) [Nn](?:o|umber)\.?|[DP]OB|Nationality|Address|` +
			`Listed on|Other information):)`),
	}
	// issuerCode matches the end of "Passport, U00242309, TR", which would pass for a part of the number.
	issuerCode = lazyregexp.New(`, [A-Z]{2}(,.*)?$`)
)

// These patterns tell whose a value is. Their words are model-written.
var (
	// kinWord, parentName and otherHolder match folded words.
	kinWord = compileWords(`wife|wives|husband|spouse|son|daughter|brother|sister|father|mother|child|children|cousin|uncle|aunt|nephew|` +
		`niece|relative|widow|partner|(?:girl|boy)?friend|associate|accomplice|married|accompanied|epouse|epoux|femme|mari|conjointe?|` +
		`fils|fille|frere|soeur|pere|mere|enfant|oncle|tante|neveu|cousine|complice|espos[oa]|marido|mulher|filh[oa]|irmao?|pai|mae|` +
		`hij[oa]|herman[oa]|padre|madre`)
	parentName  = lazyregexp.New(`^(father|mother)( ?s)? name\b`)
	otherHolder = compileWords(`stolen|borrowed|false|fake|forged|belong\w*|owne[rd]|held by|issued to|name of|not h(?:is|er)|another|` +
		`some(?:one|body)|volee?|faux|emprunt\w*|usurp\w*|appart[ei]\w+|au nom|celui|tiers|roubad[oa]|pertenc\w+`)
	// namedHolder matches "Passport of Awa SOW" and "A04418273 de Awa SOW", and namedCompanion "seen with Awa SOW".
	namedHolder    = lazyregexp.New(`(?:\d{5}\w*,?|^\pL+) \(?(?:(?:of|for|d[eoa]) \pL|d['’]\p{Lu}|\p{Lu}\p{Ll}+ \p{Lu}{2,}\b)`)
	namedCompanion = lazyregexp.New(`\b(?:with|avec|com|con) \p{Lu}\pL+ \p{Lu}`)
	// plainClause matches the folded words of a clause that holds a label, a value and its dates, and nothing else.
	plainClause = lazyregexp.New(`^(?:(?:` + documentLabel + `|carte d identite|no?|number|numero|dob|date|of birth|de naissance|` +
		`born|on|nee?|le|du|delivree?|issued|expire[ds]?|\d+ \pL+ \d{4}|\w*\d\w*|\pL)(?: |$))*$`)
)

// readLabelledValues reads the clauses of a free text that open with a label, as in "DOB 28 Jul 1963; Passport P0017003". The text
// stays among the facts, and package listfile reports what was not read.
func (r *Row) readLabelledValues() {
	lacksBirth := len(r.Births) == 0
	for i := range r.table.columns {
		c := &r.table.columns[i]
		if !c.isProse {
			continue
		}
		text := r.readText(c)
		if !strings.Contains(text.Value, " ") {
			continue
		}
		text.Dates.Future = false
		for _, clause := range r.table.listOwnClauses(text.Value) {
			if m := labelledValue.FindStringSubmatch(clause); m != nil {
				r.readLabelledValue(text.Dates, m, lacksBirth)
			}
		}
	}
}

// namesOthers reports whether a row may name a second person, whom its remarks may as well be about.
func (t *table) namesOthers() bool {
	isBlock := t.notes != nil
	return isBlock || slices.ContainsFunc(t.columns, func(c Column) bool {
		words := joinWords(c.group + " " + c.Header)
		isParent := c.Field == Father || c.Field == Mother || c.Field == Parents
		return !isParent && (bystanderWord.MatchString(words) || kinWord.MatchString(words))
	})
}

// listOwnClauses returns the clauses of a text that are about the row's person. An office words its remarks freely and can correct
// its file, so a remark of its own counts only if it holds nothing but labelled values.
func (t *table) listOwnClauses(text string) (own []string) {
	if !t.isPublished && !plainClause.MatchString(joinWords(text)) {
		return nil
	}
	clauses := splitProse(text)
	for i, clause := range clauses {
		words := joinWords(clause)
		switch {
		case strings.HasPrefix(clause, "a.k.a. '"), strings.HasPrefix(clause, "POB "), parentName.MatchString(words):
			own = append(own, clause)
		case kinWord.MatchString(words), bystanderWord.MatchString(words), namedCompanion.MatchString(clause):
			return own // What follows may be about somebody else.
		case otherHolder.MatchString(words), cell.FindDocumentType(clause) != "" && namedHolder.MatchString(clause):
		case !slices.ContainsFunc(clauses[max(0, i-1):min(len(clauses), i+2)], disownsNeighbour):
			own = append(own, clause)
		}
	}
	return own
}

// disownsNeighbour reports whether a clause may say that the document beside it is another's: "It belongs to his brother".
func disownsNeighbour(clause string) bool {
	words := joinWords(clause)
	isAboutDocument := strings.Count(words, " ") < maxAsideWords || cell.FindDocumentType(words) != ""
	return isAboutDocument && !valueDigits.MatchString(clause) && otherHolder.MatchString(words)
}

func splitProse(text string) (clauses []string) {
	for _, gap := range clauseBreaks {
		text = gap.ReplaceAllString(text, "$1;$2")
	}
	for clause := range strings.SplitSeq(text, ";") {
		clauses = append(clauses, strings.Trim(tidySpaces(clause), " ."))
	}
	return clauses
}

// readLabelledValue takes the groups of labelledValue.
func (r *Row) readLabelledValue(dates cell.Dates, m []string, lacksBirth bool) {
	birth, nationality, alias, document, adjective := m[1], m[2], m[3], m[4], m[5]
	if lacksBirth {
		births, _, _ := dates.ReadBirths(birth)
		r.Births = watchlist.AppendMissing(r.Births, births...)
	}
	countries, _ := cell.Countries(nationality)
	r.addNationalities(countries)
	if len(r.Names) > 0 {
		r.Names = cell.AppendNames(r.Names, markWeak(cell.FullNames(alias))...)
	}
	if _, err := cell.Country(adjective); err != nil && !strings.EqualFold(adjective, "diplomatic") {
		return // A "seized passport" may have an innocent holder.
	}
	for _, item := range cell.SplitItems(document, "") {
		if at := strings.IndexAny(item, digits); at > 0 && foreignNumber.MatchString(joinWords(item[:at])) {
			continue
		}
		documents, _ := findDocuments(issuerCode.ReplaceAllString(item, ""))
		for _, d := range documents {
			d.Type = cmp.Or(d.Type, cell.FindDocumentType(document), string(IdentityCard))
			r.addDocument(d)
		}
	}
}
