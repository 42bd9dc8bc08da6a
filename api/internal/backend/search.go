package backend

import (
	"context"

	"vigie/node/search"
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
	Status() search.CalibrationStatus
	// Inspect reads a calibration file. What is wrong with it is a watchlist.ValidationError with pointers to "/file".
	Inspect(file []byte) (search.CalibrationReport, error)
	// Shipped is the file of this node's release.
	Shipped() (file []byte, report search.CalibrationReport)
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
