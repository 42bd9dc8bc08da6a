package list

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// batchRoom is how many bytes of a command the items of a batch may fill. The rest is for envelope, label and result.
const batchRoom = command.MaxEncoded - 4<<10

// itemOverhead is what an item of a batch takes in a command besides its own encoding, in bytes.
const itemOverhead = 16

// batchItem is one line of an import. T is the command that writes one entry or one reported document.
type batchItem[T any] struct {
	// result is the outcome of the line. Until the line is written, it is what a dry run answers.
	result client.ImportResult
	put    T
	// size is what put takes in a command, and 0 if there is nothing to write.
	size int
	// named is true if the line came with an id.
	named bool
	// isCorrection is true of a withdrawal whose entry is withdrawn already.
	isCorrection bool
	// sent is what must be remembered of the line, or nil.
	sent *watchlist.SentVersion
}

// entryItem is one line of an import of entries.
type entryItem = batchItem[command.EntryPut]

// compareWriteOrder sorts the lines that write nothing first, then those without an id, then those with one. See proposeLines.
func compareWriteOrder[T any](a, b *batchItem[T]) int {
	rank := func(it *batchItem[T]) int {
		if it.size > 0 && it.named {
			return 2
		}
		return min(it.size, 1)
	}
	return rank(a) - rank(b)
}

// prepareItems prepares every line of a request. A fault of one line rejects that line, and any other error the request.
func prepareItems[T any](count int, prepare func(i int) (batchItem[T], error)) ([]*batchItem[T], error) {
	items := make([]*batchItem[T], count)
	for i := range items {
		it, err := prepare(i)
		if err != nil && !isLineFault(err) {
			return nil, err
		} else if err != nil {
			rejected := rejectLine(it.result.Line, err)
			rejected.Changes, rejected.Successor = it.result.Changes, it.result.Successor
			it = batchItem[T]{result: rejected}
		}
		items[i] = &it
	}
	return items, nil
}

// writeItems proposes items in commands that fit the log, and sets the result of each. It returns the raft index of the
// last command, or 0 if there was none.
func writeItems[T any](
	ctx context.Context, env *request.Env, idem request.Idempotency, items []*batchItem[T], makeCommand func(puts []T) command.Body,
) (index int64, _ error) {
	c := request.CallOf(ctx)
	items = slices.DeleteFunc(slices.SortedStableFunc(slices.Values(items), compareWriteOrder), func(it *batchItem[T]) bool {
		return it.size == 0
	})
	for n := 0; len(items) > 0; n++ {
		puts, ids := takeChunk(items)
		body := makeCommand(puts)
		r, err := proposeLines(ctx, env, idem.ForPart(n), body, ids)
		if err != nil {
			return 0, err
		}
		if len(r.Items) != len(puts) {
			return 0, errors.New("a batch's result has another length than the batch")
		}
		for i, one := range r.Items {
			c.RecordDisclosed(one.Twin)
			result := &items[i].result
			if one.Code != command.OK {
				*result = rejectLine(result.Line, request.ConvertRefusal(one))
				continue
			}
			// A replay names the record that the first try made.
			result.Id, result.Revision = cmp.Or(string(one.Report), string(one.Entry)), int64(one.Revision)
			_, isReport := body.(command.ReportPut)
			c.RecordSubject(watchlist.EntryID(result.Id), isReport)
		}
		index, items = int64(r.Index), items[len(puts):]
	}
	return index, nil
}

// takeChunk returns the first writes that fit one command, at least one, and their ids if the lines came with ids.
func takeChunk[T any](items []*batchItem[T]) (puts []T, ids []string) {
	count := 1
	for size := items[0].size; count < len(items) && items[count].named == items[0].named; count++ {
		if size += items[count].size; size > batchRoom {
			break
		}
	}
	puts = make([]T, 0, count)
	for _, it := range items[:count] {
		if puts = append(puts, it.put); it.named {
			ids = append(ids, it.result.Id)
		}
	}
	return puts, ids
}

// isLineFault reports whether an error is the fault of one line, and not of the node.
func isLineFault(err error) bool {
	status := request.AsError(err).Status()
	return status >= 400 && status < 500 && status != 499
}

func rejectLine(line int, err error) client.ImportResult {
	e := request.AsError(err)
	return client.ImportResult{Line: line, Outcome: client.ImportResultOutcomeRejected, Code: e.Code, Errors: e.Fields}
}

// addResults appends the results of items to a report, and counts the report's outcomes.
func addResults[T any](r *client.ImportReport, items []*batchItem[T]) {
	r.Results = slices.Grow(r.Results, len(items))
	for _, it := range items {
		r.Results = append(r.Results, it.result)
	}
	for _, x := range r.Results {
		switch x.Outcome {
		case client.ImportResultOutcomeCreated:
			r.Created++
		case client.ImportResultOutcomeReplaced:
			r.Replaced++
		case client.ImportResultOutcomeUnchanged:
			r.Unchanged++
		case client.ImportResultOutcomeRejected:
			r.Rejected++
		}
	}
}

// proposeLines proposes one command of an import. ids are the ids that its lines came with, and lines with and without ids never
// share a command. Lines without ids fall into the same commands on every try. Lines with ids do not, because those that an
// interrupted try wrote are unchanged by now. If the replayed result is about other ids, the command is proposed again under a key
// of its own.
func proposeLines(
	ctx context.Context, env *request.Env, idem request.Idempotency, body command.Body, ids []string,
) (command.Result, error) {
	r, err := env.Propose(ctx, idem, body)
	if err != nil || !r.Replayed || len(ids) == 0 || slices.EqualFunc(r.Items, ids, func(one command.Result, id string) bool {
		return string(one.Entry) == id || string(one.Report) == id
	}) {
		return r, err
	}
	idem.Key += "#" + request.HashStrings(ids)
	return env.Propose(ctx, idem, body)
}

// previewResult returns the result of a write over a record at a revision, which is 0 for a new record.
func previewResult(id string, revision uint64) client.ImportResult {
	if revision == 0 {
		return client.ImportResult{Outcome: client.ImportResultOutcomeCreated, Id: id, Revision: 1}
	}
	return client.ImportResult{Outcome: client.ImportResultOutcomeReplaced, Id: id, Revision: int64(revision) + 1}
}

func unchangedResult(id string, revision uint64) client.ImportResult {
	return client.ImportResult{Outcome: client.ImportResultOutcomeUnchanged, Id: id, Revision: int64(revision)}
}

// undoBatch proposes the undoing of a batch of entries or of reports until nothing of it is left.
func undoBatch(
	ctx context.Context, env *request.Env, idem request.Idempotency, batch string, undo command.Body,
) (client.UndoReport, error) {
	c := request.CallOf(ctx)
	c.Event.Subject = batch
	out := client.UndoReport{Batch: batch}
	for n := 0; ; n++ {
		r, err := env.Propose(ctx, idem.ForPart(n), undo)
		if err != nil {
			return out, err
		}
		out.Index, out.Replayed = int64(r.Index), r.Replayed
		for _, one := range r.Items {
			if one.WasWithdrawn && one.Code == command.OK {
				out.Relisted++
			} else if one.WasWithdrawn {
				out.NotRelisted++
			}
			if one.Code != command.OK {
				out.Kept++
				continue
			}
			out.Undone++
			switch _, isReport := undo.(command.ReportUndo); {
			case !isReport && len(c.Event.Entries) < request.MaxAudited:
				c.Event.Entries = append(c.Event.Entries, one.Entry)
			case isReport && len(c.Event.Reports) < request.MaxAudited:
				c.Event.Reports = append(c.Event.Reports, one.Report)
			}
		}
		c.Event.Changes = []string{"undone=" + strconv.Itoa(out.Undone), "kept=" + strconv.Itoa(out.Kept)}
		if !r.More {
			return out, refuseIdleUndo(out)
		}
	}
}

// codeNothingUndone is the problem of an undo that took no record back.
const codeNothingUndone = "nothing_undone"

func refuseIdleUndo(report client.UndoReport) error {
	switch {
	case report.Undone > 0:
		return nil
	case report.Kept == 0:
		return request.Fail(codeNothingUndone)
	}
	return request.FailDetail(codeNothingUndone, "The batch's items ("+strconv.Itoa(report.Kept)+
		") were changed, erased or entered anew since. Undo later imports first, or correct each item.")
}

// resolveID returns the id that a line came with, or draws one if it is "". It refuses an id of another country.
func resolveID(env *request.Env, given string, origin watchlist.Origin) (watchlist.EntryID, error) {
	if given == "" {
		return watchlist.NewEntryID(origin.Country, env.NewID()), nil
	}
	if watchlist.EntryID(given).Origin() != origin.Country {
		return "", request.FailField("foreign_origin", "/id", "foreign_origin", "the id must begin with this cluster's country")
	}
	return watchlist.EntryID(given), nil
}
