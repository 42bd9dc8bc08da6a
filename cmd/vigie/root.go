package main

import (
	"context"
	"io"

	"github.com/spf13/cobra"
)

// Run runs vigie with args (without the program's name) and returns the exit
// code. It reads and writes the given streams only, asks getenv for the
// environment, and returns soon after ctx ends.
func Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer, getenv func(string) string) int {
	p := &program{in: stdin, out: stdout, err: stderr, getenv: getenv, version: version}
	root := p.root()
	root.SetArgs(args)
	root.SetIn(stdin)
	root.SetOut(stdout)
	root.SetErr(stderr)
	cmd, err := root.ExecuteContextC(ctx)
	return p.report(cmd, err)
}

const rootLong = `Vigie keeps a list of wanted persons on several nodes and compares travellers
with it: by face, by name, by document. Its answer is a ranked, explained lead;
a person decides.

  vigie demo                     three nodes on this machine, with a list
  vigie init, vigie serve        a cluster of your own
  vigie match photo probe.jpg    ask a node

Exit codes: 0 done, 1 failed, 2 wrong command line or configuration.`

// root builds the command tree.
func (p *program) root() *cobra.Command {
	root := &cobra.Command{
		Use: "vigie", Short: "A replicated watchlist that matches faces, names and documents", Long: rootLong,
		SilenceErrors: true, SilenceUsage: true,
		Args: unknownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return asUsage(err) })
	root.PersistentFlags().BoolVar(&p.json, "json", false, "print JSON instead of tables")
	root.AddGroup(
		&cobra.Group{ID: "start", Title: "Start:"},
		&cobra.Group{ID: "ask", Title: "Ask and keep the list (needs a node, see --server):"},
		&cobra.Group{ID: "run", Title: "Run a node:"},
		&cobra.Group{ID: "models", Title: "Models and measurements:"},
	)
	add := func(group string, cmds ...*cobra.Command) {
		for _, c := range cmds {
			c.GroupID = group
			root.AddCommand(c)
		}
	}
	add("start", p.demoCmd(), p.initCmd(), p.joinCmd(), p.serveCmd())
	add("ask", p.matchCmd(), p.hitCmd(), p.mrzCmd(), p.photoCmd(), p.entryCmd(), p.provisionalCmd(), p.documentCmd(), p.importCmd(), p.namesCmd(), p.statusCmd(), p.statisticsCmd(), p.incidentCmd(), p.requestCmd(), p.userCmd(), p.keyCmd(), p.loginCmd(), p.countryCmd(), p.partnerCmd())
	add("run", p.tokenCmd(), p.clusterCmd(), p.configCmd(), p.doctorCmd(), p.fsckCmd(), p.backupCmd(), p.restoreCmd(), p.recoverCmd(), p.auditCmd(), p.dossierCmd(), p.versionCmd(), p.calibrationCmd(), p.searchRulesCmd())
	root.AddCommand(p.faceWorkerCmd())
	add("models", p.modelsCmd(), p.evaluateCmd(), p.calibrateCmd(), p.populationCmd())
	return root
}

// version is set by the linker (make build); else the build's own information
// is shown.
var version string
