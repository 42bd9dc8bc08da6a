package lifecycle

import (
	"slices"
	"strings"
)

// placeholders are the usual ways to say that a parent or a place is not known, as splitWords gives them. The state machine goes by
// this list, so it must not change once released. names.IsPlaceholder knows more, and may.
var placeholders = []string{
	"", "?", "??", "???", "/", "–", "—", "x", "xx", "xxx", "xxxx", "nsp", "ne sait pas", "pnd", "mnd", "n/a", "neant",
	"inconnu", "inconnue", "inconnu(e)", "pere inconnu", "mere inconnue", "lieu inconnu", "ignore", "ignoree",
	"non denomme", "non denommee", "non declare", "non declaree", "non renseigne", "non renseignee", "non precise", "non precisee",
	"unknown", "not known", "none", "desconhecido", "desconhecida", "incognito", "incognita", "nao sabe", "مجهول", "غير معروف",
}

// keepsAnswer is keepsWords for a parent or a place of birth, where a placeholder has said nothing.
func keepsAnswer(now, was string) bool {
	return keepsWords(now, was) || slices.Contains(placeholders, strings.Join(splitWords(was), " "))
}
