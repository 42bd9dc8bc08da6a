//go:build e2e

package e2e

import (
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// TestReadOnlyFolder: a node whose data lie where its systemd unit lets it write nothing says so,
// and how to allow it.
func TestReadOnlyFolder(t *testing.T) {
	dir := t.TempDir()
	if err := unix.Mount("tmpfs", dir, "tmpfs", unix.MS_RDONLY, "size=64k"); err != nil {
		loudSkip(t, "no right to mount a file system: "+err.Error())
	}
	t.Cleanup(func() {
		if err := unix.Unmount(dir, unix.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	conf := writeFile(t, filepath.Join(t.TempDir(), "vigie.yaml"), []byte("origin: {country: SEN, authority: A}\nfaces: {engine: 'off'}\nnode: {data_dir: "+dir+"}\n"))
	v := &cli{t: t, env: map[string]string{}}
	v.fails(exitFailure, "ReadWritePaths="+dir, "serve", "--config", conf)
}
