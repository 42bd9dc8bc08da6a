package sheet

import (
	"encoding/binary"
	"maps"
	"slices"
)

// The kinds of the drawing records of [MS-ODRAW] that are read.
const (
	artShape      = 0xf004
	artStored     = 0xf007
	artProperties = 0xf00b
	artAnchor     = 0xf010
	artJPEG       = 0xf01d
	artPNG        = 0xf01e
)

// visitArt visits drawing records in their order, each container before its content. The meaning of instance depends on the kind.
func visitArt(data []byte, visit func(kind, instance int, body []byte)) {
	for len(data) >= 8 {
		head, size := int(binary.LittleEndian.Uint16(data)), int(binary.LittleEndian.Uint32(data[4:]))
		if isContainer := head&0xf == 0xf; isContainer {
			size = 0
		} else if size > len(data)-8 {
			return
		}
		visit(int(binary.LittleEndian.Uint16(data[2:])), head>>4, data[8:8+size])
		data = data[8+size:]
	}
}

// readStoredPictures returns the pictures of a workbook in their order, with nil for each that is no JPEG or PNG.
func readStoredPictures(drawing []byte) (pictures [][]byte) {
	const nameLengthAt, headSize, idSize = 33, 36, 16
	visitArt(drawing, func(kind, _ int, entry []byte) {
		if kind != artStored {
			return
		}
		var picture []byte
		visitArt(entry[min(len(entry), headSize+int(getItem(entry, nameLengthAt))):], func(kind, instance int, body []byte) {
			if kind == artJPEG || kind == artPNG { // One or two ids and a tag stand before the file.
				picture = body[min(len(body), idSize*(1+instance&1)+1):]
			}
		})
		pictures = append(pictures, picture)
	})
	return pictures
}

// xlsShape is a drawn object. Its line is 0 within a group, and its picture counts from 1.
type xlsShape struct {
	line, picture int
	cut           margins
}

// readShapes returns the shapes of a sheet.
func readShapes(drawing []byte) (shapes []xlsShape) {
	const cropTop, cropRight, pictureNumber = 0x100, 0x103, 0x104
	visitArt(drawing, func(kind, instance int, body []byte) {
		if kind == artShape || len(shapes) == 0 {
			shapes = append(shapes, xlsShape{})
		}
		shape, r := &shapes[len(shapes)-1], xlsRecord{data: body}
		if kind == artAnchor {
			r.skip(6)
			// The offset is in 256ths of the row. A shape that begins in the lower half belongs to the next row.
			if shape.line = r.readInt(2) + 1; r.readInt(2) > 128 {
				shape.line++
			}
		}
		for ; kind == artProperties && instance > 0 && !r.short; instance-- {
			if id, value := r.readInt(2)&0x3fff, r.readInt(4); id == pictureNumber {
				shape.picture = value
			} else if id >= cropTop && id <= cropRight { // top, bottom, left and right
				shape.cut[[]int{1, 3, 0, 2}[id-cropTop]] = max(0, float64(int32(value))/65536)
			}
		}
	})
	return shapes
}

// addTextBoxes gives the first row the texts that are no comments.
func (s *xlsSheet) addTextBoxes() {
	for _, object := range slices.Sorted(maps.Keys(s.texts)) {
		s.rows.getRow(1).addNote(s.texts[object])
	}
}

// addPictures gives the rows their pictures, and counts the other picture objects as loose.
func (s *xlsSheet) addPictures() error {
	for _, shape := range readShapes(s.shapes) {
		if shape.picture == 0 {
			continue
		}
		s.pictureObjects--
		picture, row := getItem(s.pictures, shape.picture-1), s.sheet.findRow(shape.line)
		if row != nil && shape.cut != (margins{}) && s.cropper.err == nil {
			picture = s.cropper.cropPicture(picture, shape.cut)
		}
		if err := s.sheet.addPicture(row, picture); err != nil {
			return err
		}
	}
	s.sheet.LoosePictures += max(0, s.pictureObjects)
	return s.cropper.err
}
