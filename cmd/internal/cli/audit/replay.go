package audit

import (
	"encoding/json"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// replayFlags holds the flags of "audit replay".
type replayFlags struct {
	photos, templates          []string
	asOf                       int64
	minScore, secondScore, fmr float64
	purpose, reason            string
	calibration                string
	limit                      int
}

func auditReplayCmd(env *cli.Env) *cobra.Command {
	f := &replayFlags{}
	cmd := &cobra.Command{
		Use: "replay --photo FILE --as-of N", Short: "Repeat a face search on the list as it was earlier", Args: cli.NoArgs,
		Long: `Searches the faces that were on the list at an earlier index, with the same method and
scores as a normal search. The result shows what an officer could see then, and which
entries were withdrawn since. 'vigie audit list' shows the index and the threshold of every
search. Ask the node that recorded the event. A node can go back only a limited distance,
which 'vigie status' shows. The replay uses the calibration of the original search.

Entries are shown by id, with their current status. Entries that had already expired are
listed too, because expiry depends on the time and not on the index.

Only auditors and administrators may replay. Each replay is audited with purpose and reason.`,
		Example: "  vigie audit list\n" +
			"  vigie audit replay --photo probe.jpg --as-of 812 --min-score 0.6912 --purpose investigation --reason 'complaint 2026-17'\n" +
			"  vigie audit replay --photo a.jpg --photo b.jpg --as-of 812 --fmr 1e-6 --purpose investigation --reason 'complaint 2026-17' --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			req, photos, err := f.buildRequest(cmd, env)
			if err != nil {
				return err
			}
			if len(photos) == 0 {
				return cli.Receive[client.Replay](env.Client().ReplaySearch(cmd.Context(), req)).Emit(env, writeReplay)
			}
			return cli.Receive[client.Replay](env.Client().ReplayPhotos(cmd.Context(), req, photos...)).Emit(env, writeReplay)
		},
	}
	fl := cmd.Flags()
	fl.StringArrayVar(&f.photos, "photo", nil, "a photo of the person; up to four times")
	fl.StringArrayVar(&f.templates, "template", nil,
		"a file with a template in place of a photo, JSON: {\"model\": …, \"values\": […]}; up to four times")
	fl.Int64Var(&f.asOf, "as-of", 0, "the index of the search's audit event (required)")
	fl.Float64Var(&f.minScore, "min-score", 0, "lowest score to list: the threshold of the audit event")
	fl.Float64Var(&f.secondScore, "second-min-score", 0, "the same for scores of a second encoder: the second_threshold of the audit event")
	fl.Float64Var(&f.fmr, "fmr", 0,
		"use the threshold of this false match rate per comparison, instead of --min-score (default: the node's current threshold)")
	fl.StringVar(&f.calibration, "calibration", "",
		"the calibration of the audit event (default: the one that the node searched with at that index)")
	fl.IntVar(&f.limit, "limit", 20, "maximum number of entries to list, 1 to 200")
	fl.StringVar(&f.purpose, "purpose", "", "border_check, second_line_check, investigation or test (required)")
	fl.StringVar(&f.reason, "reason", "", "why the search is looked at again (required)")
	cli.ChoiceFlag(cmd, "purpose", cli.Purposes)
	return env.WithLinkFlags(cmd)
}

// buildRequest reads the flags and files of a replay.
func (f *replayFlags) buildRequest(cmd *cobra.Command, env *cli.Env) (req client.ReplayRequest, photos [][]byte, err error) {
	switch {
	case len(f.photos)+len(f.templates) == 0:
		return req, nil, cli.Usagef("give the face: --photo FILE or --template FILE")
	case len(f.photos) > 4 || len(f.templates) > 4:
		return req, nil, cli.Usagef("at most four photos and four templates")
	case f.asOf < 1:
		return req, nil, cli.Usagef("give --as-of: the index of the search's audit event; 'vigie audit list' shows it")
	case f.purpose == "" || f.reason == "":
		return req, nil, cli.Usagef("every replay needs --purpose and --reason; both are audited")
	}
	req = client.ReplayRequest{
		AsOfIndex: f.asOf, MaxCandidates: f.limit, Purpose: client.Purpose(f.purpose),
		Reason: f.reason, Calibration: client.CalibrationVersion(f.calibration),
	}
	score, second, rate := cmd.Flags().Changed("min-score"), cmd.Flags().Changed("second-min-score"), cmd.Flags().Changed("fmr")
	if second {
		req.SecondMinScore = &f.secondScore
	}
	switch {
	case second && !score:
		return req, nil, cli.Usagef("--second-min-score goes with --min-score")
	case score && rate:
		return req, nil, cli.Usagef("--min-score and --fmr both set the threshold: give one")
	case score:
		req.MinScore = &f.minScore
	case rate:
		req.Fmr = &f.fmr
	}
	if photos, err = cli.ReadPhotos(f.photos); err != nil {
		return req, nil, err
	}
	if err := cli.FitForm(cmd.Context(), env.Client(), photos); err != nil { // as the search did
		return req, nil, err
	}
	req.Templates, err = watchlist.TryMap(f.templates, readTemplate)
	return req, photos, err
}

func readTemplate(path string) (t client.TemplateInput, err error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return t, err
	}
	if json.Unmarshal(b, &t) != nil || t.Model == "" || len(t.Values) == 0 {
		return t, fmt.Errorf(`%s holds no template: want {"model": "…", "values": […]}`, path)
	}
	return t, nil
}

// writeReplay prints the ranked entries, then the threshold and versions that the answer rests on.
func writeReplay(w io.Writer, r *client.Replay) {
	if len(r.Candidates) == 0 {
		cli.Rowf(w, "No face of the list as of index %d reaches the threshold.", r.AsOfIndex)
	} else {
		cli.Head(w, "RANK", "ENTRY", "FACE", "SCORE", "LLR", "STATUS NOW", encoderHeading(r))
	}
	for _, c := range r.Candidates {
		face := c.FaceId
		if n := len(c.OtherFaceIds); n > 0 {
			face += fmt.Sprintf(" and %d more", n)
		}
		cli.Row(w, c.Rank, c.EntryId, face, c.Score, fmt.Sprintf("%+.1f", c.Llr), c.Status, c.Encoder)
	}
	if r.Truncated {
		cli.Row(w, "More entries reach the threshold: raise --limit to see them.")
	}
	cli.Rowf(w, "As of index %d; this node can answer from index %d on.", r.AsOfIndex, r.OldestIndex)
	cli.Rowf(w, "Threshold %v (%s), calibration %s; %d templates can be found now.",
		r.Threshold, describeThreshold(r), r.Calibration, r.GallerySize)
	if o := r.SecondOperatingPoint; o.Calibration != "" {
		cli.Rowf(w, "Second encoder: threshold %v, calibration %s.", o.Threshold, o.Calibration)
	}
	cli.Row(w, r.Notice)
	if r.NameFamilies.Differs {
		cli.Row(w, r.NameFamilies.Notice.En)
	}
	cli.Row(w, "Now: "+cli.StampLine(r.Stamp))
	cli.Row(w, cli.English.StageLine(r.Stages))
	cli.Row(w, "Query "+r.QueryId)
}

// encoderHeading is the heading of the encoder column, or "" if there is only one encoder.
func encoderHeading(r *client.Replay) string {
	if r.SecondOperatingPoint.Calibration == "" {
		return ""
	}
	return "ENCODER"
}

// describeThreshold says where the threshold of a replay came from.
func describeThreshold(r *client.Replay) string {
	switch r.ThresholdSource {
	case "min_score":
		return "as given"
	case "fmr":
		return fmt.Sprintf("of FMR %g", r.Fmr)
	}
	return fmt.Sprintf("the present operating point, FPIR %g", r.TargetFpir)
}
