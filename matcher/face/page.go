package face

import (
	"context"
	"fmt"
	"image"
	"math/cmplx"

	"vigie/matcher/ocr"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

const (
	// pageSize is the least long side at which a page is read first, and finePageSize that of a second try.
	pageSize, finePageSize = 1200, 2400
	// comfortablePitch is the character pitch, in pixels, above which more pixels do not help.
	comfortablePitch = 14
)

// ScanPage reads the machine-readable zone in a picture of a document's data page, and cuts out the
// portrait if the page has one. It refuses a file as Extract does, and a picture without a readable
// zone with the code mrz.CodeNotFound.
func (e *Engine) ScanPage(ctx context.Context, picture []byte) (scan mrz.Scan, err error) {
	defer recoverAsCorrupt(&err)
	head, err := e.gate.forPages().check(picture)
	if err != nil {
		return scan, err
	}
	worker, release, err := e.slot(ctx)
	if err != nil {
		return scan, err
	}
	defer release()
	p, err := readChosenPage(ctx, head, picture)
	if err != nil {
		return scan, err
	}
	scan = p.zone.Scan
	scan.Portrait, err = e.cutPortrait(worker, p)
	return scan, err
}

// ScanZone is ScanPage without the portrait. It needs neither an engine nor its models, and decodes
// the picture in the calling process.
func ScanZone(ctx context.Context, picture []byte) (scan mrz.Scan, err error) {
	defer recoverAsCorrupt(&err)
	head, err := gate{maxBytes: defaultMaxBytes, maxPixels: defaultMaxPixels}.forPages().check(picture)
	if err != nil {
		return scan, err
	}
	p, err := readChosenPage(ctx, head, picture)
	if err != nil {
		return scan, err
	}
	return p.zone.Scan, nil
}

// ConvertToJPEG returns a photo as a browser can show it: an upright JPEG of at most 1280 px
// without metadata. It refuses a file as Extract does, but looks for a face only to choose among the pages of a PDF.
func (e *Engine) ConvertToJPEG(ctx context.Context, photo []byte) (converted []byte, err error) {
	defer recoverAsCorrupt(&err)
	head, err := e.gate.check(photo)
	if err != nil {
		return nil, err
	}
	worker, release, err := e.slot(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	if head, err = e.chooseFacePage(ctx, worker, head, photo); err != nil {
		return nil, err
	}
	return shrinkChecked(ctx, head, photo, keptSize)
}

// recoverAsCorrupt turns a panic into the refusal of the picture. It names only the type of the
// panic, whose value may hold what was in the picture.
func recoverAsCorrupt(err *error) {
	if p := recover(); p != nil {
		*err = errCorrupt(fmt.Errorf("reading a picture panicked with a %T in %s", p, stack()))
	}
}

// page is a picture, and the zone that was read in its pixels.
type page struct {
	pixels rgb
	zone   *ocr.Result
}

// readPage reads the zone at a moderate size, and again at a larger one if that may help.
func readPage(ctx context.Context, head header, picture []byte) (page, error) {
	src, err := open(ctx, head, picture)
	if err != nil {
		return page{}, refuseSource(ctx, err)
	}
	var best page
	var pixels rgb
	for _, size := range []int{pageSize, finePageSize} {
		if pixels.long() >= min(size, head.long()) {
			break
		}
		if pixels, err = src.whole(ctx, size); err != nil {
			return page{}, refuseSource(ctx, err)
		}
		if mirrored := head.orientation == 2 || head.orientation == 4 || head.orientation == 5 || head.orientation == 7; mirrored {
			pixels = pixels.turn(head.orientation) // The reader copes with any turn, but not with a mirror image.
		}
		zone := ocr.ReadMRZ(pixels.gray())
		if zone == nil {
			continue
		}
		if zone.BetterThan(best.zone) {
			best = page{pixels, zone}
		}
		if zone.Clear() || cmplx.Abs(zone.Across) >= comfortablePitch {
			break
		}
	}
	if best.zone == nil {
		return best, &watchlist.FaceError{
			Code:   mrz.CodeNotFound,
			Detail: "No machine-readable zone can be read: take the picture again, with all of its lines whole, sharp and without glare.",
		}
	}
	return best, nil
}

// gray returns the picture's brightness.
func (p rgb) gray() *image.Gray {
	out := image.NewGray(image.Rect(0, 0, p.W, p.H))
	for i := range out.Pix {
		s := p.Pix[3*i : 3*i+3 : 3*i+3]
		out.Pix[i] = uint8((uint(s[0]) + 2*uint(s[1]) + uint(s[2])) / 4)
	}
	return out
}
