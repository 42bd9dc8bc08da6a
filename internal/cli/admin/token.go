package admin

import (
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
	"vigie/internal/config"
)

// TokenCmd returns the command 'vigie token'.
func TokenCmd(env *cli.Env) *cobra.Command {
	role, ttl := "voter", time.Hour
	create := &cobra.Command{
		Use: "create", Short: "Make a token that admits one new node", Args: cli.NoArgs,
		Long: `The token is shown once and works once. It pins the cluster's certificate authority,
so the new node can't be fooled into another cluster. Treat it as a password.`,
		Example: "  vigie token create --role voter\n  vigie token create --role nonvoter --ttl 10m",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if role != "voter" && role != "nonvoter" {
				return cli.Usagef("--role: use voter (counts for the majority) or nonvoter (only receives)")
			}
			if ttl < time.Minute || ttl > 24*time.Hour {
				return cli.Usagef("--ttl: use 1m to 24h")
			}
			c := env.Client()
			tok, err := cli.Answer[client.Token](c.CreateJoinToken(cmd.Context(),
				client.TokenCreate{Role: client.NodeRole(role), TtlSeconds: int(ttl.Seconds())}))
			if err != nil {
				return err
			}
			st, err := cli.Answer[client.ClusterStatus](c.GetCluster(cmd.Context()))
			if err != nil {
				return err
			}
			return env.Emit(tok, func(w io.Writer) {
				cli.Row(w, "token", tok.Token)
				cli.Row(w, "role", tok.Role)
				cli.Row(w, "works until", cli.FormatTime(tok.ExpiresAt))
				cli.Fieldf(w, "on the new node", "vigie join --config /etc/vigie/vigie.yaml --token TOKEN --name NAME --api HOST:8443 --cluster "+
					"HOST:8444 --country %s --authority %s%s", st.Origin.Country, cli.ShellQuote(st.Origin.Authority), retentionFlags(&st.Settings))
			})
		},
	}
	create.Flags().StringVar(&role, "role", role, "voter or nonvoter")
	create.Flags().DurationVar(&ttl, "ttl", ttl, "how long the token works, 1m to 24h")
	cli.CompleteFlag(create, "role", []string{"voter", "nonvoter"})
	env.AddLinkFlags(create)
	return cli.Group("token", "Admit new nodes", "", create)
}

// retentionFlags returns the flags of 'vigie join' that give a new node the same retention periods as the node that
// was asked. Default values need no flag.
func retentionFlags(s *client.Settings) string {
	if s.AuditS == 0 {
		return "" // The node runs a release that reports no settings.
	}
	def, text := config.Default().Retention, ""
	for _, k := range []struct {
		key     string
		seconds int64
		unless  config.Duration
	}{{"ended", s.EndedS, def.Ended}, {"traces", s.TracesS, def.Traces}, {"audit", s.AuditS, def.Audit}} {
		if d := time.Duration(k.seconds) * time.Second; d != k.unless.Std() {
			text += fmt.Sprintf(" --set retention.%s=%s", k.key, d)
		}
	}
	return text
}
