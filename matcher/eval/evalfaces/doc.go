// Package evalfaces measures the face pipeline on a folder of labelled photos,
// DIR/<group>/<person>/<photo>.jpg with an optional DIR/exclude.csv, and fits
// calibrations from such a folder. Results are aggregates: no name of a person
// or photo leaves the package.
//
// The code in card.go and cardplots.go writes an evaluation of faces as a folder: report.json, the model card card.md, and its plots as
// SVG. It holds aggregates only.
//
// The code in quality*.go measures the photo gate and the quality scores on labelled photos: what share of each group's photos is refused
// or flagged, as probes and as references, and by how much the false non-match rate falls when the probes of the lowest quality are left
// out (error versus discard).
package evalfaces
