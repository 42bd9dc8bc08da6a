package pdf

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"vigie/matcher/face/rows"
	"vigie/watchlist"
)

// These bound the work on all pages together. The caller looks for a face on each of the maxScans pages with pictures.
const (
	maxPages, maxScans, maxPictures, maxNesting = 50, 10, 10_000, 16
	maxContentBytes, maxWords                   = 32 << 20, 1_000_000
)

const errComplex = rows.UnsupportedError("The PDF has more than 50 pages, more than 10 with pictures, " +
	"or far more drawing than a scan: send the page with the photo alone.")

// errDamaged takes the place of pdfcpu's errors, which may quote the file.
var errDamaged = fmt.Errorf("%w: the objects of a PDF", rows.ErrCorrupt)

// survey notes the pictures that pages draw.
type survey struct {
	objects *model.XRefTable
	// pictures are those of the page in hand; the counts are those of the whole file.
	pictures                  []picture
	seen, contentBytes, words int
}

// state is the part of the graphics state (ISO 32000, 8.4) that bears on pictures.
type state struct {
	// place maps to points of the upright page, from its top left corner.
	place   matrix
	visible box
	// pattern fills shapes, if a pattern is the colour.
	pattern types.Object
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
			pages, s.pictures = append(pages, framePictures(n-1, s.pictures)), nil
		}
	}
	switch {
	case len(pages) == 0:
		return nil, rows.UnsupportedError("The PDF holds no picture: send a scanned page or a photo.")
	case len(pages) > maxScans:
		return nil, errComplex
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
	return watchlist.Map(s.getArray(o, keys...), func(n types.Object) float64 { return s.getNumber(0, n) })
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
	media := cmp.Or(inherited.MediaBox, types.RectForDim(612, 792))
	turn := func(r *types.Rectangle) box { return upright.mapBox(box{r.LL.X, r.LL.Y, r.UR.X, r.UR.Y}) }
	paper := turn(media).intersect(turn(cmp.Or(inherited.CropBox, media)))
	upright[4], upright[5] = -paper.left, -paper.top
	g := state{place: upright, visible: box{0, 0, paper.right - paper.left, paper.bottom - paper.top}}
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
		return s.notePicture(stream, g)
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
	previous, base := "", g.place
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
			v = []float64{v[0], v[1], v[0] + v[2], v[1], v[0], v[1] + v[3], v[0] + v[2], v[1] + v[3]}
			fallthrough
		case strings.Contains(" m l c v y ", " "+operator+" "):
			for ; len(v) >= 2; v = v[2:] {
				path = path.include(g.place.mapPoint(v[0], v[1]))
			}
		case operator == "W" || operator == "W*":
			g.visible = g.visible.intersect(path)
		case strings.Contains(" n f F f* s S b b* B B* ", " "+operator+" "):
			fills, shape := !strings.ContainsAny(operator, "nsS"), g.visible.intersect(path)
			if _, tiled := g.pattern.(types.StreamDict); fills && tiled {
				err = s.readPattern(g.pattern, base, shape, depth)
			} else if fills && previous == "re" {
				s.countCover(shape)
			}
			path = noBox
		case strings.Contains(" g rg k sc scn ", " "+operator+" "):
			g.pattern = s.get(resources, "Pattern", name)
		case operator == "Do":
			err = s.readObject(s.get(resources, "XObject", name), resources, g, depth)
		case operator == "ID":
			err = s.noteInline(operands, &rest, g)
		}
		previous = operator
	}
	return err
}

// readPattern notes the pictures of a pattern's tile (ISO 32000, 8.7.3), as if each filled the shape.
func (s *survey) readPattern(pattern types.Object, base matrix, shape box, depth int) error {
	if !(shape.area() > 1e-9) {
		return nil
	}
	first := len(s.pictures)
	err := s.readObject(pattern, nil, state{place: base, visible: box{-1e9, -1e9, 1e9, 1e9}}, depth)
	for i := first; i < len(s.pictures); i++ {
		s.pictures[i].visible = shape
	}
	return err
}

// countCover counts the work of filling a rectangle over earlier pictures. Covering them all 20 times ends the reading.
func (s *survey) countCover(rectangle box) {
	all := noBox
	for _, p := range s.pictures {
		all = all.include(p.visible.left, p.visible.top).include(p.visible.right, p.visible.bottom)
	}
	s.words += len(s.pictures)
	if covered := rectangle.intersect(all).area(); covered > 0 {
		s.words += int(maxWords / 20 * covered / all.area())
	}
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
func (s *survey) noteInline(operands types.Array, rest *string, g state) error {
	end := inlineEnd.FindStringIndex(*rest)
	if end == nil || end[0] == 0 {
		return errDamaged
	}
	stream := types.StreamDict{Dict: types.Dict{}, Raw: []byte((*rest)[1:end[0]])}
	for *rest = (*rest)[end[0]+2:]; len(operands) >= 2; operands = operands[2:] {
		key, _ := operands[0].(types.Name)
		stream.Dict[string(key)] = operands[1]
	}
	return s.notePicture(stream, g)
}
