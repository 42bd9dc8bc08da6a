package list

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// recognise connects the list with the entries that its persons have already, and notes who is gone.
func (im *importRun) recognise(ctx context.Context, source string) error {
	plan := im.report.Plan
	if im.list.SourceFormat() != "" {
		im.bySource = true
		return im.linkImported(ctx)
	}
	known, err := im.askRecognition(ctx, client.RecognitionRequest{Source: source, Excerpt: im.list.IsExcerpt()}, im.list.Identities())
	switch {
	case err != nil:
		return err
	case known.Stale && !im.flags.dryRun:
		return hint.Wrap(errors.New("the node is cut off and can't tell who is listed now"),
			"Run the same command again when the link is back.")
	case known.Stale:
		im.list.Warnings = append(im.list.Warnings, listfile.Problem{Detail: "the node is cut off, so this plan may be out of date"})
	}
	im.applyMatches(known)
	for _, g := range known.Gone {
		plan.Gone = append(plan.Gone, goneEntry{GoneEntry: g})
	}
	plan.sources, im.bySource = known.Sources, true
	return nil
}

func (im *importRun) askRecognition(
	ctx context.Context, req client.RecognitionRequest, persons []listfile.Identity,
) (*client.Recognition, error) {
	req.Persons = slices.Grow(req.Persons, len(persons))
	for _, id := range persons {
		req.Persons = append(req.Persons, client.ListedPerson(id))
	}
	return cli.Retry[client.Recognition](ctx, func() (*http.Response, error) { return im.env.Client().RecognisePersons(ctx, req) })
}

func (im *importRun) applyMatches(known *client.Recognition) {
	im.list.ApplyMatches(watchlist.Map(known.Matches, func(m client.ListMatch) listfile.Match { return listfile.Match(m) }))
}

// linkImported is recognise for another service's list, whose persons have ids.
func (im *importRun) linkImported(ctx context.Context) error {
	var earlier []listfile.Imported
	names := map[string]string{}
	params := &client.ListEntriesParams{Source: client.ListEntriesParamsSource(im.list.SourceFormat()), Limit: 500}
	for more := true; more; more = params.Cursor != "" {
		page, err := cli.Answer[client.EntryList](im.env.Client().ListEntries(ctx, params))
		if err != nil {
			return err
		}
		for _, e := range page.Items {
			earlier = append(earlier, toImported(e.Id, e.Source))
			if len(e.Names) > 0 {
				names[e.Id] = e.Names[0].Full
			}
		}
		params.Cursor = page.Next
	}
	known, err := im.askRecognition(ctx, client.RecognitionRequest{Format: im.list.SourceFormat()}, im.list.ForeignIdentities())
	if err != nil {
		return err
	}
	for _, part := range known.Merged {
		earlier = append(earlier, toImported(part.EntryId, part.Source))
	}
	im.report.Reading.Gone = im.list.Link(earlier)
	im.applyMatches(known)
	for _, e := range im.report.Reading.Gone {
		gone := client.GoneEntry{EntryId: string(e.Entry), Source: toEntrySource(e.Source), Reason: e.Reason(), Merged: e.IsShared}
		gone.Name = names[gone.EntryId]
		if gone.OtherWarrants, err = fetchOtherWarrants(ctx, im.env, gone.EntryId); err != nil {
			return err
		}
		im.report.Plan.Gone = append(im.report.Plan.Gone, goneEntry{GoneEntry: gone})
	}
	return nil
}

func toImported(id string, s client.EntrySource) listfile.Imported {
	return listfile.Imported{Entry: watchlist.EntryID(id), Source: watchlist.Source{Format: string(s.Format), List: s.List, ID: s.Id}}
}

func toEntrySource(s watchlist.Source) client.EntrySource {
	return client.EntrySource{Format: client.EntrySourceFormat(s.Format), List: s.List, Id: s.ID}
}
