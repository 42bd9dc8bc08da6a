package casefile

import "vigie/watchlist"

func makeText(french, english, portuguese string) watchlist.Advice {
	return watchlist.Advice{French: french, English: english, Portuguese: portuguese}
}

var outcomeWords = map[Outcome]watchlist.Advice{
	Waiting:       makeText("Un voyageur attend une décision", "A traveller waits for a decision", "Um viajante aguarda decisão"),
	Seen:          makeText("Vu, et laissé libre", "Seen, and left free", "Visto, e deixado em liberdade"),
	TurnedBack:    makeText("Refoulé", "Turned back", "Entrada recusada"),
	Held:          makeText("Retenu", "Held", "Retido"),
	HandedOver:    makeText("Remis à une autorité", "Handed over to an authority", "Entregue a uma autoridade"),
	Released:      makeText("Retenu, puis relâché", "Held, and then released", "Retido, e depois libertado"),
	Escaped:       makeText("Évadé", "Escaped", "Evadido"),
	RuledOut:      makeText("Une autre personne a été écartée", "Another person was ruled out", "Outra pessoa foi excluída"),
	NotIdentified: makeText("Un voyageur n'a pas été identifié", "A traveller was not identified", "Um viajante não foi identificado"),
	DidNotCome:    makeText("Un passager ne s'est pas présenté", "A passenger did not come", "Um passageiro não compareceu"),
}

// documentWords take the place of outcomeWords in the case of a reported document.
var documentWords = map[Outcome]watchlist.Advice{
	Waiting:  makeText("Un document est en cours d'examen", "A document is being examined", "Um documento está a ser examinado"),
	Seen:     makeText("Le document a été présenté", "The document was shown", "O documento foi apresentado"),
	RuledOut: makeText("C'était un autre document", "It was another document", "Era outro documento"),
}

// Describe says in a few words what has become of the traveller.
func (s *Stop) Describe() watchlist.Advice {
	if words, ok := documentWords[s.Outcome]; ok && s.IsOnDocument {
		return words
	}
	return outcomeWords[s.Outcome]
}

var taskWords = map[TaskKind]watchlist.Advice{
	TaskHeldTwice: makeText(
		"Deux voyageurs sont retenus comme cette personne : l'un est innocent. Appelez tout de suite les deux postes.",
		"Two travellers are held as this person: one of them is innocent. Call both posts at once.",
		"Dois viajantes estão retidos como esta pessoa: um é inocente. Ligue de imediato aos dois postos."),
	TaskCallPost: makeText(
		"Appelez le poste, et dites s'il faut garder le voyageur.",
		"Call the post, and say whether to keep the traveller.",
		"Ligue ao posto, e diga se o viajante deve ficar retido."),
	TaskListAgain: makeText(
		"La fiche est close comme exécutée, mais personne n'est retenu. Réinscrivez la personne, ou corrigez la fin de la fiche.",
		"The alert was closed as executed, but nobody is held. List the person again, or correct the ending.",
		"A ficha foi encerrada como executada, mas ninguém está retido. Volte a inscrever a pessoa, ou corrija o encerramento."),
	TaskEscaped: makeText(
		"La personne s'est évadée. Vérifiez les mises en garde de sa fiche, puis modifiez-la ou prolongez-la.",
		"The person has escaped. Check the entry's warnings, and edit or extend it.",
		"A pessoa evadiu-se. Verifique os avisos da ficha, e altere-a ou prolongue-a."),
	TaskEndOrKeep: makeText(
		"La personne a été interpellée. Dites si le mandat est exécuté, ou gardez-le par un nouvel examen.",
		"The person was arrested. Say whether the warrant is executed, or keep it by a new assessment.",
		"A pessoa foi detida. Diga se o mandado está executado, ou mantenha-o com nova avaliação."),
}

// Describe says what to do.
func (k TaskKind) Describe() watchlist.Advice { return taskWords[k] }
