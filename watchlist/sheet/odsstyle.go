package sheet

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/xml"
	"strings"
)

// odsStyles has what the styles of an OpenDocument spreadsheet say, by their names.
type odsStyles struct {
	styleTree
	hidden, showsDay, showsMonth map[string]bool
	clips                        map[string]string
	// pages has the texts of the master pages, and masters the master page of each style of a table.
	pages   map[string]pageTexts
	masters map[string]string
	// current is the style whose elements are being read.
	current string
}

func newODSStyles() *odsStyles {
	return &odsStyles{
		styleTree: styleTree{}, hidden: map[string]bool{}, showsDay: map[string]bool{}, showsMonth: map[string]bool{},
		clips: map[string]string{}, pages: map[string]pageTexts{}, masters: map[string]string{},
	}
}

// readElement takes the elements outside the tables in their order.
func (s *odsStyles) readElement(e xml.StartElement) {
	switch name := e.Name.Local; {
	case name == "style" || strings.HasSuffix(name, "-style"):
		s.current = attribute(e, "name")
		s.styleTree[s.current] = namedStyle{parent: attribute(e, "parent-style-name"), format: attribute(e, "data-style-name")}
		if master := attribute(e, "master-page-name"); master != "" {
			s.masters[s.current] = master
		}
	case s.current == "":
	case name == "text-properties":
		style := s.styleTree[s.current]
		style.strike = cmp.Or(attribute(e, "text-line-through-style"), attribute(e, "text-line-through-type"))
		s.styleTree[s.current] = style
	case name == "table-properties":
		s.hidden[s.current] = attribute(e, "display") == "false"
	case name == "graphic-properties":
		s.clips[s.current] = attribute(e, "clip")
	case name == "day":
		s.showsDay[s.current] = true
	case name == "month":
		s.showsMonth[s.current] = true
	}
}

func (s *odsStyles) showsMonthOnly(style string) bool {
	format := s.findFormat(style)
	return s.showsMonth[format] && !s.showsDay[format]
}

// findMargins reads the clip of a frame's style, rect(top, right, bottom, left). Its lengths refer to the picture's printed size.
func (s *odsStyles) findMargins(style string, picture []byte) (cut margins) {
	words := strings.FieldsFunc(s.clips[style], func(r rune) bool { return strings.ContainsRune("(), ", r) })
	for i, word := range []int{4, 1, 2, 3} {
		if inches := parseMeasure(getItem(words, word), map[string]float64{"in": 1, "cm": 2.54, "mm": 25.4, "pt": 72}); inches > 0 {
			size, _ := measurePicture(picture)
			cut[i] = inches * findResolution(picture) / float64(max(1, []int{size.Width, size.Height}[i%2]))
		}
	}
	return cut
}

// findResolution returns the pixels per inch that a JPEG or PNG states, or those of a screen.
func findResolution(picture []byte) float64 {
	start := picture[:min(len(picture), 1<<14)]
	if _, b, _ := bytes.Cut(start[:min(len(start), 20)], []byte("JFIF\x00")); len(b) > 4 && (b[2] == 1 || b[2] == 2) {
		return float64(max(1, binary.BigEndian.Uint16(b[3:]))) * []float64{1, 2.54}[b[2]-1]
	}
	if _, b, _ := bytes.Cut(start, []byte("pHYs")); len(b) > 8 && b[8] == 1 {
		return float64(max(1, binary.BigEndian.Uint32(b))) * 0.0254
	}
	return 96
}
