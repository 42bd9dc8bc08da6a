package upkeep

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"vigie/cluster/member/transport"
	"vigie/cluster/store/disk"
	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/config"
	"vigie/node/upkeep"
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
		env.Note("warning: %s", transport.AdviseOnAddress(host, c.Path()).English)
	}
	return nil
}

// secondRecipeKey chooses the weak encoder alone if it is given with an empty value.
const secondRecipeKey = "faces.second.recipe"

// checkSafeStart refuses a node for real use with bare key files or with the weak encoder alone, unless that is chosen by name. given
// holds the values of the flags, and isNew tells that the configuration is written from them.
func checkSafeStart(c *config.Config, given map[string]string, isNew bool) error {
	if !c.Listen.IsBeyondLoopback() {
		return nil
	}
	set := func(key, value string) string {
		if isNew {
			return "add --set " + key + "=" + value
		}
		return "set " + key + " to " + value + " in " + c.Path()
	}
	var faults, ways []string
	if os.Getenv(seal.EnvMaster) == "" && c.Node.MasterKey != seal.Bare {
		faults = append(faults, "its key files would lie bare, so that whoever gets the disk reads the list")
		ways = append(ways,
			"To seal the keys with the package: run this through vigie-run, as root, where systemd runs.",
			"To seal them in a container: mount 32 or more random bytes as the secret /run/secrets/vigie-master.",
			"To seal them otherwise: set VIGIE_MASTER_KEY=credential:FILE, and CREDENTIALS_DIRECTORY to its folder, here and for 'serve'.",
			"To keep them bare, as on an encrypted disk: "+set("node.master_key", seal.Bare)+".")
	}
	if _, isChosen := given[secondRecipeKey]; c.Faces.HasWeakEncoderAlone() && !isChosen {
		faults = append(faults, "it would compare faces by dlib alone, which misses more than twice as many listed persons")
		install := "To get the recommended encoder: run 'vigie models add reid-0095' and 'vigie models add yunet'"
		if !isNew {
			install += ", and set faces.second as that says"
		}
		ways = append(ways, install+".",
			"To search no faces: "+set("faces.engine", "off")+".",
			"To use dlib alone all the same: add --set "+secondRecipeKey+"=")
	}
	if len(faults) == 0 {
		return nil
	}
	refusal := fmt.Errorf("other machines will reach this node, and %s", strings.Join(faults, "; and "))
	return hint.Wrap(refusal, "Nothing was written, and a token or an invitation still works.\n%s", strings.Join(ways, "\n"))
}

// mayStoreKey reports whether a new administrator's key may lie on a node's machine without having been asked for. Beside the sealed key
// files of a node for real use it may not: whoever gets the disk would read the list through the other nodes.
func mayStoreKey(c *config.Config) bool {
	isSealed := cmp.Or(c.Node.MasterKey, os.Getenv(seal.EnvMaster), seal.Bare) != seal.Bare
	return !isSealed || !c.Listen.IsBeyondLoopback()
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
	return upkeep.CheckWritable(dir)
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
