package regionalbench

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

const (
	photosPerSet = 40
	// maxPhotoBytes is the goal for one photo on the link.
	maxPhotoBytes = 15_000
)

// BenchmarkPhotos counts what the small copies cost the link, and searches with each copy at the post while its home is stopped.
func BenchmarkPhotos(b *testing.B) {
	for _, set := range []string{"london_frll/img_675", "congress/a_2017_2021_512", "nigeria_officials/img_250"} {
		b.Run(filepath.Dir(set), func(b *testing.B) {
			files, err := filepath.Glob(filepath.Join(needPath(b, "VIGIE_TESTDATA"), "faces", set, "*.jpg"))
			must(b, err)
			p := startHome(b, clustertest.Options{Binary: needPath(b, "VIGIE_BINARY"), Faces: true, ModelsDir: needPath(b, "VIGIE_MODELS")})
			entries := p.enrolPortraits(files)
			perPhoto := float64(p.copyPhotos(len(entries))) / float64(len(entries))
			b.ReportMetric(perPhoto, "B/photo")
			if perPhoto > maxPhotoBytes {
				b.Errorf("a photo costs the link %.0f bytes", perPhoto)
			}
			must(b, p.home.Stop(0))
			p.examineCopies(entries)
		})
	}
}

// enrolPortraits lists the first photosPerSet files that the home accepts.
func (p *pair) enrolPortraits(files []string) (entries []client.Entry) {
	for i, file := range files {
		photo, err := os.ReadFile(file)
		must(p.b, err)
		in := benchmarks.MakeEntry(fmt.Sprintf("Specimen %d", i), nil, "")
		in["faces"] = []client.FaceInput{{Photo: client.PhotoInput{Image: photo}}}
		var written client.EntryWritten
		err = benchmarks.CallPatiently(p.b.Context(), p.home, 0, "POST", "/v1/entries", in, &written)
		if isRefusedPhoto(err) {
			continue
		}
		must(p.b, err)
		var e client.Entry
		p.call(p.home, "GET", "/v1/entries/"+written.Id, nil, &e)
		entries = append(entries, e)
		if len(entries) == photosPerSet {
			return entries
		}
	}
	p.b.Fatalf("only %d portraits were enrolled", len(entries))
	return nil
}

func isRefusedPhoto(err error) bool {
	refusal, ok := errors.AsType[*benchmarks.Refusal](err)
	return ok && (refusal.Status == http.StatusUnprocessableEntity || refusal.Status == http.StatusConflict)
}

// copyPhotos lets a post take the list without photos, switches the copies on, and returns all bytes from its restart to the last copy.
func (p *pair) copyPhotos(count int) int64 {
	p.startPost(count, map[string]string{"faces.post_copies": "false"})
	must(p.b, p.post.Stop(0))
	file := filepath.Join(p.post.Dir(0), "vigie.yaml")
	conf, err := os.ReadFile(file)
	must(p.b, err)
	must(p.b, os.WriteFile(file, bytes.Replace(conf, []byte("post_copies: false"), []byte("post_copies: true"), 1), 0o600))
	p.bytes.Store(0)
	must(p.b, p.post.Restart(p.b.Context(), 0))
	must(p.b, eval.Poll(p.b.Context(), 500*time.Millisecond, func() (bool, error) {
		var status struct{ Home client.Home }
		p.call(p.post, "GET", "/v1/cluster", nil, &status)
		return status.Home.PhotosHeld == count, nil
	}))
	return p.bytes.Load()
}

func (p *pair) examineCopies(entries []client.Entry) {
	var sizes, eyesListed, eyesCopied []float64
	found := 0
	for _, e := range entries {
		var copied client.Entry // A face has another id at the post.
		p.call(p.post, "GET", "/v1/entries/"+e.Id, nil, &copied)
		var small []byte
		p.call(p.post, "GET", "/v1/entries/"+e.Id+"/faces/"+copied.Faces[0].Id+"/photo", nil, &small)
		sizes, eyesListed = append(sizes, float64(len(small))), append(eyesListed, float64(e.Faces[0].Quality.InterEyePx))
		probe := client.MatchRequest{Photos: []client.PhotoInput{{Image: small}}, Purpose: "test", Reason: "benchmark"}
		var lead client.Lead
		err := benchmarks.CallPatiently(p.b.Context(), p.post, 0, "POST", "/v1/match", probe, &lead)
		if isRefusedPhoto(err) {
			p.b.Logf("%s, enrolled with flags %v: %v", e.Names[0].Full, e.Faces[0].Quality.Flags, err)
			continue
		}
		must(p.b, err)
		eyesCopied = append(eyesCopied, float64(lead.Faces[0].Quality.InterEyePx))
		if len(lead.Candidates) > 0 && lead.Candidates[0].EntryId == e.Id {
			found++
		} else {
			p.b.Logf("%s is not the first of %d candidates", e.Names[0].Full, len(lead.Candidates))
		}
	}
	median := func(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }
	p.b.ReportMetric(slices.Max(sizes), "B-largest")
	p.b.ReportMetric(median(eyesListed), "px-eyes-listed")
	p.b.ReportMetric(median(eyesCopied), "px-eyes-copied")
	p.b.ReportMetric(float64(found), "found")
}
