package wanted

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

// Meaning is what a text says about a person. From Unknown on, the person is not listed without an answer.
type Meaning int

// The meanings, from the least to the most alarming.
const (
	// Neutral is a text that is understood and does not bear on the matter.
	Neutral Meaning = iota
	// Offender names a role in an offence, and Sought says that the search is on.
	Offender
	Sought
	// Unknown is a text that is not understood.
	Unknown
	// Doubtful has an alarming word, which may be about somebody else or about the past.
	Doubtful
	// Over says that the person was arrested or has died, or that the measure was lifted.
	Over
	// Protected says that the person is a victim, migrant or witness.
	Protected
)

func hasAny(classes []class, wanted ...class) bool {
	return slices.ContainsFunc(classes, func(c class) bool { return slices.Contains(wanted, c) })
}

// findFirst returns the first class that says anything, or filler if there is none.
func findFirst(classes []class, skipped ...class) class {
	for _, c := range classes {
		if c != filler && c != neutral && !slices.Contains(skipped, c) {
			return c
		}
	}
	return filler
}

// isQualified reports whether a word of some classes has an unknown word right behind it, which may turn its sense round, as in
// "mandat retourné" or "suspects entendus". The name of a country does not.
func isQualified(text string, heads ...class) bool {
	for _, clause := range clauseEnd.Split(text, -1) {
		if !hasAny(loadPhrases().classify(clause), heads...) {
			continue
		}
		classes := loadPhrases().classify(dropCountries(clause))
		for i := 1; i < len(classes); i++ {
			if classes[i] == unknownWord && slices.Contains(heads, classes[i-1]) {
				return true
			}
		}
	}
	return false
}

func dropCountries(text string) string {
	return strings.Join(slices.DeleteFunc(splitWords(text), func(word string) bool {
		country, _ := cell.Country(word)
		return len(word) > 3 && country != ""
	}), " ")
}

// harmlessLabel matches the folded values of a role or status that are about marriage, the list's edition, or the offence.
var harmlessLabel = lazyregexp.New(`^(mari|celib|divorc|veu|\w+game|marri|single|widow|casad|solte|` +
	`nouve|new|nov[oa]|inchang|unchang|urgen|priorit|en attente|a executer|traf|trait|trata|fraud|faux|\w* ?(smuggling|trafficking))`)

// ReadLabel reads the cell of a role or status, or the header above a person.
func ReadLabel(text string) Meaning {
	classes := loadPhrases().classify(text)
	if alarm := findAlarm(classes); alarm != Neutral {
		return alarm
	} else if hasAny(classes, negation) {
		return Doubtful
	}
	switch first := findFirst(classes); {
	case strings.Contains(text, "?") || isQualified(text, offender, sought, inForce):
		return Unknown
	case first == inForce && hasAny(classes, unknownWord) && !hasAny(classes, sought, offender) && anyMeasure.MatchString(text):
		return Unknown
	case first == sought || first == inForce || first == offender && hasAny(classes, sought):
		return Sought
	case first == offender:
		return Offender
	case first == filler && harmlessLabel.MatchString(cell.Fold(text)):
		return Neutral
	}
	return Unknown // also a bare code, such as "V" or "2"
}

// findAlarm returns what speaks against listing in a label or title, or Neutral.
func findAlarm(classes []class) Meaning {
	first, isMixed := findFirst(classes), hasAny(classes, offender, sought)
	switch {
	case (first == protected || first == protectedGroup) && !isMixed:
		return Protected
	case findFirst(classes, offender, inForce) == over && !hasAny(classes, sought):
		return Over
	case hasAny(classes, over, mayBeOver, protected, protectedGroup, mayBeProtected, relative):
		return Doubtful
	}
	return Neutral
}

var (
	// titleParts matches what separates an office's name from the subject of its list.
	titleParts = lazyregexp.New(`\s[-–—/|]\s|[:;\n(]|\b(?:liste?|lista|registre|personnes|persons)\b`)
	// closingDate matches "arrêtée au 30 novembre", which dates a list. The plural would be about its persons.
	closingDate = lazyregexp.New(`\barretee? (au|le) \d`)
	// reason matches why persons are sought, which may name their victims.
	reason = lazyregexp.New(`\b(recherche\w*|wanted|procurad\w+|buscad\w+) (pour|for|por|suite) [^(;]*`)
)

// ReadTitle reads a title, a subtitle or the name of a sheet.
func ReadTitle(text string) Meaning {
	text = closingDate.ReplaceAllString(cell.Fold(strings.ReplaceAll(text, "\n", ";")), "0")
	if short := reason.ReplaceAllString(text, "$1"); !hasAny(loadPhrases().classify(text), over, mayBeOver) &&
		!strings.Contains(text, " et ") && !strings.Contains(text, " and ") {
		text = short
	}
	classes := loadPhrases().classify(text)
	isNegated := slices.ContainsFunc(titleParts.Split(text, -1), func(part string) bool {
		classes := loadPhrases().classify(part)
		return hasAny(classes, negation) && (hasAny(classes, offender, sought, inForce) || !hasAny(classes, unknownWord))
	})
	switch alarm := findAlarm(classes); {
	case alarm != Neutral:
		return alarm
	case isNegated || isQualified(text, offender, sought, inForce):
		return Doubtful
	case hasAny(classes, sought):
		return Sought
	}
	meaning := Neutral
	for _, part := range titleParts.Split(text, -1) {
		switch first := findFirst(loadPhrases().classify(dropCountries(part))); first {
		case offender, inForce:
			meaning = Offender
		case unknownWord:
			return Unknown
		}
	}
	return meaning
}

var clauseEnd = lazyregexp.New(`[;,\n()\[\]]|\.\s|\s[-–—]\s`)

var warrant = lazyregexp.New(`(?i)\b(mandat|mandado|warrant|avis)\b`)

// stillSought matches the folded end of a remark that takes back what it said of an arrest.
var stillSought = lazyregexp.New(`\b(toujours|encore|reste|demeure|still|remains|ainda|continua|sigue|evadee?|escaped|jumped bail)\b`)

// SearchText looks through free text for alarming words. It returns Neutral, Doubtful or Over.
func SearchText(text string) Meaning {
	if searchClauses(text) == Neutral {
		return Neutral
	}
	return searchClauses(dropPaperEnds(DropStreets(text)))
}

func searchClauses(text string) Meaning {
	meaning, mayBeVictim := Neutral, false
	for _, clause := range clauseEnd.Split(text, -1) {
		classes := loadPhrases().classify(clause)
		// "Liste des victimes" is about these persons, and "80 migrants" is about their boat.
		namesGroup := findFirst(classes) == protectedGroup && !strings.ContainsAny(strings.Fields(clause)[0], "0123456789")
		mayBeVictim = mayBeVictim || namesGroup || hasAny(classes, protected, mayBeProtected)
		switch isSought := hasAny(classes, sought); {
		case findFirst(classes, inForce) == over && !slices.Contains(classes[slices.Index(classes, over)+1:], sought):
			meaning = Over
		case hasAny(classes, over, mayBeOver) || hasAny(classes, negation) && hasAny(classes, sought, inForce),
			hasAny(classes, inForce) && warrant.MatchString(clause) && isQualified(clause, inForce):
			meaning = max(meaning, Doubtful)
		case isSought && !hasAny(classes, relative, offender) && stillSought.MatchString(cell.Fold(clause)):
			meaning = Neutral
		case isSought:
			meaning = min(meaning, Doubtful)
		}
	}
	if mayBeVictim {
		return max(meaning, Doubtful)
	}
	return meaning
}

// ReadCaseText reads an offence, a legal basis or an action. These speak of arrests and victims as a matter of course, so only
// a clause that begins with such a word counts. It returns Neutral or Doubtful.
func ReadCaseText(text string) Meaning {
	for _, clause := range clauseEnd.Split(text, -1) {
		if first := findFirst(loadPhrases().classify(clause), inForce, office); first == over || first == protected {
			return Doubtful
		}
	}
	return Neutral
}
