package object

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// These match in folded texts, but for quoted.
var (
	boatLabel = regexp.MustCompile(`\b(?:(?:la|le|une?|the|a|el) |l['’])?(?:pirogue|bateau|embarcation|navire|barque|boat|canoe|vessel|` +
		`piroga|canoa|barco|embarcacao|cayuco|patera|embarcacion|[mf]/v)s?\b|(?:ال)?(?:قارب|زورق)`)
	nameLabel    = regexp.MustCompile(`\b(?:denommee?|nommee?|baptisee?|appelee?|named|called|denominada|chamada|llamad[oa]|sous le)\b`)
	registration = regexp.MustCompile(`\b(?:(?:[a-z]+[-/.])+(?:\d\d?[-/.])?|[a-z]{1,3} ?)?\d{3,}(?:[-/.][a-z0-9]{1,4}\b| ?[a-z]{1,2}\b)*`)
	year         = regexp.MustCompile(`^(?:19|20)\d\d$`)
	// description matches what describes a boat without naming it.
	description = regexp.MustCompile(`\b(?:oui|non|yes|sim|nao|sans|sem|sin|inconnue?|unknown|unnamed|bleue?|blanc|blanche|rouge|verte?|` +
		`jaune|noire?|blue|white|red|green|yellow|azul|branca|couleur|bois|wooden|fibre|moteurs?|motorisee?|engine|yamaha|artisanale|` +
		`peche|fishing|saisie|seized|voir|plusieurs|deux|trois|proprietaire|capitaine|\d+ ?(?:m|metres|cv|hp|places))\b`)
	quoted = regexp.MustCompile(`[«"“]([^«»"“”]+)[»"”]`)
)

// splitBoat returns the name and the registration in a folded text. Either may be empty.
func splitBoat(text string) (name, number string) {
	text = dropBoatLabels(text)
	for _, found := range registration.FindAllString(text, -1) {
		if !year.MatchString(found) && !description.MatchString(found) {
			text, number = strings.Replace(text, found, " ", 1), found
			break
		}
	}
	if m := quoted.FindStringSubmatch(text); m != nil {
		text = m[1]
	}
	return text, number
}

func dropBoatLabels(folded string) string {
	for _, label := range []*regexp.Regexp{boatLabel, nameLabel, numberLabel} {
		folded = label.ReplaceAllString(folded, " : ")
	}
	return folded
}

func listBoatForms(text string) (forms []form) {
	name, number := splitBoat(text)
	number = joinWords(number)
	for _, f := range []form{{text: joinWords(dropBoatLabels(text))}, {text: number}, {joinWords(name), number}} {
		if utf8.RuneCountInString(f.text) >= 3 {
			forms = append(forms, f)
		}
	}
	return forms
}

// findBoats returns what names a boat in a text: all of the text, or without a description around it.
func findBoats(text string) []string {
	if !description.MatchString(fold(quoted.ReplaceAllString(text, ""))) {
		return []string{text}
	}
	_, number := splitBoat(fold(text))
	name := quoted.FindString(text)
	if before, _, _ := strings.Cut(text, "("); name == "" && !description.MatchString(fold(before)) {
		name = strings.TrimSpace(before)
	}
	if strings.Contains(fold(name), number) {
		return []string{name}
	}
	return []string{strings.TrimSpace(name + " " + strings.ToUpper(number))}
}
