package upkeep

import (
	"errors"
	"io"
	"io/fs"
	"time"

	"github.com/spf13/cobra"
	"go.yaml.in/yaml/v3"

	"vigie/cmd/internal/cli"
	"vigie/node/config"
	"vigie/watchlist"
)

// ConfigCmd returns the command 'vigie config'.
func ConfigCmd(env *cli.Env) *cobra.Command {
	example := &cobra.Command{
		Use: "example", Short: "Print a commented configuration with all defaults", Args: cli.NoArgs,
		Example: "  vigie config example > vigie.yaml",
		RunE: func(*cobra.Command, []string) error {
			b, err := config.Example(nil)
			if err != nil {
				return err
			}
			_, err = env.Out.Write(b)
			return err
		},
	}
	check := &cobra.Command{
		Use: "check", Short: "Check a configuration file and show what it says", Args: cli.NoArgs,
		Example: "  vigie config check --config /etc/vigie/vigie.yaml",
		RunE: func(*cobra.Command, []string) error {
			c, err := env.LoadConfig()
			if err != nil {
				return err
			}
			if err := config.CheckCertificateFiles(c, time.Now()); errors.Is(err, config.ErrNoIssuer) || errors.Is(err, fs.ErrPermission) {
				env.Note("warning: %v", err)
			} else if err != nil {
				return err
			}
			if warning := watchlist.WarnOfRetention(c.Retention.Ended.Std()).English; warning != "" {
				env.Note("warning: %s", warning)
			}
			plain, err := configAsMap(c)
			if err != nil {
				return err
			}
			return env.Emit(plain, func(w io.Writer) {
				cli.Row(w, "file", c.Path())
				cli.Row(w, "node", c.Node.Name, "data in "+c.Node.DataDir)
				cli.Row(w, "origin", c.Origin.Country, c.Origin.Authority)
				cli.Row(w, "api", c.Listen.API, "reached as "+c.Advertise.API)
				cli.Row(w, "cluster", c.Listen.Cluster, "reached as "+c.Advertise.Cluster+", link "+c.Link.Profile)
				cli.Row(w, "faces", c.Faces.Engine, "models in "+cli.Dash(c.Faces.ModelsDir))
				if s := c.Faces.Second; s.On() {
					cli.Row(w, "second encoder", s.Recipe, "model in "+s.Dir+", library "+s.Library)
				}
			})
		},
	}
	env.AddConfigFlag(check)
	return cli.Group("config", "Print or check the configuration", "", example, check)
}

// configAsMap returns the configuration under the keys that the file uses.
func configAsMap(c *config.Config) (map[string]any, error) {
	b, err := yaml.Marshal(c)
	if err != nil {
		return nil, err
	}
	var out map[string]any
	return out, yaml.Unmarshal(b, &out)
}
