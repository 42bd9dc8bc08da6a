package manifest

import "vigie/watchlist"

// Error says why a file is refused and what to do about it.
type Error struct {
	// Code names the cause, such as "no_persons".
	Code string
	// TooLarge reports that the file exceeds a limit.
	TooLarge bool
	Advice   watchlist.Advice
}

// Error implements error.
func (e *Error) Error() string { return e.Advice.English }

func errTooManyBytes() error {
	return &Error{"too_many_bytes", true, formatAdvice(
		"Le fichier dépasse %d Mio. Découpez-le et contrôlez chaque partie.",
		"The file is larger than %d MiB. Split it and screen each part.",
		"O ficheiro excede %d MiB. Divida-o e controle cada parte.", MaxBytes>>20)}
}

func errTooManyPersons() error {
	return &Error{"too_many_persons", true, formatAdvice(
		"Le fichier contient plus de %d personnes, et aucune n’a été recherchée. Découpez-le et contrôlez chaque partie.",
		"The file holds more than %d persons, and nobody was searched. Split it and screen each part.",
		"O ficheiro contém mais de %d pessoas e ninguém foi pesquisado. Divida-o e controle cada parte.", MaxPersons)}
}

func errNobody() error {
	return &Error{"no_persons", false, formatAdvice(
		"Le fichier ne contient aucun voyageur. Demandez au transporteur la liste des passagers ou de l’équipage.",
		"The file holds no traveller. Ask the carrier for the list of passengers or crew.",
		"O ficheiro não contém nenhum viajante. Peça à transportadora a lista de passageiros ou de tripulantes.")}
}

func errOtherMessage() error {
	return &Error{"not_paxlst", false, formatAdvice(
		"Le fichier contient un message EDIFACT autre que PAXLST. Demandez au transporteur sa liste de passagers (API).",
		"The file holds an EDIFACT message other than PAXLST. Ask the carrier for its passenger list (API).",
		"O ficheiro contém uma mensagem EDIFACT que não é PAXLST. Peça à transportadora a sua lista de passageiros (API).")}
}
