// Package search serves the operations that search the list, for a traveller, a manifest, a claimant, a replay or an entry's impact,
// and those that read MRZs, chips and photos. Nothing of a probe is stored, logged or audited, except its kinds of evidence.
//
// The code in calibration.go and families.go serves the decisions on how the cluster searches: face calibration, spelling families and
// search rules.
package search
