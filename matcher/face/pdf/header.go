package pdf

import (
	"bytes"
	"image"
)

// Header describes the pages that hold pictures.
type Header struct {
	// Pages has the size of each such page's drawing, at most 9 megapixels: an A4 page at 300 dpi. Size is the first.
	Pages []image.Point
	Size  image.Point
	// Pixels counts those of all pictures in the file.
	Pixels int
	// Memory estimates what decoding one page takes, in bytes, if no JPEG on the page is progressive.
	Memory int64
	// JPEG is the file's largest JPEG, whose header tells what it takes, or empty.
	JPEG []byte
}

// Detect reports whether a file begins as a PDF does. Some programs write a few bytes before the signature.
func Detect(file []byte) bool {
	return bytes.Contains(file[:min(len(file), 1024)], []byte("%PDF-"))
}

// ReadHeader finds the pages that hold pictures, without decoding a picture. It refuses a file that needs a password.
func ReadHeader(file []byte) (h Header, err error) {
	pages, err := findPages(file)
	if err != nil {
		return h, err
	}
	largest := 0
	for _, p := range pages {
		h.Pages, h.Memory = append(h.Pages, p.size), max(h.Memory, p.memory)
		for _, drawn := range p.pictures {
			if h.Pixels += drawn.pixels; drawn.jpeg != nil && drawn.pixels > largest {
				h.JPEG, largest = drawn.jpeg, drawn.pixels
			}
		}
	}
	h.Size = h.Pages[0]
	return h, nil
}
