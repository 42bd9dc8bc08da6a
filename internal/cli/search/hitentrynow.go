package search

import (
	"encoding/json"

	"vigie/api/client"
	"vigie/internal/cli"
)

// writeEntryNow prints what a person must know of the entry before acting. A node of an earlier release sends none.
func writeEntryNow(w *cli.Printer, now *client.EntryNow) {
	if now == nil {
		return
	}
	w.OptionalField("WARNING", cli.Words(w.Language, now.Warnings))
	cli.FieldEach(w, w.Word("caveat"), now.Caveats)
	w.OptionalField("whom to call", now.Contact)
	w.OptionalField("action now", w.Word(now.Action))
	if now.Changed {
		w.Fieldf("CHANGED", "the entry has changed since the search")
	}
	for _, c := range now.Changes {
		text := w.Word(c.Field)
		if c.Before != nil || c.After != nil {
			text += ": " + formatValue(c.Before) + " → " + formatValue(c.After)
		}
		w.Field("", text)
	}
	if !now.Stamp.Connected || now.Stamp.Diverged {
		cli.Row(w, w.StampLine(now.Stamp))
	}
	cli.Lines(w, w.DescribeStampClock(now.Stamp))
	cli.Lines(w, w.PartnerAgeLines(now.Stamp.Partners)...)
}

func formatValue(v any) string {
	if v == nil {
		return "-"
	}
	text, _ := json.Marshal(v) // The value was decoded from JSON.
	return string(text)
}

// describeEnding returns the mark that follows the status of a record whose entry has or may have ended, or "".
func describeEnding(l cli.Language, now *client.EntryNow) string {
	if now != nil && now.MayHaveExpired {
		return ", " + l.Text("may have expired: check before acting")
	}
	if now == nil || now.Ended == "" {
		return ""
	}
	return l.Text(", RELEASE (entry %s)", l.Word(now.Ended))
}
