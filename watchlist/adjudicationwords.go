package watchlist

// NextStep says what to do about a candidate after a verdict that left its record with a
// status; awaits tells that another person must confirm, single that one was enough.
func NextStep(status Verdict, awaits, single bool) Advice {
	switch {
	case awaits:
		return Advice{
			"Une autre personne doit confirmer, dont une de la deuxième ligne. D'ici là, ce n'est qu'une piste.",
			"Another person must confirm, one of them of the second line. Until then it is only a lead.",
			"Outra pessoa tem de confirmar, uma delas da segunda linha. Até lá, é apenas uma pista.",
		}
	case status == VerdictPossible:
		return Advice{
			"Transmis à la deuxième ligne : accompagnez-y le voyageur. Ce n'est encore qu'une piste.",
			"Passed on to the second line: take the traveller there. It is still only a lead.",
			"Transmitido à segunda linha: acompanhe o viajante. Ainda é apenas uma pista.",
		}
	case status == VerdictConfirmed && single:
		return Advice{
			"Confirmé par une personne. Faites ce que la fiche demande, sans retenir, refouler ni fouiller : pour cela, rouvrez le dossier, et une deuxième personne confirme.",
			"Confirmed by one person. Do what the entry asks for, but do not hold, refuse or search anybody: for that, open the record again and have a second person confirm.",
			"Confirmado por uma pessoa. Faça o que a ficha pede, sem reter, recusar nem revistar: " +
				"para isso, reabra o caso e uma segunda pessoa confirma.",
		}
	case status == VerdictConfirmed:
		return Advice{
			"Confirmé. Faites ce que la fiche demande, et rien de plus.",
			"Confirmed. Do what the entry asks for, and no more.",
			"Confirmado. Faça o que a ficha pede, e nada mais.",
		}
	case status == VerdictNotSamePerson:
		return Advice{
			"Ce n'est pas cette personne. S'il reste une autre piste ou un document signalé, voyez-les d'abord. Sinon, présentez vos excuses et poursuivez le contrôle normal.",
			"Not this person. If there is another lead or a reported document, see to it first. If not, apologise and go on with the normal check.",
			"Não é esta pessoa. Se houver outra pista ou um documento assinalado, trate-os primeiro. Senão, peça desculpa e prossiga o controlo normal.",
		}
	}
	return Advice{
		"Sans conclusion : aucune mesure ne peut reposer sur cette piste.",
		"Inconclusive: no measure may rest on this lead.",
		"Sem conclusão: nenhuma medida pode assentar nesta pista.",
	}
}

// KeptAdvice is told to whoever gives a verdict at a post that keeps it: one that is cut off
// or, with home, an edge post, where none is decided. Whoever is not the listed person does
// not wait for it to arrive.
func KeptAdvice(given Verdict, home bool) Advice {
	kept := KeptNotice(home)
	tell := Advice{"Prévenez la deuxième ligne de vive voix.", "Tell the second line in person.", "Avise a segunda linha de viva voz."}
	if home {
		tell = Advice{
			"Si la liaison est coupée, prévenez-la de vive voix.", "If the link is down, tell them in person.",
			"Se a ligação estiver cortada, avise-a de viva voz.",
		}
	}
	if given == VerdictNotSamePerson || given == VerdictInconclusive {
		return NextStep(given, false, false).and(kept)
	}
	return kept.and(tell)
}

// KeptNotice says that a verdict is kept at a post that is cut off or, with home, at an edge post.
func KeptNotice(home bool) Advice {
	if home {
		return Advice{
			"Le verdict est gardé sur ce poste et part vers le centre, où la deuxième ligne le voit.",
			"The verdict is kept at this post and goes to the centre, where the second line sees it.",
			"O veredicto fica guardado neste posto e segue para o centro, onde a segunda linha o vê.",
		}
	}
	return Advice{
		"La liaison est coupée : le verdict est gardé sur ce poste et partira dès qu'elle revient.",
		"The link is down: the verdict is kept at this post and is sent as soon as it is back.",
		"A ligação está cortada: o veredicto fica guardado neste posto e segue logo que ela volte.",
	}
}

// and puts another advice behind.
func (a Advice) and(b Advice) Advice {
	return Advice{a.French + " " + b.French, a.English + " " + b.English, a.Portuguese + " " + b.Portuguese}
}

// VerdictAdvice says what to do about a refused verdict; ok tells whether there is
// anything.
func VerdictAdvice(code string) (a Advice, ok bool) {
	switch code {
	case "people_only":
		return Advice{
			"Seule une personne peut le faire : connectez-vous avec votre compte.",
			"Only a person may do this: sign in with your account.",
			"Só uma pessoa pode fazer isto: entre com a sua conta.",
		}, true
	case "same_person":
		return Advice{
			"Vous avez déjà confirmé : une autre personne doit le faire aussi.",
			"You have confirmed already: another person must do so too.",
			"Já confirmou: outra pessoa também tem de o fazer.",
		}, true
	case "bad_transition":
		return Advice{
			"La décision est prise. La deuxième ligne peut rouvrir le dossier par le verdict « possible ».",
			"It is decided. The second line can open it again by the verdict possible.",
			"A decisão está tomada. A segunda linha pode reabrir o caso com o veredicto «possível».",
		}, true
	}
	return Advice{}, false
}
