package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/image/bmp"
	"golang.org/x/image/draw"

	"vigie/benchmarks/securitybench"
)

// securityFlags are the flags of -area security.
type securityFlags struct {
	binary, models, portrait, out, results string
	within                                 time.Duration
	// requests asks for requests at random alone.
	quick, requests bool
}

// measureSecurity attacks real processes and their files.
func measureSecurity(ctx context.Context, f securityFlags) error {
	binary, err := filepath.Abs(f.binary)
	if err != nil {
		return fmt.Errorf("find the program: %w", err)
	}
	opt := securitybench.Options{
		Binary: binary, Nodes: 3, Entries: 200, Events: 1_000_000, Writers: 64, Requests: 100_000, Within: f.within,
		Progress: func(s string) { fmt.Fprintln(os.Stderr, time.Now().Format(time.TimeOnly), s) },
	}
	if f.quick {
		opt.Nodes, opt.Entries, opt.Events, opt.Requests = 1, 20, 5000, 2000
	}
	if f.requests {
		report, err := securitybench.RunRequests(ctx, opt)
		if err != nil {
			return fmt.Errorf("measure security: %w", err)
		}
		return f.write("security-requests", report, report.Markdown())
	}
	if f.models != "" {
		if opt.ModelsDir, err = filepath.Abs(f.models); err != nil {
			return fmt.Errorf("find the models: %w", err)
		}
		if opt.Portrait, err = os.ReadFile(f.portrait); err != nil {
			return fmt.Errorf("read the portrait (make demo-faces): %w", err)
		}
	}
	report, err := securitybench.Run(ctx, opt)
	if err != nil {
		return fmt.Errorf("measure security: %w", err)
	}
	return f.write("security", report, report.Markdown())
}

// write prints a report and, unless the run was a quick one, keeps it.
func (f securityFlags) write(area string, report any, text string) error {
	fmt.Println(text)
	if f.quick {
		return nil
	}
	return record(f.out, f.results, area, report, text)
}

// specimens are the patterns of pictures of a drawn face, from the root of the repository: JPEG and WebP, and then HEIC,
// AVIF, PDF, TIFF, JPEG 2000 and GIF.
var specimens = []string{"matcher/face/testdata/specimen*", "matcher/face/testdata/formats/*.*"}

// largeSpecimens are gzipped pictures for the decoders that read only large files.
var largeSpecimens = []string{
	"matcher/face/testdata/formats/large/50mp-progressive.jpg.gz", "matcher/face/testdata/formats/large/50mp.png.gz",
}

// measureSpoilt sends photos that were made to break the decoder; it needs a program with
// the face engine.
func measureSpoilt(ctx context.Context, f securityFlags) error {
	binary, err := filepath.Abs(f.binary)
	if err != nil {
		return fmt.Errorf("find the program: %w", err)
	}
	opt := securitybench.Options{Binary: binary, Within: f.within, Progress: func(s string) { fmt.Fprintln(os.Stderr, time.Now().Format(time.TimeOnly), s) }}
	if opt.ModelsDir, err = filepath.Abs(f.models); err != nil {
		return fmt.Errorf("find the models: %w", err)
	}
	if opt.Portrait, err = os.ReadFile(f.portrait); err != nil {
		return fmt.Errorf("read the portrait (make demo-faces): %w", err)
	}
	pictures, err := picturesOf(opt.Portrait)
	if err != nil {
		return err
	}
	count := 50_000
	if f.quick {
		count = 100
	}
	report, err := securitybench.RunImages(ctx, opt, pictures, count)
	if err != nil {
		return fmt.Errorf("measure security: %w", err)
	}
	return f.write("security-images", report, report.Markdown())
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
			p, err := readSpecimen(f)
			if err != nil {
				return nil, fmt.Errorf("read a picture: %w", err)
			}
			out = append(out, p)
		}
	}
	return out, nil
}

// readSpecimen reads a file, and unpacks it if it is gzipped.
func readSpecimen(path string) ([]byte, error) {
	b, err := os.ReadFile(path)
	if err != nil || filepath.Ext(path) != ".gz" {
		return b, err
	}
	r, err := gzip.NewReader(bytes.NewReader(b))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}
