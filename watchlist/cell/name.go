package cell

import (
	"slices"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
)

const (
	nicknameWords = `dite?|dit\(e\)|surnommée?|surnommee?|surnom|appelée?|alias|a\.k\.a\.?|a/k/a|also known as|known as|called|nicknamed|` +
		`connue? sous(?: le nom de)?|vulgo|(?:de )?alcunha|(?:mais |também |tambem )?conhecid[oa] (?:por|como)|t\.c\.p\.?|@`
	marriedWords = `[eé]pouse(?: de)?|[eé]p\.|ép|[eé]ps\.?|[eé]pse\.?|veuve(?: de)?|vve\.?|née|divorcée|mariée|wife of|widow of|married|` +
		`nascida|casada(?: com)?|esposa(?: de)?|vi[uú]va(?: de)?`
)

var (
	// nameMarker matches what introduces another name. "aka", "dita", "nee" and "born" count in small letters only,
	// since people bear them as names.
	nameMarker = lazyregexp.New(`(?:^|[\s,]+)(?:((?i:` + marriedWords + `)|ep|nee|born)|(?i:` + nicknameWords + `)|aka|` +
		`dit[oa])\s*:?\s+|\s@`)
	maidenMarker = lazyregexp.New(`\s(?:n[ée]e|born|nascida)\s`)
	// aside matches words in brackets or quotation marks.
	aside = lazyregexp.New(`\(([^()]*)\)|\[([^\[\]]*)\]|"([^"]*)"|«([^«»]*)»|“([^“”]*)”`)
	// nameSeparator matches what stands between two names. The slash in "A/Rahman" and the surname "OU" are none.
	nameSeparator  = lazyregexp.New(`[;|]|\s/|/\s|\s(?:ou|or)\s`)
	aliasSeparator = lazyregexp.New(`[;|\n,]|\s/|/\s|\s(?:ou|or|et|and|&|-)\s`)
	joiningSlash   = lazyregexp.New(`(\pL{2})/(\pL{2})`)
	// filiation matches O/ or M/, for Ould or Mint, with the spaces that follow.
	filiation = lazyregexp.New(`(?i)((?:^|[\s,;(/-])[om]/)\s+`)
	// remarks are words in brackets that say something about the person and name nobody.
	remarks = makeSet(`décédé, décédée, dcd, mineur, mineure, en fuite, détenu, détenue, phonétique, à vérifier, deceased, minor, phonetic,
		falecido, falecida, menor, m, f, h, mr, mrs, ms, mme, mlle, inf, infant, chd, child, enfant, bébé, chauffeur, driver, capitaine,
		captain, passeur, convoyeur, apprenti, père, mère, fils, fille, e`)
)

// DoubtNamePart is the warning for a surname or given name that EmptyName leaves out.
var DoubtNamePart = &Error{"name_part_missing", "this part of the name is given as unknown, and left out"}

// HasLostLetters reports whether a name has a question mark or U+FFFD in the place of a letter, as after it was saved in a poor
// encoding. A question mark that ends a word may be a clerk's doubt, and counts all the same.
func HasLostLetters(name string) bool {
	return slices.ContainsFunc(strings.Fields(name), func(word string) bool {
		return strings.ContainsAny(word, "?\uFFFD") && strings.ContainsFunc(word, unicode.IsLetter)
	})
}

// otherName is a name that a cell gives beside its main one.
type otherName struct {
	text string
	// surname tells that it replaces the surname (a married name), and not the given names (a nickname).
	surname bool
}

// splitName separates the main name of a cell from those behind a marker, in brackets or in quotation marks.
func splitName(text string) (main string, others []otherName) {
	text = strings.ReplaceAll(strings.ReplaceAll(text, "dit(e)", "dit"), "DIT(E)", "DIT")
	text = joinFiliation(text)
	if !strings.ContainsAny(text, `(["«“`) {
		return splitAtMarkers(text)
	}
	for _, m := range aside.FindAllStringSubmatch(text, -1) {
		first, marked := splitAtMarkers(strings.Join(m[1:], ""))
		if !Empty(first) && !remarks[key(first)] && !strings.ContainsFunc(first, unicode.IsDigit) {
			others = append(others, otherName{text: first})
		}
		others = append(others, marked...)
	}
	main, marked := splitAtMarkers(aside.ReplaceAllString(text, " "))
	return main, append(marked, others...)
}

// joinFiliation writes "O/ Ahmed" as "O/Ahmed", so that the slash is not taken for one between two names.
func joinFiliation(text string) string {
	if !strings.Contains(text, "/") {
		return text
	}
	return filiation.ReplaceAllString(text, "$1")
}

func splitAtMarkers(text string) (main string, others []otherName) {
	found := nameMarker.FindAllStringSubmatchIndex(text+" ", -1)
	found = slices.DeleteFunc(found, func(at []int) bool { // a marker that introduces nothing is a name, such as ALIAS
		return at[1] > len(text) && !strings.HasSuffix(text, " ")
	})
	if len(found) == 0 {
		return tidyName(text), nil
	}
	text += " "
	for i, at := range found {
		end := len(text)
		if i+1 < len(found) {
			end = found[i+1][0]
		}
		for _, part := range aliasSeparator.Split(text[at[1]:end], -1) {
			if part = tidyName(part); !Empty(part) {
				others = append(others, otherName{text: part, surname: at[2] >= 0})
			}
		}
	}
	return tidyName(text[:found[0][0]]), others
}

// tidyName leaves single spaces between the words. A line break within a name is where its text was wrapped.
func tidyName(text string) string {
	return strings.Trim(strings.Join(strings.Fields(text), " "), " ,;:")
}

// Names reads a surname and given names. The first name returned is the primary one. Nicknames, married names, brackets
// and alternatives ("DIOP ou DIOUP") become aliases; a nickname is given alone and with the surname.
func Names(surname, given string) []watchlist.Name {
	surnames, fromSurname := readNamePart(surname)
	givens, fromGiven := readNamePart(given)
	var list nameList
	for i, s := range surnames {
		for j, g := range givens {
			if len(surnames) != len(givens) || i == j {
				list.addParts(s, g)
			}
		}
	}
	for i, other := range slices.Concat(fromSurname, fromGiven) {
		// Brackets behind a surname mostly hold another surname.
		inBrackets := i < len(fromSurname) && isCapitals(other.text) && !nameMarker.MatchString(surname) &&
			!strings.Contains(other.text, " ")
		if other.surname || inBrackets {
			list.addParts(other.text, givens[0])
			continue
		}
		list.addNickname(other.text, surnames[0])
	}
	return list
}

// readNamePart returns the alternatives of a surname or of given names, of which there is at least one, maybe "".
func readNamePart(text string) (alternatives []string, others []otherName) {
	if EmptyName(text) {
		return []string{""}, nil
	}
	if !strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) }) { // most cells are one word
		return []string{text}, nil
	}
	main, others := splitName(text)
	for _, part := range nameSeparator.Split(joiningSlash.ReplaceAllString(main, "$1 / $2"), maxAlternatives) {
		if part = tidyName(part); !EmptyName(part) {
			alternatives = append(alternatives, part)
		}
	}
	if alternatives == nil {
		alternatives = []string{""}
	}
	return alternatives, others
}

// FullNames is Names for a cell that holds the whole name. "DIOP, Awa" and the airlines' "DIOP/AWA" give the surname first.
func FullNames(text string) []watchlist.Name {
	if EmptyName(text) {
		return nil
	}
	if surname, given, ok := strings.Cut(text, ","); ok && !strings.Contains(given, ",") && isOnePart(surname) {
		if first, _ := splitName(given); first != "" {
			return Names(tidyName(surname), tidyName(given))
		}
	}
	if surname, given, ok := strings.Cut(text, "/"); ok && joiningSlash.MatchString(text) && isCapitals(text) && isOnePart(given) &&
		!strings.Contains(surname, " ") {
		return Names(surname, given)
	}
	main, others := splitName(breakBetweenNames(text))
	if len(others) > 0 && !others[0].surname && !aside.MatchString(text) {
		main, others[0].text = moveSurname(main, others[0].text)
	}
	// "NDIAYE née Aby DIOP" gives the married name alone, and the whole name behind it.
	if len(others) > 0 && others[0].surname && !strings.Contains(main, " ") && isCapitals(main) && !isCapitals(others[0].text) &&
		strings.Contains(others[0].text, " ") && maidenMarker.MatchString(text) {
		main, others[0].text = others[0].text, main
	}
	var list nameList
	alternatives := nameSeparator.Split(main, maxAlternatives)
	for _, part := range alternatives {
		list.add(watchlist.Name{Full: tidyName(part)})
	}
	surname, given := guessParts(tidyName(alternatives[0]))
	for _, other := range others {
		if other.surname {
			list.add(watchlist.Name{Full: tidyName(given + " " + other.text)})
		} else {
			list.addNickname(other.text, surname)
		}
	}
	return list
}

// breakBetweenNames takes line breaks for separators if every line could be a whole name.
func breakBetweenNames(text string) string {
	lines := strings.Split(text, "\n")
	isNoName := func(line string) bool { return len(strings.Fields(line)) < 2 || nameMarker.MatchString(line) }
	if len(lines) == 1 || slices.ContainsFunc(lines, isNoName) {
		return text
	}
	return strings.Join(lines, ";")
}

func isOnePart(text string) bool {
	return !nameMarker.MatchString(text) && !strings.ContainsAny(text, `/;(["«“`+"\n")
}

// moveSurname handles "Mamadou dit Papa DIALLO", where the surname follows the nickname but belongs to the main name.
func moveSurname(main, nickname string) (string, string) {
	words := strings.Fields(nickname)
	last := words[len(words)-1]
	hasSurname := slices.ContainsFunc(strings.Fields(main), isCapitals)
	marked := !hasSurname && isCapitals(last) && !isCapitals(nickname)
	if len(words) > 1 && main != "" && (marked || !strings.Contains(main, " ") && hasSurname == isCapitals(nickname)) {
		return main + " " + last, strings.Join(words[:len(words)-1], " ")
	}
	return main, nickname
}

// guessParts takes the words in capitals for the surname, or else the last word.
func guessParts(full string) (surname, given string) {
	words := strings.Fields(full)
	capitals := slices.DeleteFunc(slices.Clone(words), func(w string) bool { return !isCapitals(w) })
	switch {
	case len(words) < 2:
		return "", full
	case len(capitals) > 0 && len(capitals) < len(words):
		return strings.Join(capitals, " "), strings.Join(slices.DeleteFunc(words, isCapitals), " ")
	}
	return words[len(words)-1], strings.Join(words[:len(words)-1], " ")
}

func isCapitals(text string) bool {
	return text == strings.ToUpper(text) && text != strings.ToLower(text)
}

// Aliases reads a cell of other names: "Baye Zal, Modou Lô", "dit Baye Zal".
func Aliases(text string) []watchlist.Name {
	if Empty(text) {
		return nil
	}
	var list nameList
	if surname, given, ok := strings.Cut(text, ","); ok && isCapitals(surname) && !strings.Contains(surname, " ") && !isCapitals(given) &&
		!aliasSeparator.MatchString(given) { // "DIALLO, Mamadou" is one name
		text = given + " " + surname
	}
	for _, part := range aliasSeparator.Split(joiningSlash.ReplaceAllString(joinFiliation(text), "$1 / $2"), watchlist.MaxNames+1) {
		main, others := splitName(part)
		for _, other := range append([]otherName{{text: main}}, others...) {
			if name := strings.Trim(other.text, `"«»“”() `); !Empty(name) {
				list.add(watchlist.Name{Kind: watchlist.NameAlias, Full: name})
			}
		}
	}
	return list
}

// AppendNames adds to a person's names those that the list lacks. Only the first of all is primary.
func AppendNames(list []watchlist.Name, more ...watchlist.Name) []watchlist.Name {
	all := nameList(list)
	for _, n := range more {
		if n.Kind == watchlist.NamePrimary && len(all) > 0 {
			n.Kind = watchlist.NameAlias
		}
		all.add(n)
	}
	return all
}

// nameList holds each name once.
type nameList []watchlist.Name

func (l *nameList) add(n watchlist.Name) {
	if n.Full == "" || slices.ContainsFunc(*l, func(have watchlist.Name) bool { return strings.EqualFold(have.Full, n.Full) }) {
		return
	}
	if n.Kind == "" {
		if n.Kind = watchlist.NameAlias; len(*l) == 0 {
			n.Kind = watchlist.NamePrimary
		}
	}
	*l = append(*l, n)
}

func (l *nameList) addParts(surname, given string) {
	l.add(watchlist.Name{Full: strings.TrimSpace(given + " " + surname), Surname: surname, Given: given})
}

// addNickname adds a nickname alone, and with the surname, as papers may have it.
func (l *nameList) addNickname(nickname, surname string) {
	l.add(watchlist.Name{Full: nickname})
	if surname != "" && !strings.Contains(" "+key(nickname)+" ", " "+key(surname)+" ") {
		l.addParts(surname, nickname)
	}
}
