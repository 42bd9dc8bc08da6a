package roster

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// The words that begin the clauses of an identity sentence: "Awa SOW, née le 17/03/1984 à Podor, fille de Modou et de Fatou BA".
const (
	bornWords   = `(?:n[ée]e?|n[ée]\(e\)|born|nascid[oa]|nacid[oa]|d\.?o\.?b\.?|ddn)`
	birthStart  = bornWords + `(?:[\s:]+(?:le|en|vers|à|a|au|aos|on|in|at|about|around|circa|em|por|cerca|el|hacia)\s|[\s:]*\d)`
	ageStart    = `(?:[âa]g[ée]e? d(?:e|['’]environ)|aged?)\s+(?:about )?\d|(?:de |environ |about )?\d\d?\s?(?:ans|years?|yrs|a[nñ]os)\b`
	childWords  = `(?:fils|fille|filh[oa]|hij[oa])\s+d(?:es?\s|['’])|(?:son|daughter)\s+of\s|[sd]/o\.?\s`
	numberStart = `(?:titulaire d\S+ (?:la )?|holder of |portadora? d[oe] |con )?` +
		`(?:cni|cin|nin|nni|b\.i\.|bi|dni|nie|id|pass?[ea]?porte?|carte d['’]identité)[\s:]+` +
		`(?:(?:n\.?[°ºo]|number)[.:\s]*)?\pL{0,3}\s?\d`
	nationWords = `(?:de )?(?:nationalit[ée]|nacionalidade?|nationality)[\s:]+`
	otherStart  = `(?:[scw]/c|[cw]/o|t[ée]l[ée]phone|t[ée]l\.|tél|demeurant|` +
		`domicili[ée]e?|residing|resident of|residente|natural de)[\s:]|` +
		`\+ ?\d$|tel[\s:]+[\d+]|n[°º]\s?\d|(?:\+|et|avec|and|with)\s?(?:\d\s?|son |sa )?` +
		`(?:b[ée]b[ée]|enfants?|baby|infant|inf|child|autres|consorts|others)(?:\PL|$)`
	aliasWords  = `(?:alias|dite?|dit\(e\)|surnomm[ée]e?|(?-i:aka)|a\.k\.a\.?|vulgo|[ée]pouse|[ée]p\.|veuve|née|(?:also )?known as)[\s:]`
	clauseWords = birthStart + `|` + ageStart + `|` + childWords + `|` + numberStart + `|` + nationWords + `|` + otherStart
)

var (
	clauseStart  = lazyregexp.New(`(?i)(?:^|[\s,;])(?:` + clauseWords + `)`)
	firstClause  = lazyregexp.New(`(?i)^(?:\(.*\)$|` + aliasWords + `|` + clauseWords + `|(?-i:(?:et )?de .* et d|et de |à ))`)
	birthClause  = lazyregexp.New(`(?i)(?:^|\s)` + birthStart)
	bornPrefix   = lazyregexp.New(`(?i)^` + bornWords + `[\s:]+`)
	aliasClause  = lazyregexp.New(`(?i)^` + aliasWords)
	numberClause = lazyregexp.New(`(?i)^` + numberStart)
	holderPrefix = lazyregexp.New(`(?i)^(?:titulaire d\S+ (?:la )?|holder of |portadora? d[oe] |con )`)
	nationPrefix = lazyregexp.New(`(?i)^` + nationWords)
	childPrefix  = lazyregexp.New(`(?i)^(?:` + childWords + `)`)
	bothParents  = lazyregexp.New(`(?i)^d(?:es? |['’]).* (?:et|e|y) d(?:e |['’])`)
	motherClause = lazyregexp.New(`^(?:et|e|y) d(?:e |['’])(.+)`)
	placeClause  = lazyregexp.New(`^(?i:natural de) (\D+)$`)
	// parentsAfter matches parents who follow a place without a comma.
	parentsAfter = lazyregexp.New(`\sde \p{Lu}[^,;\n]* et d(?:e |['’])`)
	clauseEnd    = lazyregexp.New(`[,;\n]\s*|\s[-–]\s`)
	dateSequel   = lazyregexp.New(`^(?:\d{4}\b|à |le \d|in |at |em \p{Lu}|en \p{Lu})`)
	brackets     = lazyregexp.New(`\([^()]*\)|\[[^\[\]]*\]`)
	// wordsAfterSurname matches small letters behind a name like "Awa SOW", and nameSequel those that still belong to a name.
	wordsAfterSurname = lazyregexp.New(`^(?:\p{Lu}\p{Ll}\S* )+\p{Lu}{2,} (\p{Ll}{2})`)
	nameSequel        = lazyregexp.New(`^(?:ould|mint|ben|bint?|ibn|ag|[ae]l|d[aeiou]s?|del|na|van|von|et|and|avec|with|junior|jr)\b`)
	// otherPerson matches a further name within a clause.
	otherPerson = lazyregexp.New(`(?:^|\s)(?:et|and|e|y|&) \p{Lu}\S+ \p{Lu}`)
	agePrefix   = lazyregexp.New(`(?i)^(aged? \d\d?(?: years| yrs)?(?: old)?) (of .*)`)
	anyWord     = lazyregexp.New(`\S+`)
)

func hasClause(text string) bool { return clauseStart.MatchString(text) || brackets.MatchString(text) }

// beginsWithClause reports whether a text says something about a person whom it does not name.
func beginsWithClause(text string) bool { return firstClause.MatchString(text) }

// maskBrackets hides what stands in brackets from a pattern, and keeps the positions of the rest.
func maskBrackets(text string) string {
	return brackets.ReplaceAllStringFunc(text, func(inner string) string { return strings.Repeat("_", len(inner)) })
}

// cutSentence separates a name from the clauses behind it.
func cutSentence(text string) (name string, clauses []string) {
	masked, end := maskBrackets(text), len(text)
	for _, pattern := range []*lazyregexp.Regexp{clauseStart, parentsAfter} {
		if at := pattern.FindStringIndex(masked); at != nil {
			end = min(end, at[0])
		}
	}
	for _, at := range clauseEnd.FindAllStringIndex(masked[:end], watchlist.MaxNames) {
		before, after := masked[:at[0]], masked[at[1]:end]
		next := clauseEnd.Split(after, 2)[0]
		_, notCountry := cell.Countries(next)
		describes := hasMixedCase(before) && (beginsSmall(after) && !aliasClause.MatchString(after) && text[at[0]] != '\n' ||
			notCountry == nil && len(next) > 5 || text[at[0]] == ',' && hasCapitalSurname(before) && !strings.Contains(next, " "))
		if strings.Contains(before, " ") && (describes || longDigits.MatchString(next)) || headingWord.MatchString(joinWords(next)) {
			end = at[0]
			break
		}
	}
	if m := stateWord.FindStringSubmatch(joinWords(masked[:end])); m != nil {
		for _, at := range anyWord.FindAllStringIndex(masked[:end], 20) {
			if at[0] > 0 && masked[at[0]] != '_' && strings.HasPrefix(joinWords(masked[at[0]:end]), m[1]) {
				end = at[0]
				break
			}
		}
	}
	if at := wordsAfterSurname.FindStringSubmatchIndex(masked[:end]); at != nil && !nameSequel.MatchString(masked[at[2]:]) &&
		len(cell.FullNames(masked[:end])) == 1 {
		end = at[2]
	}
	return strings.TrimRight(text[:end], " ,;\n-–"), splitClauses(text[end:])
}

func splitClauses(text string) (clauses []string) {
	masked := maskBrackets(text)
	cuts := []int{0, len(text)}
	for _, at := range clauseStart.FindAllStringIndex(masked, -1) {
		cuts = append(cuts, at[0])
	}
	for _, at := range clauseEnd.FindAllStringIndex(masked, -1) {
		if !dateSequel.MatchString(masked[at[1]:]) {
			cuts = append(cuts, at[0])
		}
	}
	slices.Sort(cuts)
	for i, end := range cuts[1:] {
		clause := strings.Trim(tidySpaces(text[cuts[i]:end]), " ,;.-–")
		if at := parentsAfter.FindStringIndex(clause); at != nil && bornPrefix.MatchString(clause) {
			clauses = append(clauses, clause[:at[0]], clause[at[0]+1:])
		} else if clause != "" {
			clauses = append(clauses, clause)
		}
	}
	return clauses
}

func beginsSmall(text string) bool { return strings.IndexFunc(text, unicode.IsLower) == 0 }

func hasMixedCase(text string) bool {
	return strings.ContainsFunc(text, unicode.IsLower) && strings.ContainsFunc(text, unicode.IsUpper)
}

// hasCapitalSurname reports whether a text is a whole name in the form "Awa SOW".
func hasCapitalSurname(text string) bool {
	return hasMixedCase(text) && !beginsSmall(text) && slices.ContainsFunc(strings.Fields(text), func(word string) bool {
		return len(word) > 1 && word == strings.ToUpper(word) && letters.FindString(word) == word
	})
}

// readClause puts a clause into the field that it is about, or else among the remarks.
func (r *Row) readClause(source Text, clause string) {
	source.Value, source.Dates.Future = clause, false
	switch {
	case birthClause.MatchString(clause) && bornPrefix.MatchString(clause):
		if source.Dates.Order == cell.UnknownOrder && strings.ContainsRune("nN", rune(clause[0])) {
			source.Dates.Order = cell.DayFirst // The sentence is not English.
		}
		source.Value = bornPrefix.ReplaceAllString(clause, "")
		r.readBirth(source)
	case numericDate.FindString(clause) == clause:
		r.readBirth(source)
	case ageText.MatchString(cell.Fold(clause)) && letters.MatchString(clause):
		r.ages = append(r.ages, source)
	case agePrefix.MatchString(clause):
		m := agePrefix.FindStringSubmatch(clause)
		r.readClause(source, m[1])
		r.addRemark(source, m[2])
	case childPrefix.MatchString(clause), bothParents.MatchString(clause):
		r.readParentage(source)
	case motherClause.MatchString(clause) && r.Parents.Father != "" && r.Parents.Mother == "":
		r.Parents.Mother = tidyParent(motherClause.FindStringSubmatch(clause)[1])
	case placeClause.MatchString(clause):
		r.BirthPlace = cmp.Or(r.BirthPlace, placeClause.FindStringSubmatch(clause)[1])
	case numberClause.MatchString(clause):
		source.Value = holderPrefix.ReplaceAllString(clause, "")
		for _, d := range r.readNumbers(source) {
			d.Type = cmp.Or(d.Type, "other")
			r.addDocument(d)
		}
	default:
		countries, err := cell.Countries(nationPrefix.ReplaceAllString(clause, ""))
		if err == nil && len(countries) > 0 && (nationPrefix.MatchString(clause) || demonymEnding.MatchString(cell.Fold(clause))) {
			r.addNationalities(countries)
		} else {
			r.addRemark(source, clause)
		}
	}
}

// demonymEnding tells a nationality from a country, where the person may only live.
var demonymEnding = lazyregexp.New(`(aise?|ien|enne|een|[ie]an|ese|esa?|ense|ian[oa]|aine?)$`)

func (r *Row) addRemark(source Text, remark string) {
	if source.Value = tidySpaces(remark); source.Value != "" {
		r.Remarks = watchlist.AppendMissing(r.Remarks, source)
	}
}

// readNumbers reads a cell of document numbers. One that says more than their types is kept among the remarks too.
func (r *Row) readNumbers(text Text) []watchlist.Document {
	documents, err := cell.Documents(text.Value)
	if r.isListed() && (err != nil || strings.Contains(text.Value, ";")) {
		documents = r.readDescribedNumbers(text, err)
	} else {
		r.addProblem(text.Column, err)
	}
	if len(documents) == 0 || documents[0].Number == text.Value {
		return documents
	}
	rest := text.Value
	for _, d := range documents {
		rest = strings.Replace(rest, d.Number, " ", 1)
	}
	if slices.ContainsFunc(headerKeyWords(rest), func(word string) bool {
		return len(word) > 2 && cell.FindDocumentType(word) == "" && !slices.Contains(typeWords, word) &&
			loadVocabulary().documents[word] == 0
	}) || numericDate.MatchString(rest) {
		r.addRemark(text, text.Value)
	}
	return documents
}
