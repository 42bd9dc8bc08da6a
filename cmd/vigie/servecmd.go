package main

import (
	"github.com/spf13/cobra"

	"vigie/internal/config"
)

func (p *program) serveCmd() *cobra.Command {
	cmd := &cobra.Command{
		Use: "serve", Short: "Run a node", Args: noArgs,
		Long: `Runs the node of the configuration in the foreground; 'vigie init' or 'vigie join'
has made it before. It logs to standard error. On SIGTERM or Ctrl-C it accepts no new
requests, finishes those in flight (node.stop_grace), hands over leadership and ends
with exit code 0. A second signal ends it at once; nothing acknowledged is lost.`,
		Example: "  vigie serve --config /etc/vigie/vigie.yaml",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := p.ownConfig()
			if err != nil {
				return err
			}
			if err := checkWritable(c.Node.DataDir); err != nil {
				return err
			}
			return serve(cmd.Context(), c, p.readBuild().Version, c.Log.Logger(p.err))
		},
	}
	p.configFlag(cmd)
	return cmd
}

// faceWorkerCmd reads photos for a node, in a process without rights.
func (p *program) faceWorkerCmd() *cobra.Command {
	var workers int
	var maxBytes int64
	cmd := &cobra.Command{
		Use: faceWorkerName, Short: "Read photos for a node (started by 'vigie serve')", Hidden: true, Args: noArgs,
		RunE: func(*cobra.Command, []string) error {
			return runWorker(workers, maxBytes, p.err)
		},
	}
	cmd.Flags().IntVar(&workers, "workers", 0, "photos at once")
	cmd.Flags().Int64Var(&maxBytes, "max-bytes", 0, "the largest photo")
	return cmd
}

// ownConfig is loadConfig for whoever writes into the data folder.
func (p *program) ownConfig() (*config.Config, error) {
	c, err := p.loadConfig()
	if err != nil {
		return nil, err
	}
	return c, checkOwner(c.Node.DataDir)
}
