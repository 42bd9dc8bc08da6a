package securitybench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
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
	// Within is how long corrupted photos are sent.
	Within time.Duration
	// Progress is told each step in one line.
	Progress func(string)
}

// onCluster runs a step on new nodes, and leaves nothing behind. The step's folder holds the nodes' files, also the temporary ones.
func (o Options) onCluster(ctx context.Context, nodes int, step func(c *clustertest.Cluster, dir string) error) (err error) {
	dir, err := os.MkdirTemp("", "vigie-security-bench-")
	if err != nil {
		return fmt.Errorf("make a folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	if err := os.Mkdir(dir+"/tmp", 0o700); err != nil {
		return fmt.Errorf("make a folder: %w", err)
	}
	c, err := clustertest.Start(ctx, clustertest.Options{
		Binary: o.Binary, Dir: dir, Nodes: nodes, Faces: o.ModelsDir != "", ModelsDir: o.ModelsDir, Workers: 2,
		Env: append(os.Environ(), "TMPDIR="+dir+"/tmp"),
		Set: map[string]string{"faces.second.recipe": ""}, // The planted templates are dlib's.
	})
	if err != nil {
		return fmt.Errorf("start the nodes: %w", err)
	}
	return errors.Join(step(c, dir), c.Close())
}

// patience is how long a request may take. It is longer than the 30 seconds that a node allows a photo.
const patience = 45 * time.Second

// ask sends a request with the administrator's key, and fails unless it succeeds. What is
// sent may be nil, out too; a *[]byte receives the answer as it is.
func ask(ctx context.Context, c *clustertest.Cluster, node int, method, path string, in, out any) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return benchmarks.Call(ctx, c, node, method, path, in, out)
}
