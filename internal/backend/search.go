package backend

import (
	"context"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
	"vigie/watchlist/names"
)

// Matcher turns a probe into a lead. Errors: watchlist.ValidationError with pointers into the request, *watchlist.FaceError,
// watchlist.ErrOverloaded.
type Matcher interface {
	Match(ctx context.Context, p watchlist.Probe) (*watchlist.Lead, error)
	// Replay searches an earlier list again. It also fails with a *watchlist.HistoryError.
	Replay(ctx context.Context, q watchlist.ReplayQuery) (*watchlist.Replay, error)
	// Impact says what an entry does to the list. It also fails with watchlist.ErrNotFound.
	Impact(ctx context.Context, q watchlist.ImpactQuery) (*watchlist.Impact, error)
}

// PageReader reads pictures of documents in the sandboxed photo process. Errors are *watchlist.FaceError.
type PageReader interface {
	// ScanPage reads the MRZ and the portrait in a picture of a data page.
	ScanPage(ctx context.Context, picture []byte) (mrz.Scan, error)
	// ConvertToJPEG returns a photo as an upright JPEG without metadata.
	ConvertToJPEG(ctx context.Context, photo []byte) ([]byte, error)
}

// Calibrations supplies the calibration by which faces are compared. Its methods read memory and never wait for another node.
type Calibrations interface {
	Status() CalibrationStatus
	// Inspect reads a calibration file. What is wrong with it is a watchlist.ValidationError with pointers to "/file".
	Inspect(file []byte) (CalibrationReport, error)
	// Shipped is the file of this node's release.
	Shipped() (file []byte, report CalibrationReport)
}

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

// RuleReader reads this node's copy of the decisions on the search rules.
type RuleReader interface {
	// RuleChanges lists them in the order of their numbers.
	RuleChanges() ([]watchlist.RuleChange, error)
}

// NameFamilies is this node's copy of the changes to the table of spelling families, and what its name index makes of them.
type NameFamilies interface {
	// FamilyChanges lists them in the order of their numbers.
	FamilyChanges() ([]watchlist.FamilyChange, error)
	// Table is the table that searches go by now.
	Table() *names.Table
	// Preview says what the change of one table into another does to the entries that can be found, seen by the spellings concerned.
	Preview(ctx context.Context, now, then *names.Table, spellings []string) (watchlist.FamilyImpact, error)
}
