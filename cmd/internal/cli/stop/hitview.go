package stop

import (
	"cmp"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// writeView prints the warnings, warrants and custody of a stop. Without a view, now has the entry's warnings.
func writeView(w *cli.Printer, view *client.StopView, now *client.EntryNow) {
	if view == nil {
		if now != nil {
			w.OptionalField("WARNING", cli.Words(w.Language, now.Warnings))
			cli.FieldEach(w, w.Word("caveat"), now.Caveats)
		}
		return
	}
	for _, warning := range view.Warnings {
		w.Field("WARNING", w.Advice(warning.Text))
	}
	writeEvidence(w, view.Evidence)
	for _, x := range view.Warrants {
		facts := slices.DeleteFunc([]string{x.EntryId, x.CaseReference, x.Offence, x.LegalBasis}, func(fact string) bool { return fact == "" })
		w.Field("warrant", strings.Join(facts, " · "))
	}
	for _, p := range view.Photos {
		w.Field("listed photo", p.EntryId+" "+p.FaceId)
	}
	for _, step := range view.Custody {
		writeFollowUp(w, step.FollowUp)
		if step.InError != "" {
			w.Fieldf("", "RECORDED IN ERROR, says %s on %s: %s", step.ReviewedBy, cli.FormatTime(step.ReviewedAt), step.InError)
		} else if step.ReviewedBy != "" {
			w.Fieldf("", "reviewed by %s on %s", step.ReviewedBy, cli.FormatTime(step.ReviewedAt))
		}
	}
	w.OptionalField("handed to", view.HeldBy)
}

func writeFollowUp(w *cli.Printer, f client.FollowUp) {
	what := w.Word(nameMeasure(f.Measure, f.Escaped))
	if f.Recipient != "" {
		what += " (" + f.Recipient + ")"
	}
	switch f.Call {
	case "made":
		what += w.Text(", after a call to the owner")
	case "not_recorded":
		what += w.Text(", WITHOUT A RECORDED CALL to the owner")
	}
	if f.OrderedBy != "" {
		what += w.Text(", on the word of %s", f.OrderedBy)
	}
	w.Fieldf("followed", "%s, recorded %s by %s", what, cli.FormatTime(f.At), describeAccount(f.By, f.ByLogin))
}

// nameMeasure tells an escape from the release as which the API has it.
func nameMeasure(m client.Measure, hasEscaped bool) client.Measure {
	if hasEscaped {
		return escaped
	}
	return m
}

// findLastMeasure returns what became of a referral's traveller, or "".
func findLastMeasure(r *client.Referral) client.Measure {
	if r.View != nil && r.Measure == client.MeasureReleased {
		for _, step := range slices.Backward(r.View.Custody) {
			if step.InError == "" {
				return nameMeasure(r.Measure, step.FollowUp.Escaped)
			}
		}
	}
	return r.Measure
}

// markView returns the marks that a row of a table has room for.
func markView(l cli.Language, view *client.StopView) (marks string) {
	for _, warning := range cmp.Or(view, new(client.StopView)).Warnings {
		if warning.Kind == "specimen" || warning.Kind == "awaits_review" {
			marks += ", " + l.Advice(warning.Text)
		} else if warning.Brief.En != "" && warning.Kind != "stolen_machine" { // The row has its own words for that.
			marks += ", " + l.Advice(warning.Brief)
		}
	}
	for _, evidence := range cmp.Or(view, new(client.StopView)).Evidence {
		for _, line := range evidence.Lines {
			if line.Side == "against" && slices.Contains(line.Kinds, client.EvidenceKindFace) {
				marks += ", " + l.Advice(line.Text)
			}
		}
	}
	return marks
}
