package names

import (
	"slices"
	"strings"
	"unicode"

	"vigie/watchlist/cell"
)

// noAnswerWords mark a text as no answer, as in "ne sait pas", "père non dénommé" or "deceased".
var noAnswerWords = words(`nsp nspp pnd mnd inc inconu inconnus inconnues ignore ignoree sait sais connait connais connu connue
	denomme denommee designe declare declaree souvient rappelle oublie refus refuse repond repondre reponse decede decedee decedes dcd
	defunt defunte mort morte orphelin orpheline feu feue illisible info information idee non pas aucun aucune
	know known knows remember forgot forgotten refused refuses declined answer idea deceased dead late orphan idk dk nk not no
	nao sabe lembra recusa resposta falecido falecida incognito incognita orfao xamul xamuma khamoul xawma مجهول مجهولة معروف يعرف اعرف`)

// linkingWords stand around noAnswerWords and name nobody either.
var linkingWords = words(`pere mere parent parents lieu nom naissance je il elle ne se me de du le la les son sa ses et plus peut veut sans
	father mother place name he she do does don doesn dont doesnt can cannot cant to his her sure
	pai mae pais local nome sei sem غير لا`)

// IsPlaceholder reports whether the text of a parent's name or of a place names nobody and no place: it is empty,
// or says "inconnu", "X", "NSP", "-" or the like.
func IsPlaceholder(text string) bool {
	if text == "" || cell.EmptyName(text) {
		return true
	}
	all := cell.Words(text)
	isName := func(word string) bool { return !IsFiller(word) && !linkingWords[word] }
	return slices.ContainsFunc(all, IsFiller) && !slices.ContainsFunc(all, isName)
}

// IsFiller reports whether a folded word stands in a register's field without naming anybody: "inconnu", "feu", "xxx", "0".
func IsFiller(word string) bool {
	if word == "" || noAnswerWords[word] || placeholders[word] {
		return true
	}
	isOneLetter := word[0] <= unicode.MaxASCII && strings.Trim(word, word[:1]) == ""
	return isOneLetter || !strings.ContainsFunc(word, unicode.IsLetter)
}
