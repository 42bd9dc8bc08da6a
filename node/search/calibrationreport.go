package search

import (
	"vigie/models"
	"vigie/watchlist"
)

// CalibrationStatus is how a node stands to the calibration in force.
type CalibrationStatus struct {
	Status
	// Templates counts the rows of the gallery.
	Templates int
	// Report is that of Used.
	Report CalibrationReport
	// Second is how the node stands to the calibration of both encoders, nil without a second one; Shipped is then what the node's
	// configuration names.
	Second *CalibrationStatus
}

// CalibrationReport is a calibration at the present size of the list. Its slices are the calibration's, and are only read.
type CalibrationReport struct {
	Version, Model string
	Point          watchlist.OperatingPoint
	Groups         []models.CohortGroup
	Folds          []models.FoldResult
	// DET has the curve of each group, and of all together as the last one.
	DET []models.DETCurve
}
