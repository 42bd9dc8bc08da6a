package node

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"vigie/internal/cli"
	"vigie/internal/config"
	"vigie/internal/hint"
)

// newNode holds the flags of init and join that write a configuration.
type newNode struct {
	values map[string]*string
	set    []string
	// known are values that an invitation tells, for a configuration that is written now and
	// without a flag.
	known map[string]string
}

// newNodeFlags maps flags to configuration keys.
var newNodeFlags = []struct{ flag, key, help string }{
	{"name", "node.name", "what operators call the node, such as dakar-1"},
	{"data-dir", "node.data_dir", "folder for the node's data"},
	{"country", "origin.country", "country that owns the entries, ISO 3166-1 alpha-3"},
	{"authority", "origin.authority", "office that owns the entries"},
	{"api", "listen.api", "ADDRESS:PORT of the HTTPS interface"},
	{"cluster", "listen.cluster", "ADDRESS:PORT for the other nodes"},
	{"profile", "link.profile", "lan, regional or satellite"},
}

func addNewNodeFlags(env *cli.Env, cmd *cobra.Command) *newNode {
	n := &newNode{values: map[string]*string{}}
	for _, f := range newNodeFlags {
		n.values[f.flag] = cmd.Flags().String(f.flag, "", f.help)
	}
	cmd.Flags().StringArrayVar(&n.set, "set", nil, "KEY=VALUE, any other key of the configuration, such as faces.engine=off; may be repeated")
	_ = cmd.MarkFlagDirname("data-dir")
	env.AddConfigFlag(cmd)
	return n
}

// config loads the configuration, or writes it from the flags when there is
// none yet; created tells which.
func newNodeConfig(env *cli.Env, n *newNode) (c *config.Config, created bool, err error) {
	path := config.Find(env.ConfigFile, env.Getenv)
	given := map[string]string{}
	for _, f := range newNodeFlags {
		if v := *n.values[f.flag]; v != "" {
			given[f.key] = v
		}
	}
	for _, kv := range n.set {
		k, v, ok := strings.Cut(kv, "=")
		if !ok {
			return nil, false, cli.Usagef("--set: use KEY=VALUE")
		}
		given[k] = v
	}
	if _, err := os.Stat(path); err == nil {
		if len(given) > 0 {
			return nil, false, cli.Usagef("%s exists and its values count: leave the flags out, or name another file with --config", path)
		}
		c, err := ownConfig(env)
		return c, false, err
	} else if !errors.Is(err, fs.ErrNotExist) {
		return nil, false, err
	}
	for k, v := range n.known {
		given[k] = cmp.Or(given[k], v)
	}
	if given["origin.country"] == "" || given["origin.authority"] == "" {
		return nil, false, hint.Wrap(cli.Usagef("%s does not exist yet: say who owns the entries with --country and --authority", path),
			"For example: --name dakar-1 --country SEN --authority 'Direction nationale'")
	}
	b, err := config.Example(given)
	if err != nil {
		return nil, false, cli.AsUsage(err)
	}
	if c, err = config.Parse(path, b); err != nil {
		return nil, false, hint.Wrap(cli.AsUsage(err), "%s was not written; the lines are those that it would have.", path)
	}
	if err := CheckOwner(c.Node.DataDir); err != nil {
		return nil, false, err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o750); err != nil {
		return nil, false, err
	}
	if err := os.WriteFile(path, b, 0o640); err != nil {
		return nil, false, fmt.Errorf("write the configuration: %w", err)
	}
	return c, true, nil
}

// What to do about a configuration that was written with the defaults. The leader erases ended
// records on all nodes, for good, by its own retention.ended.
const (
	sameEverywhere = "compare sign_in, retention, match and watch with another node's configuration: they must be the same on all nodes"
	sameAsBefore   = "the configuration is new: set sign_in, retention, match and watch as they were, before records are erased by the defaults"
)
