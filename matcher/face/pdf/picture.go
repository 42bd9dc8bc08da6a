package pdf

import (
	"bytes"
	"cmp"
	"compress/lzw"
	"compress/zlib"
	"context"
	"image"
	"io"
	"math"
	"slices"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
	"golang.org/x/image/ccitt"
	earlylzw "golang.org/x/image/tiff/lzw"

	"vigie/matcher/face/internal/raster"
	"vigie/matcher/face/jp2"
	"vigie/matcher/face/rows"
)

// fullNames spells out the short keys and names of ISO 32000, tables 91 and 92. The key I is not needed.
var fullNames = map[string]string{
	"BPC": "BitsPerComponent", "CS": "ColorSpace", "D": "Decode", "DP": "DecodeParms", "F": "Filter", "H": "Height", "IM": "ImageMask",
	"W": "Width", "G": "DeviceGray", "RGB": "DeviceRGB", "CMYK": "DeviceCMYK", "I": "Indexed", "AHx": "ASCIIHexDecode",
	"A85": "ASCII85Decode", "LZW": "LZWDecode", "Fl": "FlateDecode", "RL": "RunLengthDecode", "CCF": "CCITTFaxDecode", "DCT": "DCTDecode",
}

func spellName(o types.Object) string {
	name, _ := o.(types.Name)
	return cmp.Or(fullNames[string(name)], string(name))
}

// placed is a picture on a page. Without colours it is painted in the state's fill, where its mask is white.
type placed struct {
	state
	colours, mask *samples
}

func (p placed) listLayers() []*samples {
	return slices.DeleteFunc([]*samples{p.colours, p.mask}, func(s *samples) bool { return s == nil })
}

// samples are the data of a picture or a mask. pdfcpu undoes the stream's filters, and decode the last one, filter, row by row.
type samples struct {
	raster.Layout
	stream types.StreamDict
	filter string
	// fax, faxOptions and lateLZW are parameters of filter.
	fax        ccitt.SubFormat
	faxOptions ccitt.Options
	lateLZW    bool
}

func (s *survey) notePicture(stream types.StreamDict, resources types.Object, g state) (err error) {
	p := placed{state: g}
	p.visible = g.visible.intersect(g.place.mapBox(box{0, 0, 1, 1}))
	if s.seen++; s.seen > maxPictures {
		return errComplex
	} else if area := min(p.visible.area(), g.place.area()); !(area > 1e-9) || math.IsInf(g.place.area(), 0) || g.opacity == 0 {
		return nil
	} else if g.blended || g.softMasked {
		return errRare
	}
	if p.colours, err = s.readSamples(stream, resources); err != nil {
		return err
	}
	soft, hasSoft := s.get(stream, "SMask").(types.StreamDict)
	hard, hasHard := s.get(stream, "Mask").(types.StreamDict)
	switch key := s.getNumbers(stream, "Mask"); {
	case s.get(p.colours.stream, "ImageMask") == types.Boolean(true):
		p.colours, p.mask = nil, p.colours
	case hasSoft:
		p.mask, err = s.readSamples(soft, resources)
	case hasHard:
		p.mask, err = s.readSamples(hard, resources)
	case len(key) == 2*p.colours.Colours && p.colours.filter != "DCTDecode" && p.colours.filter != "JPXDecode":
		p.mask = new(*p.colours)
		p.mask.Key = key
	}
	s.pictures = append(s.pictures, p)
	return err
}

// readSamples reads a picture's dictionary (ISO 32000, 8.9.5).
func (s *survey) readSamples(stream types.StreamDict, resources types.Object) (*samples, error) {
	const maxSide = 1 << 16
	d := types.Dict{}
	for key, value := range stream.Dict {
		d[spellName(types.Name(key))] = value
	}
	getSize := func(fallback float64, o types.Object, key string) int {
		return int(min(s.getNumber(fallback, o, key), maxSide))
	}
	p := &samples{stream: types.StreamDict{Dict: d, Raw: stream.Raw}}
	p.Width, p.Height, p.Bits = getSize(0, d, "Width"), getSize(0, d, "Height"), getSize(8, d, "BitsPerComponent")
	filters, allOptions := s.getArray(d, "Filter"), s.getArray(d, "DecodeParms")
	if filters == nil {
		filters = types.Array{d["Filter"]}
	}
	var options types.Dict
	for i, f := range filters {
		if options, _ = s.get(d, "DecodeParms").(types.Dict); i < len(allOptions) {
			options, _ = s.get(allOptions[i]).(types.Dict)
		}
		if p.filter = spellName(s.get(f)); i < len(filters)-1 || p.filter == "ASCII85Decode" || p.filter == "ASCIIHexDecode" {
			p.stream.FilterPipeline, p.filter = append(p.stream.FilterPipeline, types.PDFFilter{Name: p.filter, DecodeParms: options}), ""
		}
	}
	if s.get(d, "ImageMask") == types.Boolean(true) {
		p.Colours, p.Bits, p.Inverted = 1, 1, true // A stencil paints where its samples are 0.
	} else if s.readColours(&p.Layout, s.get(d, "ColorSpace"), resources, 0); p.filter == "JPXDecode" && d["ColorSpace"] == nil {
		p.Colours = 3
	}
	p.Channels = p.Colours
	ranges := s.getNumbers(d, "Decode")
	for i, v := range ranges { // Each colour has its natural range, or each the reverse.
		if v != ranges[i%2] || min(ranges[0], ranges[min(1, len(ranges)-1)]) != 0 {
			return nil, errRare
		}
	}
	p.Inverted = p.Inverted != (len(ranges) > 0 && ranges[0] > 0)
	readable := p.Valid()
	isSet := func(key string) bool { return s.get(options, key) == types.Boolean(true) }
	switch predictor := getSize(1, options, "Predictor"); p.filter {
	case "FlateDecode", "LZWDecode":
		p.Differences, p.Filtered, p.lateLZW = predictor == 2, predictor >= 10, getSize(1, options, "EarlyChange") == 0
		bitsOfPixel := getSize(1, options, "Colors") * getSize(8, options, "BitsPerComponent")
		readable = readable && (predictor < 2 || (bitsOfPixel+7)/8 == (p.Channels*p.Bits+7)/8 &&
			(bitsOfPixel*getSize(1, options, "Columns")+7)/8 == (p.Channels*p.Bits*p.Width+7)/8)
	case "CCITTFaxDecode":
		k := getSize(0, options, "K")
		p.fax = map[bool]ccitt.SubFormat{true: ccitt.Group4, false: ccitt.Group3}[k < 0]
		p.faxOptions, p.Width = ccitt.Options{Align: isSet("EncodedByteAlign"), Invert: isSet("BlackIs1")}, getSize(1728, options, "Columns")
		readable = readable && k <= 0
	case "JPXDecode":
		readable = readable && p.Palette == nil && !p.Inverted
	case "JBIG2Decode":
		return nil, rows.UnsupportedError("The PDF is compressed with JBIG2, as in a scanner's compact or black-and-white mode: " +
			"scan it as a plain colour PDF or as a JPEG.")
	case "", "DCTDecode", "RunLengthDecode":
	default:
		readable = false
	}
	if p.Width <= 0 || p.Height <= 0 {
		return nil, errDamaged
	} else if !readable {
		return nil, errRare
	}
	return p, nil
}

// readColours sets the layout's colours from a colour space. It sets none for a space that needs more than a palette.
func (s *survey) readColours(l *raster.Layout, space, resources types.Object, depth int) {
	if name, ok := space.(types.Name); ok && s.get(resources, "ColorSpace", string(name)) != nil {
		space = s.get(resources, "ColorSpace", string(name))
	}
	parts := append(slices.Clone(s.getArray(space)), space, nil, nil, nil)
	switch family := spellName(s.get(parts[0])); {
	case family == "ICCBased":
		l.Colours = int(s.getNumber(0, parts[1], "N"))
	case family == "Separation": // One ink is shown as grey.
		l.Colours, l.Inverted = 1, true
	case family == "Indexed" && depth == 0:
		table, err := s.objects.DereferenceStringEntryBytes(types.Dict{"table": parts[3]}, "table")
		if stream, ok := s.get(parts[3]).(types.StreamDict); ok {
			err = stream.DecodeWithLimit(1 << 16)
			table = stream.Content
		}
		base := raster.Layout{Height: 1, Bits: 8}
		s.readColours(&base, s.get(parts[1]), resources, 1)
		base.Channels, base.Width = base.Colours, min(len(table)/max(base.Colours, 1), 256)
		if err == nil && base.Valid() && base.Width > 0 {
			// The table is in memory and holds one whole row, so reading it can't fail.
			keep := func(_ int, rgb []byte) { l.Colours, l.Palette = 1, rgb }
			_ = base.ReadRows(context.Background(), []io.Reader{bytes.NewReader(table)}, keep)
		}
	default:
		l.Colours = map[string]int{"DeviceGray": 1, "CalGray": 1, "DeviceRGB": 3, "CalRGB": 3, "DeviceCMYK": 4}[family]
	}
}

func (p *samples) countPixels() int { return p.Width * p.Height }

// chooseEighths returns the scale at which a JPEG is decoded: the largest that a Canvas keeps whole.
func (p *samples) chooseEighths() int {
	eighths := 8
	for eighths > 1 && p.countPixels()*eighths*eighths/64 > 13_000_000 {
		eighths /= 2
	}
	return eighths
}

// estimateMemory returns the peak of decode, in bytes.
func (p *samples) estimateMemory() int64 {
	pixels := int64(p.countPixels())
	switch eighths := int64(p.chooseEighths()); {
	case p.filter == "JPXDecode": // OpenJPEG holds the whole picture, at 32 bits a sample.
		return 5 * int64(p.Colours) * pixels
	case p.filter == "DCTDecode" && p.Colours == 4:
		return 8*pixels + rows.CanvasBytes(p.Width, p.Height)
	case p.filter == "DCTDecode":
		return 6 * pixels * eighths * eighths / 64
	}
	return rows.CanvasBytes(p.Width, p.Height)
}

// decode returns the picture, which is reduced if it is large.
func (p *samples) decode(ctx context.Context) (image.Image, error) {
	stream, l := p.stream, p.Layout
	err := stream.DecodeWithLimit(maxContentBytes)
	if err != nil {
		return nil, errDamaged
	}
	var r io.Reader = bytes.NewReader(stream.Content)
	switch p.filter {
	case "JPXDecode":
		if h, err := jp2.ReadHeader(stream.Content); err == nil && h.Width*h.Height > p.countPixels() {
			return nil, errDamaged
		}
		return jp2.Decode(stream.Content)
	case "DCTDecode":
		r, err = l.OpenJPEG(ctx, stream.Content, p.chooseEighths())
	case "FlateDecode":
		r, err = zlib.NewReader(r)
	case "LZWDecode":
		if r = earlylzw.NewReader(r, earlylzw.MSB, 8); p.lateLZW {
			r = lzw.NewReader(bytes.NewReader(stream.Content), lzw.MSB, 8)
		}
	case "RunLengthDecode":
		r = raster.NewRunReader(stream.Content)
	case "CCITTFaxDecode":
		r = ccitt.NewReader(r, ccitt.MSB, p.fax, l.Width, l.Height, &p.faxOptions)
	}
	if err != nil {
		return nil, err
	}
	canvas := rows.NewCanvas(l.Width, l.Height)
	err = l.ReadRows(ctx, []io.Reader{r}, func(y int, rgb []byte) { canvas.Put(0, y, 1, rgb) })
	return canvas.Finish(), err
}
