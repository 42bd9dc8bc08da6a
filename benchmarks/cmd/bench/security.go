package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"path/filepath"
	"slices"

	"golang.org/x/image/bmp"
	"golang.org/x/image/draw"

	"vigie/benchmarks/securitybench"
	"vigie/matcher/eval"
)

// measureSecurity attacks real processes and their files.
func measureSecurity(ctx context.Context, f flags) (err error) {
	opt := securitybench.Options{
		Binary: f.binary, Nodes: 3, Entries: 200, Events: 1_000_000, Writers: 64, Requests: 100_000, Within: f.within,
		Progress: printProgress,
	}
	photos := 50_000
	if f.quick {
		opt.Nodes, opt.Entries, opt.Events, opt.Requests, photos = 1, 20, 5000, 2000, 100
	}
	if f.area != "security-requests" {
		opt.ModelsDir = f.models
		if opt.Portrait, err = f.readPortrait(); err != nil {
			return err
		}
	}
	var report interface{ Markdown() string }
	title := "Stolen disks and the audit log"
	switch f.area {
	case "security-requests":
		title = "Random requests"
		report, err = securitybench.RunRequests(ctx, opt)
	case "security-images": // It needs a program with the face engine.
		title = "Corrupted photos"
		var pictures [][]byte
		if pictures, err = picturesOf(opt.Portrait); err == nil {
			report, err = securitybench.RunImages(ctx, opt, pictures, photos)
		}
	default:
		report, err = securitybench.Run(ctx, opt)
	}
	if err != nil {
		return fmt.Errorf("measure security: %w", err)
	}
	return f.publish(section{f.area, title, "make bench-security"}, report, report.Markdown(), !f.quick)
}

// specimens are the patterns of pictures of a drawn face, from the root of the repository: JPEG and WebP, and then HEIC,
// AVIF, PDF, TIFF, JPEG 2000 and GIF.
var specimens = []string{"matcher/face/testdata/specimen*", "matcher/face/testdata/formats/*.*"}

// largeSpecimens are gzipped pictures for the decoders that read only large files.
var largeSpecimens = []string{
	"matcher/face/testdata/formats/large/50mp-progressive.jpg.gz", "matcher/face/testdata/formats/large/50mp.png.gz",
}

// smallSide is how wide most pictures are, pixels: what decodes them is tried more often a
// second, and one changed byte spoils more of them.
const smallSide = 80

// picturesOf gives the portrait as JPEG and PNG, also made small, and as BMP, and the specimens.
func picturesOf(portrait []byte) ([][]byte, error) {
	img, err := jpeg.Decode(bytes.NewReader(portrait))
	if err != nil {
		return nil, fmt.Errorf("decode the portrait: %w", err)
	}
	at := img.Bounds()
	small := image.NewRGBA(image.Rect(0, 0, smallSide, smallSide*at.Dy()/at.Dx()))
	draw.CatmullRom.Scale(small, small.Bounds(), img, at, draw.Src, nil)
	var whole, lossless, lossy, bitmap bytes.Buffer
	err = errors.Join(png.Encode(&whole, img), png.Encode(&lossless, small), jpeg.Encode(&lossy, small, nil), bmp.Encode(&bitmap, small))
	if err != nil {
		return nil, fmt.Errorf("encode the portrait: %w", err)
	}
	out := [][]byte{portrait, whole.Bytes(), bitmap.Bytes()}
	for range 8 { // as often as that
		out = append(out, lossless.Bytes(), lossy.Bytes())
	}
	for _, pattern := range slices.Concat(specimens, largeSpecimens) {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			return nil, fmt.Errorf("no pictures %s: run this in the repository's root", pattern)
		}
		for _, f := range files {
			p, _, err := eval.ReadFile(f)
			if err != nil {
				return nil, fmt.Errorf("read a picture: %w", err)
			}
			out = append(out, p)
		}
	}
	return out, nil
}
