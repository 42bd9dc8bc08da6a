// Package border fits the shipped face calibrations and measures them on faces as a border sees them. Load encodes
// portraits, press photos and degraded copies of both. Cohort.Fit fits a calibration, and Measure searches the persons
// whom a calibration has not seen.
package border
