package wanted

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// Danger is what one clause of a text says of a danger to the officer.
type Danger struct {
	// Warnings are those that the clause states of the person. There are none for a danger that has no term, as in "très dangereux",
	// nor for one that may be somebody else's.
	Warnings []watchlist.SafetyWarning
	// Words is the clause as it is written, or "" if Warnings say all of it.
	Words string
	// SaysDangerous tells that the clause has the word "dangerous".
	SaysDangerous bool
}

// The patterns match in the folded words of a clause, joined by spaces. The lists are model-written.
const (
	weapons = `pistolets?|revolvers?|fusils?|kalachnikov|kalashnikov|machettes?|coupe coupe|couteaux?|poignard|explosifs?|grenades?|` +
		`pistols?|handguns?|guns?|rifles?|shotgun|firearms?|weapons?|machetes?|cutlass|knife|knives|explosives?|` +
		`pistolas?|espingarda|catana|facas?|cuchillos?|navaja`
	armedWords     = `armee?s?|armed|armad[oa]s?|armas?|مسلح(?:ة|ون|ين)?|سلاحا?|` + weapons
	violentWords   = `violente?s?|violent[oa]s?|agressi(?:f|ve|v[oa])s?|aggressive|agresiv[oa]s?|brutale?|عنيف(?:ة|ون|ين)?`
	escapeWords    = `risques? (?:\w+ )?(?:d evasion|de fuite)|(?:flight|escape) risk|risk of (?:escape|flight)|(?:risco|riesgo) de fuga`
	dangerousWords = `dangereu(?:x|ses?)|danger|dangerous|perigos[oa]s?|peligros[oa]s?|خطير(?:ة|ون|ين)?`
)

var (
	// dangerWord has a group for each of dangerTerms, and then one for dangerousWords.
	dangerWord = lazyregexp.New(
		`(?:^| )(?:(` + armedWords + `)|(` + violentWords + `)|(` + escapeWords + `)|(` + dangerousWords + `))(?: |$)`)
	dangerTerms = []watchlist.SafetyWarning{watchlist.WarningArmed, watchlist.WarningViolent, watchlist.WarningEscapeRisk}
	// otherSense matches these words where they name an army, an offence or a route.
	otherSense = lazyregexp.New(`\b(?:(?:l|main|forces?|groupes?|bandes?|conflits?|lutte|vols?|attaques?|forcas|fuerzas|grupos?|mao|mano|` +
		`roubo|assalto|conflito|conflicto) (?:armee?s?|armad[oa]s?)|armee (?:de (?:terre|l air)|nationale|\w+(?:aise|enne))|` +
		`armed (?:groups?|forces?|conflicts?|robber\w+|attacks?|wing|militias?|struggle)|` +
		`(?:trafic\w*|trafiquant|vente|contrebande) d(?:e)? (?:armes|armas)|(?:firearms?|weapons?|guns?) (?:traffick|smuggl|deal)\w+|` +
		`mise en danger|en danger|in danger|(?:mort|vents?|mer|traversee|voyage|route|conditions?) (?:violente?s?|dangereu\w+)|` +
		`(?:violent|dangerous) (?:death|extremism|crossing|journey|route|conditions?))\b`)
	// denialBefore matches the end of the words before a danger that they deny, and denialAfter the words after one.
	denialBefore = lazyregexp.New(`(?:^| )(?:non|pas|ni|sans|aucune?|jamais|not|no|nor|neither|never|without|nao|nem|sem|sin|غير|ليس)` +
		`(?: (?:d|de|un|une|a|an|to|be|as|comme|como|tres|very|est|e|es|porteur|considere|considered|repute|connu|known|believed))* ?$`)
	denialAfter = lazyregexp.New(`^(?:non|no|nao|neant|none|aucune?|inconnue?|unknown)$`)
	// dangerClauseEnd also cuts at "but", which ends a denial.
	dangerClauseEnd = lazyregexp.New(clauseEnd.String() + `|(?i)\s(?:mais|but|mas|pero)\s|!`)
	// dangerHint is a quick test that most texts fail.
	dangerHint = strings.Fields(`arm viol agres aggres brutal risq risk risc riesg danger perig pelig pistol revol fusil kala machet coupe
		couteau poignard explos grenad gun rifle weapon cutlass kni espin catana faca cuchil navaja سلح سلاح عنيف خطير`)
)

// ReadDangers returns the clauses of a text that speak of a danger, unless they deny it.
func ReadDangers(text string) (dangers []Danger) {
	folded := cell.Fold(text)
	if !slices.ContainsFunc(dangerHint, func(hint string) bool { return strings.Contains(folded, hint) }) {
		return nil
	}
	for _, clause := range dangerClauseEnd.Split(text, -1) {
		words := strings.Join(splitWords(clause), " ")
		d, rest, isFound := findDangerWords(otherSense.ReplaceAllString(words, "-"))
		if !isFound {
			continue
		}
		if hasAny(loadPhrases().classify(clause), relative, protected) {
			d.Warnings = nil
		}
		if len(d.Warnings) == 0 || d.SaysDangerous || findFirst(loadPhrases().classify(rest)) != filler {
			d.Words = strings.TrimRight(strings.Join(strings.Fields(clause), " "), ".")
		}
		dangers = append(dangers, d)
	}
	return dangers
}

// findDangerWords reads the folded words of one clause. rest has those that name no danger.
func findDangerWords(words string) (d Danger, rest string, isFound bool) {
	for {
		at := dangerWord.FindStringSubmatchIndex(words)
		if at == nil {
			return d, rest + " " + words, isFound
		}
		before, after := words[:at[0]], words[at[1]:]
		words = after
		// In "pas armé ou violent", the denial reaches the second word.
		if before == "ou" || before == "or" {
			before = rest
		}
		if rest += " " + before; denialBefore.MatchString(before) || denialAfter.MatchString(after) {
			continue
		}
		isFound = true
		group := slices.IndexFunc([]int{at[2], at[4], at[6], at[8]}, func(start int) bool { return start >= 0 })
		if group == len(dangerTerms) {
			d.SaysDangerous = true
		} else if !slices.Contains(d.Warnings, dangerTerms[group]) {
			d.Warnings = append(d.Warnings, dangerTerms[group])
		}
	}
}
