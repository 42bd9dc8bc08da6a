package search

import (
	"bytes"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/models"
	"vigie/watchlist"
)

// CalibrationCmd returns the command 'vigie calibration'.
func CalibrationCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("calibration", "Show or change the calibration of face scores, for the whole cluster",
		`The calibration turns face scores into evidence and thresholds. All nodes share the same
calibration. A change needs a reason, and is recorded permanently. 'vigie calibrate' makes a
calibration file.`,
		calibrationShowCmd(env), calibrationAdoptCmd(env), calibrationHistoryCmd(env))
}

func calibrationShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show", Short: "Show the current calibration, and which nodes use it", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Receive[client.Calibration](env.Client().GetCalibration(cmd.Context())).Emit(env, writeCalibration)
		},
	}
}

func calibrationHistoryCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "history", Short: "List all changes of the calibration, the newest first", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			cal, err := cli.Answer[client.Calibration](env.Client().GetCalibration(cmd.Context()))
			if err != nil {
				return err
			}
			return env.Emit(cal.History, func(w io.Writer) {
				cli.Head(w, "NUMBER", "TIME", "INDEX", "VERSION", "BEFORE", "OF", "BY", "REASON")
				for _, d := range cal.History {
					cli.Row(w, d.Number, cli.FormatTime(d.At), d.Index, d.Version, cli.Dash(d.Previous), d.Model, fmt.Sprintf("%.13s", d.By), d.Reason)
				}
				if !cal.Recorded {
					cli.Row(w, "no decision yet: each node takes what its version ships")
				}
			})
		},
	}
}

func calibrationAdoptCmd(env *cli.Env) *cobra.Command {
	var reason, previous string
	var dry, shipped, second bool
	cmd := &cobra.Command{
		Use:   "adopt FILE --reason TEXT",
		Short: "Make the cluster use another calibration", Args: cli.Args(cobra.MaximumNArgs(1), "one file"),
		Long: `Checks the file, copies it to a majority of the nodes, and records who decided, when and
why. Every node then rebuilds its face gallery. Until it has finished, the node answers with
the earlier calibration and keeps both galleries in memory. Every lead names the calibration
that was used. The command prints the threshold and the groups before and after the change;
--dry-run only prints them.

A file for two encoders (from 'vigie calibrate DIR --recipe') applies to the nodes that run
that second encoder, so send the command to one of those nodes. The other nodes store the
file, and keep using dlib's calibration.`,
		Example: `  vigie calibration adopt calibration.json --reason 'fitted on 400 more officials' --dry-run
  vigie calibration adopt --shipped --reason 'the release of May brings a larger cohort'`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if (len(args) == 1) == shipped {
				return cli.Usagef("give a calibration file, or --shipped for the one that this program brings")
			}
			if reason == "" {
				return cli.Usagef("say why: --reason TEXT, at least 10 characters; it is recorded for good")
			}
			if second && !shipped {
				return cli.Usagef("--second goes with --shipped; a file says by itself which encoders it is for")
			}
			file, err := readCalibrationFile(args, second)
			if err != nil {
				return err
			}
			return adoptCalibration(env, cmd,
				client.CalibrationAdopt{File: file, Previous: client.CalibrationVersion(previous), Reason: reason, DryRun: dry})
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "why, in at least 10 characters (required)")
	cmd.Flags().StringVar(&previous, "previous", "",
		"refuse the change unless this calibration version is in use (default: the current version)")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "only show what would change")
	cmd.Flags().BoolVar(&shipped, "shipped", false, "use the program's built-in calibration")
	cmd.Flags().BoolVar(&second, "second", false, "with --shipped: use the calibration for dlib and the recommended second encoder")
	return cmd
}

// readCalibrationFile returns the file that args name or, without one, a calibration that the program carries.
func readCalibrationFile(args []string, second bool) ([]byte, error) {
	switch {
	case len(args) > 0:
		return os.ReadFile(args[0])
	case !second:
		return models.ShippedCalibration(), nil
	}
	recipe, err := models.OpenRecipe(models.RecommendedRecipe)
	if err != nil {
		return nil, err
	}
	c, err := models.BuiltinCalibration(recipe.CompositeModel())
	if err != nil {
		return nil, err
	}
	var file bytes.Buffer
	err = c.Data().Write(&file)
	return file.Bytes(), err
}

func adoptCalibration(env *cli.Env, cmd *cobra.Command, in client.CalibrationAdopt) error {
	c := env.Client()
	if in.Previous == "" {
		cal, err := cli.Answer[client.Calibration](c.GetCalibration(cmd.Context()))
		if err != nil {
			return err
		}
		in.Previous = client.CalibrationVersion(cal.Version)
		// If the file can't be parsed here, the node will say what is wrong with it.
		if file, err := models.LoadCalibration(bytes.NewReader(in.File)); err == nil &&
			watchlist.IsComposite(file.Model()) && cal.Second.Version != "" {
			in.Previous = client.CalibrationVersion(cal.Second.Version)
		}
	}
	params := &client.AdoptCalibrationParams{IdempotencyKey: cli.IdempotencyKey()}
	reply := cli.Receive[client.CalibrationChange](c.AdoptCalibration(cmd.Context(), params, in))
	return reply.Emit(env, writeCalibrationChange)
}

// writeCalibration writes the calibration in force, the calibration that each node uses, and the cohorts that were
// measured.
func writeCalibration(w io.Writer, cal *client.Calibration) {
	cli.Row(w, "in force", cal.Version)
	cli.Row(w, "used here", cal.Used+" ("+calibrationState(string(cal.State), cal.Projected, cal.ToProject)+")")
	if !cal.Recorded {
		cli.Row(w, "decision", "none: each node takes what its version ships")
	} else {
		writeDecision(w, "decided", cal.History, cal.Version)
	}
	if cal.Shipped != cal.Version {
		cli.Row(w, "shipped", cal.Shipped, "this node's version brings another; it takes effect only when it is adopted")
	}
	if s := cal.Second; s.Version != "" {
		cli.Row(w, "both encoders", s.Version)
		cli.Row(w, "  used here", s.Used+" ("+calibrationState(string(s.State), s.Projected, s.ToProject)+")")
		if !s.Recorded {
			cli.Row(w, "  decision", "none: each node takes what its configuration names; 'vigie calibration adopt' records one")
		} else {
			writeDecision(w, "  decided", cal.History, s.Version)
		}
		if !s.Recorded && s.Configured != s.Version {
			cli.Row(w, "  shipped", s.Configured, "this node's version brings another: 'vigie calibration adopt --shipped --second'")
		}
		if s.Recorded && s.Configured != s.Version {
			cli.Row(w, "  configured", s.Configured, "this node's configuration names another; the decision counts")
		}
	}
	for _, n := range cal.Nodes {
		note := ""
		if !n.Current {
			note = "NOT THE ONE IN FORCE"
		}
		cli.Row(w, "node", n.Name, cli.Dash(n.Calibration), note)
	}
	cli.Row(w, "")
	if cal.Second.Version != "" {
		writeReports(w, cal.Report, cal.Second.Report)
		return
	}
	writeReports(w, cal.Report)
}

// writeDecision writes the last decision for a version. history lists the newest decision first.
func writeDecision(w io.Writer, head string, history []client.CalibrationDecision, version string) {
	for _, d := range history {
		if d.Version == version {
			cli.Row(w, head, cli.FormatTime(d.At), "by "+d.By, d.Reason)
			return
		}
	}
}

// calibrationState describes whether a node uses the calibration in force.
func calibrationState(state string, projected, toProject int64) string {
	switch state {
	case "current":
		return "current"
	case "changing":
		return fmt.Sprintf("CHANGING: %d of %d templates are projected", projected, toProject)
	case "no_file":
		return "NOT THE ONE IN FORCE: no node that answers has its file"
	case "unusable_file":
		return "NOT THE ONE IN FORCE: its file can't be used; see the node's log"
	case "other_model":
		return "NOT THE ONE IN FORCE: this node's engine makes templates of another model"
	}
	return "NOT THE ONE IN FORCE: see the node's log"
}

// writeCalibrationChange compares the current calibration with the proposed one.
func writeCalibrationChange(w io.Writer, c *client.CalibrationChange) {
	if c.DryRun {
		cli.Rowf(w, "Nothing was decided. %s in place of %s would change:", c.Then.Version, c.Now.Version)
	} else {
		cli.Rowf(w, "Decided at index %d: %s in place of %s. 'vigie calibration show' tells which nodes use it.",
			c.Index, c.Then.Version, c.Now.Version)
	}
	cli.Rowf(w, "Templates to project anew on this node: %d", c.Templates)
	cli.Row(w, "")
	writeReports(w, c.Now, c.Then)
}

// writeReports writes three tables about the calibrations: operating points, cohorts and error rates.
func writeReports(w io.Writer, list ...client.CalibrationReport) {
	cli.Head(w, "CALIBRATION", "TARGET FPIR", "TEMPLATES", "FMR", "THRESHOLD", "MEASURED ON")
	for _, r := range list {
		op := r.OperatingPoint
		cli.Row(w, r.Version, op.TargetFpir, op.GallerySize, fmt.Sprintf("%.3g", op.Fmr), fmt.Sprintf("%.4f", op.Threshold), r.Cohort)
	}
	cli.Row(w, "")
	cli.Head(w, "CALIBRATION", "GROUP", "WEIGHT", "PERSONS", "PHOTOS", "MATED PAIRS", "IMPOSTOR PAIRS")
	for _, r := range list {
		for _, g := range r.Groups {
			cli.Row(w, r.Version, g.Name, fmt.Sprintf("%.3f", g.Weight), g.Persons, g.Photos, g.MatedPairs, g.ImpostorPairs)
		}
	}
	cli.Row(w, "")
	cli.Head(w, "CALIBRATION", "TESTED", "GROUP", "MATED PAIRS", "IMPOSTOR PAIRS", "FNMR AT FMR 1E-3", "AT 1E-4",
		"FMR AT SHARED THRESHOLD", "FNMR")
	for _, r := range list {
		for _, f := range r.Folds {
			cli.Row(w, r.Version, f.Fold, f.Group, f.MatedPairs, f.ImpostorPairs, fmt.Sprintf("%.4f", f.FnmrAtFmr1e3),
				fmt.Sprintf("%.4f", f.FnmrAtFmr1e4), fmt.Sprintf("%.2g", f.SharedFmr), fmt.Sprintf("%.4f", f.SharedFnmr))
		}
	}
}
