package search

import (
	"encoding/json"
	"errors"

	"vigie/matcher"
	"vigie/models"
	"vigie/watchlist"
)

// Reports describes the calibrations of the galleries. It is safe for concurrent use.
type Reports struct {
	Galleries
	// TargetFPIR returns the target FPIR at which the node searches now.
	TargetFPIR func() float64
}

// Status says how the node stands to the calibration in force.
func (r Reports) Status() CalibrationStatus {
	out := r.status(r.First)
	if r.Second != nil {
		second := r.status(r.Second)
		out.Second = &second
	}
	return out
}

func (r Reports) status(m *Manager) CalibrationStatus {
	return CalibrationStatus{Status: m.Status(), Templates: m.Stats().Templates, Report: r.describe(m.Calibration())}
}

// Shipped is the file of this node's release.
func (r Reports) Shipped() ([]byte, CalibrationReport) {
	return r.First.opt.Shipped, r.describe(r.First.shipped)
}

// Inspect reads a calibration file. What is wrong with it is a watchlist.ValidationError with pointers to "/file". Besides passing
// models.LoadCalibration, the calibration must fit this node's engine and describe its cohort.
func (r Reports) Inspect(file []byte) (CalibrationReport, error) {
	refuse := func(code, detail string) (CalibrationReport, error) {
		return CalibrationReport{}, watchlist.ValidationError{{Pointer: "/file", Code: code, Detail: detail}}
	}
	var head struct {
		Format        string `json:"format"`
		FormatVersion int    `json:"format_version"`
	}
	if json.Unmarshal(file, &head) != nil || head.Format != models.CalibrationFormat {
		return refuse("format", "this is no face calibration; 'vigie calibrate' writes one")
	}
	if head.FormatVersion > models.CompositeCalibrationFormat {
		return refuse("format_version", "a newer version wrote the file than this node runs")
	}
	c, err := parseCalibration(file)
	switch {
	case errors.Is(err, models.ErrChanged):
		return refuse("digest", "the file was changed since it was fitted: its content does not give its version")
	case err != nil:
		return refuse("malformed", "the file has unknown or missing fields, or values out of range")
	}
	of := r.First
	if r.Second != nil && c.Model() == r.Second.opt.Model {
		of = r.Second
	}
	if c.Model() != of.opt.Model {
		return refuse("other_model", "the calibration is for templates of another model than this node's engine makes; "+
			"one of two encoders is adopted on a node that runs both")
	}
	if err := c.CheckCohort(); err != nil {
		return refuse("cohort", err.Error()) // The error holds only numbers, no personal data.
	}
	return r.describe(c), nil
}

// describe reports on a calibration at the current size of the list.
func (r Reports) describe(c *models.Calibration) CalibrationReport {
	d := c.Data()
	op := watchlist.OperatingPoint{TargetFPIR: r.TargetFPIR(), GallerySize: r.Templates(), Calibration: c.Version(), Cohort: c.Cohort()}
	op.FMR, op.Threshold = c.OperatingPoint(op.TargetFPIR, op.GallerySize)
	op.LowQualityThreshold = c.ThresholdAtFMR(op.FMR * matcher.LowQualityFMR)
	return CalibrationReport{Version: c.Version(), Model: c.Model(), Point: op, Groups: d.Cohort.Groups, Folds: d.Folds, DET: c.DET()}
}
