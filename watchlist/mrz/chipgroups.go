package mrz

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
)

// MaxChipBytes is the size of the largest file that is read. Portraits on chips have some 20 KB.
const MaxChipBytes = 1 << 20

// The tags of Doc 9303-10.
const (
	tagDG1           = 0x61
	tagDG2           = 0x75
	tagMRZ           = 0x5f1f
	tagTemplateGroup = 0x7f61
	tagTemplate      = 0x7f60
	tagRecord19794   = 0x5f2e
	tagBlock39794    = 0x7f2e
)

// facialRecordStart begins a facial record of ISO/IEC 19794-5.
const facialRecordStart = "FAC\x00"

// IdentifyChipFile names a chip's file by its first bytes: "DG1", "DG2", "EF.SOD" and so on. It returns ""
// for a file that it does not know.
func IdentifyChipFile(file []byte) string {
	if bytes.HasPrefix(file, []byte(facialRecordStart)) {
		return "DG2"
	}
	if _, _, err := readElement(file); err != nil && (len(file) < 2 || file[1] < 0x80 && file[0] != tagDG1) {
		return "" // Text files begin with the same bytes as some data groups.
	}
	switch tag := file[0]; {
	case tag == tagDG1:
		return "DG1"
	case tag == tagDG2:
		return "DG2"
	case tag == 0x60:
		return "EF.COM"
	case tag == 0x77:
		return "EF.SOD"
	case tag == 0x76:
		return "DG4"
	case tag == 0x63 || tag >= 0x65 && tag <= 0x70:
		return fmt.Sprintf("DG%d", tag-0x60)
	}
	return ""
}

// checkGroup refuses a file that is too large, or is not the data group that is wanted.
func checkGroup(file []byte, want string) error {
	switch got := IdentifyChipFile(file); {
	case len(file) > MaxChipBytes:
		return fmt.Errorf("the file has more than %d bytes, which no data group has: give the chip's %s", MaxChipBytes, want)
	case got == "":
		return fmt.Errorf("the file is no data group of a chip: give %s in binary, as the reader saved it", want)
	case got != want:
		return fmt.Errorf("the file is the chip's %s: give its %s", got, want)
	}
	return nil
}

// ReadDG1 returns the lines of the machine-readable zone in a DG1 file. Bytes after the data
// group, with which some readers pad a file, are ignored.
func ReadDG1(file []byte) ([]string, error) {
	if err := checkGroup(file, "DG1"); err != nil {
		return nil, err
	}
	value, err := findValue(file, tagDG1, tagMRZ)
	if err != nil {
		return nil, err
	}
	text := string(value)
	width := map[int]int{72: 36, 88: 44, 90: 30}[len(text)]
	if width == 0 || strings.Trim(text, Characters) != "" {
		return nil, errors.New("DG1 does not hold a zone of 72, 88 or 90 characters A to Z, 0 to 9 and <: read the chip again")
	}
	var lines []string
	for ; text != ""; text = text[width:] {
		lines = append(lines, text[:width])
	}
	return lines, nil
}

// ReadDG2 returns the image file of the first portrait in a DG2 file, in either encoding:
// ISO/IEC 19794-5 or 39794-5. It also takes a 19794-5 record without the data group around it.
// The size and the image type that the record declares are ignored, because they are often wrong.
func ReadDG2(file []byte) ([]byte, error) {
	if err := checkGroup(file, "DG2"); err != nil {
		return nil, err
	}
	if file[0] != tagDG2 {
		return readFacialRecord(file)
	}
	template, err := findValue(file, tagDG2, tagTemplateGroup, tagTemplate)
	if err != nil {
		return nil, err
	}
	if block, err := findValue(template, tagBlock39794); err == nil {
		// The path leads through the face image data block and its first representation to the 2D image.
		image, err := findValue(block, 0xa1, 0x65, 0xa1, 0x30, 0xa1, 0xa0, 0xa0, 0x80)
		if err == nil && len(image) == 0 {
			err = errNoPortrait
		}
		return image, err
	}
	record, err := findValue(template, tagRecord19794)
	if err != nil {
		return nil, err
	}
	return readFacialRecord(record)
}

var errNoPortrait = errors.New("DG2 holds no portrait: photograph the data page instead")

// readFacialRecord returns the first image of an ISO/IEC 19794-5:2005 record.
func readFacialRecord(record []byte) ([]byte, error) {
	const recordHeader, facialHeader, featurePoint, imageHeader = 14, 20, 8, 12
	if !bytes.HasPrefix(record, []byte(facialRecordStart+"010\x00")) {
		return nil, errors.New("DG2 does not hold a facial record of ISO/IEC 19794-5:2005: photograph the data page instead")
	}
	if len(record) < recordHeader+facialHeader {
		return nil, errCutOff
	}
	face := record[recordHeader:]
	end := uint64(binary.BigEndian.Uint32(face))
	start := facialHeader + featurePoint*uint64(binary.BigEndian.Uint16(face[4:])) + imageHeader
	switch {
	case end > uint64(len(face)):
		return nil, errCutOff
	case start >= end:
		return nil, errNoPortrait
	}
	return face[start:end], nil
}
