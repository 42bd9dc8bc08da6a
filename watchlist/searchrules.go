package watchlist

import (
	"fmt"
	"slices"
	"time"
)

const (
	// FloorTargetFPIR is the laxest target at which a node may search without a decision of
	// two administrators: the operating point that the calibrations are made and measured
	// for. A higher target is a lower threshold.
	FloorTargetFPIR = 0.01
	// MaxTargetFPIR bounds what can be decided.
	MaxTargetFPIR = 0.5
	// MinorAge is the age, in years, below which a person is a minor: Convention on the
	// Rights of the Child, Art. 1.
	MinorAge = 18
	// MaxRuleChanges is the most decisions on search rules that are ever recorded.
	MaxRuleChanges = 1000
)

// SearchRules bound the false-alert budget of every node of the cluster.
type SearchRules struct {
	// TargetFPIR is the highest that counts of a node's own setting.
	TargetFPIR float64 `json:"target_fpir" cbor:"1,keyasint"`
	// MinorsFPIR is the target for entries about minors, at most a tenth of TargetFPIR.
	// At 0 nobody is shown for a face when they are a minor: names and documents alone
	// find them.
	MinorsFPIR float64 `json:"minors_fpir" cbor:"2,keyasint"`
}

// ShippedRules hold until there is a decision.
func ShippedRules() SearchRules { return SearchRules{TargetFPIR: FloorTargetFPIR} }

// NeedTwo reports whether the rules take two administrators: they show more strangers than
// what is in force does, and more than anybody may decide alone.
func (r SearchRules) NeedTwo(inForce SearchRules) bool {
	return r.TargetFPIR > max(inForce.TargetFPIR, FloorTargetFPIR) || r.MinorsFPIR > inForce.MinorsFPIR
}

// Target is the target FPIR at which a node searches that is set to one.
func (r SearchRules) Target(setting float64) float64 { return min(setting, r.TargetFPIR) }

// RuleChange is one decision on the search rules: proposed by one administrator and, unless
// it makes them stricter only, decided by another. Times are Unix milliseconds. Changes are
// never removed.
type RuleChange struct {
	// Number counts the changes from 1.
	Number     uint64       `json:"number" cbor:"1,keyasint"`
	Rules      SearchRules  `json:"rules" cbor:"2,keyasint"`
	Reason     string       `json:"reason" cbor:"3,keyasint"`
	ProposedBy string       `json:"proposed_by" cbor:"4,keyasint"`
	ProposedAt int64        `json:"proposed_at" cbor:"5,keyasint"`
	Status     FamilyStatus `json:"status" cbor:"6,keyasint"`
	// The review; zero until then, and of a change that needed none.
	ReviewedBy string `json:"reviewed_by,omitempty" cbor:"7,keyasint,omitempty"`
	ReviewedAt int64  `json:"reviewed_at,omitempty" cbor:"8,keyasint,omitempty"`
	Review     string `json:"review,omitempty" cbor:"9,keyasint,omitempty"`
}

// RulesInForce are those of the last accepted change, oldest first, or the shipped ones.
func RulesInForce(changes []RuleChange) SearchRules {
	for i := len(changes) - 1; i >= 0; i-- {
		if changes[i].Status == FamilyAccepted {
			return changes[i].Rules
		}
	}
	return ShippedRules()
}

// Validate lists what is wrong with proposed rules and their reason, with pointers into the
// API's request.
func (c *RuleChange) Validate() ValidationError {
	k := &checker{}
	r := c.Rules
	if !(r.TargetFPIR >= 1e-6 && r.TargetFPIR <= MaxTargetFPIR) {
		k.add("/target_fpir", "out_of_range", fmt.Sprintf("0.000001 to %g", MaxTargetFPIR))
	}
	if !(r.MinorsFPIR >= 0 && r.MinorsFPIR <= r.TargetFPIR/10) {
		k.add("/minors_fpir", "out_of_range", "0 for never by face, or at most a tenth of target_fpir")
	}
	k.why("/reason", c.Reason)
	return k.errs
}

// Minor reports whether the person of an entry is a minor at now, Unix milliseconds: every
// date of birth says so, each read as the latest day that it may mean. An entry without one
// is not about a minor as far as anybody knows.
func (e *Entry) Minor(now int64) bool {
	return len(e.Births) > 0 && !slices.ContainsFunc(e.Births, func(b Birth) bool { return !b.MayBeMinor(now) })
}

// MayBeAdult reports whether one of an entry's dates of birth may mean an adult at now, Unix milliseconds.
func (e *Entry) MayBeAdult(now int64) bool {
	return slices.ContainsFunc(e.Births, func(b Birth) bool { return !b.firstDay().After(findAdultsLastDay(now)) })
}

// findAdultsLastDay returns the latest birth of somebody who is an adult at now, Unix milliseconds.
func findAdultsLastDay(now int64) time.Time {
	return time.UnixMilli(now).UTC().AddDate(-MinorAge, 0, 0)
}

// latest is the last day that a partial date may mean.
func (d PartialDate) latest() time.Time {
	switch {
	case d.Month == 0:
		return time.Date(d.Year, time.December, 31, 0, 0, 0, 0, time.UTC)
	case d.Day == 0:
		return time.Date(d.Year, time.Month(d.Month)+1, 0, 0, 0, 0, 0, time.UTC)
	}
	return time.Date(d.Year, time.Month(d.Month), d.Day, 0, 0, 0, 0, time.UTC)
}
