package stop

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// writeEntryNow prints what a person must know of the entry before acting.
func writeEntryNow(w *cli.Printer, now *client.EntryNow, status client.Verdict) {
	if now == nil {
		return
	}
	w.OptionalField("whom to call", cmp.Or(now.Contact, now.Owner))
	// Beside a traveller who is somebody else, the action would read as an order.
	if status != "not_same_person" {
		w.OptionalField("action now", w.Word(now.Action))
	}
	if now.Changed {
		w.Fieldf("CHANGED", "the entry has changed since the search")
		w.OptionalField("revision", formatRevision(now.Revision))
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

func formatRevision(revision int64) string {
	if revision == 0 {
		return ""
	}
	return strconv.FormatInt(revision, 10)
}

func formatValue(v any) string {
	if v == nil {
		return "-"
	}
	text, _ := json.Marshal(v) // The value was decoded from JSON.
	return string(text)
}

// describeOrder returns the mark that follows a status where the status alone would mislead, or "".
func describeOrder(l cli.Language, next *client.Instruction, now *client.EntryNow) string {
	switch {
	case now == nil:
		return ""
	case now.MayHaveExpired:
		return ", " + l.Text("may have expired: check before acting")
	case now.Ended != "" && (next == nil || next.Order == client.OrderRelease):
		return l.Text(", RELEASE (entry %s)", l.Word(now.Ended))
	case next == nil:
		return ""
	}
	switch next.Order {
	case client.OrderDecide, client.OrderConfirm, client.OrderAct, client.OrderNone:
		return ""
	}
	return ", " + strings.ToUpper(l.Advice(next.Title))
}
