package upkeep

import "vigie/watchlist"

func makeWords(french, english, portuguese string) watchlist.Advice {
	return watchlist.Advice{French: french, English: english, Portuguese: portuguese}
}

func joinWords(a, b watchlist.Advice) watchlist.Advice {
	return makeWords(a.French+" "+b.French, a.English+" "+b.English, a.Portuguese+" "+b.Portuguese)
}

// describeReturned says what an edge post has returned, and what has become of it.
func describeReturned(x *watchlist.ReturnedDecision) watchlist.Advice {
	d := &x.Decision
	if d.Topic == watchlist.TopicClearance && d.At == 0 {
		return unheldClearanceWords
	}
	return joinWords(describeDecision(d), outcomeWords[x.Outcome])
}

func describeDecision(d *watchlist.Decision) watchlist.Advice {
	switch {
	case d.Topic == watchlist.TopicPartner:
		return partnerWords[d.Kind]
	case d.Topic == watchlist.TopicEnding && d.End.Kind != "":
		return endWords[d.End.Kind]
	case d.Revokes:
		return revocationWords[d.Topic]
	}
	return topicWords[d.Topic]
}

var verdictWords = map[watchlist.Verdict]watchlist.Advice{
	watchlist.VerdictPossible: makeWords(
		"Le voyageur attend une décision.",
		"The traveller waits for a decision.",
		"O viajante aguarda uma decisão.",
	),
	watchlist.VerdictConfirmed: makeWords(
		"L'identité a été confirmée.",
		"The identity was confirmed.",
		"A identidade foi confirmada.",
	),
	watchlist.VerdictNotSamePerson: makeWords(
		"Le voyageur a été écarté.",
		"The traveller was ruled out.",
		"O viajante foi excluído.",
	),
	watchlist.VerdictInconclusive: makeWords(
		"La comparaison n'a pas conclu.",
		"The comparison was inconclusive.",
		"A comparação foi inconclusiva.",
	),
}

var measureWords = map[watchlist.Measure]watchlist.Advice{
	watchlist.MeasureArrested: makeWords("Le voyageur a été arrêté.", "The traveller was arrested.", "O viajante foi detido."),
	watchlist.MeasureRefused: makeWords(
		"Le voyageur a été refoulé.",
		"The traveller was turned back.",
		"O viajante foi recusado.",
	),
	watchlist.MeasureHandedOver: makeWords(
		"Le voyageur a été remis.",
		"The traveller was handed over.",
		"O viajante foi entregue.",
	),
	watchlist.MeasureReleased: makeWords(
		"Le voyageur a été relâché.",
		"The traveller was released.",
		"O viajante foi libertado.",
	),
}

var topicWords = map[watchlist.Topic]watchlist.Advice{
	watchlist.TopicClearance: makeWords(
		"Un voyageur a été reconnu comme une autre personne.",
		"A traveller was given a clearance.",
		"Um viajante foi reconhecido como outra pessoa.",
	),
	watchlist.TopicEnding:  makeWords("La fiche a été retirée.", "The entry was withdrawn.", "A ficha foi retirada."),
	watchlist.TopicErasure: makeWords("La fiche a été effacée.", "The item was erased.", "A ficha foi apagada."),
	watchlist.TopicAccount: makeWords(
		"Le compte a été réactivé.",
		"The account was enabled again.",
		"A conta foi reativada.",
	),
}

var revocationWords = map[watchlist.Topic]watchlist.Advice{
	watchlist.TopicClearance: makeWords(
		"La décision qui laissait passer un voyageur a été révoquée.",
		"A traveller's clearance was revoked.",
		"A decisão que deixava passar um viajante foi revogada.",
	),
	watchlist.TopicAccount: makeWords("Le compte a été désactivé.", "The account was disabled.", "A conta foi desativada."),
	watchlist.TopicKey: makeWords(
		"La clé d'API a été révoquée.",
		"The API key was revoked.",
		"A chave de API foi revogada.",
	),
}

var partnerWords = map[watchlist.DecisionKind]watchlist.Advice{
	watchlist.DecisionRefuse: makeWords(
		"La fiche du partenaire a été refusée.",
		"The partner's item was refused.",
		"A ficha do parceiro foi recusada.",
	),
	watchlist.DecisionAccept: makeWords(
		"La fiche du partenaire a été acceptée.",
		"The partner's item was accepted.",
		"A ficha do parceiro foi aceite.",
	),
	watchlist.DecisionWithhold: makeWords(
		"Le compte rendu au partenaire a été retenu.",
		"The report to the partner was withheld.",
		"O relatório ao parceiro foi retido.",
	),
}

var endWords = map[watchlist.EndKind]watchlist.Advice{
	watchlist.EndExecuted: makeWords(
		"La fiche a été close comme exécutée.",
		"The alert was ended as executed.",
		"A ficha foi encerrada como executada.",
	),
	watchlist.EndLifted: makeWords("La fiche a été levée.", "The alert was lifted.", "A ficha foi levantada."),
	watchlist.EndMistaken: makeWords(
		"La fiche a été retirée comme une erreur.",
		"The alert was ended as a mistake.",
		"A ficha foi retirada como um erro.",
	),
	watchlist.EndMerged: makeWords(
		"La fiche a été fusionnée avec une autre.",
		"The entry was merged into another.",
		"A ficha foi fundida com outra.",
	),
	watchlist.EndExpired: makeWords(
		"La fiche a été close comme échue.",
		"The alert was ended as expired.",
		"A ficha foi encerrada como caducada.",
	),
}

var outcomeWords = map[watchlist.ReturnOutcome]watchlist.Advice{
	watchlist.ReturnWaits: makeWords(
		"Ce n'est que la parole du poste : confirmez-le pour qu'elle compte partout.",
		"This is the post's word alone: confirm the post, and it counts everywhere.",
		"É apenas a palavra do posto: confirme-o para que conte em todo o lado.",
	),
	watchlist.ReturnApplied: makeWords(
		"Cette décision vaut de nouveau.",
		"That is in force again.",
		"Essa decisão vale de novo.",
	),
	watchlist.ReturnOvertaken: makeWords(
		"Quelqu'un a décidé depuis, et sa décision demeure.",
		"Somebody has decided since, and that decision stands.",
		"Alguém decidiu entretanto, e essa decisão mantém-se.",
	),
	watchlist.ReturnLeft: makeWords(
		"Cette décision n'a pas été rétablie : vérifiez auprès de son auteur, puis refaites-la.",
		"That is not in force: check with its author, and do it again.",
		"Essa decisão não foi reposta: confirme com o autor e repita-a.",
	),
}

var (
	escapeWords       = makeWords("Le voyageur s'est évadé.", "The traveller has escaped.", "O viajante fugiu.")
	compareAgainWords = makeWords(
		"Aucune copie ne confirme que rien n'a suivi : appelez le poste, et faites comparer de nouveau.",
		"No copy confirms that nothing followed: call the post, and have him compared again.",
		"Nenhuma cópia confirma que nada se seguiu: ligue ao posto e mande comparar de novo.",
	)
	conflictWords = makeWords(
		"Le poste et le centre ont décidé chacun de son côté : la deuxième ligne doit revoir le dossier.",
		"The post and the centre have each decided alone: the second line must review the record.",
		"O posto e o centro decidiram cada um por si: a segunda linha tem de rever o caso.",
	)
	unconfirmedClearanceWords = makeWords(
		"Un voyageur reconnu comme une autre personne est de nouveau signalé, jusqu'à votre confirmation.",
		"A cleared traveller raises a lead again, until you confirm the clearances.",
		"Um viajante reconhecido como outra pessoa volta a ser assinalado, até à sua confirmação.",
	)
	unheldClearanceWords = makeWords(
		"Le poste n'a pas la décision qui laisse passer un voyageur. Un superviseur doit la révoquer ou la reprendre.",
		"The post does not hold a traveller's clearance. A supervisor must revoke it, or give it again.",
		"O posto não tem a decisão que deixa passar um viajante. Um supervisor tem de a revogar ou repetir.",
	)
)
