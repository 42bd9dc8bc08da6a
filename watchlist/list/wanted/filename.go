package wanted

import (
	"path"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

var (
	// wordStart matches where a name without spaces begins a word or a number, as in "ListeVictimes2026".
	wordStart = lazyregexp.New(`(\p{Ll})([\p{Lu}\d])|(\d)(\pL)`)
	// aboutFile matches the folded words that a name says of its file as often as of the persons in it.
	aboutFile = lazyregexp.New(`\b(cleared|withdrawn|removed|deleted|closed|released|archive[ds]?|classe|clos|termine|late|` +
		`errors?|erreurs?|duplicates?|doublons?)\b`)
)

// ReadFileName reads the name of a file like a title, but returns only an alarm, or Neutral: most names say nothing.
func ReadFileName(name string) Meaning {
	name = wordStart.ReplaceAllString(strings.TrimSuffix(name, path.Ext(name)), "$1$3 $2$4")
	name = aboutFile.ReplaceAllString(strings.Join(cell.Words(name), " "), "")
	if alarm := ReadTitle(name); alarm >= Doubtful && findAlarm(loadPhrases().classify(name)) != Neutral {
		return alarm
	}
	return Neutral
}
