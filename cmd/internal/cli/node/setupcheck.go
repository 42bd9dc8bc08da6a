package node

import (
	"fmt"
	"os"
	"path/filepath"

	"vigie/cluster/disk"
	"vigie/cluster/seal"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/config"
	"vigie/cmd/internal/hint"
	"vigie/cmd/internal/server"
	"vigie/internal/address"
)

// checkPlaces refuses a set-up whose files could not be written. It runs before a token or an invitation is spent, and writes nothing.
func checkPlaces(env *cli.Env, c *config.Config) error {
	node := &c.Node
	for _, place := range []struct{ key, dir string }{
		{"node.data_dir", node.DataDir},
		{"node.node_key_file", filepath.Dir(node.NodeKeyFile)},
		{"node.cluster_key_file", filepath.Dir(node.ClusterKeyFile)},
	} {
		if err := checkCreatable(place.dir); err != nil {
			return refuseSetUp(fmt.Errorf("%s: %w", place.key, err),
				"Make it a folder of the node's user, on a disk that can be written: install -d -o vigie -m 700 "+cli.ShellQuote(place.dir))
		}
	}
	if err := checkRoom(findExisting(node.DataDir)); err != nil {
		return refuseSetUp(fmt.Errorf("node.data_dir: %w", err), "Make room, or mount a larger disk there.")
	}
	if err := seal.CheckCreate(); err != nil {
		return refuseSetUp(err, "Run it through vigie-run, which opens the secret of the key files.")
	}
	if host := c.Listen.FindMissing(); host != "" {
		env.Note("warning: %s", address.Advise(host, c.Path()).English)
	}
	return nil
}

// checkRoom fails if a node would count the disk as full, or if it could not even hold an empty node.
func checkRoom(dir string) error {
	const leastMiB = 16
	if free, err := freeSpace(dir); err == nil && free>>20 < leastMiB {
		return fmt.Errorf("%s has %d MiB free, and needs at least %d", dir, free>>20, leastMiB)
	}
	return disk.CheckRoom(dir)
}

func refuseSetUp(err error, remedy string) error {
	return hint.Wrap(err, "Nothing was written, and a token or an invitation still works. %s", remedy)
}

// checkCreatable fails if this user could not write into a folder, which need not exist yet.
func checkCreatable(dir string) error {
	dir = findExisting(dir)
	if st, err := os.Stat(dir); err != nil || !st.IsDir() {
		return fmt.Errorf("%s is not a folder", dir)
	}
	if free, err := freeSpace(dir); err == nil && free == 0 {
		return fmt.Errorf("the disk of %s is full", dir)
	}
	return server.CheckWritable(dir)
}

// findExisting returns path, or its nearest parent that exists.
func findExisting(path string) string {
	for {
		if _, err := os.Lstat(path); err == nil || filepath.Dir(path) == path {
			return path
		}
		path = filepath.Dir(path)
	}
}
