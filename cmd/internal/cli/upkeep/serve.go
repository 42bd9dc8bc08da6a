package upkeep

import (
	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/server"
	"vigie/node/config"
	"vigie/node/search"
	"vigie/node/upkeep"
)

// ServeCmd returns the command 'vigie serve'.
func ServeCmd(env *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use: "serve", Short: "Run a node", Args: cli.NoArgs,
		Long: `Runs the configured node in the foreground. Create the node first, with 'vigie init' or
'vigie join'. The node logs to standard error. On SIGTERM or Ctrl-C it accepts no new
requests, finishes the running requests (node.stop_grace), lets another node become the
leader, and exits with code 0. A second signal stops it at once. No acknowledged write is
lost.`,
		Example: "  vigie serve --config /etc/vigie/vigie.yaml",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := loadConfigAsOwner(env)
			if err != nil {
				return err
			}
			if err := upkeep.CheckWritable(c.Node.DataDir); err != nil {
				return err
			}
			return server.Run(cmd.Context(), c, env.Build().Version, c.Log.Logger(env.Err))
		},
	}
	env.AddConfigFlag(cmd)
	return cmd
}

// FaceWorkerCmd returns the hidden command by which a node starts its sandboxed face worker.
func FaceWorkerCmd(env *cli.Env) *cobra.Command {
	var workers int
	var maxBytes int64
	cmd := &cobra.Command{
		Use: search.WorkerCommand, Short: "Read photos for a node (started by 'vigie serve')", Hidden: true, Args: cli.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			return search.RunWorker(workers, maxBytes, env.Err)
		},
	}
	cmd.Flags().IntVar(&workers, "workers", 0, "photos at once")
	cmd.Flags().Int64Var(&maxBytes, "max-bytes", 0, "the largest photo")
	return cmd
}

// loadConfigAsOwner loads the configuration for a command that writes into the data folder, and checks the folder's
// owner.
func loadConfigAsOwner(env *cli.Env) (*config.Config, error) {
	c, err := env.LoadConfig()
	if err != nil {
		return nil, err
	}
	return c, checkOwner(c.Node.DataDir)
}
