// Package ocr reads the machine-readable zone (MRZ) in a photo or scan of a travel document. Call
// ReadMRZ with a grey picture. It is plain Go, and safe for concurrent use.
//
// A reading has four steps:
//
//  1. Dark blobs of one size that follow each other at one pitch make a chain (blobs.go, chains.go).
//     A short chain anywhere in the zone is enough.
//  2. The chain grows into a row by matching OCR-B templates cell after cell. The matches correct
//     the row's curve, height and slant, which undoes perspective and a bent page (row.go).
//  3. The rows above and below are found in the same way, and the best window of 3 x 30, 2 x 36 or
//     2 x 44 cells is taken as the zone (zone.go).
//  4. Each cell gets a cost for each character. The cheapest reading that the format and its check
//     digits allow wins, and readings that cost little more become doubts (decode.go).
//
// Points and vectors in a picture are complex numbers, x + iy with y pointing down.
package ocr
