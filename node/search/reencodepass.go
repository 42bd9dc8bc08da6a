package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"vigie/internal/wait"
	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// batchFaces is the number of faces from which on a command is sent. With the last entry's faces it stays under
	// command.MaxEncoded.
	batchFaces = 12
	// minPass is how long work goes on at least before the list is surveyed again, which brings in what other nodes did.
	minPass = 10 * time.Second
	// actor is the principal of the commands and audit events, as of all that a node does by itself.
	actor = "node"
)

// work re-encodes pending entries until the next survey is due.
func (w *Reencoder) work(ctx context.Context, s *survey) error {
	var batch []command.ReencodeEntry
	began, faces := time.Now(), 0
	for _, id := range s.pending {
		item, err := w.encodeEntry(ctx, id)
		if err != nil {
			return errors.Join(err, w.write(ctx, batch))
		}
		if len(item.Faces) > 0 {
			batch, faces = append(batch, item), faces+len(item.Faces)
		}
		if faces >= batchFaces {
			if err := w.write(ctx, batch); err != nil {
				return err
			}
			batch, faces = nil, 0
		}
		if time.Since(began) > minPass && time.Now().After(s.next) {
			break
		}
	}
	return w.write(ctx, batch)
}

// encodeEntry encodes the faces of an entry that are still pending, and notes those that have a problem. After each
// photo it rests as long as it worked.
func (w *Reencoder) encodeEntry(ctx context.Context, id watchlist.EntryID) (command.ReencodeEntry, error) {
	item := command.ReencodeEntry{Entry: id}
	e, err := w.List.Entry(id)
	if err != nil {
		return item, wait.Ignore(err, watchlist.ErrNotFound)
	}
	for _, f := range w.countFaces(e, new(watchlist.Reencoding)) {
		began := time.Now()
		found, err := w.Examiner.Examine(ctx, f)
		if err != nil {
			return item, err
		}
		change := command.ReencodeFace{ID: f.ID, Photo: f.Photo, IfModel: f.Model}
		switch measured, isKnown := findRating(found); {
		case w.Rates && isKnown:
			change.Quality = addRating(f.Quality, measured)
			item.Faces = append(item.Faces, change)
		case found.Problem != "" || w.Rates:
			w.problems[faceKey{id, f.ID}] = cmp.Or(found.Problem, watchlist.PhotoRefused)
		default:
			change.Values = watchlist.EncodeTemplate(found.Sample.Template[watchlist.FirstValues:])
			item.Faces = append(item.Faces, change)
		}
		_ = wait.Sleep(ctx, min(time.Since(began), maxYield))
	}
	return item, nil
}

// write proposes a batch, records it in the audit log, and waits until this node's list has it.
func (w *Reencoder) write(ctx context.Context, batch []command.ReencodeEntry) error {
	if len(batch) == 0 || ctx.Err() != nil {
		return ctx.Err()
	}
	result, err := w.Cluster.Propose(ctx, command.New(actor, command.Reencode{Model: w.Examiner.Engine.Model(), Items: batch}))
	switch {
	case errors.Is(err, watchlist.ErrOutcomeUnknown):
		return errors.Join(err, w.record(ctx, batch, "outcome_unknown", 0))
	case err != nil:
		return err
	case result.Code != command.OK:
		return fmt.Errorf("the cluster refuses to re-encode: %s", result.Code)
	}
	var written []command.ReencodeEntry
	for i, r := range result.Items {
		w.noteResult(batch[i], r.Code)
		if r.Code == command.OK {
			written = append(written, batch[i])
		}
	}
	if err := w.record(ctx, written, "ok", result.Index); err != nil {
		return err
	}
	return w.Cluster.WaitIndex(ctx, result.Index)
}

// noteResult remembers what must not be proposed again. After a conflict the next survey tells what is left.
func (w *Reencoder) noteResult(item command.ReencodeEntry, code command.Code) {
	for _, f := range item.Faces {
		switch key := (faceKey{item.Entry, f.ID}); {
		case code == command.OK && w.request != nil:
			w.request.written[key] = true
		case code != command.OK && code != command.Conflict:
			w.problems[key] = watchlist.PhotoRefused
		}
	}
}

// record writes the audit event for some entries, also while the node is stopping.
func (w *Reencoder) record(ctx context.Context, items []command.ReencodeEntry, outcome string, index uint64) error {
	if len(items) == 0 {
		return nil
	}
	event := watchlist.AuditEvent{
		Kind: watchlist.AuditWrite, Operation: "reencodeFaces", Principal: actor, Outcome: outcome, Index: index,
		Models: map[string]string{"encoder_second": w.Examiner.Engine.Model()},
	}
	faces := 0
	for _, item := range items {
		event.Entries, faces = append(event.Entries, item.Entry), faces+len(item.Faces)
	}
	event.Changes = []string{"templates=" + strconv.Itoa(faces)}
	if w.Rates {
		event.Models, event.Changes = nil, []string{"quality_scores=" + strconv.Itoa(faces)}
	}
	_, err := w.Audit(context.WithoutCancel(ctx), event)
	return wrap.Error(err, "record the re-encoding in the audit log")
}
