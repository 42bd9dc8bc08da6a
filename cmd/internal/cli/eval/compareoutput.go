package eval

import (
	"fmt"
	"io"

	"vigie/cmd/internal/cli"
	"vigie/matcher/eval/evalfaces"
	"vigie/node/search"
)

var verdicts = map[string]string{
	evalfaces.VerdictBetter: "BETTER: the candidate misses fewer persons.",
	evalfaces.VerdictWorse:  "WORSE: the candidate misses more persons. Check the recipe's input against the makers' description.",
	evalfaces.VerdictMixed:  "MIXED: the candidate is better in one of the first two rows, and worse in the other.",
	evalfaces.VerdictAlike:  "ALIKE: the two are within 3 points of each other.",
	evalfaces.VerdictTooFew: "TOO FEW PHOTOS TO TELL: the difference may be chance. Add persons with two photos.",
}

func formatEstimate(e evalfaces.Estimate) string {
	return fmt.Sprintf("%.1f (%.1f to %.1f)", 100*e.Value, 100*e.Low, 100*e.High)
}

func (s *side) describe() string {
	if s.EngineCost == (search.EngineCost{}) {
		return s.Name
	}
	return fmt.Sprintf("%s: %d ms a photo, %d MB of memory with one worker", s.Name, s.Millis, s.Megabytes)
}

func writeComparison(w io.Writer, c *comparison) {
	cli.Row(w, "candidate", c.Candidate.describe())
	cli.Row(w, "in force", c.InForce.describe())
	if c.Ignored != "" {
		cli.Row(w, "not read", c.Ignored)
	}
	cli.Row(w, "")
	cli.Rowf(w, "Percent missed on a list of these %d persons, at equal false leads, with 95 %% intervals:", c.Persons)
	cli.Head(w, "PHOTOS", "PERSONS", "CANDIDATE", "IN FORCE", "DIFFERENCE", "FALSE LEADS", "TODAY")
	for _, r := range c.Rows {
		falseLeads := fmt.Sprintf("%.1f / %.1f", 100*r.Candidate.FalseLeads, 100*r.Refitted.FalseLeads)
		if r.Mated == 0 {
			cli.Row(w, r.Name, 0, "-", "-", "-", falseLeads, "-")
			continue
		}
		cli.Row(w, r.Name, r.Mated, formatEstimate(r.Candidate.Missed), formatEstimate(r.Refitted.Missed), formatEstimate(r.MoreMissed),
			falseLeads, fmt.Sprintf("%.1f", 100*r.AsCalibrated.Missed.Value))
	}
	cli.Row(w, "")
	cli.Row(w, "Both were fitted anew, without the persons compared. The poor conditions are drawn onto the photos.")
	cli.Rowf(w, "TODAY is the models in force with the calibration %s, which is flattered if it was fitted on these persons.", c.Calibration)
	if c.Groups < 2 {
		cli.Row(w, "Fairness is unmeasured without groups: sort the persons into DIR/GROUP/PERSON to see each group's errors.")
	}
	cli.Row(w, verdicts[c.Verdict])
	if c.LosesToCalibration && c.Verdict != evalfaces.VerdictWorse {
		cli.Row(w, "But it misses more than TODAY. If that calibration never saw these persons, gather more photos before you change.")
	}
}
