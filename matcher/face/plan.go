package face

import (
	"bytes"
	"context"
	"image"
	"image/color"
	"image/jpeg"

	"vigie/matcher/face/heif"
	"vigie/matcher/face/jp2"
	"vigie/matcher/face/pdf"
	"vigie/matcher/face/rows"
)

// maxCoefficientBytes is the most that libjpeg may keep of a JPEG of several scans. A larger one is decoded once, reduced.
const maxCoefficientBytes = 100_000_000

// plan is what a file's header says, and how the file will be decoded.
type plan struct {
	image.Config
	// pixels counts those that are decoded, where that is more than the picture has.
	pixels int
	// memory estimates the peak of decoding, in bytes.
	memory int64
	// orientation is the EXIF orientation, 1 to 8.
	orientation int
	// reducing says that decodeReducing reads the file.
	reducing bool
	// pages has the sizes of a PDF's pages with pictures.
	pages []image.Point
}

// planDecoding reads a file's header and chooses its decoder. It plans for a build without the C libraries if inGo is set.
func planDecoding(f format, b []byte, inGo bool) (p plan, err error) {
	defer recoverAs(&err)
	switch {
	case (f == formatHEIF || f == formatPDF) && inGo:
		return p, rows.ErrAbsent
	case f == formatHEIF:
		h, err := heif.ReadHeader(b)
		p = planCanvas(h.Size, 0)
		p.pixels, p.orientation, p.memory = h.CountPixels(), h.Orientation, h.Memory
		return p, err
	case f == formatPDF:
		return planPDF(b)
	case f == formatTIFF && !inGo:
		size, memory, err := rows.MeasureTIFF(b)
		p = planCanvas(findTrueSize(b, size), memory)
		p.orientation = orientation(f, b)
		return p, err
	}
	if p.Config, err = decodeConfig(f, b); err != nil {
		return p, err
	}
	p.memory, p.orientation = decodeBytes(f, p.Config, b), orientation(f, b)
	switch {
	case inGo:
	case f == formatJPEG && components(p.ColorModel) != 4:
		// libjpeg scales a file of one scan as it reads it, and holds only a few rows.
		p.memory = 0
		if frame := frameOf(b); frame.countCoefficientBytes(p.Config) > maxCoefficientBytes && (frame.progressive || countScans(b) > 1) {
			p.memory, p.reducing = rows.JPEGBytes(image.Pt(p.Width, p.Height), frame.samples), true
		}
	case f == formatPNG && p.memory > maxDecodeBytes:
		p.memory, p.reducing = rows.CanvasBytes(p.Width, p.Height), true
	case f == formatJP2 && p.memory > maxDecodeBytes:
		p.memory, p.reducing = p.memory>>(2*countHalvings(p.Width, p.Height)), true
	}
	return p, nil
}

// planCanvas plans for a decoder that fills a rows.Canvas, and takes memory beside it.
func planCanvas(size image.Point, memory int64) plan {
	if size.X <= maxSide && size.Y <= maxSide { // The gate refuses a larger one.
		memory += rows.CanvasBytes(size.X, size.Y)
	}
	cfg := image.Config{ColorModel: color.YCbCrModel, Width: size.X, Height: size.Y}
	return plan{Config: cfg, memory: memory, orientation: 1, reducing: true}
}

func planPDF(b []byte) (plan, error) {
	h, err := pdf.ReadHeader(b)
	if err != nil {
		return plan{}, err
	}
	if cfg, err := jpeg.DecodeConfig(bytes.NewReader(h.JPEG)); err == nil && frameOf(h.JPEG).progressive {
		h.Memory += frameOf(h.JPEG).countCoefficientBytes(cfg)
	}
	p := planCanvas(h.Size, 0)
	p.pixels, p.memory, p.pages = h.Pixels, h.Memory, h.Pages
	return p, nil
}

// countCoefficientBytes returns what libjpeg keeps of a file of several scans.
func (f frame) countCoefficientBytes(cfg image.Config) int64 {
	return int64(2 * f.samples * float64(cfg.Width) * float64(cfg.Height))
}

// countHalvings returns how often the sides of a JPEG 2000 must be halved for it to fit the memory.
func countHalvings(width, height int) (n int) {
	for pixels := float64(width) * float64(height); pixels*jp2BytesPerPixel > maxDecodeBytes; pixels /= 4 {
		n++
	}
	return n
}

// decodeReducing decodes a file with a decoder that may give a smaller picture than the header says.
func decodeReducing(ctx context.Context, h header, b []byte) (image.Image, error) {
	switch size := image.Pt(h.width, h.height); h.format {
	case formatHEIF:
		return heif.Decode(ctx, b)
	case formatPDF:
		if len(h.pages) > 1 {
			return nil, pdf.ErrSeveralPages
		}
		return pdf.DecodePage(ctx, b, h.page)
	case formatTIFF:
		return rows.DecodeStretchedTIFF(ctx, b, size)
	case formatJP2:
		return jp2.DecodeHalved(b, countHalvings(h.width, h.height))
	case formatJPEG:
		return rows.DecodeJPEG(ctx, b, size)
	default:
		return rows.DecodePNG(ctx, b, size)
	}
}
