package securitybench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

// Options say what to measure. Binary is required.
type Options struct {
	// Binary is the vigie program.
	Binary string
	// ModelsDir holds the face models and Portrait is a JPEG of one face, for a Binary with
	// the face engine; without them no photo is planted.
	ModelsDir string
	Portrait  []byte
	// Nodes is how many a thief takes the disks of, and Entries how many records are
	// planted on them at least.
	Nodes, Entries int
	// Events are written to an audit log by Writers at once.
	Events, Writers int
	// Requests are sent to a node at random.
	Requests int
	// Within ends the events, and the requests, that are not done by then.
	Within time.Duration
	// Progress is told each step in one line.
	Progress func(string)
}

// Report is the content of security.json.
type Report struct {
	Goals []eval.Goal `json:"goals"`
	Disk  Disk        `json:"stolen_disk"`
	Audit Audit       `json:"audit"`
}

type bench struct {
	Options
	report *Report
}

// Run measures everything and leaves nothing behind.
func Run(ctx context.Context, opt Options) (*Report, error) {
	b := &bench{Options: opt, report: &Report{}}
	for _, step := range []struct {
		name string
		run  func(ctx context.Context, dir string) error
	}{
		{"stolen disk", b.disk},
		{"audit", b.audit},
	} {
		opt.Progress(step.name)
		if err := inFolder(ctx, step.run); err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
	}
	b.report.Goals = goals(b.report)
	return b.report, nil
}

// inFolder gives a step a folder of its own, and removes it.
func inFolder(ctx context.Context, step func(context.Context, string) error) error {
	dir, err := os.MkdirTemp("", "vigie-security-bench-")
	if err != nil {
		return fmt.Errorf("make a folder: %w", err)
	}
	return errors.Join(step(ctx, dir), os.RemoveAll(dir))
}

// start makes a cluster in dir. Temporary files of its nodes lie there too.
func (b *bench) start(ctx context.Context, dir string, nodes int) (*clustertest.Cluster, error) {
	if err := os.MkdirAll(dir+"/tmp", 0o700); err != nil {
		return nil, fmt.Errorf("make a folder: %w", err)
	}
	c, err := clustertest.Start(ctx, clustertest.Options{
		Binary: b.Binary, Dir: dir, Nodes: nodes, Faces: b.ModelsDir != "", ModelsDir: b.ModelsDir, Workers: 2,
		Env: append(os.Environ(), "TMPDIR="+dir+"/tmp"),
		Set: map[string]string{"faces.second.recipe": ""}, // The planted templates are dlib's.
	})
	if err != nil {
		return nil, fmt.Errorf("start the nodes: %w", err)
	}
	return c, nil
}
