package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"vigie/api/client"
)

// PrintLead prints a lead as JSON under --json, and otherwise with WriteLead.
func (env *Env) PrintLead(lead *client.Lead) error {
	if env.JSON {
		return env.EmitJSON(lead)
	}
	return WriteLead(env.Out, lead)
}

// WriteLead writes the outcome of a search, the candidates with their evidence, and the list and thresholds that were
// used.
func WriteLead(out io.Writer, lead *client.Lead) error {
	writeOutcome(out, lead)
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	for _, c := range lead.Candidates {
		WriteCandidate(w, c, lead.Stamp.Partners)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	if lead.Truncated {
		fmt.Fprintln(out, "More candidates met the operating point: raise --limit to see them.")
	}
	for _, d := range lead.Documents {
		writeDocumentFinding(out, d)
	}
	for _, c := range lead.Cues {
		fmt.Fprintf(out, "Note (%s): %s\n", Printable(c.Code), Printable(c.Reason))
		if c.EntryId != "" {
			fmt.Fprintf(out, "  listed person: entry %s%s\n", Printable(string(c.EntryId)), formatIf(c.Score != 0, ", score %.3f", c.Score))
		}
	}
	Row(out, lead.Notice)
	fmt.Fprintln(out, StampLine(lead.Stamp))
	for _, line := range PartnerAgeLines(lead.Stamp.Partners) {
		fmt.Fprintln(out, line)
	}
	if lead.Outcome != "" {
		fmt.Fprintln(out, decisionLine(lead.Decision))
	}
	if lead.OperatingPoint.GallerySize > 0 {
		for _, line := range OperatingPointLines(lead.OperatingPoint, lead.SecondOperatingPoint, lead.Models["encoder_second"]) {
			fmt.Fprintln(out, line)
		}
	}
	if len(lead.Stages) > 0 { // Officers get no timings.
		fmt.Fprintln(out, StageLine(lead.Stages))
	}
	fmt.Fprintf(out, "Query %s\n", Printable(lead.QueryId))
	return nil
}

// writeOutcome says what to do with the traveller. A node of an earlier release sends no outcome.
func writeOutcome(out io.Writer, lead *client.Lead) {
	switch {
	case lead.Outcome == client.LeadOutcomeRefer:
		fmt.Fprintln(out, "REFER to the second line.")
	case lead.Outcome == client.LeadOutcomeNeedMore:
		fmt.Fprintln(out, "NEED MORE: what was given does not tell. Search again with:")
		for _, s := range lead.AskFor {
			fmt.Fprintln(out, "  "+Printable(s.Advice.En))
		}
	case lead.Outcome == client.LeadOutcomeNone || len(lead.Candidates) == 0:
		fmt.Fprintln(out, "No candidate at this operating point. That does not mean that the person is not wanted.")
	}
}

// decisionLine states the threshold that the candidates had to pass.
func decisionLine(d client.LeadDecision) string {
	face := formatIf(d.FaceThreshold != 0, ", or a face from %.3f", d.FaceThreshold)
	return fmt.Sprintf("Threshold: LLR %+.2f%s, for FPIR %g; %d ruled out", d.Threshold, face, d.TargetFpir, d.RuledOut)
}

// OperatingPointLines states the face score thresholds of dlib and, if there is one, of the second encoder.
func OperatingPointLines(first, second client.OperatingPoint, encoder string) []string {
	out := []string{
		Printable(fmt.Sprintf("Faces: threshold %.3f for FPIR %g over %d templates, %.3f for references of low quality (calibration %s)",
			first.Threshold, first.TargetFpir, first.GallerySize, first.LowQualityThreshold, first.Calibration)),
	}
	if second.Calibration != "" {
		out = append(out, Printable(fmt.Sprintf("Second encoder: threshold %.3f, %.3f for references of low quality (calibration %s, %s)",
			second.Threshold, second.LowQualityThreshold, second.Calibration, encoder)))
	}
	return out
}

// WriteCandidate writes a candidate with its evidence. partners lists the countries whose lists the node has copies
// of.
func WriteCandidate(w io.Writer, c client.Candidate, partners []client.PartnerAge) {
	figures, name := c.Prior != 0 || c.LogOdds != 0, "(no name)"
	if len(c.Names) > 0 {
		name = c.Names[0].Full
	}
	mark := ""
	if c.Specimen {
		mark = "SPECIMEN "
	}
	if c.Provisional {
		mark += "PROVISIONAL, known to this node alone: "
	}
	if c.Status != client.EntryStatusActive {
		mark += strings.ToUpper(string(c.Status)) + ", matches no traveller: "
	}
	entry := "  entry " + c.EntryId
	if slices.ContainsFunc(partners, func(p client.PartnerAge) bool { return p.Origin == c.Origin.Country }) {
		entry += ", a copy of an entry of " + c.Origin.Country + " (" + c.Origin.Authority + "), which alone changes it"
	}
	birth := ""
	if len(c.Births) > 0 {
		birth = ", born " + c.Births[0].Date
		if place := c.Births[0].Place; place != "" {
			birth += " in " + place
		}
	}
	Row(w, fmt.Sprintf("%d.", c.Rank), fmt.Sprintf("%s%s%s", mark, name, birth), strings.ToUpper(string(c.Band)),
		formatIf(figures, "log odds %+.1f", c.LogOdds), fmt.Sprintf("%s, %s", c.Category, c.Action))
	writeCandidateNotes(w, c)
	if c.Limited.Notice.Fr != "" {
		Row(w, "", "  "+c.Limited.Notice.Fr, "", "", "")
	}
	if c.Cleared.Advice.Fr != "" {
		Row(w, "", "  "+c.Cleared.Advice.Fr, "", "", "")
	}
	if l := c.Links; l.First != "" {
		Row(w, "", fmt.Sprintf("  %s (%s: %s)", l.Notice.Fr, l.Action, strings.Join(l.Entries, " ")), "", "", "")
	}
	for _, e := range c.Evidence {
		Row(w, "", fmt.Sprintf("  %s: %s", e.Kind, e.Reason), formatIf(figures, "similarity %.3f", e.Score),
			cmp.Or(formatIf(figures, "LLR %+.1f", e.Llr), string(e.Side)), e.Code)
		if by := e.Params["encoder"]; by != "" {
			Row(w, "", "    compared by "+by+", calibration "+e.Params["calibration"], "", "", "")
		}
		for _, t := range e.Pairs {
			Row(w, "", fmt.Sprintf("    %s ~ %s", Dash(t.Probe), Dash(t.Entry)), fmt.Sprintf("similarity %.3f", t.Score),
				fmt.Sprintf("LLR %+.1f", t.Llr), fmt.Sprintf("%s, borne by %.2g%% of names", t.Rule, 100*t.Frequency))
		}
	}
	for _, a := range c.Adjustments {
		Row(w, "", "  dependence: "+a.Reason, "", formatIf(figures, "LLR %+.1f", a.Llr), string(a.Code))
	}
	if figures {
		Row(w, "", "  before any evidence", "", formatIf(figures, "log odds %+.1f", c.Prior), "")
	}
	told := func(what string, kinds []client.EvidenceKind) {
		if len(kinds) > 0 {
			Row(w, "", "  "+what+": "+Join(kinds), "", "", "")
		}
	}
	told("carried by", c.CarriedBy)
	told("contradicted by", c.ContradictedBy)
	for _, s := range c.WouldSettle {
		Row(w, "", "  would settle it: "+s.Advice.En, "", "", string(s.Code))
	}
	Row(w, "", entry, "", "", "")
}

// writeCandidateNotes writes what the officer must know besides the evidence.
func writeCandidateNotes(w io.Writer, c client.Candidate) {
	for _, note := range [][2]string{
		{"WARNING", strings.ToUpper(strings.ReplaceAll(Join(c.Warnings), "_", " "))},
		{"call", c.Contact},
		{"father", c.Parents.Father},
		{"mother", c.Parents.Mother},
	} {
		if note[1] != "" {
			Row(w, "", "  "+note[0]+": "+note[1], "", "", "")
		}
	}
	if c.Threshold == client.CandidateThresholdBelow {
		Row(w, "", "  below the threshold", "", "", "")
	}
}

// formatIf formats x, or returns "" if the number was withheld, as it is from first-line officers.
func formatIf(shown bool, format string, x float64) string {
	if !shown {
		return ""
	}
	return fmt.Sprintf(format, x)
}

// writeDocumentFinding writes what is reported about a document. The notice is in French, like the evidence.
func writeDocumentFinding(out io.Writer, d client.DocumentFinding) {
	mark := ""
	if d.Specimen {
		mark = "SPECIMEN "
	}
	fmt.Fprintf(out, "DOCUMENT (%s): %s\n", Printable(string(d.Kind)), Printable(d.Notice.Fr))
	fmt.Fprintf(out, "  %sreported: %s\n", mark, Printable(fmt.Sprintf("%s %s %s, %s, %s, reference %s, report %s",
		d.Issuer, d.Type, NumberRange(d.Number, d.NumberTo), d.Status, d.Reported, d.Reference, d.ReportId)))
}

// StampLine says which state of the list the node answered from.
func StampLine(s client.Stamp) string {
	state := "connected"
	if !s.Connected {
		state = "CUT OFF from the cluster"
	}
	if s.Diverged {
		state += ", DIVERGED: this list differs from the other nodes', ask one of them"
	}
	if s.Provisional > 0 {
		state += fmt.Sprintf(", with %d provisional entries of this node", s.Provisional)
	}
	return Printable(fmt.Sprintf("List: %d entries, index %d, state %.12s, %s old, %s, node %.8s",
		s.Entries, s.AppliedIndex, s.StateHash, formatAge(s.AgeMs), state, s.Node))
}

// StageLine lists how long each stage of a search took.
func StageLine(stages []client.Stage) string {
	parts := make([]string, len(stages))
	for i, s := range stages {
		parts[i] = fmt.Sprintf("%s %.2f ms", Printable(s.Stage), float64(s.Us)/1000)
	}
	return "Stages: " + strings.Join(parts, ", ")
}
