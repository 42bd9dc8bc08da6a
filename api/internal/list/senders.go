package list

import (
	"context"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/edition"
)

// Senders keeps the batches of the services apart, and remembers what they have sent.
type Senders struct {
	*request.Env
}

// resolveBatch returns the stored id of the caller's batch of a name; see list.Imports.ResolveBatch.
func (s *Senders) resolveBatch(c *request.Call, prefix, name string, isUndo bool) (watchlist.BatchID, error) {
	return s.Node.Imports.ResolveBatch(c.Caller.ID, c.Caller.Authority, prefix, name, isUndo)
}

// storeSent stores versions in commands that fit the log.
func (s *Senders) storeSent(ctx context.Context, versions []watchlist.SentVersion) error {
	var items []*batchItem[watchlist.SentVersion]
	for _, version := range versions {
		b, err := command.Marshal(version)
		if err != nil {
			return err
		}
		if len(b) <= batchRoom {
			items = append(items, &batchItem[watchlist.SentVersion]{put: version, size: len(b) + itemOverhead})
		}
	}
	for len(items) > 0 {
		chunk, _ := takeChunk(items)
		items = items[len(chunk):]
		if _, err := s.Propose(ctx, request.Idempotency{}, command.SentPut{Versions: chunk}); err != nil {
			return err
		}
	}
	return nil
}

// collectSent returns what must be remembered of the lines that were taken.
func collectSent[T any](items []*batchItem[T]) (versions []watchlist.SentVersion) {
	for _, it := range items {
		if it.sent != nil && it.result.Outcome != client.ImportResultOutcomeRejected {
			it.sent.Item, it.sent.Revision = watchlist.EntryID(it.result.Id), uint64(it.result.Revision)
			versions = append(versions, *it.sent)
		}
	}
	return versions
}

// The warnings of a merge.
const (
	codeKept      = "decision_kept"
	codeReplaced  = "decision_replaced"
	codeDamaged   = "cell_damaged"
	codeUnreached = "stored_value_kept"
)

var mergeDetails = map[string]string{
	codeKept:      "a person has changed this value, and the line only repeats the old one: to go back to that, edit the entry itself",
	codeReplaced:  "a person had changed this value too, and the line's new one replaces it: check which is right",
	codeUnreached: "the entry keeps what it has: to change that, edit the entry itself",
	codeDamaged:   "a spreadsheet has damaged this value, so the stored one stays: save the file as xlsx, with the column as text",
}

// warnOfOutcome warns wherever a line does not leave its entry as it says.
func warnOfOutcome(o edition.Outcome) []client.Warning {
	warnings := warnOfResent(o.Damaged, o.Replaced, slices.Clone(o.Kept))
	if o.IsFirst {
		warnings = warnOfEntered(o.Damaged, o.Kept)
	}
	for _, field := range o.Unreached {
		if !slices.ContainsFunc(warnings, func(w client.Warning) bool { return w.Pointer == "/"+field }) {
			warnings = append(warnings, warnOfMerge(codeUnreached, field)...)
		}
	}
	return warnings
}

// warnOfResent warns of the fields in which a line was damaged, has replaced a person's value, or has left one. No field gets both of
// the last two.
func warnOfResent(damaged, replaced, kept []string) []client.Warning {
	kept = slices.DeleteFunc(kept, func(field string) bool { return slices.Contains(replaced, field) })
	return slices.Concat(warnOfMerge(codeDamaged, damaged...), warnOfMerge(codeReplaced, replaced...), warnOfMerge(codeKept, kept...))
}

// warnOfEntered is warnOfResent for the first line about an item that a person has made.
func warnOfEntered(damaged, kept []string) []client.Warning {
	const detail = "a person has entered this item with another value, which stays: to take the line's, edit the item itself"
	return append(warnOfMerge(codeDamaged, damaged...), watchlist.Map(kept, func(field string) client.Warning {
		return client.Warning{Pointer: "/" + field, Code: codeKept, Detail: detail}
	})...)
}

func warnOfMerge(code string, fields ...string) []client.Warning {
	return watchlist.Map(fields, func(field string) client.Warning {
		return client.Warning{Pointer: "/" + field, Code: code, Detail: mergeDetails[code]}
	})
}
