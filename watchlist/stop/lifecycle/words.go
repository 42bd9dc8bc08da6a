package lifecycle

import "vigie/watchlist"

var titles = map[Order]watchlist.Advice{
	OrderDecide: {
		French:     "Décision attendue",
		English:    "Waiting for a decision",
		Portuguese: "Aguarda decisão",
	},
	OrderConfirm: {
		French:     "Seconde confirmation attendue",
		English:    "A second person must confirm",
		Portuguese: "Aguarda segunda confirmação",
	},
	OrderCompareAgain: {
		French:     "Comparez de nouveau",
		English:    "Compare again",
		Portuguese: "Compare de novo",
	},
	OrderAct: {
		French:     "Faites ce que la fiche demande",
		English:    "Do what the entry asks for",
		Portuguese: "Faça o que a ficha pede",
	},
	OrderCheckValidity: {
		French:     "Vérifiez avant d'agir",
		English:    "Check before acting",
		Portuguese: "Verifique antes de agir",
	},
	OrderHandOver: {
		French:     "Poursuivez la remise",
		English:    "Go on with the handover",
		Portuguese: "Prossiga a entrega",
	},
	OrderCallOwner: {
		French:     "Appelez le service signalant",
		English:    "Call the owner of the alert",
		Portuguese: "Ligue ao serviço emissor",
	},
	OrderRelease: {
		French:     "Relâchez le voyageur",
		English:    "Release the traveller",
		Portuguese: "Liberte o viajante",
	},
	OrderOtherLead: {
		French:     "Suivez l'autre piste",
		English:    "Follow the other lead",
		Portuguese: "Siga a outra pista",
	},
	OrderNone: {
		French:     "Rien à faire",
		English:    "Nothing to do",
		Portuguese: "Nada a fazer",
	},
}

var kindWords = map[watchlist.EndKind]watchlist.Advice{
	watchlist.EndExecuted: {
		French:     "La fiche a été close après une interpellation.",
		English:    "The alert was closed as executed.",
		Portuguese: "A ficha foi encerrada como executada.",
	},
	watchlist.EndLifted: {
		French:     "La fiche a été levée.",
		English:    "The alert was lifted.",
		Portuguese: "A ficha foi levantada.",
	},
	watchlist.EndMistaken: {
		French:     "La fiche était une erreur.",
		English:    "The alert was a mistake.",
		Portuguese: "A ficha foi um erro.",
	},
	watchlist.EndMerged: {
		French:     "La fiche a été fusionnée dans une autre, que cette liste n'a pas.",
		English:    "The alert goes on in an entry that this list lacks.",
		Portuguese: "A ficha continua noutra que esta lista não tem.",
	},
	watchlist.EndExpired: watchlist.EndingExpired.Notice(),
}

var conflictWords = map[watchlist.Conflict]watchlist.Advice{
	watchlist.ConflictEnded: {
		French:     "La fiche a pris fin avant que la décision du poste ne parvienne au centre.",
		English:    "The alert ended before the post's decision reached the centre.",
		Portuguese: "A ficha terminou antes de a decisão do posto chegar ao centro.",
	},
	watchlist.ConflictChanged: {
		French:     "La fiche a changé avant que la décision du poste ne parvienne au centre.",
		English:    "The alert changed before the post's decision reached the centre.",
		Portuguese: "A ficha mudou antes de a decisão do posto chegar ao centro.",
	},
	watchlist.ConflictDecided: {
		French:     "Le poste et le centre ont décidé en sens contraire. Les deux décisions restent au dossier.",
		English:    "The post and the centre decided in opposite ways. Both decisions stay on record.",
		Portuguese: "O posto e o centro decidiram em sentidos opostos. Ambas as decisões ficam registadas.",
	},
	watchlist.ConflictMissing: {
		French:     "Des verdicts sur lesquels le poste a agi manquent au dossier. Si la personne est encore là, comparez de nouveau.",
		English:    "Verdicts on which the post has acted are missing from the record. If the person is still there, compare again.",
		Portuguese: "Faltam no caso veredictos com base nos quais o posto agiu. Se a pessoa ainda estiver lá, compare de novo.",
	},
	watchlist.ConflictAccount: {
		French:     "Un compte du poste a agi alors que le centre lui avait retiré ce droit.",
		English:    "An account of the post acted although the centre had taken that right from it.",
		Portuguese: "Uma conta do posto agiu quando o centro já lhe tinha retirado esse direito.",
	},
}

var (
	discreetAdvice = watchlist.Advice{
		French:     "Contrôle discret : le voyageur ne doit rien remarquer. Ne l'abordez pas et ne le retenez pas.",
		English:    "Discreet check: the traveller must notice nothing. Do not approach or hold them.",
		Portuguese: "Controlo discreto: o viajante não deve notar nada. Não o aborde nem o retenha.",
	}
	fetchChildAdvice = watchlist.Advice{
		French:     "L'agent n'a pas vu la fiche. Allez chercher l'enfant au poste, sans le traiter en suspect.",
		English:    "The officer has not seen the entry. Fetch the child from the post, and do not treat them as a suspect.",
		Portuguese: "O agente não viu a ficha. Vá buscar a criança ao posto, sem a tratar como suspeita.",
	}
	withheldAdvice = watchlist.Advice{
		French:     "L'agent n'a pas vu cette piste, et n'a retenu personne pour elle. Lisez la fiche avant d'agir.",
		English:    "The officer did not see this lead, and has stopped nobody for it. Read the entry before you act.",
		Portuguese: "O agente não viu esta pista, e não reteve ninguém por ela. Leia a ficha antes de agir.",
	}
	skippedAdvice = watchlist.Advice{
		French:     "L'agent a continué sans se prononcer. Rien du voyageur n'est gardé : demandez à l'agent ce qu'il a vu.",
		English:    "The officer went on without a verdict. Nothing of the traveller is kept: ask the officer what they saw.",
		Portuguese: "O agente continuou sem veredicto. Nada do viajante é guardado: pergunte ao agente o que viu.",
	}
	skippedQuestionAdvice = watchlist.Advice{
		French:     "L'agent a continué sans la réponse qui distinguerait le voyageur de cet homonyme : voyez l'agent.",
		English:    "The officer went on without the answer that would tell the traveller from this namesake: ask the officer.",
		Portuguese: "O agente continuou sem a resposta que distinguiria o viajante deste homónimo: fale com o agente.",
	}
	unverifiedTitle = watchlist.Advice{
		French:     "Non vérifié",
		English:    "Not verified",
		Portuguese: "Não verificado",
	}
	unverifiedAdvice = watchlist.Advice{
		French:     "Nul n'a établi que c'est le document signalé. Vérifiez-le avec l'autorité qui a la personne.",
		English:    "Nobody has established that this is the reported document. Check it with the authority that has the person.",
		Portuguese: "Ninguém apurou que é o documento assinalado. Verifique-o com a autoridade que tem a pessoa.",
	}
	disputedAdvice = watchlist.Advice{
		French: "Les verdicts donnés ne comptent plus. Que le poste et le centre s'appellent sans attendre, puis décidez de nouveau. " +
			"D'ici là, ne prenez aucune nouvelle mesure.",
		English: "Earlier verdicts no longer count. The post and the centre must call each other at once, and then decide again. " +
			"Until then, take no new measure.",
		Portuguese: "Os veredictos dados já não contam. O posto e o centro devem falar sem demora, e depois decidir de novo. Até lá, " +
			"não tome novas medidas.",
	}
	dissentAdvice = watchlist.Advice{
		French:     "Un agent conteste la confirmation. Gardez le voyageur au poste, sans autre mesure : la deuxième ligne tranche.",
		English:    "An officer disputes the confirmation. Keep the traveller at the post, and take no measure: the second line decides.",
		Portuguese: "Um agente contesta a confirmação. Mantenha o viajante no posto, sem outra medida: a segunda linha decide.",
	}
	overruledAdvice = watchlist.Advice{
		French:     "Cette décision contredit un collègue. Elle vaut dès maintenant, et un autre superviseur doit la contrôler.",
		English:    "This decision goes against a colleague's. It holds at once, and another supervisor must review it.",
		Portuguese: "Esta decisão contraria a de um colega. Vale desde já, e outro supervisor tem de a rever.",
	}
	joinedAdvice = watchlist.Advice{
		French:     "Cette recherche a été jointe à une autre. S'il s'agit de deux voyageurs, la deuxième ligne doit les séparer.",
		English:    "This search was joined with an earlier one. If they are two travellers, the second line must split the stop.",
		Portuguese: "Esta pesquisa foi junta a outra. Se forem dois viajantes, a segunda linha tem de os separar.",
	}
	voidedDocumentAdvice = watchlist.Advice{
		French:     "Le signalement vise maintenant un autre document, et les verdicts donnés ne comptent plus. Relisez le numéro.",
		English:    "The report now means another document, and earlier verdicts no longer count. Read the number again.",
		Portuguese: "A indicação visa agora outro documento, e os veredictos dados já não contam. Leia o número de novo.",
	}
	cutOffAdvice = watchlist.Advice{
		French: "Liaison coupée : avant toute mesure, le service signalant doit confirmer la fiche par téléphone ou par " +
			"radio.",
		English:    "The link is down: before any measure, the owner must confirm the alert by phone or radio.",
		Portuguese: "Ligação cortada: antes de qualquer medida, o serviço emissor tem de confirmar a ficha por telefone ou rádio.",
	}
	notAppointedAdvice = watchlist.Advice{
		French: "Le centre ne vous a pas désigné pour décider à ce poste. Demandez-le à un administrateur du centre. " +
			"Il faut pour cela la liaison : faites désigner chaque remplaçant avant une coupure.",
		English: "The centre has not appointed you to decide at this post. Ask one of its administrators. " +
			"That needs the link, so have every relief supervisor appointed before the link fails.",
		Portuguese: "O centro não o designou para decidir neste posto. Peça a um administrador do centro. " +
			"Isso exige a ligação: peça a designação de cada substituto antes de um corte.",
	}
	voidedAdvice = watchlist.Advice{
		French: "L'identité a changé depuis la comparaison, et les verdicts donnés ne comptent plus. Gardez le voyageur au poste, ne " +
			"prenez aucune nouvelle mesure et comparez de nouveau sans attendre.",
		English: "The identity has changed since it was compared, and earlier verdicts no longer count. Keep the traveller at the " +
			"post, take no new measure, and compare again at once.",
		Portuguese: "A identidade mudou desde a comparação, e os veredictos dados já não contam. Mantenha o viajante no posto, não tome " +
			"novas medidas e compare de novo sem demora.",
	}
	outdatedAdvice = watchlist.Advice{
		French:     "La fiche décrit maintenant une autre identité. Rouvrez le dossier avant toute mesure.",
		English:    "The entry now describes another identity. Reopen the record before any measure.",
		Portuguese: "A ficha descreve agora outra identidade. Reabra o caso antes de qualquer medida.",
	}
	handOverAdvice = watchlist.Advice{
		French:     "La personne reste retenue jusqu'à sa remise à l'autorité compétente.",
		English:    "The person stays held until the handover to the competent authority.",
		Portuguese: "A pessoa continua retida até à entrega à autoridade competente.",
	}
	otherArrestAdvice = watchlist.Advice{
		French:     "Il peut s'agir de ce voyageur ou d'une autre interpellation.",
		English:    "That may mean this traveller, or another arrest.",
		Portuguese: "Pode tratar-se deste viajante ou de outra detenção.",
	}
	identityChangedAdvice = watchlist.Advice{
		French:     "L'identité a changé depuis la comparaison : faites-la relire.",
		English:    "The identity has changed since it was compared: have it read out.",
		Portuguese: "A identidade mudou desde a comparação: peça que a leiam.",
	}
	lateListAdvice = watchlist.Advice{
		French:     "La liste de ce pays n'est pas à jour : avant toute mesure, faites confirmer la fiche par téléphone ou par radio.",
		English:    "This country's list is not up to date: before any measure, the owner must confirm the alert by phone or radio.",
		Portuguese: "A lista deste país não está em dia: antes de qualquer medida, confirme a ficha por telefone ou rádio.",
	}
	mayGoOnAdvice = watchlist.Advice{
		French:     "Elle a pu être prolongée ou remplacée.",
		English:    "It may have been extended or replaced.",
		Portuguese: "Pode ter sido prolongada ou substituída.",
	}
	compareOnAdvice = watchlist.Advice{
		French:     "Poursuivez la comparaison : si c'est une autre personne, elle part aussitôt.",
		English:    "Go on comparing: if it is another person, they leave at once.",
		Portuguese: "Continue a comparação: se for outra pessoa, parte de imediato.",
	}
	searchAgainAdvice = watchlist.Advice{
		French:     "Vigie cherche de nouveau avec les papiers de la personne. Attendez le résultat.",
		English:    "Vigie is searching the person's papers again. Wait for the result.",
		Portuguese: "O Vigie volta a pesquisar os documentos da pessoa. Aguarde o resultado.",
	}
	searchByHandAdvice = watchlist.Advice{
		French:     "Vigie n'a pas les papiers de la personne : refaites une recherche avant son départ.",
		English:    "Vigie does not have the person's papers: search them again before they leave.",
		Portuguese: "O Vigie não tem os documentos da pessoa: pesquise de novo antes de ela partir.",
	}
	wantedAgainAdvice = watchlist.Advice{
		French:     "La fiche vaut de nouveau. Si le voyageur est encore là, rouvrez le dossier.",
		English:    "The alert is in force again. If the traveller is still there, reopen the record.",
		Portuguese: "A ficha volta a valer. Se o viajante ainda aí estiver, reabra o caso.",
	}
	correctedSinceAdvice = watchlist.Advice{
		French:     "L'identité a été corrigée après la remise.",
		English:    "The identity was corrected after the handover.",
		Portuguese: "A identidade foi corrigida após a entrega.",
	}
	tellAuthorityAdvice = watchlist.Advice{
		French:     "Prévenez l'autorité qui a la personne et le service signalant, puis notez ici la remise pour l'attester.",
		English:    "Tell the authority that has the person, and the owner. Then record the handover here to say so.",
		Portuguese: "Avise a autoridade que tem a pessoa e o serviço emissor. Depois registe aqui a entrega para o atestar.",
	}
	otherGroundAdvice = watchlist.Advice{
		French:     "Prévenez l'autorité qui a la personne : ce motif est tombé, un autre demeure.",
		English:    "Tell the authority that has the person: this ground has fallen away, and another remains.",
		Portuguese: "Avise a autoridade que tem a pessoa: este fundamento caiu, e outro mantém-se.",
	}
	uncomparedAdvice = watchlist.Advice{
		French:     "Cette piste reste à trancher : faites-le avec l'autorité qui a la personne.",
		English:    "This lead is still undecided: decide it with the authority that has the person.",
		Portuguese: "Esta pista está por decidir: decida-a com a autoridade que tem a pessoa.",
	}
	actionChangedAdvice = watchlist.Advice{
		French:     "La fiche ne demande plus d'interpellation.",
		English:    "The entry no longer asks for an arrest.",
		Portuguese: "A ficha já não pede uma detenção.",
	}
	callOwnerAdvice = watchlist.Advice{
		French: "Appelez tout de suite le service signalant : lui seul peut dire si la personne doit rester retenue. D'ici là, ne" +
			" prenez aucune nouvelle mesure.",
		English: "Call the owner of the alert at once: only the owner can say whether the person must stay held. Until then, take " +
			"no new measure.",
		Portuguese: "Ligue de imediato ao serviço emissor: só ele pode dizer se a pessoa deve continuar retida. Até lá, não tome " +
			"novas medidas.",
	}
	unconfirmedAdvice = watchlist.Advice{
		French:     "L'identité n'est pas confirmée.",
		English:    "The identity is not confirmed.",
		Portuguese: "A identidade não está confirmada.",
	}
	otherLeadAdvice = watchlist.Advice{
		French:     "Une autre piste vise le même voyageur : gardez-le au poste et suivez l'autre dossier.",
		English:    "Another lead stands against the same traveller: keep them at the post, and follow the other record.",
		Portuguese: "Outra pista visa o mesmo viajante: mantenha-o no posto e siga o outro caso.",
	}
	handedOverAdvice = watchlist.Advice{
		French:     "La personne a été remise à une autorité.",
		English:    "The person was handed over to an authority.",
		Portuguese: "A pessoa foi entregue a uma autoridade.",
	}
	stillHoldsAdvice = watchlist.Advice{
		French:     "La fiche vaut encore : appelez le service signalant avant d'agir.",
		English:    "The alert still holds: call its owner before you act.",
		Portuguese: "A ficha ainda vale: ligue ao serviço emissor antes de agir.",
	}
	escapedAdvice = watchlist.Advice{
		French:     "La personne s'est évadée : prévenez le service signalant.",
		English:    "The person has escaped: tell the owner of the alert.",
		Portuguese: "A pessoa evadiu-se: avise o serviço emissor.",
	}
	closedAdvice = watchlist.Advice{
		French:     "Ce dossier est clos.",
		English:    "This record is closed.",
		Portuguese: "Este caso está encerrado.",
	}
	unknownEntryAdvice = watchlist.Advice{
		French: "Cette machine n'a pas la fiche et ne peut dire si elle vaut encore. Vérifiez auprès du poste avant toute mesure.",
		English: "This node does not have the entry and cannot tell whether it still holds. Check with the post before any " +
			"measure.",
		Portuguese: "Esta máquina não tem a ficha e não sabe se ainda vale. Verifique junto do posto antes de qualquer medida.",
	}
)

// noSuspectAdvice must never stand beside a warning of arms or violence.
var noSuspectAdvice = watchlist.Advice{
	French:     "Transmis à la deuxième ligne : accompagnez-y le voyageur, sans le traiter en suspect.",
	English:    "Passed on to the second line: take the traveller there, and do not treat them as a suspect.",
	Portuguese: "Transmitido à segunda linha: acompanhe o viajante, sem o tratar como suspeito.",
}
