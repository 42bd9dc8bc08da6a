package watchlist

import "vigie/internal/texts"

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

// Describe words the rule for an officer. It returns the zero value for a rule that this release does not know.
func (r ReferralRule) Describe() Advice { return texts.Find("referral_rule", r) }
