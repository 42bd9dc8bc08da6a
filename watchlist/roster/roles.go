package roster

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

// The folded words that describe people and name nobody. The lists are model-written. They only tell how a table is laid out:
// the caller decides who is wanted.
const (
	// subjectWords are for the person whom a list is about.
	subjectWords = `inculpee?|prevenue?|accusee?|condamnee?|auteure?|mise?s? en cause|suspect[e]?|recherchee?|fugitif|evadee?|passeur|` +
		`convoyeur|trafiquant|organisateur|accused|defendant|offender|perpetrator|fugitive|wanted|smuggler|trafficker|arguid[oa]|` +
		`suspeit[oa]|acusad[oa]|indiciad[oa]|procurad[oa]|reu|autor|investigad[oa]|imputad[oa]|encausad[oa]|sospechos[oa]|` +
		`reclamad[oa]|requisitoriad[oa]|buscad[oa]|المتهم|المطلوب|المشتبه (?:به|فيه)`
	// bystanderWords are for people whose cells must stay out of the subject's row.
	bystanderWords = `victime?|plaignante?|temoin|parties? civile|migrante?|rescapee?|rapatriee?|returnee|` +
		`candidate?|passagere?|voyageur|declarante?|` +
		`tuteur|garant|guardian|next of kin|civilement responsable|` +
		`denonciateur|informateur|complainant|witness|survivor|informant|surety|passenger|travell?er|vitima|ofendid[oa]|queixos[oa]|` +
		`lesad[oa]|testemunha|passageir[oa]|victima|denunciante|perjudicad[oa]|testigo|pasajer[oa]|الضحية|الضحايا|الشاهد|الشاكي`
	// stateWords say what has become of a person.
	stateWords = `decedee?|dcd|deces|arretee?|interpellee?|detenue?|deferee?|ecrouee?|incarceree?|liberee?|relaxee?|mineure?|levee?|` +
		`mainlevee|cessation|secourue?|retrouvee?|disparue?|en fuite|` +
		`hors (?:de )?cause|relachee?|acquittee?|deceased|dead|died|arrested|detained|remanded|released|rescued|` +
		`in custody|at large|cancelled|juvenile|falecid[oa]|detid[oa]|capturad[oa]|menor|fallecid[oa]|detenid[oa]|متوفى|موقوف|قاصر`
	groupWords = `personne|individu|liste?|lista|homme|femme|enfant|autre|complice|equipage|brigade|section|secteur|region|affaire|` +
		`dossier|mandat|avis|person|people|women|children|other|crew|division|case|pessoa|individuo|persona|tripulacao|tripulacion`
	linkWords = `de|du|des|d|la|le|les|l|et|a|en|ne|non|plus|pas|deja|rechercher|of|the|and|no|longer|da|do|dos|das|e|y|del|\d+|\pL|[ivx]+`
)

var (
	roleWord      = compileWords(subjectWords, bystanderWords)
	bystanderWord = compileWords(bystanderWords)
	stateWord     = compileWords(stateWords, `victime?|vitima|victima|temoin|plaignante?`)
	officialWord  = compileWords(`agent|juge|avocat|opj|enqueteur|greffier|officer|judge|lawyer|investigator|juiz|navire|pirogue`)
	headingWord   = compileWords(subjectWords, bystanderWords, stateWords, groupWords)
	onlyHeading   = lazyregexp.New(`^(?:(?:` + strings.Join([]string{subjectWords, bystanderWords, stateWords, groupWords}, "|") +
		`)(?:e?s)? |(?:` + linkWords + `) )+$`)
	// companionHeader matches the header of a second traveller in a row.
	companionHeader = lazyregexp.New(`^((nom de l |nome do |name of )?(accompagna(nt|teur)|acompanh?ante|companion)s?|` +
		`accompagnee? (de|par)|accompanied by)$`)
	// countHeader matches a header that counts people, such as "Nombre de victimes".
	countHeader = lazyregexp.New(`^(nombre de|nbre?|nb|number of|no of|numero de|total|effectif)\b.*s$`)
)

// compileWords returns a pattern that finds any of the words, also in the plural, in a text from joinWords.
func compileWords(lists ...string) *lazyregexp.Regexp {
	return lazyregexp.New(`(?:^| )((?:` + strings.Join(lists, "|") + `)(?:e?s)?)(?: |$)`)
}

func joinWords(text string) string { return strings.Join(cell.Words(text), " ") }

// isHeading reports whether a text consists of words for a group of people, so that it can't be a name.
func isHeading(text string) bool {
	words := joinWords(text)
	return onlyHeading.MatchString(words+" ") && headingWord.MatchString(words)
}

var letters = lazyregexp.New(`[\pL\pM]+`)

// cutRole separates the role that a header names, as it is written, from the header's other words, which are folded.
func cutRole(header string) (role, rest string) {
	rest = joinWords(numberSign.ReplaceAllString(genderEnding.ReplaceAllString(cell.Fold(header), ""), " no "))
	m := bystanderWord.FindStringSubmatch(rest)
	if m == nil {
		m = roleWord.FindStringSubmatch(rest)
	}
	if m == nil || countHeader.MatchString(rest) {
		return "", rest
	}
	written := slices.DeleteFunc(letters.FindAllString(header, -1), func(word string) bool {
		return !slices.Contains(strings.Fields(m[1]), cell.Fold(word))
	})
	return strings.Join(written, " "), strings.TrimSpace(strings.Replace(rest, m[0], " ", 1))
}

// readRoleHeader is readHeader for a header that may say whose column it is: "Inculpé", "Nom de la victime".
func readRoleHeader(header string, kind Kind) meaning {
	m := readHeader(header, kind)
	if kind == Travellers && companionHeader.MatchString(joinWords(header)) {
		return meaning{field: FullName, role: header, onlyRole: true}
	}
	if isMainName(m.field) && officialWord.MatchString(joinWords(header)) {
		return meaning{field: Unused}
	}
	if kind != Entries || len(header) > 80 || isCaseField(m.field) {
		return m
	}
	role, rest := cutRole(header)
	if m.role = role; role == "" {
		return m
	}
	m.onlyRole = !slices.ContainsFunc(headerKeyWords(rest), func(word string) bool { return !slices.Contains(qualifiers, word) })
	if bare := readHeader(rest, kind); m.field == Unused && m.onlyRole || identityHeader.MatchString(headerKey(rest)) {
		m.field = FullName
	} else if m.field == Unused && isPersonField(bare.field) {
		bare.role = role
		return bare
	}
	return m
}

func isMainName(f Field) bool { return f == FullName || f == Surname || f == Given }

func isPersonField(f Field) bool {
	return slices.Contains(personFields, f) || f == Father || f == Mother || f == Parents || f == Photo || f == WeakAlias
}

func isCaseField(f Field) bool {
	return !slices.Contains([]Field{Unused, Counter, PersonID, RecordType, NameType}, f) && !isPersonField(f)
}
