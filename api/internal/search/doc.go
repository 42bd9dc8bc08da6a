// Package search serves the operations that search the list, for a traveller, a manifest, a claimant, a replay or an entry's impact,
// and those that read MRZs, chips and photos. Nothing of a probe is stored, logged or audited, except its kinds of evidence.
package search
