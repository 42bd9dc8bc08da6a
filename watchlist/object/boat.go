package object

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/names"
)

// These match in folded texts, but for quoted.
var (
	boatLabel = lazyregexp.New(`\b(?:(?:la|le|une?|the|a|el) |l['’])?(?:pirogue|bateau|embarcation|navire|barque|boat|canoe|vessel|` +
		`piroga|canoa|barco|embarcacao|cayuco|patera|embarcacion|[mf]/v)s?\b|(?:ال)?(?:قارب|زورق)`)
	nameLabel    = lazyregexp.New(`\b(?:denommee?|nommee?|baptisee?|appelee?|named|called|denominada|chamada|llamad[oa]|sous le)\b`)
	registration = lazyregexp.New(`\b(?:(?:[a-z]+[-/.])+(?:\d\d?[-/.])?|[a-z]{1,3} ?)?\d{3,}(?:[-/.][a-z0-9]{1,4}\b| ?[a-z]{1,2}\b)*`)
	year         = lazyregexp.New(`^(?:19|20)\d\d$`)
	latinWord    = lazyregexp.New(`^\p{Latin}{2,}$`)
	// remark matches what is said of a boat and is no part of a name. quality matches what may be either, as in "Cap Vert".
	remark = lazyregexp.New(`\b(?:oui|non|yes|sim|nao|sans|sem|sin|inconnue?|unknown|unnamed|couleur|wooden|fibre|moteurs?|` +
		`motorisee?|engine|yamaha|artisanale|saisie|seized|voir|plusieurs|proprietaire|\d+ ?(?:m|metres|cv|hp|places))\b`)
	quality = lazyregexp.New(`\b(?:bleue?|blanc|blanche|rouge|verte?|jaune|noire?|blue|white|red|green|yellow|azul|branca|bois|` +
		`peche|fishing|deux|trois|capitaine)\b`)
	quoted = lazyregexp.New(`[«"“]([^«»"“”]+)[»"”]`)
	// shipNumber has the groups imoNumber, mmsiNumber and callSign.
	shipNumber = lazyregexp.New(`\b(?:imo|omi)(?: number| nr)?[ :.#-]*(\d(?: ?\d){6})\b|` +
		`\bmmsi(?: number| nr)?[ :.#-]*(\d(?: ?\d){8})\b|\b(?:call ?sign|indicati(?:f|vo)(?: d['’]appel| radio)?)[ :.]+([a-z\d]{4,7})\b`)
	// bareShipNumber matches what has the length of an IMO number or a ship's MMSI, unless it ends a registration.
	bareShipNumber = lazyregexp.New(`(?:^|[ (,;:])(?:\d{7}|[2-7]\d{8})\b`)
)

// boatNumber is one of a boat's numbers. Its kind is an index of a scope.
type boatNumber struct {
	kind          int
	written, bare string
}

// splitBoat returns the name and the numbers in a folded text without labels. Either may be empty.
func splitBoat(text string) (name string, numbers []boatNumber) {
	take := func(kind int, written, bare string) string {
		if !isPlaceholder(bare) {
			numbers = append(numbers, boatNumber{kind, Clean(strings.ReplaceAll(written, ":", " ")), joinWords(bare)})
		}
		return " : "
	}
	text = shipNumber.ReplaceAllStringFunc(text, func(found string) string {
		groups := shipNumber.FindStringSubmatch(found)[1:]
		at := slices.IndexFunc(groups, func(group string) bool { return group != "" })
		return take(imoNumber+at, found, groups[at])
	})
	text = bareShipNumber.ReplaceAllStringFunc(text, func(found string) string {
		switch digits := joinWords(found); {
		case len(digits) > imoLength:
			return take(mmsiNumber, digits, digits)
		case hasIMOCheckDigit(digits):
			return take(imoNumber, digits, digits)
		}
		return found
	})
	text = registration.ReplaceAllStringFunc(text, func(found string) string {
		if year.MatchString(found) || remark.MatchString(found) || quality.MatchString(found) {
			return found
		}
		return take(nationalNumber, found, found)
	})
	if m := quoted.FindStringSubmatch(text); m != nil {
		text = m[1]
	}
	return text, numbers
}

const imoLength = 7

// hasIMOCheckDigit reports whether the last of seven digits ends the sum of the others, weighted from 7 down to 2.
func hasIMOCheckDigit(digits string) bool {
	sum := 0
	for i := range imoLength - 1 {
		sum += int(digits[i]-'0') * (imoLength - i)
	}
	return sum%10 == int(digits[imoLength-1]-'0')
}

func dropBoatLabels(folded string) string {
	for _, label := range []*lazyregexp.Regexp{boatLabel, nameLabel, numberLabel} {
		folded = label.ReplaceAllString(folded, " : ")
	}
	return folded
}

func listBoatForms(text string) []form {
	text = dropBoatLabels(text)
	name, numbers := splitBoat(text)
	if len(numbers) == 0 && joinWords(name) == "" {
		return nil // There was nothing but a placeholder.
	}
	forms := []form{{text: joinWords(text)}}
	var known scope
	for _, n := range numbers {
		forms = append(forms, form{text: n.bare}, form{text: joinGroups(n.written)})
		known[n.kind] = cmp.Or(known[n.kind], dropZeros(n.bare))
	}
	forms = append(forms, listNameForms(name, form{scope: known})...)
	if end := strings.IndexAny(name, ",;("); end > 0 { // A flag or a home port may follow the name.
		forms = append(forms, listNameForms(name[:end], form{scope: known, isPart: true})...)
	}
	return slices.DeleteFunc(forms, func(f form) bool { return utf8.RuneCountInString(f.text) < 3 })
}

// minSoundLength is the fewest sounds by which a name is compared. Shorter names sound like too many others.
const minSoundLength = 4

// listNameForms returns a boat's name as it is written and as it sounds, so that "Diambar" finds "Jambar". Both forms are otherwise
// like base.
func listNameForms(name string, base form) []form {
	name = writeFleetNumbers(name)
	written, heard := base, base
	written.text = joinWords(name)
	for _, word := range cell.Words(name) {
		heard.text += soundWord(word)
	}
	if utf8.RuneCountInString(heard.text) < minSoundLength {
		return []form{written}
	}
	return []form{written, heard}
}

// soundWord returns the likeliest sound of a word, by the rules for persons' names. What numbers the boats of a fleet stays as it is.
func soundWord(word string) string {
	if !latinWord.MatchString(word) {
		return word
	}
	var sound strings.Builder
	for _, part := range names.Split(watchlist.Name{Full: word}) {
		sound.WriteString(names.NewTokenByRules(part).Sounds[0])
	}
	return cmp.Or(sound.String(), word)
}

// hasDescription reports whether a text describes a boat. A colour or a count is part of a name beside another word that has a
// capital, as in "Deux Frères", unless it stands in brackets or beside a word such as "pirogue".
func hasDescription(text string) bool {
	folded := fold(text)
	if remark.MatchString(folded) {
		return true
	}
	if !quality.MatchString(folded) {
		return false
	}
	_, bracket, _ := strings.Cut(folded, "(")
	label := boatLabel.FindStringIndex(folded)
	if quality.MatchString(bracket) || label != nil && label[0] > 0 {
		return true
	}
	name, _ := splitBoat(dropBoatLabels(folded))
	ownWords := cell.Words(quality.ReplaceAllString(name, " "))
	hasOwnWord := false
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) }) {
		hasCapital := word != strings.ToLower(word)
		if !hasCapital && !hasOwnWord && quality.MatchString(fold(word)) {
			return true
		}
		isLong := len(word) > 2 && fold(word) != "and"
		hasOwnWord = hasOwnWord || hasCapital && isLong && slices.Contains(ownWords, fold(word))
	}
	return !hasOwnWord
}

// findBoats returns what names a boat in a text: all of the text, or without a description around it.
func findBoats(text string) []string {
	if !hasDescription(quoted.ReplaceAllString(text, "")) {
		return []string{text}
	}
	name := quoted.FindString(text)
	if before, _, _ := strings.Cut(text, "("); name == "" && !hasDescription(before) {
		name = strings.TrimSpace(before)
	}
	_, numbers := splitBoat(dropBoatLabels(fold(text)))
	for _, n := range numbers {
		if !strings.Contains(joinWords(name), n.bare) {
			name += " " + strings.ToUpper(n.written)
		}
	}
	return []string{strings.TrimSpace(name)}
}

// listBoatReadings returns the boats in a text whose sides are joined by "et" or "and". "Foi et Courage" is one name. Sides that
// are marked by a number, a label or quotation marks are boats of their own. Where it may be either, both readings are returned.
func listBoatReadings(header, text string, sides []string) []string {
	endsBoat := strings.ContainsAny(sides[0], `0123456789»"”)`)
	next := fold(sides[1])
	beginsBoat := boatLabel.MatchString(next) || vehicleLabel.MatchString(next) || quoted.MatchString(next)
	if endsBoat || beginsBoat || hasDescription(text) {
		return sides
	}
	isPlural := strings.HasSuffix(boatLabel.FindString(fold(text)), "s") || strings.HasSuffix(boatLabel.FindString(header), "s")
	hasLongSide := slices.ContainsFunc(sides, func(side string) bool {
		name, _ := splitBoat(dropBoatLabels(fold(side)))
		return len(slices.DeleteFunc(cell.Words(name), func(word string) bool { return len(word) < 3 })) > 1
	})
	if isPlural || hasLongSide {
		return append(sides, text)
	}
	return []string{text}
}
