package root

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/account"
	"vigie/cmd/internal/cli/audit"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/eval"
	"vigie/cmd/internal/cli/feed"
	"vigie/cmd/internal/cli/list"
	"vigie/cmd/internal/cli/search"
	"vigie/cmd/internal/cli/stop"
	"vigie/cmd/internal/cli/upkeep"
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
	root.SetFlagErrorFunc(cli.RefuseFlag)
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
		cli.Translated(search.MatchCmd(env)), cli.Translated(stop.HitCmd(env)), cli.Translated(list.EntryCmd(env)),
		audit.TodayCmd(env), upkeep.StatusCmd(env), account.LoginCmd(env), account.LogoutCmd(env))
	add("Start:", demo.DemoCmd(env), upkeep.InitCmd(env), upkeep.JoinCmd(env), upkeep.ServeCmd(env))
	add("For the border post:",
		cli.Translated(search.MRZCmd(env)), cli.Translated(search.PhotoCmd(env)), cli.Translated(list.ProvisionalCmd(env)))
	add("For those who keep the list:",
		list.DocumentCmd(env), list.ImportCmd(env), list.ExportCmd(env), list.NamesCmd(env), list.FacesCmd(env))
	add("For administrators:",
		account.UserCmd(env, upkeep.ResetPasswordCmd(env)), account.KeyCmd(env), feed.CountryCmd(env), feed.PartnerCmd(env),
		search.CalibrationCmd(env), search.SearchRulesCmd(env), upkeep.SettingsCmd(env))
	add("For auditors and data protection:",
		audit.AuditCmd(env), audit.DossierCmd(env), audit.StatisticsCmd(env), audit.IncidentCmd(env),
		audit.RequestCmd(env))
	add("For those who run the nodes:",
		upkeep.TokenCmd(env), upkeep.ClusterCmd(env), upkeep.AlarmCmd(env),
		upkeep.ConfigCmd(env), upkeep.DoctorCmd(env), upkeep.FsckCmd(env), upkeep.VersionCmd(env),
		upkeep.BackupCmd(env), upkeep.RestoreCmd(env), upkeep.RecoverCmd(env),
		cli.Group(
			"clock", "Confirm a node's date, or correct the cluster's time", "", upkeep.ClockConfirmCmd(env), upkeep.ClockResetCmd(env),
		))
	add("For those who measure accuracy:", eval.ModelsCmd(env), eval.EvaluateCmd(env), eval.CalibrateCmd(env), eval.PopulationCmd(env))
	root.AddCommand(upkeep.FaceWorkerCmd(env), upkeep.TPMCmd(env))
	return root
}
