package sheet

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"strconv"
	"strings"
)

// xlsxFeatures is what a first pass over a workbook finds.
type xlsxFeatures struct {
	merges, pictures bool
	filledRows       int
	// rounded maps the numbers with more digits than a spreadsheet keeps to their form with an exponent, which tells the
	// reader of document numbers that digits are lost.
	rounded map[string]string
}

// scannedCell is a cell as the first pass sees it.
type scannedCell struct {
	kind    string
	formula bool
	value   string
}

// scan checks a part of a workbook before excelize reads it: excelize ends a sheet without an error where its XML
// breaks, and takes a formula without a stored result for an empty cell.
func (found *xlsxFeatures) scan(part *zip.File, limits Limits) error {
	found.pictures = found.pictures || strings.HasPrefix(part.Name, "xl/media/")
	if !strings.HasPrefix(part.Name, "xl/worksheets/") || !strings.HasSuffix(part.Name, ".xml") {
		return nil
	}
	content, err := part.Open()
	if err != nil {
		return errDamaged
	}
	defer content.Close()
	var c scannedCell
	depth, line, counted, element := 0, 0, 0, ""
	for tokens := xml.NewDecoder(content); found.filledRows <= limits.Rows+spareRows; {
		token, err := tokens.RawToken()
		if errors.Is(err, io.EOF) && depth == 0 {
			return nil
		} else if err != nil {
			return errDamaged
		}
		switch t := token.(type) {
		case xml.StartElement:
			switch depth, element = depth+1, t.Name.Local; element {
			case "row":
				line = cmp.Or(atoi(attribute(t, "r")), line+1)
			case "c":
				c = scannedCell{kind: cmp.Or(attribute(t, "t"), "n")}
			case "mergeCell":
				found.merges = found.merges || part.UncompressedSize64 <= maxParsedBytes
			case "f":
				c.formula = true
			}
		case xml.CharData:
			if element == "v" || element == "t" {
				c.value = string(t)
			}
		case xml.EndElement:
			if depth, element = depth-1, ""; t.Name.Local != "c" {
				continue
			}
			if c.value != "" && counted != line {
				found.filledRows, counted = found.filledRows+1, line
			}
			if !found.checkCell(c) {
				return Error{Line: line, Detail: "a formula was saved without its result: open the file in a spreadsheet and save it again"}
			}
		}
	}
	return limits.tooManyRows()
}

// checkCell notes a rounded number. It returns false for a formula without a result; one that gives text may be empty.
func (found *xlsxFeatures) checkCell(c scannedCell) bool {
	if number, err := strconv.ParseFloat(c.value, 64); c.kind == "n" && err == nil && number >= 1e15 {
		exponent := strconv.FormatFloat(number, 'E', -1, 64)
		found.rounded[c.value], found.rounded[strconv.FormatFloat(number, 'f', -1, 64)] = exponent, exponent
	}
	return !c.formula || c.value != "" || c.kind == "str"
}

func attribute(element xml.StartElement, name string) string {
	for _, a := range element.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

func atoi(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}
