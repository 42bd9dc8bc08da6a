package list

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// linePhoto is the n-th photo of a line, counted from 1.
type linePhoto struct {
	n     int
	bytes []byte
}

// loadLine reads a line's photos. Photos that together exceed a request are shrunk; a photo that can't be shrunk is
// refused.
func (s *sender) loadLine(ctx context.Context, rec *listfile.Record) (pendingLine, error) {
	pc := pendingLine{rec: rec}
	for i := range rec.CountPhotos() {
		b, err := s.im.photos.read(rec, i)
		if err != nil {
			return pc, err
		}
		pc.photos, pc.size = append(pc.photos, linePhoto{i + 1, b}), pc.size+len(b)
	}
	share := chunkPhotos / max(1, len(pc.photos))
	for _, long := range cli.ShrinkSizes {
		if pc.size <= chunkPhotos {
			return pc, nil
		}
		if err := s.shrinkPhotos(ctx, &pc, long, share); err != nil {
			return pc, err
		}
	}
	return pc, nil
}

// shrinkPhotos scales each photo of more than share bytes to long pixels on its longer side, and drops files that are
// no photos.
func (s *sender) shrinkPhotos(ctx context.Context, pc *pendingLine, long, share int) error {
	var kept []linePhoto
	pc.size = 0
	for _, ph := range pc.photos {
		if len(ph.bytes) > share {
			small, err := cli.ShrinkPhoto(ctx, s.c, ph.bytes, long)
			var fe *watchlist.FaceError
			switch {
			case errors.As(err, &fe):
				problem := client.FieldProblem{Code: fe.Code, Detail: fe.Detail}
				if err := s.refusePhoto(pc.rec.Line, ph.n, fe.Code, []client.FieldProblem{problem}); err != nil {
					return err
				}
				continue
			case ctx.Err() != nil:
				return errors.New("interrupted")
			case err != nil:
				return err
			}
			ph.bytes = small
		}
		kept, pc.size = append(kept, ph), pc.size+len(ph.bytes)
	}
	pc.photos = kept
	return nil
}

// dropPhotos removes the photos that the node rejected from a line, and reports them.
func (s *sender) dropPhotos(pc pendingLine, r client.ImportResult) (less pendingLine, dropped bool, err error) {
	less = pc
	less.photos = nil
	for i, ph := range pc.photos {
		about := slices.DeleteFunc(slices.Clone(r.Errors), func(e client.FieldProblem) bool {
			return !strings.HasPrefix(e.Pointer+"/", fmt.Sprintf("/faces/%d/", i))
		})
		if len(about) == 0 {
			less.photos = append(less.photos, ph)
			continue
		}
		dropped = true
		less.size -= len(ph.bytes)
		if err := s.refusePhoto(pc.rec.Line, ph.n, r.Code, about); err != nil {
			return less, dropped, err
		}
	}
	return less, dropped, nil
}

// refusePhoto records in report and journal that a photo is left out. The entry is still written.
func (s *sender) refusePhoto(line, n int, code string, errs []client.FieldProblem) error {
	s.recordRefusal(line, fmt.Sprintf("photo %d", n), code, errs)
	return s.journal.Record(JournalStep{Line: line, Photo: n, Refused: code})
}

// retryPhotos sends the photos that an earlier run could not add to a written entry. An entry that is unchanged since
// is sent again whole. A changed entry only gets the photos added, so that nobody's edits are lost.
func (s *sender) retryPhotos(ctx context.Context, rec *listfile.Record, step JournalStep) (again bool, err error) {
	var open []int
	for i := range rec.CountPhotos() {
		if _, done := s.journal.Done(rec.Line, i+1); !done {
			open = append(open, i+1)
		}
	}
	if len(open) == 0 {
		return false, nil
	}
	e, err := cli.Answer[client.Entry](s.c.GetEntry(ctx, string(step.Entry), &client.GetEntryParams{}))
	if err != nil {
		return false, err
	}
	switch {
	case e.Status == "withdrawn":
		return false, nil
	case uint64(e.Revision) == step.Revision || s.im.flags.dryRun:
		return true, nil
	}
	for _, n := range open {
		if err := s.addPhoto(ctx, rec, n, step.Entry); err != nil {
			return false, err
		}
	}
	return false, nil
}

// addPhoto adds one photo to an entry.
func (s *sender) addPhoto(ctx context.Context, rec *listfile.Record, n int, entry watchlist.EntryID) error {
	b, err := s.im.photos.read(rec, n-1)
	if err != nil {
		return err
	}
	f, err := cli.Retry[client.FaceWritten](ctx, func() (*http.Response, error) {
		return s.c.AddPhoto(ctx, string(entry), &client.AddFaceParams{IdempotencyKey: s.journal.Key(rec.Line, n), XKeepPictures: true}, b)
	})
	var pe *cli.ProblemError
	switch {
	case err == nil:
		s.updateReport(func(r *importReport) { r.Photos++ })
		s.recordWarnings(rec.Line, "photos", f.Warnings)
		return s.journal.Record(JournalStep{Line: rec.Line, Photo: n, Entry: entry})
	case errors.As(err, &pe) && pe.Status < 500 && pe.Status != 401 && pe.Status != 403 && pe.Status != 429:
		return s.refusePhoto(rec.Line, n, pe.Code, pe.Errors)
	}
	return err
}
