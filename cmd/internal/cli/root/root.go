package root

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/admin"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/eval"
	"vigie/cmd/internal/cli/list"
	"vigie/cmd/internal/cli/node"
	"vigie/cmd/internal/cli/oversight"
	"vigie/cmd/internal/cli/partner"
	"vigie/cmd/internal/cli/search"
)

// WatchSignals returns a context that the first Ctrl-C or SIGTERM ends. A second one ends the process at once.
func WatchSignals() context.Context {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop)
	return ctx
}

// Run runs vigie with args (without the program's name) and returns the exit code. It uses the streams and variables of env,
// and returns soon after ctx ends. Each call needs an Env of its own.
func Run(ctx context.Context, env *cli.Env, args []string) int {
	defer env.CloseConnections()
	root := NewCommand(env)
	env.SetArgs(root, args)
	root.SetIn(env.In)
	root.SetOut(env.Out)
	root.SetErr(env.Err)
	cmd, err := root.ExecuteContextC(ctx)
	return env.Exit(cmd, err)
}

const rootLong = `Vigie keeps a list of wanted persons on several nodes and compares travellers
with it: by face, by name, by document. Its answer is a ranked, explained lead;
a person decides.

  vigie demo                     three nodes on this machine, with a list
  vigie init, vigie serve        a cluster of your own
  vigie match photo probe.jpg    ask a node

Exit codes: 0 done, 1 failed, 2 wrong command line or configuration.`

// NewCommand builds the command tree.
func NewCommand(env *cli.Env) *cobra.Command {
	root := &cobra.Command{
		Use: "vigie", Short: "A replicated watchlist that matches faces, names and documents", Long: rootLong,
		SilenceErrors: true, SilenceUsage: true,
		Args: cli.NoSubcommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return cli.AsUsage(err) })
	root.PersistentFlags().BoolVar(&env.JSON, "json", false, "print JSON instead of tables")
	env.AddLanguageFlag(root)
	env.FitHelp(root)
	add := func(title string, cmds ...*cobra.Command) {
		root.AddGroup(&cobra.Group{ID: title, Title: title})
		for _, c := range cmds {
			c.GroupID = title
			root.AddCommand(c)
		}
	}
	add("Every day:",
		cli.Translated(search.MatchCmd(env)), cli.Translated(search.HitCmd(env)), cli.Translated(list.EntryCmd(env)),
		oversight.TodayCmd(env), admin.StatusCmd(env), admin.LoginCmd(env), admin.LogoutCmd(env))
	add("Start:", demo.DemoCmd(env), node.InitCmd(env), node.JoinCmd(env), node.ServeCmd(env))
	add("For the border post:",
		cli.Translated(search.MRZCmd(env)), cli.Translated(search.PhotoCmd(env)), cli.Translated(list.ProvisionalCmd(env)))
	add("For those who keep the list:",
		list.DocumentCmd(env), list.ImportCmd(env), list.ExportCmd(env), list.NamesCmd(env), list.FacesCmd(env))
	add("For administrators:",
		admin.UserCmd(env, node.ResetPasswordCmd(env)), admin.KeyCmd(env), partner.CountryCmd(env), partner.PartnerCmd(env),
		search.CalibrationCmd(env), search.SearchRulesCmd(env))
	add("For auditors and data protection:",
		oversight.AuditCmd(env), oversight.DossierCmd(env), oversight.StatisticsCmd(env), oversight.IncidentCmd(env),
		oversight.RequestCmd(env))
	add("For those who run the nodes:",
		admin.TokenCmd(env), admin.ClusterCmd(env),
		node.ConfigCmd(env), node.DoctorCmd(env), node.FsckCmd(env), node.VersionCmd(env),
		node.BackupCmd(env), node.RestoreCmd(env), node.RecoverCmd(env),
		cli.Group("clock", "Confirm a node's date, or correct the cluster's time", "", admin.ClockConfirmCmd(env), node.ClockResetCmd(env)))
	add("For those who measure accuracy:", eval.ModelsCmd(env), eval.EvaluateCmd(env), eval.CalibrateCmd(env), eval.PopulationCmd(env))
	root.AddCommand(node.FaceWorkerCmd(env), node.TPMCmd(env))
	return root
}
