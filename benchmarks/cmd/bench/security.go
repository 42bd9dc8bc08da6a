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
	"time"

	"golang.org/x/image/bmp"
	"golang.org/x/image/draw"

	"vigie/benchmarks/securitybench"
	"vigie/matcher/eval"
)

// measureSecurity attacks real processes and their files.
func measureSecurity(ctx context.Context, f flags) (err error) {
	opt := securitybench.Options{
		Binary: f.binary, ModelsDir: f.models, Nodes: 3, Entries: 200, Within: 2 * time.Minute, Progress: printProgress,
	}
	if f.quick {
		opt.Nodes, opt.Entries, opt.Within = 1, 20, 4*time.Second
	}
	if opt.Portrait, err = f.readPortrait(); err != nil {
		return err
	}
	disks, err := securitybench.RunDisks(ctx, opt)
	if err != nil {
		return fmt.Errorf("search stolen disks: %w", err)
	}
	err = f.publish(section{"security", "Stolen disks", "make bench-security"}, disks, disks.Markdown(), !f.quick)
	if err != nil || opt.Portrait == nil {
		return err
	}
	pictures, err := picturesOf(opt.Portrait)
	if err != nil {
		return err
	}
	photos, err := securitybench.RunImages(ctx, opt, pictures)
	if err != nil {
		return fmt.Errorf("send corrupted photos: %w", err)
	}
	return f.publish(section{"security-images", "Corrupted photos", "make bench-security"}, photos, photos.Markdown(), !f.quick)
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
