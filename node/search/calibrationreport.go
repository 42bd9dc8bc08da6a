package search

import (
	"vigie/watchlist"
)

// CalibrationStatus is how a node stands to the calibration in force.
type CalibrationStatus struct {
	// InForce is the version in force, Used what the node compares with, Shipped what its release brought.
	InForce, Used, Shipped string
	// State is "current", "changing", "no_file", "unusable_file", "other_model" or "failed".
	State string
	// Projected of ToProject templates are done while State is "changing".
	Projected, ToProject int64
	// Templates counts the rows of the gallery.
	Templates int
	// Report is that of Used.
	Report CalibrationReport
	// History holds the decisions in line with InForce (watchlist.DecisionsFor), All those on any templates, oldest first.
	History, All []watchlist.CalibrationDecision
	// Second is how the node stands to the calibration of both encoders, nil without a second one; Shipped is then what the node's
	// configuration names.
	Second *CalibrationStatus
}

// CalibrationReport is a calibration at the present size of the list.
type CalibrationReport struct {
	Version, Model string
	Point          watchlist.OperatingPoint
	Groups         []CalibrationGroup
	Folds          []CalibrationFold
	// DET has the curve of each group, and of all together as the last one.
	DET []DETCurve
}

// DETCurve is the detection error tradeoff of a group, "" for all together; each point is a false match rate and the false non-match
// rate there, shares of 1.
type DETCurve struct {
	Group                              string
	Persons, MatedPairs, ImpostorPairs int
	Points                             [][2]float64
}

// CalibrationGroup counts a group of the cohort; Weight is its share of 1.
type CalibrationGroup struct {
	Name                                       string
	Weight                                     float64
	Persons, Photos, MatedPairs, ImpostorPairs int
}

// CalibrationFold is the person-disjoint test of a group; rates are shares of 1.
type CalibrationFold struct {
	Fold, Group                             string
	Persons, MatedPairs, ImpostorPairs      int
	FNMR1e3, FNMR1e4, SharedFMR, SharedFNMR float64
}
