package pdf

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"image/color"
	"regexp"
	"strconv"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"vigie/matcher/face/rows"
)

// These bound the work on all pages together. The caller looks for a face on each of the maxScans pages with pictures.
const (
	maxPages, maxScans, maxPictures, maxNesting = 50, 10, 10_000, 16
	maxContentBytes, maxWords                   = 32 << 20, 1_000_000
)

const (
	errComplex = rows.UnsupportedError("The PDF has more than 50 pages, more than 10 with pictures, " +
		"or far more drawing than a scan: send the page with the photo alone.")
	errRare = rows.UnsupportedError("The PDF draws a picture in a rare way: send the page or the photo as a JPEG.")
)

// errDamaged takes the place of pdfcpu's errors, which may quote the file.
var errDamaged = fmt.Errorf("%w: the objects of a PDF", rows.ErrCorrupt)

// survey notes the pictures that pages draw.
type survey struct {
	objects *model.XRefTable
	// pictures are those of the page in hand; the counts are those of the whole file.
	pictures                  []placed
	seen, contentBytes, words int
}

// state is the part of the graphics state (ISO 32000, 8.4) that bears on pictures.
type state struct {
	// place maps to points of the upright page, with y downwards.
	place   matrix
	visible box
	fill    color.RGBA
	opacity float64
	// blended and softMasked are ways of painting that are refused.
	blended, softMasked bool
}

// findPages returns the pages that hold pictures, at least one.
func findPages(file []byte) (pages []page, err error) {
	// pdfcpu would repair a file that was cut off, and give what is left of it.
	const tail = 4096
	if whole := bytes.TrimRight(file, "\x00"); !bytes.Contains(whole[max(0, len(whole)-tail):], []byte("%%EOF")) {
		return nil, fmt.Errorf("%w: the PDF has no end", rows.ErrCorrupt)
	}
	conf := model.NewStatelessConfiguration()
	conf.Limits.MaxDecodeBytes, conf.Limits.MaxObjectBytes, conf.Limits.MaxStreamBytes = maxContentBytes, 4<<20, int64(len(file))
	conf.Limits.MaxObjectCount, conf.Limits.MaxXRefEntries = 200_000, 200_000
	read, err := pdfcpu.Read(context.Background(), bytes.NewReader(file), conf)
	switch {
	case errors.Is(err, pdfcpu.ErrWrongPassword) || errors.Is(err, pdfcpu.ErrUnsupportedEncryptionFeature):
		return nil, rows.UnsupportedError("The PDF needs a password: send it without one.")
	case err != nil || read.EnsurePageCount() != nil || read.PageCount <= 0:
		return nil, errDamaged
	case read.PageCount > maxPages:
		return nil, errComplex
	}
	s := &survey{objects: read.XRefTable}
	for n := 1; n <= read.PageCount; n++ {
		if err := s.readPage(n); err != nil {
			return nil, err
		} else if len(s.pictures) > 0 {
			pages, s.pictures = append(pages, framePictures(s.pictures)), nil
		}
	}
	catalog, _ := read.Catalog()
	switch layers := s.get(catalog, "OCProperties", "D"); {
	case len(pages) == 0:
		return nil, rows.UnsupportedError("The PDF holds no picture: send a scanned page or a photo.")
	case len(pages) > maxScans:
		return nil, errComplex
	case len(s.getArray(layers, "OFF")) > 0 || s.get(layers, "BaseState") == types.Name("OFF"):
		return nil, rows.UnsupportedError("The PDF has hidden layers: send the page or the photo as a JPEG.")
	}
	return pages, nil
}

// get follows keys from a dictionary or a stream, and returns the object that they lead to, or nil.
func (s *survey) get(o types.Object, keys ...string) types.Object {
	o, _ = s.objects.Dereference(o)
	if len(keys) == 0 {
		return o
	}
	if stream, ok := o.(types.StreamDict); ok {
		o = stream.Dict
	}
	d, _ := o.(types.Dict)
	return s.get(d[keys[0]], keys[1:]...)
}

func (s *survey) getArray(o types.Object, keys ...string) types.Array {
	a, _ := s.get(o, keys...).(types.Array)
	return a
}

func (s *survey) getNumber(fallback float64, o types.Object, keys ...string) float64 {
	switch n := s.get(o, keys...).(type) {
	case types.Integer:
		return float64(n)
	case types.Float:
		return float64(n)
	}
	return fallback
}

func (s *survey) getNumbers(o types.Object, keys ...string) (numbers []float64) {
	for _, n := range s.getArray(o, keys...) {
		numbers = append(numbers, s.getNumber(0, n))
	}
	return numbers
}

// getBox returns the rectangle under a key, or a box without area.
func (s *survey) getBox(o types.Object, key string) box {
	if v := s.getNumbers(o, key); len(v) == 4 {
		return noBox.include(v[0], v[1]).include(v[2], v[3])
	}
	return box{}
}

func (s *survey) getMatrix(form types.Object) matrix {
	if v := s.getNumbers(form, "Matrix"); len(v) == 6 {
		return matrix(v)
	}
	return matrix{1, 0, 0, 1, 0, 0}
}

// readPage notes the pictures of a page's content, and those of its annotations, such as a form's photo field.
func (s *survey) readPage(n int) error {
	page, _, inherited, err := s.objects.PageDict(context.Background(), n, false)
	if err != nil {
		return errDamaged
	}
	upright := []matrix{{1, 0, 0, -1}, {0, 1, 1, 0}, {-1, 0, 0, 1}, {0, -1, -1, 0}}[inherited.Rotate/90&3]
	paper := cmp.Or(inherited.CropBox, inherited.MediaBox, types.RectForDim(612, 792))
	visible := upright.mapBox(box{paper.LL.X, paper.LL.Y, paper.UR.X, paper.UR.Y})
	g := state{place: upright, visible: visible, fill: color.RGBA{A: 255}, opacity: 1}
	contents := s.getArray(page, "Contents")
	if one, ok := s.get(page, "Contents").(types.StreamDict); ok {
		contents = types.Array{one}
	}
	if err := s.readContent(contents, inherited.Resources, g, 0); err != nil {
		return err
	}
	for _, a := range s.getArray(page, "Annots") {
		const hiddenOrNoView = 2 | 32
		form, ok := s.get(a, "AP", "N").(types.StreamDict)
		from, to := s.getMatrix(form).mapBox(s.getBox(form, "BBox")), s.getBox(a, "Rect")
		if !ok || from.area() == 0 || int(s.getNumber(0, a, "F"))&hiddenOrNoView != 0 {
			continue
		}
		x, y := (to.right-to.left)/(from.right-from.left), (to.bottom-to.top)/(from.bottom-from.top)
		g.place = matrix{x, 0, 0, y, to.left - x*from.left, to.top - y*from.top}.then(upright)
		if err := s.readObject(form, inherited.Resources, g, 0); err != nil {
			return err
		}
	}
	return nil
}

// readObject notes an external object: a picture, or a form, which is content of its own.
func (s *survey) readObject(o, resources types.Object, g state, depth int) error {
	stream, ok := o.(types.StreamDict)
	switch {
	case !ok:
		return errDamaged
	case s.get(o, "Subtype") == types.Name("Image"):
		return s.notePicture(stream, resources, g)
	case depth == maxNesting:
		return errComplex
	}
	if own := s.get(o, "Resources"); own != nil {
		resources = own
	}
	g.place = s.getMatrix(o).then(g.place)
	g.visible = g.visible.intersect(g.place.mapBox(s.getBox(o, "BBox")))
	return s.readContent(types.Array{o}, resources, g, depth+1)
}

// readContent follows the operators of some streams (ISO 32000, annex A). A clipping path counts as the box around it.
func (s *survey) readContent(streams types.Array, resources types.Object, g state, depth int) (err error) {
	var content strings.Builder
	for _, o := range streams {
		stream, ok := s.get(o).(types.StreamDict)
		if ok && len(stream.Raw) > 0 && stream.DecodeWithLimit(maxContentBytes) != nil {
			return errDamaged
		} else if s.contentBytes += len(stream.Content); s.contentBytes > maxContentBytes {
			return errComplex
		}
		content.WriteString(string(stream.Content) + "\n")
	}
	var saved []state
	previous, isRectangle := "", false // isRectangle says that the path is one rectangle and nothing else
	for rest, path := content.String(), noBox; rest != "" && err == nil; {
		operator, operands := s.readOperation(&rest)
		v, name := s.getNumbers(operands), ""
		if len(operands) > 0 {
			n, _ := operands[0].(types.Name)
			name = string(n)
		}
		switch {
		case s.words > maxWords:
			return errComplex
		case operator == "q":
			saved = append(saved, g)
		case operator == "Q" && len(saved) > 0:
			g, saved = saved[len(saved)-1], saved[:len(saved)-1]
		case operator == "cm" && len(v) == 6:
			g.place = matrix(v).then(g.place)
		case operator == "re" && len(v) == 4:
			isRectangle = path == noBox
			v = []float64{v[0], v[1], v[0] + v[2], v[1], v[0], v[1] + v[3], v[0] + v[2], v[1] + v[3]}
			fallthrough
		case strings.Contains(" m l c v y ", " "+operator+" "):
			for ; len(v) >= 2; v = v[2:] {
				path = path.include(g.place.mapPoint(v[0], v[1]))
			}
		case operator == "W" || operator == "W*":
			g.visible = g.visible.intersect(path)
		case strings.Contains(" n f F f* s S b b* B B* ", " "+operator+" "):
			if isRectangle && previous == "re" && !strings.ContainsAny(operator, "nsS") {
				s.noteCover(path, g)
			}
			path = noBox
		case strings.Contains(" g rg k sc scn ", " "+operator+" "):
			g.fill = makeColour(v)
		case operator == "gs":
			s.applySettings(&g, s.get(resources, "ExtGState", name))
		case operator == "Do":
			err = s.readObject(s.get(resources, "XObject", name), resources, g, depth)
		case operator == "ID":
			err = s.noteInline(operands, &rest, resources, g)
		}
		previous = operator
	}
	return err
}

// noteCover notes a filled rectangle that lies over earlier pictures, since people hide a photo that way. A highlighter's
// rectangle is blended with the page and hides nothing.
func (s *survey) noteCover(rectangle box, g state) {
	all := noBox
	for _, p := range s.pictures {
		all = all.include(p.visible.left, p.visible.top).include(p.visible.right, p.visible.bottom)
	}
	s.words += len(s.pictures)
	if g.visible = g.visible.intersect(rectangle).intersect(all); g.visible.area() > 0 && !g.blended && !g.softMasked {
		s.pictures = append(s.pictures, placed{state: g})
		s.words += int(maxWords / 20 * g.visible.area() / all.area()) // Covering everything 20 times ends the reading.
	}
}

func (s *survey) applySettings(g *state, settings types.Object) {
	g.opacity = min(max(s.getNumber(g.opacity, settings, "ca"), 0), 1)
	if mode := s.get(settings, "BM"); mode != nil {
		g.blended = mode != types.Name("Normal") && mode != types.Name("Compatible")
	}
	if mask := s.get(settings, "SMask"); mask != nil {
		g.softMasked = mask != types.Name("None")
	}
}

// makeColour returns the colour of one, three or four levels from 0 to 1: grey, RGB or CMYK.
func makeColour(levels []float64) color.RGBA {
	var b [4]uint8
	for i, v := range levels[:min(len(levels), 4)] {
		b[i] = uint8(255 * min(max(v, 0), 1))
	}
	if len(levels) == 4 {
		b[0], b[1], b[2] = color.CMYKToRGB(b[0], b[1], b[2], b[3])
	} else if len(levels) != 3 {
		b[1], b[2] = b[0], b[0]
	}
	return color.RGBA{b[0], b[1], b[2], 255}
}

// readOperation takes the next operator and its operands off the content. The operator is empty at the end.
func (s *survey) readOperation(rest *string) (operator string, operands types.Array) {
	const spaces = " \t\r\n\f\x00"
	for ; s.words <= maxWords; s.words++ {
		if *rest = strings.TrimLeft(*rest, spaces); *rest == "" {
			break
		}
		end := strings.IndexAny(*rest, spaces+"%/(<[")
		if end < 0 {
			end = len(*rest)
		}
		if word := (*rest)[:end]; (*rest)[0] == '%' {
			*rest = (*rest)[min(uint(strings.IndexAny(*rest, "\r\n")), uint(len(*rest))):]
		} else if word == "" || word == "true" || word == "false" {
			after := (*rest)[1:]
			o, err := model.ParseObject(context.Background(), rest, 0)
			if operands = append(operands, o); err != nil || len(*rest) > len(after) {
				*rest, s.words = after, s.words+maxWords/100 // A hundred faults end the reading, since each may scan all that is left.
			}
		} else if n, err := strconv.ParseFloat(word, 32); err == nil && word[0] <= '9' {
			*rest, operands = (*rest)[end:], append(operands, types.Float(n))
		} else {
			*rest, s.words = (*rest)[end:], s.words+1
			return word, operands
		}
	}
	return "", nil
}

// inlineEnd is the operator EI, followed by text rather than by more of a picture's bytes.
var inlineEnd = regexp.MustCompile(`EI(\s[\s!-~]{8}|\s[\s!-~]*$)`)

// noteInline notes a picture whose data follow in the content (ISO 32000, 8.9.7), and takes them off it.
func (s *survey) noteInline(operands types.Array, rest *string, resources types.Object, g state) error {
	end := inlineEnd.FindStringIndex(*rest)
	if end == nil || end[0] == 0 {
		return errDamaged
	}
	stream := types.StreamDict{Dict: types.Dict{}, Raw: []byte((*rest)[1:end[0]])}
	for *rest = (*rest)[end[0]+2:]; len(operands) >= 2; operands = operands[2:] {
		key, _ := operands[0].(types.Name)
		stream.Dict[string(key)] = operands[1]
	}
	return s.notePicture(stream, resources, g)
}
