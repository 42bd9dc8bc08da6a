package list

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"path/filepath"

	"vigie/api/client"
	"vigie/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/listfile"
)

// goneEntry is an entry whose person has left the list.
type goneEntry struct {
	client.GoneEntry
	Withdrawn bool `json:"withdrawn,omitempty"`
}

func (g *goneEntry) isSure() bool { return g.Reason != "unsure" }

func (g *goneEntry) explain() string {
	switch {
	case g.Withdrawn:
		return "withdrawn"
	case !g.isSure():
		return "not sure, so it stays: answer the questions, correct the rejected rows, and check that this is the right file"
	case g.Reason == "closed":
		return "the file says that the person is no longer wanted"
	}
	return "has left the list"
}

// recognise connects the list with the entries that its persons have already, and notes who is gone.
func (im *importRun) recognise(ctx context.Context, source string) error {
	plan := im.report.Plan
	if plan.hasSource = source != "" || im.list.SourceFormat() != ""; im.list.SourceFormat() != "" {
		im.bySource = true
		return im.linkImported(ctx)
	}
	req := client.RecognitionRequest{Source: source, Excerpt: im.list.IsExcerpt()}
	for _, id := range im.list.Identities() {
		req.Persons = append(req.Persons, client.ListedPerson(id))
	}
	known, err := cli.Retry[client.Recognition](ctx, func() (*http.Response, error) { return im.env.Client().RecognisePersons(ctx, req) })
	warn := func(detail string) { im.list.Warnings = append(im.list.Warnings, listfile.Problem{Detail: detail}) }
	switch isOldNode := hasStatus(err, http.StatusNotFound) || hasStatus(err, http.StatusMethodNotAllowed); {
	case isOldNode && source == "":
		warn("the node's release can't tell who is listed already, so a person without a document may be entered twice")
		return nil
	case isOldNode:
		return hint.Wrap(errors.New("--source: the node's release knows no editions"), "Upgrade the nodes first.")
	case err != nil:
		return err
	case known.Stale && !im.flags.dryRun:
		return hint.Wrap(errors.New("the node is cut off and can't tell who is listed now"),
			"Run the same command again when the link is back.")
	case known.Stale:
		warn("the node is cut off, so this plan may be out of date")
	}
	matches := make([]listfile.Match, len(known.Matches))
	for i, m := range known.Matches {
		matches[i] = listfile.Match(m)
	}
	im.list.ApplyMatches(matches)
	for _, g := range known.Gone {
		plan.Gone = append(plan.Gone, goneEntry{GoneEntry: g})
	}
	plan.sources, im.bySource = known.Sources, true
	return nil
}

func hasStatus(err error, status int) bool {
	var problem *cli.ProblemError
	return errors.As(err, &problem) && problem.Status == status
}

// linkImported is recognise for another service's list, whose persons have ids.
func (im *importRun) linkImported(ctx context.Context) error {
	var earlier []listfile.Imported
	params := &client.ListEntriesParams{Source: client.ListEntriesParamsSource(im.list.SourceFormat()), Limit: 500}
	for more := true; more; more = params.Cursor != "" {
		page, err := cli.Answer[client.EntryList](im.env.Client().ListEntries(ctx, params))
		if err != nil {
			return err
		}
		for _, e := range page.Items {
			source := watchlist.Source{Format: string(e.Source.Format), List: e.Source.List, ID: e.Source.Id}
			earlier = append(earlier, listfile.Imported{Entry: watchlist.EntryID(e.Id), Source: source})
		}
		params.Cursor = page.Next
	}
	im.report.Reading.Gone = im.list.Link(earlier)
	for _, e := range im.report.Reading.Gone {
		gone := client.GoneEntry{EntryId: string(e.Entry), Source: toEntrySource(e.Source)}
		im.report.Plan.Gone = append(im.report.Plan.Gone, goneEntry{GoneEntry: gone})
	}
	return nil
}

func toEntrySource(s watchlist.Source) client.EntrySource {
	return client.EntrySource{Format: client.EntrySourceFormat(s.Format), List: s.List, Id: s.ID}
}

// withdrawGone withdraws the entries of those who have surely left the list.
func (im *importRun) withdrawGone(ctx context.Context) error {
	reason := client.ReasonInput{Reason: "no longer wanted according to " + cmp.Or(im.flags.label, filepath.Base(im.path))}
	for i := range im.report.Plan.Gone {
		g := &im.report.Plan.Gone[i]
		if !g.isSure() {
			continue
		}
		params := &client.WithdrawEntryParams{IdempotencyKey: cli.IdempotencyKey()}
		_, err := cli.Retry[client.EntryWritten](ctx, func() (*http.Response, error) {
			return im.env.Client().WithdrawEntry(ctx, g.EntryId, params, reason)
		})
		if g.Withdrawn = err == nil; err != nil {
			return err
		}
	}
	return nil
}

// doubtAbsences keeps the absent on the list when the node has refused a new person, who may be one of them under other details.
func (im *importRun) doubtAbsences() {
	for line := range im.refused {
		if im.list.StepAt(line).Outcome != listfile.Add {
			continue
		}
		for i := range im.report.Plan.Gone {
			if g := &im.report.Plan.Gone[i]; g.Reason == "absent" {
				g.Reason = "unsure"
			}
		}
		return
	}
}
