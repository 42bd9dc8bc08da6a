package roster

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
	"vigie/watchlist/list/field"
)

// languages are in the order of headerWords.
var languages = [5]string{"fr", "en", "pt", "es", "ar"}

// These are bits of meaning.language.
const french, spanish = 1 << 0, 1 << 3

// meaning is what a header says about its column.
type meaning struct {
	field Field
	// document is the type of document that the header names, as in "Passport expiry".
	document string
	// language has a bit for each of the languages that the header may be in.
	language uint8
	order    cell.Order
	// role is the words that say whose column it is, and onlyRole tells that the header has no others.
	role     string
	onlyRole bool
}

var (
	genderEnding = lazyregexp.New(`\((s|e|es|a|le)\)|['’]s\b`)
	numberSign   = lazyregexp.New(`\bn\.? ?[°º˚]s?|№|#`)
	// valueDigits matches the digits of a document number, which no header has.
	valueDigits = lazyregexp.New(`\d(?: ?\d){4}`)
	camelCase   = lazyregexp.New(`(\p{Ll})(\p{Lu}\p{Ll})`)
	// dateHint matches a layout that a header names, such as (JJ/MM/AAAA).
	dateHint = lazyregexp.New(`\b(?:((?:jj|dd)\W?mm\W?(?:aa|yy)+)|(mm\W?(?:jj|dd)\W?(?:aa|yy)+)|((?:aa|yy)+\W?mm\W?(?:jj|dd)))\b`)
	// headerParts matches what separates the languages of a header, or a header from its explanation.
	headerParts = lazyregexp.New(`[/(\n|:]| - | ou | or `)

	fullWidth   = strings.NewReplacer("（", "(", "）", ")", "／", "/", "：", ":")
	articles    = strings.Fields("de du des d la le l et ou of the and or da do das dos e if appropriate en in y del el")
	numberWords = strings.Fields("n no nos num numero numeros number numbers nr nro nb nbr رقم الرقم")
)

// headerKeyWords returns the words of a header that count, in the singular and in alphabetical order.
func headerKeyWords(header string) []string {
	header = numberSign.ReplaceAllString(genderEnding.ReplaceAllString(cell.Fold(header), ""), " no ")
	var words []string
	for _, word := range cell.Words(header) {
		switch {
		case slices.Contains(numberWords, word):
			word = "no"
		case len(word) > 3:
			word = strings.TrimSuffix(word, "s")
		case word == "nee":
			word = "ne"
		}
		// A digit numbers the columns of a kind, as in "Alias 2". Single letters count only as initials.
		if !slices.Contains(articles, word) && strings.Trim(word, "0123456789") != "" {
			words = append(words, strings.TrimRight(word, "0123456789"))
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}

func headerKey(header string) string { return strings.Join(headerKeyWords(header), " ") }

// indexPhrases returns, for the key of each phrase of a list in several languages, the languages that have it.
func indexPhrases(list string) map[string]uint8 {
	index := map[string]uint8{}
	for language, phrases := range strings.Split(list, "|") {
		for phrase := range strings.SplitSeq(phrases, ",") {
			index[headerKey(phrase)] |= 1 << language
		}
	}
	return index
}

// vocabulary is the header words in the form for looking up.
type vocabulary struct {
	headers map[string]meaning
	// words has the single words of the phrases, and those that head a list of documents.
	words map[string]bool
	// phrases has the headers of a person as their folded words, without a final s.
	phrases    map[string]bool
	documents  map[string]uint8
	attributes map[Field]map[string]uint8
}

var loadVocabulary = sync.OnceValue(func() vocabulary {
	v := vocabulary{headers: map[string]meaning{}, documents: indexPhrases(documentWords), attributes: map[Field]map[string]uint8{}}
	words := maps.Clone(headerWords)
	for _, f := range field.Case {
		words[Field(f.Key)] = f.Headers
	}
	for field, list := range words {
		for key, language := range indexPhrases(list) {
			v.headers[key] = meaning{field: field, language: language}
		}
	}
	v.phrases, v.words = map[string]bool{}, map[string]bool{"type": true, "number": true, "numero": true}
	for _, list := range headerWords {
		for phrase := range strings.SplitSeq(strings.ReplaceAll(list, "|", ","), ",") {
			v.phrases[strings.TrimSuffix(joinWords(phrase), "s")] = true
			for _, word := range headerKeyWords(phrase) {
				v.words[word] = len(word) > 2
			}
		}
	}
	for field, list := range attributeWords {
		v.attributes[field] = map[string]uint8{}
		for key, language := range indexPhrases(list) {
			for word := range strings.FieldsSeq(key) {
				v.attributes[field][word] |= language
			}
		}
	}
	delete(v.headers, "no") // "S/N" is a counter, but a bare "N°" may be anything
	return v
})

// readHeader says what a header means in a kind of table. The field is Unused for an unknown header.
func readHeader(header string, kind Kind) meaning {
	if header == "" || len(header) > 160 || valueDigits.MatchString(header) {
		return meaning{field: Unused}
	}
	if f := Field(header); f != FullName && slices.Contains(fieldsOf[kind], f) {
		return meaning{field: f}
	}
	text := cell.Fold(strings.ReplaceAll(camelCase.ReplaceAllString(fullWidth.Replace(header), "$1 $2"), "\n", "|"))
	var order cell.Order
	if hint := dateHint.FindStringSubmatch(text); hint != nil {
		order = []cell.Order{cell.DayFirst, cell.MonthFirst, cell.YearFirst}[slices.IndexFunc(hint[1:],
			func(s string) bool { return s != "" })]
		text = strings.Replace(text, hint[0], "", 1)
	}
	m := lookUpHeader(text)
	if m.field == Unused {
		m = lookUpParts(text)
	}
	if m.field == Unused {
		m = lookUpLoosely(text)
	}
	if path := lookUpPath(text); m.field == Unused && path.field != Unused || path.field == BirthPlace {
		m = path
	}
	m.order = order
	if kind == Documents {
		m.field = fieldOfReport(m.field, headerKey(text))
	}
	if m.field != Counter && !slices.Contains(fieldsOf[kind], m.field) {
		m.field = Unused
	}
	return m
}

// lookUpParts reads a header in two languages ("Nom / Surname") or with an explanation ("Sexe (H/F)").
func lookUpParts(text string) meaning {
	parts := headerParts.Split(text, 4)
	m := lookUpHeader(parts[0])
	for _, part := range parts[1:] {
		switch next := lookUpHeader(part); {
		case next.field == Unused || next.field == Counter:
		case m.field == Unused && !strings.Contains(text, "("):
			m = next
		case next.field == m.field || m.field == Surname && headerKey(part) == "name" || headerKey(parts[0]) == "name" &&
			next.field == Surname:
			m.language |= next.language
			if m.field != next.field {
				m.field = Surname
			}
		case slices.Contains(numberFields, m.field) && slices.Contains(numberFields, next.field):
			m.field, m.document = DocumentNumber, ""
		case m.field == Surname && next.field == Given || m.field == Given && next.field == Surname:
			m.field = FullName
		case slices.Contains(nameFields, m.field) && (next.field == Father || next.field == Mother):
			m = next
		}
	}
	return m
}

// qualifiers say whose value a column holds, or how sure it is, and leave its field as it is.
var qualifiers = headerKeyWords(`personne individu intéressé intéressée suspect recherché recherchée mis cause passager voyageur titulaire
	présumé présumée déclaré déclarée connu connue éventuel éventuelle actuel actuelle usuel si person wanted subject passenger traveller
	traveler pax crew holder known alleged current any pessoa suspeito passageiro titular pasajero viajero persona client complète
	details used utilisé utilisée`)

// lookUpLoosely reads a header with a qualifier ("Prénom du suspect"), or a long one with a typing error ("Nationnalité").
func lookUpLoosely(text string) meaning {
	words := headerKeyWords(text)
	bare := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return slices.Contains(qualifiers, word) })
	key := strings.Join(bare, " ")
	// "Passenger No" numbers the rows, and "Passenger status" is not an entry's.
	if m := lookUpHeader(key); len(bare) < len(words) && m.field != Unused && m.field != Status {
		return m
	}
	found := meaning{field: Unused}
	for known, m := range loadVocabulary().headers {
		// One letter makes another word of a short header, and often of one about the case: "warning" and "warming".
		if len(known) < len("prenom") || !slices.Contains(personFields, m.field) || !docnum.OneEdit(known, key) {
			continue
		}
		if found.field != Unused && found.field != m.field {
			return meaning{field: Unused}
		}
		found.field, found.language = m.field, found.language|m.language
	}
	return found
}

func lookUpHeader(text string) meaning {
	switch strings.Join(cell.Words(genderEnding.ReplaceAllString(text, "")), " ") {
	case "ne a", "nee a", "a", "born at", "born in":
		return meaning{field: BirthPlace}
	case "s o", "s o d o":
		return meaning{field: Father}
	case "pais": // This is a country more often than the plural of "pai".
		return meaning{field: Unused}
	case "nome dos pais", "padres", "nombre de los padres":
		return meaning{field: Parents}
	case "et de":
		return meaning{field: Mother, language: 1}
	}
	v := loadVocabulary()
	if m, ok := v.headers[headerKey(text)]; ok {
		return m
	}
	return v.lookUpDocumentHeader(text)
}

// lookUpDocumentHeader reads a header all of whose words name a document or one of its attributes.
func (v vocabulary) lookUpDocumentHeader(text string) meaning {
	m := meaning{field: Unused, document: cell.FindDocumentType(text)}
	words := headerKeyWords(text)
	count := len(words)
	words = slices.DeleteFunc(words, func(word string) bool {
		m.language |= v.documents[word]
		return v.documents[word] != 0 || m.document != "" && (cell.FindDocumentType(word) != "" || slices.Contains(typeWords, word))
	})
	named := len(words) < count
	if m.document == "other" || namesSeveralTypes(text) {
		m.document = ""
	}
	hasAny := func(list string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return slices.Contains(strings.Fields(list), word) })
	}
	clear := map[Field]bool{
		DocumentNumber: named,
		DocumentType:   named,
		DocumentIssuer: named && hasAny("pay country state etat pai estado") || hasAny(issuerWords) || len(words) > 1 && !hasAny("code"),
		DocumentExpiry: hasAny(expiryWords),
		DocumentStatus: named,
	}
	for _, field := range []Field{DocumentNumber, DocumentType, DocumentIssuer, DocumentExpiry, DocumentStatus} {
		if clear[field] && !slices.ContainsFunc(words, func(word string) bool { return v.attributes[field][word] == 0 }) {
			m.field = field
			for _, word := range words {
				if word != "no" {
					m.language |= v.attributes[field][word]
				}
			}
			break
		}
	}
	if m.field == DocumentNumber && m.document != "" && headerKey(text) != "id" {
		m.field = Field(m.document)
	} else if headerKey(text) == "id" {
		m = meaning{field: Unused}
	}
	return m
}

// namesSeveralTypes reports whether a header is like "CNI / Passeport".
func namesSeveralTypes(text string) bool {
	types := map[string]bool{"": true}
	for _, part := range headerParts.Split(text, 4) {
		types[cell.FindDocumentType(part)] = true
	}
	return len(types) > 2
}

// typeWords are parts of the names of document types.
var typeWords = strings.Fields(`carte card nationale national cedeao ecowa bilhete cartao cidadao sejour resident residence permit
	conduire driving driver licence license carta conducao ordinaire biometrique c i b`)

// fieldOfReport returns what a header means in a list of documents, where short headers are clear.
func fieldOfReport(field Field, key string) Field {
	switch key {
	case "no", "no serial", "no serie", "no premier", "first no", "debut no":
		return DocumentNumber
	case "type", "nature", "tipo", "document", "piece", "documento":
		return DocumentType
	case "pay", "country", "pai":
		return DocumentIssuer
	case "date", "data", "date signalement":
		return Reported
	}
	if field == Offence || field == DocumentStatus {
		return Status
	}
	return field
}
