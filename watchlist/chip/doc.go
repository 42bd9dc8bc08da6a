// Package chip reads the data groups that a desk reader takes from the chip of a travel document
// (ICAO Doc 9303-10). Call ReadDG1 for the machine-readable zone and ReadDG2 for the portrait.
//
// The chip's signature (EF.SOD) is not verified, so nothing here shows that a document is genuine.
// A file has at most MaxBytes. The readers follow a fixed path of tags without recursion, and
// decode no pixels. Their errors never hold what was read. The package is pure.
package chip
