//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"vigie/internal/testkit"
)

// TestE2EPostStartsOnADiskThatRootHasFilled: what the post frees there goes to root's reserve, and the post gets no block back.
func TestE2EPostStartsOnADiskThatRootHasFilled(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	image, data := filepath.Join(dir, "disk"), filepath.Join(dir, "node1", "data")
	must(t, os.MkdirAll(data, 0o700))
	const mount = `mkfs.ext4 -q -b 4096 -m 20 "$0" 400M && mount -o loop "$0" "$1" && chmod 700 "$1"`
	if out, err := exec.Command("sh", "-c", mount, image, data).CombinedOutput(); err != nil {
		loudSkip(t, fmt.Sprintf("no right to mount an ext4 file system: %s", out))
	}
	testkit.UnmountAtEnd(t, data)
	o := newOutpost(t)
	o.opt.Dir = dir
	d := o.staffPost(referredName)
	o.dropLink()
	hit := d.arrestByName(referredName)
	must(t, o.post.Stop(0))

	fillDisk(t, o.post, 0)
	// The node runs as root, so it is denied the reserve in two steps.
	runOutside(t, dir, "mount", "-o", "remount,resuid=65534,resgid=65534", data)
	unprivileged := filepath.Join(dir, "vigie")
	script := fmt.Sprintf("#!/bin/sh\nexec setpriv --bounding-set -sys_resource --inh-caps -sys_resource '%s' \"$@\"\n", vigieBinary(t))
	must(t, os.WriteFile(unprivileged, []byte(script), 0o700))
	o.post.Install(0, unprivileged)
	for range 2 {
		must(t, o.post.Restart(t.Context(), 0))
		o.untilSays(o.postV, "Disk: full", "status")
		d.officer.has(d.match(d.officer, referredName), o.entries[referredName])
		d.second.has(d.second.ok("hit", "list", "--at-post"), hit)
		o.post.Kill9(0)
	}
}
