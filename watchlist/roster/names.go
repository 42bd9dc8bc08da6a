package roster

import (
	"slices"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

var (
	titleBefore = lazyregexp.New(`(?i)^(?:(?:mrs?|ms|miss|mstr|mme|mlle|melle|monsieur|madame|mademoiselle|dra?|sra?|srta|` +
		`senhora?|señora?|doña|(?:le )?sieur|la dame|l[ea] nomm[ée]e?|السيدة?)(?:\.\s*|\s+))+(\pL.*)`)
	// monsieur matches "M." before a whole name. Before a surname alone it may be an initial.
	monsieur   = lazyregexp.New(`^M\.\s+(\S+\s+\S.*)`)
	titleAfter = lazyregexp.New(`(?i)(\pL),?\s+\(?(?:mrs?|ms|miss|mstr|mme|mlle|dr)\.?\)?$`)
	// remarkBefore matches what stands before a name and says something about the person.
	remarkBefore = lazyregexp.New(`(?i)^(?:feue?|(?:the )?late|d[ée]funte?|falecid[oa]|المرحومة?|(?:x,? )?se disant|xsd|soi-disant|` +
		`une? certaine?|(?:m\.?p\.?|minist[èe]re public) (?:c/|c\.|contre)|(?:the )?state vs?\.?|\pL+\s?:)\s+`)
	// unknownBefore matches the placeholder of a person who is known by a nickname alone.
	unknownBefore = lazyregexp.New(`(?i)^(?:inconnue?|unknown|x),? (?:alias|dite?|aka) `)
	noteMark      = lazyregexp.New(`^[*+]+|[†✝]|\*+(?:$|\s)|\s\+$`)
	// remarkWord matches the folded words that keep a bracket from being an alias, beside those of headingWord.
	remarkWord = compileWords(`frere|soeur|cousin|oncle|voir|prison|morte?|feue?|late|minor|brother|sister|see|capitaine|chauffeur|` +
		`captain|driver|bail|pres[oa]|ans|pecheur`)
	conjunction = lazyregexp.New(`(?i)\s(?:et|and|avec|with)\s|\s?[&+]\s?`)
	// listSeparator matches what may stand between two persons, but also within one name or between its spellings.
	listSeparator = lazyregexp.New(`\s[ey]\s|\sو\s|\s-\s|[,;/\n]`)

	doubtTwoPersons = &cell.Error{Code: "two_persons", Detail: "the cell seems to name several persons: give each a row"}
	doubtHeader     = &cell.Error{Code: "name_is_header", Detail: "the name is a word of a header: delete the row if it is nobody"}
)

// markerWord matches the folded words that the patterns for titles, remarks and clauses can't do without.
var markerWord = lazyregexp.New(`^(?:mrs?|ms|miss|mstr|mme|me?lle|monsieur|madame|mademoiselle|dra?|srt?a?|senh?ora?|dona|sieur|` +
	`l[ae]|feue?|late|defunte?|disant|xsd|certaine?|contre|inconnue?|unknown|x|nee?|born|nas?cid[oa]|dob|ddn|des?|of|en|in|at|hors|tel|` +
	`telephone|demeurant|domiciliee?|residing|residente|nationalit[ey]|nacionalidade?|et|and|avec|with|alias|dite?|epouse|veuve|partie)$`)

// isPlainName reports whether a text is nothing but words of a name. Most are, and are spared the slow patterns.
func (t *table) isPlainName(text string) bool {
	if t.plainWords == nil || loadVocabulary().phrases[strings.TrimSuffix(cell.Fold(text), "s")] {
		return false
	}
	for word := range strings.SplitSeq(text, " ") {
		plain, known := t.plainWords[word]
		if !known {
			folded := cell.Fold(word)
			plain = strings.IndexFunc(word, unicode.IsUpper) == 0 && letters.FindString(word) == word &&
				!markerWord.MatchString(folded) && !onlyHeading.MatchString(folded+" ")
			t.plainWords[word] = plain
		}
		if !plain {
			return false
		}
	}
	return true
}

// takeName returns the names of a cell, after it has put everything else where it belongs.
func (r *Row) takeName(source Text, field Field) string {
	text := source.Value
	if !strings.ContainsFunc(text, func(c rune) bool { return !unicode.IsLetter(c) }) || strings.Contains(text, "<") {
		return text // This is one word, or a machine-readable zone.
	}
	if at := enumerator.FindStringIndex(text); at != nil && strings.IndexFunc(text[at[1]:], unicode.IsLetter) == 0 {
		text = text[at[1]:]
	}
	for _, pattern := range []*lazyregexp.Regexp{noteMark, remarkBefore, unknownBefore} {
		text = strings.TrimSpace(pattern.ReplaceAllStringFunc(text, func(found string) string {
			if aliasClause.MatchString(found) {
				return found
			}
			r.addRemark(source, found)
			return " "
		}))
	}
	if field == FullName && aliasClause.MatchString(text) {
		r.addDoubt(source.Column, doubtHalved)
	}
	if len(birthClause.FindAllString(text, 2)) > 1 {
		r.addDoubt(source.Column, doubtTwoPersons)
	}
	text, clauses := cutSentence(text)
	if field != Alias {
		text = titleAfter.ReplaceAllString(monsieur.ReplaceAllString(titleBefore.ReplaceAllString(text, "$1"), "$1"), "$1")
	}
	text = strings.TrimSpace(brackets.ReplaceAllStringFunc(text, func(found string) string { return r.takeBracket(source, found) }))
	if field != Alias {
		text = r.separatePersons(source.Column, text, field)
	}
	for _, clause := range clauses {
		if otherPerson.MatchString(clause) && !childPrefix.MatchString(clause) {
			r.addDoubt(source.Column, doubtTwoPersons)
		}
		if aliasClause.MatchString(clause) && !birthClause.MatchString(clause) {
			text += " " + clause
		} else {
			r.readClause(source, clause)
		}
	}
	return text
}

// takeBracket returns a bracket that may hold another name, and reads any other as clauses. One that only looks like a name is a
// remark too.
func (r *Row) takeBracket(source Text, bracket string) string {
	inner := strings.TrimSpace(bracket[1 : len(bracket)-1])
	words := joinWords(inner)
	describes := headingWord.MatchString(words) || remarkWord.MatchString(words) || strings.ContainsAny(inner, digits) ||
		clauseStart.MatchString(inner)
	switch {
	case words == "e", aliasClause.MatchString(inner) && !describes:
		return bracket
	case !describes && (!beginsSmall(inner) || r.table.opt.Kind == Travellers):
		r.addRemark(source, inner)
		return bracket
	}
	for _, clause := range splitClauses(inner) {
		r.readClause(source, clause)
	}
	return ""
}

// separatePersons notes a cell that names several persons, and returns their names as alternatives.
func (r *Row) separatePersons(column, text string, field Field) string {
	main := maskBrackets(text)
	for _, at := range anyWord.FindAllStringIndex(main, 20) {
		if aliasClause.MatchString(main[at[0]:]) {
			// What follows lists aliases, unless it ends with another whole name.
			if rest := conjunction.Split(main[at[0]:], 2); len(rest) == 2 && hasCapitalSurname(rest[1]) {
				r.addDoubt(column, doubtTwoPersons)
			}
			main = strings.TrimRight(main[:at[0]], " ,\n")
			break
		}
	}
	if conjunction.MatchString(main) {
		r.addDoubt(column, doubtTwoPersons)
		return strings.ReplaceAll(conjunction.ReplaceAllString(text, ";"), ",", ";")
	}
	parts := listSeparator.Split(mint.ReplaceAllString(ould.ReplaceAllString(main, " Ould "), " Mint "), watchlist.MaxNames)
	if field != FullName || len(parts) < 2 || slices.ContainsFunc(parts, func(part string) bool { return len(strings.Fields(part)) < 2 }) {
		return text
	}
	// "DA SILVA, José Manuel" and "DA SILVA/JOSE MANUEL" are one name.
	if len(parts) == 2 && strings.ContainsAny(main, ",/") && !strings.Contains(main, " / ") && !hasCapitalSurname(parts[0]) {
		return text
	}
	r.addDoubt(column, doubtTwoPersons)
	for i := range parts {
		parts[i] = strings.Trim(enumerator.ReplaceAllString(strings.TrimSpace(parts[i]), ""), "_ ")
	}
	if r.table.opt.Kind == Travellers {
		parts = append(parts, strings.Join(parts, " "))
	}
	return strings.Join(parts, ";") + text[len(main):]
}

func (r *Row) readNames() {
	cells := map[Field][]string{}
	for _, c := range r.table.nameColumns {
		source := r.readText(c)
		if c.Field != Alias {
			r.collectName(cells, c, source)
			continue
		}
		for _, source.Value = range r.splitAliases(source.Value) {
			r.collectName(cells, c, source)
		}
	}
	separateScripts(cells)
	r.combineNames(cells)
	for _, text := range r.Texts(WeakAlias) {
		for _, alias := range r.splitAliases(text.Value) {
			r.Names = cell.AppendNames(r.Names, markWeak(cell.Aliases(alias))...)
		}
	}
}

// surnameFirst matches "AL KUNI, Amid", which is one name.
var surnameFirst = lazyregexp.New(`^([\p{Lu}' -]+), ('?\p{Lu}'?\p{Ll}[^,(/]*)$`)

var nestedBracket = lazyregexp.New(`(\([^()]*)\(([^()]*)\)`)

// splitAliases cuts a cell at semicolons and numbers first, because a comma may stand within a name.
func (r *Row) splitAliases(text string) []string {
	aliases := cell.SplitItems(text, ";")
	for i, alias := range aliases {
		if len(alias) > 1 && strings.Count(alias, `"`) == 2 && alias[0] == '"' && alias[len(alias)-1] == '"' {
			alias = alias[1 : len(alias)-1]
		}
		alias = nestedBracket.ReplaceAllString(alias, "$1$2")
		surname, given, hasComma := strings.Cut(alias, ", ")
		if hasComma && len(aliases) > 1 && r.table.isPublished && !strings.ContainsAny(surname+given, ",("+digits) {
			alias = given + " " + surname
		}
		aliases[i] = surnameFirst.ReplaceAllString(alias, "$2 $1")
	}
	return aliases
}

// collectName adds a text to the cells of its column's field, without the words that are no name.
func (r *Row) collectName(cells map[Field][]string, c *Column, source Text) {
	source.Value = watchlist.DropHidden(source.Value)
	text := source.Value
	plain := r.table.isPlainName(text)
	if !plain && !cell.Empty(text) {
		text = r.takeName(source, c.Field)
	}
	switch {
	case !isMainName(c.Field) && cell.Empty(text), text == "":
	case cell.EmptyName(text):
		if len(cell.Words(text)) > 0 {
			r.addWarning(c.Name(), cell.DoubtNamePart)
		}
	case r.table.isPublished && longDigits.MatchString(text) && r.isAlias():
		r.noteUnread(source, errDigits)
	case c.Field != Alias && longDigits.MatchString(text):
		r.addProblem(c.Name(), errDigits)
	case c.Field == Alias && stateWord.MatchString(joinWords(text)):
		r.addRemark(source, text)
	default:
		if sheet.Misread(text) {
			r.addProblem(c.Name(), errEncoding)
		}
		if isMainName(c.Field) && !plain && isHeaderWord(text) {
			r.addDoubt(c.Name(), doubtHeader)
		}
		if full := cells[FullName]; c.continuesName && len(full) > 0 {
			full[0] += " " + text
		} else {
			cells[c.Field] = append(cells[c.Field], text)
		}
	}
}

// separateScripts makes another name of the parts in Arabic letters, where a row has the parts in Latin letters too.
func separateScripts(cells map[Field][]string) {
	isArabic := func(text string) bool { return !strings.ContainsFunc(text, isLatin) }
	parts := slices.Concat(cells[Given], cells[Middle], cells[Surname])
	arabic := slices.DeleteFunc(slices.Clone(parts), func(text string) bool { return !isArabic(text) })
	// A lone surname in other letters is the only one that the person has.
	isLoneSurname := len(arabic) == 1 && slices.Equal(arabic, cells[Surname])
	if isLoneSurname || len(arabic) == 0 || len(arabic) == len(parts) || len(parts) < 3 {
		return
	}
	for _, field := range []Field{Given, Middle, Surname} {
		cells[field] = slices.DeleteFunc(cells[field], isArabic)
	}
	cells[Alias] = append(cells[Alias], strings.Join(arabic, " "))
}

// isHeaderWord reports whether a name is a header, or a word for a group of people. Short headers are also names: Nat, Mae.
func isHeaderWord(text string) bool {
	words := joinWords(text)
	return (len(words) > 4 || words == "nom" || words == "name") &&
		(loadVocabulary().phrases[strings.TrimSuffix(words, "s")] || isMainName(loadVocabulary().headers[headerKey(text)].field) ||
			isHeading(text))
}

// combineNames makes the person's names of the cells of each field.
func (r *Row) combineNames(cells map[Field][]string) {
	given := strings.Join(slices.Concat(cells[Given], cells[Middle]), " ")
	surname := strings.Join(cells[Surname], " ")
	if strings.Contains(surname, "\n") && strings.Contains(given, "\n") && !beginsWithClause(given[strings.Index(given, "\n")+1:]) {
		r.addDoubt("", doubtTwoPersons)
		surname, given = strings.ReplaceAll(surname, "\n", ";"), strings.ReplaceAll(given, "\n", ";")
	}
	switch full := cells[FullName]; {
	case len(full) == 0 || surname != "" && given != "":
		r.Names = cell.Names(surname, given)
	case strings.ContainsFunc(full[0], isLatin) != strings.ContainsFunc(surname+given, isLatin):
		cells[Alias] = append(cells[Alias], surname+given)
	case !slices.ContainsFunc(cell.Words(surname+given), func(word string) bool { return !slices.Contains(cell.Words(full[0]), word) }):
	case given != "": // A lone column completes the name, as "First name" does beside "Passenger name".
		r.Names, cells[FullName] = cell.Names(full[0], given), r.keepWholeNames(full)
	default:
		r.Names, cells[FullName] = cell.Names(surname, full[0]), r.keepWholeNames(full)
	}
	for _, text := range cells[FullName] {
		r.Names = cell.AppendNames(r.Names, cell.FullNames(text)...)
	}
	for _, text := range cells[OtherSurname] {
		r.Names = cell.AppendNames(r.Names, cell.Names(text, given)...)
	}
	for _, text := range cells[Alias] {
		r.Names = cell.AppendNames(r.Names, cell.Aliases(text)...)
	}
	if len(r.Names) > 0 {
		r.Names[0].Kind = watchlist.NamePrimary
	}
}

// keepWholeNames leaves out single words, which would be poor aliases of a wanted person.
func (r *Row) keepWholeNames(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return r.table.opt.Kind == Entries && !strings.Contains(name, " ")
	})
}

func isLatin(c rune) bool { return unicode.Is(unicode.Latin, c) }
