package core

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/matcher/face/dlib"
	"vigie/models"
)

// Options say what to measure and with what.
type Options struct {
	// Binary is the vigie program, and ModelsDir has dlib's and the recommended models.
	Binary, ModelsDir string
	// Portrait is a JPEG of one face, at least 512 px a side.
	Portrait []byte
	// Entries is the length of the list, and Photos the number of searches with each picture.
	Entries, Photos int
	// Progress is told each step in one line.
	Progress func(string)
}

// Row has the times of one picture: until the node's answer, and of go-face alone in this process.
type Row struct {
	What    string       `json:"what"`
	Models  string       `json:"models"`
	Latency eval.Latency `json:"latency"`
	GoFace  eval.Latency `json:"go_face_latency"`
}

// Report is the content of core.json.
type Report struct {
	Entries int   `json:"entries"`
	Rows    []Row `json:"rows"`
}

// Run measures both pictures with dlib alone, and the portrait with the recommended models. It leaves nothing behind.
func Run(ctx context.Context, o Options) (*Report, error) {
	photos, err := makePhotos(o.Portrait)
	if err != nil {
		return nil, err
	}
	ref, err := dlib.OpenReference(o.ModelsDir)
	if err != nil {
		return nil, fmt.Errorf("load go-face: %w", err)
	}
	defer ref.Close()
	r := &Report{Entries: o.Entries}
	if err := r.measureNode(ctx, o, "", ref, photos); err != nil {
		return nil, err
	}
	return r, r.measureNode(ctx, o, models.RecommendedRecipe, ref, photos[:1])
}

// measureNode adds a row for each photo. Its node has two face workers, and the second encoder of a recipe unless that is "".
func (r *Report) measureNode(ctx context.Context, o Options, recipe string, ref *dlib.Reference, photos []photo) (err error) {
	c, err := benchmarks.StartCluster(ctx, clustertest.Options{
		Binary: o.Binary, Nodes: 1, Faces: true, Workers: 2, ModelsDir: o.ModelsDir, Set: map[string]string{"faces.second.recipe": recipe},
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, benchmarks.RemoveCluster(c)) }()
	o.Progress(fmt.Sprintf("importing %d entries", o.Entries))
	if err := fill(ctx, c, recipe, o.Entries); err != nil {
		return fmt.Errorf("import %d entries: %w", o.Entries, err)
	}
	for _, p := range photos {
		o.Progress(p.what)
		row, err := timePhoto(ctx, c, ref, p, o.Photos)
		if err != nil {
			return fmt.Errorf("%s: %w", p.what, err)
		}
		row.Models = o.describeModels(recipe)
		r.Rows = append(r.Rows, row)
	}
	return nil
}

func (o Options) describeModels(recipe string) string {
	if recipe == "" {
		return "dlib alone"
	}
	if _, err := os.Stat(filepath.Join(o.ModelsDir, models.Detector().Name)); err != nil {
		return "both encoders, without YuNet"
	}
	return "recommended"
}

// timePhoto searches so many times, after five that are not counted, and runs go-face between the searches.
func timePhoto(ctx context.Context, c *clustertest.Cluster, ref *dlib.Reference, p photo, count int) (Row, error) {
	const warm = 5
	var ours, theirs []time.Duration
	for i := range warm + count {
		if i%p.perFace == 0 {
			start := time.Now()
			if found, err := ref.Faces(p.file); err != nil || len(found) != 1 {
				return Row{}, errors.Join(fmt.Errorf("go-face found %d faces", len(found)), err)
			}
			theirs = append(theirs, time.Since(start))
		}
		start := time.Now()
		if err := benchmarks.Call(ctx, c, 0, "POST", "/v1/match", p.body, nil); err != nil {
			return Row{}, err
		}
		ours = append(ours, time.Since(start))
	}
	return Row{What: p.what, Latency: eval.Summarise(ours[warm:]), GoFace: eval.Summarise(theirs)}, nil
}

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	b.Head(fmt.Sprintf("photo, among %d entries | models | p50 | p99 | go-face alone, p50 | ratio", r.Entries))
	for _, row := range r.Rows {
		b.Rowf("%s | %s | %.1f | %.1f | %.1f | %.2f",
			row.What, row.Models, row.Latency.P50, row.Latency.P99, row.GoFace.P50, row.Latency.P50/row.GoFace.P50)
	}
	return b.String()
}
