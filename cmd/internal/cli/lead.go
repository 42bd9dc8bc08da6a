package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/watchlist"
)

// PrintLead prints the outcome of a search, the candidates with their evidence, and the list and thresholds that were used.
func (env *Env) PrintLead(lead *client.Lead) error {
	return env.Print(lead, func(w *Printer) { w.writeLead(lead) })
}

func (p *Printer) writeLead(lead *client.Lead) {
	p.writeFindings(lead)
	p.WriteNotice(lead.Notice)
	p.WriteStamp(lead.Stamp)
	Lines(p, p.PartnerAgeLines(lead.Stamp.Partners)...)
	if !p.isShort {
		p.writeFigures(lead)
	}
	p.Rowf("Query %s", lead.QueryId)
}

func (p *Printer) writeFindings(lead *client.Lead) {
	p.writeOutcome(lead)
	Lines(p, p.DescribeStampClock(lead.Stamp))
	for _, c := range lead.Candidates {
		p.WriteCandidate(c, lead.Stamp.Partners)
	}
	for _, r := range lead.OpenReferrals {
		p.Rowf("Already referred from this post at %s: record %s on entry %s. Refer again only if this is another traveller.",
			FormatTime(r.SearchedAt), r.Id, r.EntryId)
		if r.Ticket != "" {
			p.Rowf("See who waits: vigie hit traveller %s", r.Id)
			p.Rowf("If it is the same traveller, add --same-as %s to 'vigie hit report'.", r.Ticket)
		}
	}
	if lead.Truncated {
		p.Rowf("More candidates met the operating point: raise --limit to see them.")
	}
	for _, d := range lead.Documents {
		p.writeDocumentFinding(d)
	}
	for _, f := range lead.Objects {
		p.writeObjectFinding(f)
	}
	for _, c := range lead.Cues {
		p.Rowf("Note%s: %s", p.ShowCode(" (%s)", c.Code), p.Reason(c.Code, c.Reason))
		if c.EntryId != "" {
			p.Rowf("  listed person: entry %s%s", c.EntryId, p.formatIf(c.Score != 0 && !p.isShort, ", score %.3f", c.Score))
		}
	}
}

// writeFigures writes the thresholds and the timings of a search.
func (p *Printer) writeFigures(lead *client.Lead) {
	if d := lead.Decision; lead.Outcome != "" {
		face := p.formatIf(d.FaceThreshold != 0, ", or a face from %.3f", d.FaceThreshold)
		p.Rowf("Threshold: LLR %+.2f%s, for FPIR %g; %d ruled out", d.Threshold, face, d.TargetFpir, d.RuledOut)
	}
	if lead.OperatingPoint.GallerySize > 0 {
		Lines(p, p.OperatingPointLines(lead.OperatingPoint, lead.SecondOperatingPoint, lead.Models["encoder_second"])...)
	}
	if len(lead.Stages) > 0 { // Officers get no timings.
		Row(p, p.StageLine(lead.Stages))
	}
}

// WriteNotice writes the node's reminder that a person decides. A reminder without a translation is better than none.
func (p *Printer) WriteNotice(english string) {
	text, _ := p.Sentence(english)
	Row(p, text)
}

// ShowCode formats the code that goes with a sentence. Codes are English words, so other languages and short leads leave them out.
func (p *Printer) ShowCode(format string, code any) string {
	if p.Language != English || p.isShort {
		return ""
	}
	return fmt.Sprintf(format, code)
}

// QuestionSuffix ends the code of every question. --cannot-answer takes the code with or without it.
const QuestionSuffix = "_of_traveller"

// answerFlags names the flags of 'vigie match' that answer a question. It is only read.
var answerFlags = map[client.SettleCode]string{
	client.SettleCodePhotoOfTraveller:      "(--photo)",
	client.SettleCodeBetterPhoto:           "(--photo)",
	client.SettleCodeParentsOfTraveller:    "(--father, --mother)",
	client.SettleCodeBirthplaceOfTraveller: "(--birth-place, --birth)",
	client.SettleCodeBirthOfTraveller:      "(--birth)",
	client.SettleCodeNameOfTraveller:       "(--name)",
}

// writeOutcome says what to do with the traveller.
func (p *Printer) writeOutcome(lead *client.Lead) {
	passes := func(c client.Candidate) bool { return c.Threshold == client.CandidateThresholdAbove }
	isUnsettled := func(c client.Candidate) bool { return c.Unsettled }
	isEmpty := lead.Outcome == client.LeadOutcomeNone || len(lead.Candidates) == 0
	switch {
	case slices.ContainsFunc(lead.Cues, func(c client.Cue) bool { return c.Code == watchlist.CueFetchSupervisor }):
		Highlight(p, Alarm, p.Text("REFER: FETCH THE SUPERVISOR, and keep the traveller at the desk."))
	case lead.Outcome == client.LeadOutcomeNotChecked && lead.Stamp.Incomplete:
		Highlight(p, Caution, p.Text("COULD NOT BE CHECKED: this node has not yet got its whole list."))
	case slices.ContainsFunc(lead.Candidates, isUnsettled) && !slices.ContainsFunc(lead.Candidates, passes):
		Highlight(p, Caution, p.Text("REFER to the second line: a namesake could not be ruled out. The traveller is not a suspect."))
	case lead.Outcome == client.LeadOutcomeNotChecked:
		Highlight(p, Caution, p.Text("COULD NOT BE CHECKED: too little is known of the traveller. That is no ground for a referral."))
	case lead.Outcome == client.LeadOutcomeRefer:
		Highlight(p, Alarm, p.Text("REFER to the second line."))
	case len(lead.Objects) > 0 && len(lead.Candidates) == 0:
		Highlight(p, Caution, p.Text("LINKED OBJECT: nobody is identified."))
	case lead.Outcome == client.LeadOutcomeNeedMore:
		Highlight(p, Caution, p.Text("NEED MORE: a routine question, not a lead. Repeat the same search and add:"))
		for _, s := range lead.AskFor {
			Row(p, strings.TrimRight("  "+p.Advice(s.Advice)+" "+answerFlags[s.Code], " "))
			if question := client.Question(s.Code); question.Valid() {
				Row(p, "    "+p.Text("if the traveller cannot answer: %s", "--cannot-answer "+strings.TrimSuffix(string(question), QuestionSuffix)))
			}
		}
	case isEmpty && p.isShort:
		Highlight(p, Strong, p.Text("NO LEAD. That does not mean that the person is not wanted."))
	case isEmpty:
		Highlight(p, Strong, p.Text("No candidate at this operating point. That does not mean that the person is not wanted."))
	}
	Lines(p, p.Advice(lead.Cleared.Advice))
}

// OperatingPointLines states the face score thresholds of dlib and, if there is one, of the second encoder.
func (l Language) OperatingPointLines(first, second client.OperatingPoint, encoder string) []string {
	out := []string{
		l.Text("Faces: threshold %.3f for FPIR %g over %d templates, %.3f for references of low quality (calibration %s)",
			first.Threshold, first.TargetFpir, first.GallerySize, first.LowQualityThreshold, first.Calibration),
	}
	if second.Calibration != "" {
		out = append(out, l.Text("Second encoder: threshold %.3f, %.3f for references of low quality (calibration %s, %s)",
			second.Threshold, second.LowQualityThreshold, second.Calibration, encoder))
	}
	return out
}

// WriteCandidate writes a candidate with its evidence. partners lists the countries whose lists the node has copies
// of.
func (p *Printer) WriteCandidate(c client.Candidate, partners []client.PartnerAge) {
	if c.Unsettled && !c.Action.Valid() { // The entry is withheld from officers.
		p.Rowf("%d. Unsettled namesake: only the second line sees the entry.", c.Rank)
		return
	}
	if p.isShort {
		p.writeShortCandidate(c)
	} else {
		p.writeFullCandidate(c)
	}
	if slices.ContainsFunc(partners, func(a client.PartnerAge) bool { return a.Origin == c.Origin.Country }) {
		p.writeDetail("entry %s, a copy of an entry of %s (%s), which alone changes it", c.EntryId, c.Origin.Country, c.Origin.Authority)
	} else {
		p.writeDetail("entry %s", c.EntryId)
	}
}

// describeAction says why a person is listed and what to do.
func (l Language) describeAction(c client.Candidate) string {
	if c.MayHaveExpired {
		return l.Word(c.Category) + ", " + l.Text("may have expired: check before acting")
	}
	return l.Word(c.Category) + ", " + l.Word(c.Action)
}

func (p *Printer) writeFullCandidate(c client.Candidate) {
	figures := c.Prior != 0 || c.LogOdds != 0
	Row(p, fmt.Sprintf("%d.", c.Rank), p.describeCandidate(c), strings.ToUpper(p.Word(c.Band)),
		p.formatIf(figures, "log odds %+.1f", c.LogOdds), p.describeAction(c))
	p.writeCandidateNotes(c)
	for _, e := range c.Evidence {
		Row(p, "", p.Text("  %s: %s", p.Word(e.Kind), p.describeEvidence(e)), p.formatIf(figures, "similarity %.3f", e.Score),
			cmp.Or(p.formatIf(figures, "LLR %+.1f", e.Llr), p.Word(e.Side)), p.ShowCode("%s", e.Code))
		if e.Params["stated"] != "" {
			p.writeDetail("  stated by the traveller")
		}
		if by := e.Params["encoder"]; by != "" {
			p.writeDetail("  compared by %s, calibration %s", by, e.Params["calibration"])
		}
		for _, t := range e.Pairs {
			Row(p, "", fmt.Sprintf("    %s ~ %s", Dash(t.Probe), Dash(t.Entry)), p.Text("similarity %.3f", t.Score),
				p.Text("LLR %+.1f", t.Llr), p.Text("%s, borne by %.2g%% of names", p.Word(t.Rule), 100*t.Frequency))
		}
	}
	for _, a := range c.Adjustments {
		Row(p, "", p.Text("  dependence: %s", p.Reason(string(a.Code), a.Reason)), "", p.formatIf(figures, "LLR %+.1f", a.Llr),
			p.ShowCode("%s", a.Code))
	}
	if figures {
		Row(p, "", p.Text("  before any evidence"), "", p.Text("log odds %+.1f", c.Prior), "")
	}
	if c.Rule.Code != "" && p.IsOnTerminal() {
		p.writeDetail("%s", p.Advice(c.Rule.Text))
	}
	if len(c.CarriedBy) > 0 {
		p.writeDetail("carried by: %s", Words(p.Language, c.CarriedBy))
	}
	if len(c.ContradictedBy) > 0 {
		p.writeDetail("contradicted by: %s", Words(p.Language, c.ContradictedBy))
	}
	for _, s := range c.WouldSettle {
		Row(p, "", p.Text("  would settle it: %s", p.Advice(s.Advice)), "", "", p.ShowCode("%s", s.Code))
	}
}

// describeCandidate says who is listed, after the marks that limit what the entry counts for.
func (l Language) describeCandidate(c client.Candidate) string {
	text := l.Text("(no name)")
	if len(c.Names) > 0 {
		text = c.Names[0].Full
	}
	if len(c.Births) > 0 {
		text += l.Text(", born %s", c.Births[0].Date)
		if place := c.Births[0].Place; place != "" {
			text += l.Text(" in %s", place)
		}
	}
	if c.Status != client.EntryStatusActive {
		text = l.Text("%s, matches no traveller: %s", strings.ToUpper(l.Word(c.Status)), text)
	}
	if c.Provisional {
		text = l.Text("PROVISIONAL, known to this node alone: %s", text)
	}
	if c.Specimen {
		text = l.Text("SPECIMEN ") + text
	}
	return text
}

// writeDetail writes an indented line under a candidate's name.
func (p *Printer) writeDetail(format string, args ...any) {
	p.highlightDetail(Plain, p.Text(format, args...))
}

func (p *Printer) highlightDetail(style Style, text string) {
	if p.isShort {
		Highlight(p, style, "   "+text)
	} else {
		Highlight(p, style, "", "  "+text, "", "", "")
	}
}

// writeCandidateNotes writes what the officer must know besides the evidence.
func (p *Printer) writeCandidateNotes(c client.Candidate) {
	if warnings := Words(p.Language, c.Warnings); warnings != "" {
		p.highlightDetail(Alarm, p.Text("WARNING: %s", strings.ToUpper(strings.ReplaceAll(warnings, "_", " "))))
	}
	for _, note := range [][2]string{
		{p.Word("call"), c.Contact},
		{p.Word("father"), c.Parents.Father},
		{p.Word("mother"), c.Parents.Mother},
	} {
		if note[1] != "" {
			p.writeDetail("%s: %s", note[0], note[1])
		}
	}
	for d, text := range watchlist.ListDetails(watchlist.DescriptionDetails, &c) {
		if text != "" {
			p.writeDetail("%s: %s", p.Word(d.Key), strings.ReplaceAll(text, "\n", "; "))
		}
	}
	for _, caveat := range c.Caveats {
		p.writeDetail("%s: %s", p.Word("caveat"), caveat)
	}
	if c.Unsettled {
		p.writeDetail("unsettled namesake")
	}
	if c.Threshold == client.CandidateThresholdBelow {
		p.writeDetail("below the threshold")
	}
	for _, advice := range []client.Advice{c.Limited.Notice, c.Cleared.Advice, c.Arrest.Notice, c.Restored} {
		if notice := p.Advice(advice); notice != "" {
			p.writeDetail("%s", notice)
		}
	}
	if l := c.Links; l.First != "" {
		p.writeDetail("%s (%s: %s)", p.Advice(l.Notice), p.Word(l.Action), strings.Join(l.Entries, " "))
	}
}

// formatIf formats x, or returns "" if the number was withheld, as it is from first-line officers.
func (l Language) formatIf(shown bool, format string, x float64) string {
	if !shown {
		return ""
	}
	return l.Text(format, x)
}

// writeDocumentFinding writes what is reported about a document.
func (p *Printer) writeDocumentFinding(d client.DocumentFinding) {
	mark := ""
	if d.Specimen {
		mark = p.Text("SPECIMEN ")
	}
	Highlight(p, Caution, p.Text("DOCUMENT%s: %s", p.ShowCode(" (%s)", d.Kind), p.Advice(d.Notice)))
	p.Rowf("  %sreported: %s %s %s, %s, %s, reference %s, report %s",
		mark, d.Issuer, p.Word(d.Type), p.NumberRange(d.Number, d.NumberTo), p.Word(d.Status), d.Reported, d.Reference, d.ReportId)
}

func (p *Printer) writeObjectFinding(f client.ObjectFinding) {
	name := p.Text("an unnamed person")
	if len(f.Names) > 0 {
		name = f.Names[0].Full
	}
	if len(f.Births) > 0 {
		name += ", " + f.Births[0].Date
	}
	if f.Specimen {
		name = p.Text("SPECIMEN ") + name
	}
	p.Rowf("%s %s: linked to %s (%s, entry %s)", p.Word(f.Object.Kind), f.Object.Value, name, f.Origin.Authority, f.EntryId)
	Row(p, "  "+p.Advice(f.Notice))
	p.writeCandidateNotes(client.Candidate{Warnings: f.Warnings, Contact: f.Contact, Caveats: f.Caveats, Limited: f.Limited})
}

// StampLine is Language.StampLine for a command that prints English.
func StampLine(s client.Stamp) string { return English.StampLine(s) }

// StampLine says which state of the list the node answered from.
func (l Language) StampLine(s client.Stamp) string {
	return Printable(l.Text("List: %d entries, index %d, state %.12s, %s old, %s, node %.8s",
		s.Entries, s.AppliedIndex, s.StateHash, l.formatAge(s.AgeMs), l.describeListState(s), s.Node))
}

func (l Language) describeListState(s client.Stamp) string {
	state := l.Text("connected")
	if !s.Connected {
		state = l.Text("CUT OFF from the cluster")
	}
	if s.Diverged {
		state += l.Text(", DIVERGED: this list differs from the other nodes', ask one of them")
	}
	if s.Incomplete {
		state += l.Text(", INCOMPLETE: a part of the list has not yet arrived")
	}
	if s.ClockDoubt != nil {
		state += l.Text(", CLOCK IN DOUBT")
	}
	if len(s.Paused) > 0 {
		state += l.Text(", WITHOUT the paused list of %s", strings.Join(s.Paused, ", "))
	}
	if s.Provisional > 0 {
		state += l.Text(", with %d provisional entries of this node", s.Provisional)
	}
	return state
}

// StageLine lists how long each stage of a search took.
func (l Language) StageLine(stages []client.Stage) string {
	parts := watchlist.Map(stages, func(s client.Stage) string { return fmt.Sprintf("%s %.2f ms", l.Word(s.Stage), float64(s.Us)/1000) })
	return l.Text("Stages: %s", strings.Join(parts, ", "))
}
