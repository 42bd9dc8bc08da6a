package pdf

import (
	"bytes"
	"image"
)

// Header describes the scanned page.
type Header struct {
	// Size is that of the drawing, at most 9 megapixels: an A4 page at 300 dpi.
	Size image.Point
	// Pixels counts those of all pictures on the page.
	Pixels int
	// Memory estimates what Decode takes beside its Canvas, in bytes, if no JPEG on the page is progressive.
	Memory int64
	// JPEG is the beginning of the page's largest JPEG, whose header tells what it takes, or empty.
	JPEG []byte
}

// Detect reports whether a file begins as a PDF does. Some programs write a few bytes before the signature.
func Detect(file []byte) bool {
	return bytes.Contains(file[:min(len(file), 1024)], []byte("%PDF-"))
}
