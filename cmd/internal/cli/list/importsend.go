package list

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"sync"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

const (
	// chunkPhotos is how many bytes of photos go into one request. A node takes
	// 8 MiB, and base64 makes four bytes of three; the rest is for the lines.
	chunkPhotos = 4 << 20
	// parallelRequests is how many requests run at once: a node encodes faces on all cores while other writes wait for the
	// disks.
	parallelRequests = 4
	// linesPerMillisecond is how many lines share the time in their ids. Journals rely on it.
	linesPerMillisecond = 512
)

// sender writes records to a node and notes what is done in the journal.
type sender struct {
	im      *importRun
	c       *client.Client
	journal *Journal
	origin  string

	mu sync.Mutex // guards im.report while requests are on their way
}

// updateReport changes the report under the lock.
func (s *sender) updateReport(change func(*importReport)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.im.report)
}

// write sends the records with their photos, in requests that fit a node's limits.
func (im *importRun) write(ctx context.Context, good []*listfile.Record) (err error) {
	c := im.env.Client()
	// The cluster's origin is part of the entries' ids; asking for it also finds
	// out whether the node can be reached before anything is begun.
	st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
	if err != nil {
		return err
	}
	j, path, err := im.openJournal(ctx)
	if err != nil {
		return err
	}
	defer func() {
		// Once an edition is written, the list itself says what is to do: the same file may come again after another one.
		if err = errors.Join(err, j.Close()); err == nil && im.isEdition && !im.flags.dryRun && path != "" {
			err = os.Remove(path)
		}
	}()
	if !im.flags.dryRun {
		im.report.Batch = j.Batch()
		compare := im.env.WatchAlerts(ctx)
		defer func() { im.report.Alerts = compare() }()
	}
	s := &sender{im: im, c: c, journal: j, origin: st.Origin.Country}
	err = batchLoop[pendingLine]{
		maxLines: cli.ImportChunkLines, parallel: parallelRequests, post: s.post, record: s.recordResults,
		load: func(ctx context.Context, i int) (*pendingLine, int, error) { return s.loadUnsent(ctx, good[i]) },
	}.run(ctx, im.env, len(good))
	if good[0].Review != nil && isUnknownField(err) {
		return hint.Wrap(errors.New("the node's version can't check a row against its code"), "Upgrade the node first.")
	}
	return err
}

// pendingLine is a line to be sent: the record and its photos.
type pendingLine struct {
	rec    *listfile.Record
	photos []linePhoto
	size   int // bytes of the photos
}

// loadUnsent returns a line and the bytes of its photos, or nil if an earlier run has left nothing of it to send.
func (s *sender) loadUnsent(ctx context.Context, rec *listfile.Record) (*pendingLine, int, error) {
	step, done := s.journal.Done(rec.Line, 0)
	if rec.Update != nil && s.im.list.StepAt(rec.Line).IsUnchanged && string(rec.Entry.ID) != s.deriveEntryID(rec.Line) {
		s.updateReport(func(r *importReport) { r.Reading.countUpdate(false) })
		return nil, 0, nil
	}
	if id := rec.Entry.ID; id != "" && id != step.Entry && rec.Entry.Revision == 0 {
		done = false // The person is listed anew, or the line's entry was merged into another.
	}
	if done && s.im.bySource && rec.Entry.ID == "" {
		if isListed, err := s.checkStillListed(ctx, step); !isListed {
			return nil, 0, err
		}
	}
	if rec.Update != nil && string(rec.Entry.ID) == s.deriveEntryID(rec.Line) {
		rec.Entry.ID, rec.Update = "", nil // this batch made the entry, so the line is resumed and updates nothing
	}
	if done && rec.Update == nil {
		s.updateReport(func(r *importReport) {
			r.Skipped, s.im.results[rec.Line] = r.Skipped+1, client.ImportResult{Outcome: "unchanged"}
		})
		if again, err := s.retryPhotos(ctx, rec, step); !again {
			return nil, 0, err
		}
	}
	pc, err := s.loadLine(ctx, rec)
	return &pc, pc.size, err
}

// post sends lines in one request.
//
// Each entry has an id that follows from batch and line: a line that was written
// although its answer got lost is found "unchanged", and never makes a second
// entry. (An idempotency key for the request would be wrong here: what is left of
// a chunk differs from run to run.) Photos go along with their line and not after
// it, since an undo leaves entries alone that were changed after the batch.
func (s *sender) post(ctx context.Context, open []pendingLine) (*http.Response, error) {
	req := client.ImportRequest{Label: s.im.nameBatch(), Lines: make([]client.ImportLine, 0, len(open))}
	for _, pc := range open {
		line := client.ImportLine{Line: pc.rec.Line, Id: s.deriveEntryID(pc.rec.Line), Entry: EntryInput(&pc.rec.Entry)}
		line.Source, line.Update = toEntrySource(pc.rec.Entry.Source), (*client.LineUpdate)(pc.rec.Update)
		// An export from another country brings new entries, since an id names its owner.
		if id := pc.rec.Entry.ID; id != "" && string(id.Origin()) == s.origin {
			line.Id, line.Revision = string(id), int64(pc.rec.Entry.Revision)
		}
		if pc.rec.StatesDescription {
			watchlist.StateDescription(&line.Entry)
		}
		line.Entry.ExtensionAssessment = pc.rec.Assessment
		for _, ph := range pc.photos {
			line.Entry.Faces = append(line.Entry.Faces, client.FaceInput{Photo: client.PhotoInput{Image: ph.bytes}})
		}
		if r := pc.rec.Review; r != nil {
			line.Entry = client.EntryInput{}
			line.Review = &client.LineReview{Assessment: pc.rec.Assessment, End: client.EndKind(r.End), ReviewBy: r.Next, ExpiresAt: r.Until}
			line.Review.Person = (*client.NamedPerson)(&r.Person)
		}
		req.Lines = append(req.Lines, line)
	}
	params := &client.ImportEntriesParams{DryRun: s.im.flags.dryRun, XKeepPictures: true}
	return s.c.ImportEntries(ctx, string(s.journal.Batch()), params, req)
}

// recordResults records the result of each line and returns the lines to send again. A line of which the node refuses a photo
// goes again without that photo: the entry counts.
func (s *sender) recordResults(sent []pendingLine, report *client.ImportReport) (again []pendingLine, err error) {
	results := watchlist.IndexBy(report.Results, func(r client.ImportResult) int { return r.Line })
	s.updateReport(func(*importReport) {
		for _, pc := range sent {
			r := results[pc.rec.Line]
			isAsPlanned := r.Outcome == "created" && pc.rec.Entry.ID == "" && r.Person == nil && len(r.Warnings) == 0
			if isAsPlanned { // Most lines of a long list are, and the plan needs nothing of them.
				delete(s.im.results, r.Line)
			} else {
				s.im.results[r.Line] = r
			}
		}
		maps.Copy(s.im.names, report.Names)
	})
	for _, pc := range sent {
		r, ok := results[pc.rec.Line]
		switch {
		case !ok:
			return nil, fmt.Errorf("the node's report lacks line %d", pc.rec.Line)
		case r.Outcome == "rejected":
			less, dropped, err := s.dropPhotos(pc, r)
			if err != nil {
				return nil, err
			}
			if dropped && !(isPhotoOnly(pc.rec) && len(less.photos) == 0) {
				again = append(again, less)
				continue
			}
			if !dropped {
				s.recordRefusal(pc.rec.Line, "", r.Code, r.Errors)
			}
			s.updateReport(func(r *importReport) { r.Good, s.im.refused[pc.rec.Line] = r.Good-1, true })
			err = s.journal.Record(JournalStep{Line: pc.rec.Line, Entry: watchlist.EntryID(r.Id), Refused: r.Code})
			if err != nil {
				return nil, err
			}
		default:
			if err := s.recordWritten(pc, r); err != nil {
				return nil, err
			}
		}
	}
	return again, nil
}

// recordWritten records that a line and its photos are on the list.
func (s *sender) recordWritten(pc pendingLine, r client.ImportResult) error {
	id := watchlist.EntryID(cmp.Or(r.Id, s.deriveEntryID(pc.rec.Line)))
	if pc.rec.Entry.ID != "" && r.Outcome != "created" {
		isChanged := r.Outcome == "replaced" && (pc.rec.Update == nil || len(r.Changes) > 0)
		s.updateReport(func(report *importReport) { report.Reading.countUpdate(isChanged) })
	}
	if s.recordWarnings(pc.rec.Line, "", r.Warnings); s.im.flags.dryRun {
		return nil
	}
	if _, earlier := s.journal.Done(pc.rec.Line, 0); !earlier && (pc.rec.Entry.ID == "" || r.Outcome != "unchanged") {
		s.updateReport(func(r *importReport) { r.Written++ })
	}
	steps := []JournalStep{{Line: pc.rec.Line, Entry: id, Revision: uint64(r.Revision)}}
	for _, ph := range pc.photos {
		if _, earlier := s.journal.Done(pc.rec.Line, ph.n); !earlier {
			if pc.rec.Entry.ID == "" || r.Outcome == "created" || slices.ContainsFunc(r.Changes, isChangeOfFaces) {
				s.updateReport(func(r *importReport) { r.Photos++ })
			}
			steps = append(steps, JournalStep{Line: pc.rec.Line, Photo: ph.n, Entry: id})
		}
	}
	for _, step := range steps {
		if err := s.journal.Record(step); err != nil {
			return err
		}
	}
	return nil
}

func isChangeOfFaces(c client.FieldChange) bool { return c.Field == "faces" }

// isPhotoOnly reports whether nothing but photos identifies the person.
func isPhotoOnly(r *listfile.Record) bool {
	return len(r.Entry.Names) == 0 && len(r.Entry.Documents) == 0
}

// recordWarnings records the node's warnings about a line or photo that it wrote.
func (s *sender) recordWarnings(line int, field string, warnings []client.Warning) {
	for _, x := range warnings {
		where := cmp.Or(field, x.Pointer)
		s.updateReport(func(r *importReport) {
			finding := listfile.Problem{Line: line, Field: where, Code: x.Code, Detail: x.Detail}
			if isHeld(finding) {
				r.Problems = append(r.Problems, finding)
			} else {
				r.Warnings = append(r.Warnings, finding)
			}
		})
	}
}

func (s *sender) recordRefusal(line int, field, code string, errs []client.FieldProblem) {
	s.updateReport(func(r *importReport) { r.Problems = append(r.Problems, explainRefusal(line, field, code, errs)...) })
}

// explainRefusal returns the problems of a line that the node refused. field, if set, replaces the node's pointers.
func explainRefusal(line int, field, code string, errs []client.FieldProblem) (problems []listfile.Problem) {
	if len(errs) == 0 {
		problems = append(problems, listfile.Problem{Line: line, Field: field, Code: code, Detail: "refused by the node: " + code})
	}
	for _, e := range errs {
		where := cmp.Or(field, e.Pointer)
		problems = append(problems,
			listfile.Problem{Line: line, Field: where, Code: e.Code, Detail: fmt.Sprintf("refused by the node: %s %s", e.Code, e.Detail)})
	}
	return problems
}

// deriveEntryID returns the id of a line's entry: a version 7 UUID whose time is the batch's day and whose other bits
// are derived from batch and line. A line thus has the same id in every run.
func (s *sender) deriveEntryID(line int) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "vigie entry/%s/%d", s.journal.Batch(), line))
	var ms uint64
	if batch := string(s.journal.Batch()); len(batch) > 15 {
		if t, err := time.Parse("20060102", batch[7:15]); err == nil {
			ms = uint64(t.UnixMilli())
		}
	}
	if s.journal.header.HasRisingIDs {
		// The lines of a request then lie together in the node's file. Spread over it, each would have a page written again.
		ms += uint64(line / linesPerMillisecond)
	}
	copy(sum[:6], binary.BigEndian.AppendUint64(nil, ms<<16))
	return formatID(s.origin, sum)
}
