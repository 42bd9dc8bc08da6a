// Package ocrtest makes pictures of invented travel documents for tests and benchmarks. Call
// RandomLines for a zone, DrawPage for its data page, and Camera.Photograph for a photo of that page.
//
// The zone is printed with the font that the reader's templates come from, in varying weight and
// height. These pictures therefore test geometry, light and blur, and not other makers' OCR-B.
package ocrtest
