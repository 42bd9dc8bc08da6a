package cell

import (
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
)

// The words of an office's order, as keys. The lists are model-written.
var (
	// reservation matches a negation, a condition, a choice or an order that is over.
	reservation = lazyregexp.New(`(^| )(ne|pas|plus|non|ni|sans|jamais|aucune?|eviter|inutile|interdite?|sauf|si|s il|ou|cas|apres|` +
		`avant|uniquement|seulement|deja|(annul|lev|effectu|execut|cess)ee?|suspendue?|no|not|don|never|without|avoid|unless|if|or|only|` +
		`after|before|cancelled|lifted|made|effected|nao|nunca|sem|sin|se|salvo|cesada|لا|عدم|دون)( |$)`)
	// emphasis matches words that leave an order as it is.
	emphasis = lazyregexp.New(`\b(sans delai|without delay|en cas de decouverte|if (seen|found)|on sight|a vue|immediate(ment|ly)?|` +
		`imediata(mente)?|inmediata|discretement|discreetly|sans (eveiller|attirer) (l attention|les soupcons)|l interessee?|l individu|` +
		`movements?)\b`)
	// opening matches the words before the verb of an order.
	opening = lazyregexp.New(`^ *((priere de?|proceder a|son|please|a|l|le) )+`)
	// sequel matches the beginning of what may follow the verb of an order.
	sequel = lazyregexp.New(`^(et|puis|and|then|e|y|aviser|informer|prevenir|conduire|inform|notify|report|call|contact)$`)
)

// readActionWording reads an order such as "Interpeller et aviser la brigade". It must begin with an action, and have no other
// action and no reservation.
func readActionWording(text string, byPhrase map[string]watchlist.Action) (found watchlist.Action) {
	const maxPhraseWords = 4
	order := opening.ReplaceAllString(emphasis.ReplaceAllString(key(text), " "), "")
	if reservation.MatchString(order) || strings.Contains(text, "?") {
		return ""
	}
	for words := strings.Fields(order); len(words) > 0; {
		length := min(len(words), maxPhraseWords)
		for length > 1 && byPhrase[strings.Join(words[:length], " ")] == "" {
			length--
		}
		action := byPhrase[strings.Join(words[:length], " ")]
		switch words = words[length:]; {
		case found == "" && action != "" && (len(words) == 0 || sequel.MatchString(words[0])):
			found = action
		case found == "" || action != "" && action != found:
			return ""
		}
	}
	return found
}
