package cell

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"vigie/watchlist"
)

// Error says why a text was not read, or what is doubtful about its reading, and what to do.
type Error struct {
	// Code names the cause for programs and translations.
	Code string
	// Detail gives cause and remedy in English.
	Detail string
}

// Error implements error.
func (e *Error) Error() string { return e.Detail }

// Fold returns a text in small letters without accents, with single spaces.
func Fold(text string) string {
	isPlain := !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' })
	if isPlain && !strings.Contains(text, "  ") {
		return strings.ToLower(strings.Trim(text, " "))
	}
	text = strings.Map(func(r rune) rune {
		if r > unicode.MaxASCII && unicode.In(r, unicode.Mn, unicode.Cf) {
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFD.String(text))
	return strings.Join(strings.Fields(text), " ")
}

// Words returns the folded words of a text: its runs of letters and digits.
func Words(text string) []string {
	return strings.FieldsFunc(Fold(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// key returns the form in which a text is looked up in a word list.
func key(text string) string {
	if folded := Fold(text); !strings.ContainsFunc(folded, func(r rune) bool { return r < 'a' || r > 'z' }) {
		return folded // Most cells are one word.
	}
	return strings.Join(Words(text), " ")
}

// makeSet returns the keys of phrases that are separated by commas.
func makeSet(phrases string) map[string]bool {
	return watchlist.NewSetBy(strings.Split(phrases, ","), key)
}

// placeholders are what people and programs write for "nothing". The empty key stands for mere punctuation, such as - or ?.
var placeholders = makeSet(`, néant, ras, r.a.s., rien, rien à signaler, n/a, na, n/d, nd, n.c., nc, nr, s/o, s/n, sans, sans objet,
	aucun, aucune, inconnu, inconnue, inconnus, inconnues, inconnu(e), ignoré, ignorée, indéterminé, indéterminée, non connu, non connue,
	non renseigné, non renseignée, non précisé, non précisée, non disponible, non communiqué, non communiquée, non déclaré, non déclarée,
	non identifié, non identifiée, à préciser, à déterminer, à compléter, à vérifier, vide, sans alias, pas d'alias, sans papiers,
	sans pièce, sans document, pas de passeport, snp, sp, fnu, lnu, x, xx, xxx, xxxx, xxxxx, nil, null, nan, none, unknown, unk, n/k,
	not known, not available, not applicable, not given, not stated, not provided, tbc, tbd, desconhecido, desconhecida, desconhecido(a),
	nenhum, nenhuma, nada, nada consta, não consta, sem, sem informação, ignorado, ignorada, não informado, não indicado, s/d, s/i,
	não tem, não possui, sem documentos, filiation ignorée, filiation inconnue, se desconoce, desconocido, desconocida, no consta, ninguno,
	sin datos, indocumentado, indocumentada, no id,
	undefined, undef, invalid date, object object, nat, dbnull, system.dbnull, blank, empty, not set, no data, no value, nothing,
	non défini, non définie, indéfini, nulo, vazio, vacío, em branco, indefinido, مجهول, غير معروف, لا يوجد`)

// alsoNames are placeholders that people bear as names.
var alsoNames = makeSet("na, nan, nat, nil, nada, sem, sans, ras, rien, blank")

// neverNames are the spellings of alsoNames that only forms and programs use.
var neverNames = []string{"RAS", "NA", "NIL", "NaN", "NaT", "(blank)", "<NA>", "<nil>"}

// Empty reports whether a text says that there is no value: "Néant", "RAS", "N/A", "inconnu", "-", "#N/A" and the like.
// Other errors of a spreadsheet, such as "####", hide a value and are not empty.
func Empty(text string) bool {
	switch text {
	case "", "-0-", `\N`, `\\N`: // Without their punctuation, these marks of OFAC and MySQL would be values.
		return true
	}
	return len(text) < 24 && !strings.ContainsAny(text, "0123456789") && !strings.Contains(text, "##") && placeholders[key(text)]
}

// EmptyName is Empty for a surname or given name, where "Nada" and "SEM" are names.
func EmptyName(text string) bool {
	return Empty(text) && (!alsoNames[key(text)] || slices.Contains(neverNames, text))
}
