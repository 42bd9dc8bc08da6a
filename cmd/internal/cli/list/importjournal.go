package list

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/google/uuid"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// journalPath returns the path of an input file's journal.
func journalPath(input string) string { return input + ".vigie-journal" }

// placeJournal returns the name after which the input's journals are called. That is the input's own, unless nothing can be written
// beside it: then its journals stand in the user's folder of state. It is "" if that can't be written either.
func (im *importRun) placeJournal() string {
	if !isPipe(im.path) && mayWriteIn(filepath.Dir(im.path)) {
		return im.path
	}
	dir := filepath.Join(cmp.Or(im.env.Getenv("XDG_STATE_HOME"), filepath.Join(im.env.Getenv("HOME"), ".local", "state")), "vigie")
	if !filepath.IsAbs(dir) || os.MkdirAll(dir, 0o700) != nil || !mayWriteIn(dir) {
		return ""
	}
	name := filepath.Join(dir, DigestInput(im.input)[:16])
	// The folder may have been locked since an earlier run.
	if earlier, err := os.ReadFile(journalPath(im.path)); err == nil {
		if _, err := os.Stat(journalPath(name)); err != nil && os.WriteFile(journalPath(name), earlier, 0o600) != nil {
			return ""
		}
	}
	return name
}

func mayWriteIn(dir string) bool {
	file, err := os.CreateTemp(dir, ".vigie-")
	return err == nil && errors.Join(file.Close(), os.Remove(file.Name())) == nil
}

// openJournal opens the journal of an earlier run on this cluster, or starts a new journal. A journal none of whose entries the
// cluster has belongs to another, such as the one on which the file was tried, and is left as it is.
func (im *importRun) openJournal(ctx context.Context) (_ *Journal, path string, _ error) {
	name := im.placeJournal()
	if name == "" {
		if !im.bySource && !im.flags.dryRun {
			return nil, "", hint.Wrap(errors.New("no journal can be written, so a second run would enter everybody again"),
				"Set XDG_STATE_HOME to a folder in which you may write.")
		}
		j, err := ReadJournal("", JournalHeader{Batch: drawBatchID(), HasRisingIDs: true}) // A second run recognises the persons who were written.
		return j, "", err
	}
	if im.sheet != "" {
		name += "." + DigestInput([]byte(im.sheet))[:8]
	}
	for n, path := 2, journalPath(name); ; n, path = n+1, journalPath(fmt.Sprint(name, ".", n)) {
		j, err := im.openJournalAt(path)
		if err != nil {
			return nil, "", err
		}
		isOurs, err := im.hasAnyEntry(ctx, j.SampleEntries())
		if isOurs {
			return j, path, nil
		} else if err := errors.Join(err, j.Close()); err != nil {
			return nil, "", err
		}
	}
}

// hasAnyEntry reports whether the cluster has one of some entries. It is true for none.
func (im *importRun) hasAnyEntry(ctx context.Context, ids []watchlist.EntryID) (bool, error) {
	for _, id := range ids {
		_, err := cli.Answer[client.Entry](im.env.Client().GetEntry(ctx, string(id), &client.GetEntryParams{}))
		if !cli.HasStatus(err, http.StatusNotFound) {
			return err == nil, err
		}
	}
	return len(ids) == 0, nil
}

func drawBatchID() watchlist.BatchID {
	return watchlist.BatchID(fmt.Sprintf("import-%s-%s", time.Now().UTC().Format("20060102"), uuid.NewString()[:8]))
}

func (im *importRun) openJournalAt(path string) (*Journal, error) {
	open := OpenJournal
	if im.flags.dryRun {
		if open = ReadJournal; im.flags.restart {
			path = ""
		}
	} else if im.flags.restart {
		if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
			return nil, err
		}
	}
	j, err := open(path, JournalHeader{Batch: drawBatchID(), Input: DigestInput(im.input), Mapping: im.mapSum, HasRisingIDs: true})
	if errors.Is(err, ErrOtherInput) && im.bySource && !im.flags.restart {
		im.flags.restart = true
		return im.openJournalAt(path)
	}
	if errors.Is(err, ErrOtherInput) {
		return nil, hint.Wrap(err, "Put corrected lines into a file of their own and import that. If the earlier batch was undone, "+
			"give --restart to begin a new batch from %s; otherwise that enters everybody a second time.", filepath.Base(im.path))
	}
	return j, err
}

// checkStillListed reports whether the entry that an earlier run wrote for a line still counts, and rejects the line if not.
func (s *sender) checkStillListed(ctx context.Context, step JournalStep) (bool, error) {
	e, err := cli.Answer[client.Entry](s.c.GetEntry(ctx, string(step.Entry), &client.GetEntryParams{}))
	if !cli.HasStatus(err, http.StatusNotFound) && (err != nil || e.Status != "withdrawn") {
		return err == nil, err
	}
	s.updateReport(func(r *importReport) {
		r.Good, s.im.results[step.Line] = r.Good-1, client.ImportResult{Outcome: "rejected"}
		r.Problems = append(r.Problems, listfile.Problem{
			Line: step.Line, Code: "written_and_gone",
			Detail: "an earlier run wrote it, but it is no longer listed: --restart enters it again",
		})
	})
	return false, nil
}
