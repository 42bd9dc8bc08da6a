package main

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"vigie/internal/config"
)

// program is one run of vigie: its streams, its environment and the flags that
// all subcommands share.
type program struct {
	in       io.Reader
	out, err io.Writer
	getenv   func(string) string
	// version is the version that the linker set, or "".
	version string

	json        bool
	configFile  string
	contextFile string
	link        linkFlags
}

// configFlag adds --config to a command that reads the configuration file.
func (p *program) configFlag(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&p.configFile, "config", "c", "", "configuration file (default $VIGIE_CONFIG, ./vigie.yaml or /etc/vigie/vigie.yaml)")
	_ = cmd.MarkFlagFilename("config", "yaml", "yml")
}

// loadConfig reads the configuration file that the flags name.
func (p *program) loadConfig() (*config.Config, error) {
	path := config.Find(p.configFile, p.getenv)
	c, err := config.Load(path)
	var problems config.Problems
	switch {
	case err == nil:
		return c, nil
	case errors.As(err, &problems):
		return nil, withHint(problems, "Every key is explained by 'vigie config example'.")
	}
	return nil, withHint(fmt.Errorf("read the configuration: %w", err), "Begin with 'vigie init' (new cluster) or 'vigie join' (one more node); both write it.")
}
