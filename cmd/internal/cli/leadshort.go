package cli

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"vigie/api/client"
	"vigie/watchlist"
)

// FiguresUsage is the help of --explain, which sets Env.Explain.
const FiguresUsage = "show the figures behind each candidate on a terminal too"

// WriteFindings writes the instruction, the persons and the reasons of a lead, as a terminal shows them without --explain.
func WriteFindings(out io.Writer, lead *client.Lead, l Language, screen Screen) error {
	return writePage(out, screen, func(w io.Writer) { (&Printer{Writer: w, Language: l, isShort: true}).writeFindings(lead) })
}

// writeShortCandidate says all that writeFullCandidate says in words, and leaves out figures and codes.
func (p *Printer) writeShortCandidate(c client.Candidate) {
	for _, line := range findPage(p).Wrap(fmt.Sprintf("%d. ", c.Rank), "     ", Printable(p.describeCandidate(c))) {
		Highlight(p, Strong, line)
	}
	p.writeDetail("%s: %s", strings.ToUpper(p.Word(c.Band)), p.describeAction(c))
	p.writeCandidateNotes(c)
	var sides []client.EvidenceSide
	reasons := map[client.EvidenceSide][]string{}
	for _, e := range c.Evidence {
		side := cmp.Or(e.Side, client.EvidenceSideUndecided)
		if reasons[side] == nil {
			sides = append(sides, side)
		}
		reasons[side] = append(reasons[side], p.describeEvidence(e))
		if e.Params["stated"] != "" {
			reasons[side] = append(reasons[side], "("+p.Text("stated by the traveller")+")")
		}
	}
	for _, side := range sides {
		p.writeDetail("%s: %s", p.Word(side), strings.Join(reasons[side], " "))
	}
	if len(c.ContradictedBy) > 0 {
		p.writeDetail("contradicted by: %s", Words(p.Language, c.ContradictedBy))
	}
	for _, a := range c.Adjustments {
		p.writeDetail("%s", p.Reason(string(a.Code), a.Reason))
	}
	advice := watchlist.Map(c.WouldSettle, func(s client.Settle) string { return p.Advice(s.Advice) })
	if len(advice) > 0 {
		p.writeDetail("would settle it: %s", strings.Join(advice, " "))
	}
}

// WriteStamp says which list the node answered from, with emphasis if that list may be wrong.
func (p *Printer) WriteStamp(s client.Stamp) {
	style := Plain
	if !s.Connected || s.Diverged || s.Incomplete || s.ClockDoubt != nil || len(s.Paused) > 0 {
		style = Caution
	}
	if p.isShort {
		Highlight(p, style, p.Text("List: %d entries, age %s, %s", s.Entries, p.formatAge(s.AgeMs), p.describeListState(s)))
	} else {
		Highlight(p, style, p.StampLine(s))
	}
}
