package watchlist

// ReferralRule says why a candidate is referred. The values are stored.
type ReferralRule string

// The rules that refer a candidate. The first that applies is named.
const (
	RuleSameDocument  ReferralRule = "same_document"
	RuleNameAndBirth  ReferralRule = "name_and_birth"
	RuleFace          ReferralRule = "face"
	RuleAlertOverride ReferralRule = "alert_override"
	RuleAllEvidence   ReferralRule = "all_evidence"
	RuleOtherWarrant  ReferralRule = "other_warrant"
	// The last three refer an unsettled namesake.
	RuleOtherSurname ReferralRule = "other_surname"
	RuleExactName    ReferralRule = "exact_name"
	RuleUnanswered   ReferralRule = "unanswered"
)

var ruleWords = map[ReferralRule]Advice{
	RuleSameDocument: {
		"Orienté parce que son document est celui de la fiche.",
		"Referred because his document is the entry's.",
		"Encaminhado porque o seu documento é o da ficha.",
	},
	RuleNameAndBirth: {
		"Orienté parce que le nom et la date de naissance sont ceux de la fiche : seule une personne peut l'écarter.",
		"Referred because name and date of birth are the entry's: only a person can rule him out.",
		"Encaminhado porque o nome e a data de nascimento são os da ficha: só uma pessoa o pode excluir.",
	},
	RuleFace: {
		"Orienté à cause de son visage, quels que soient ses papiers.",
		"Referred because of his face, whatever his papers say.",
		"Encaminhado por causa do rosto, digam os documentos o que disserem.",
	},
	RuleAlertOverride: {
		"Orienté parce que le service signalant veut voir toute personne de ce nom.",
		"Referred because the owner wants to see everybody of that name.",
		"Encaminhado porque o emissor quer ver todas as pessoas com esse nome.",
	},
	RuleAllEvidence: {
		"Orienté parce que ce qui concorde est, dans l'ensemble, rarement un hasard.",
		"Referred because what agrees is, taken together, rarely chance.",
		"Encaminhado porque o que coincide raramente é, no conjunto, um acaso.",
	},
	RuleOtherWarrant: {
		"Orienté à cause d'une autre fiche de la même personne.",
		"Referred because of another entry on the same person.",
		"Encaminhado por causa de outra ficha da mesma pessoa.",
	},
	RuleOtherSurname: {
		"Même prénom, même date et même lieu de naissance sous un autre nom : demandez son nom de naissance.",
		"The same given name, date and place of birth under another surname: ask for her name at birth.",
		"O mesmo nome próprio, data e local de nascimento com outro apelido: pergunte o nome de solteira.",
	},
	RuleExactName: {
		"Orienté parce qu'il porte ce nom, et que ni document ni photo ne permet de trancher.",
		"Referred because he bears that name, and no document or photo settles it.",
		"Encaminhado porque tem esse nome, e nenhum documento ou fotografia permite decidir.",
	},
	RuleUnanswered: {
		"Orienté parce qu'une question est restée sans réponse.",
		"Referred because a question was left unanswered.",
		"Encaminhado porque uma pergunta ficou sem resposta.",
	},
}

// Describe words the rule for an officer. It returns the zero value for a rule that this release does not know.
func (r ReferralRule) Describe() Advice { return ruleWords[r] }
