//go:build e2e

package e2e

import (
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"

	"vigie/internal/testkit"
)

// TestReadOnlyFolder: a node whose data lie where its systemd unit lets it write nothing says so,
// and how to allow it.
func TestReadOnlyFolder(t *testing.T) {
	dir := testkit.NewDisk(t, "64k", unix.MS_RDONLY)
	conf := writeFile(t, filepath.Join(t.TempDir(), "vigie.yaml"), []byte("origin: {country: SEN, authority: A}\nfaces: {engine: 'off'}\nnode: {data_dir: "+dir+"}\n"))
	v := &cli{t: t, env: map[string]string{}}
	v.fails(exitFailure, "ReadWritePaths="+dir, "serve", "--config", conf)
}
