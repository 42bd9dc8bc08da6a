package upkeep

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/node/config"
)

// keepEverything is the retention of a restored cluster whose own is not known.
const keepEverything = "\nretention:\n  ended: 0s\n  audit: 200y\n"

// guardRetention keeps the defaults of a new file from erasing what a backup without settings had kept on purpose. The cluster takes
// its settings from that file when it starts. A retention that somebody has given stays.
func guardRetention(env *cli.Env, c *config.Config) error {
	stored, err := readStopped(c, registry.Settings.Get)
	isRetention := func(key string) bool { return strings.HasPrefix(key, "retention.") }
	if err != nil || stored.Revision > 0 || slices.ContainsFunc(slices.Collect(maps.Keys(c.ListStated())), isRetention) {
		return err
	}
	file, err := os.ReadFile(c.Path())
	if err == nil {
		err = durable.WriteFile(c.Path(), append(file, keepEverything...), 0o640)
	}
	if err != nil {
		return fmt.Errorf("this backup holds no settings: write its retention into %s before the first start: %w", c.Path(), err)
	}
	env.Note("This backup is from before version 2.0.0, and holds no settings. Nothing is erased by its age " +
		"until you have set them: vigie settings set retention.ended=30d retention.audit=5y")
	return nil
}
