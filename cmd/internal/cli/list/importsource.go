package list

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/list/listfile"
)

// readEdition reads the input as an edition of its list, with what that remembers.
func (im *importRun) readEdition(ctx context.Context, opt listfile.Options) (*listfile.Edition, error) {
	edition, err := listfile.OpenEdition(im.input, opt, im.flags.forget, listfile.Lists{
		Propose: func(persons []listfile.Identity, stem string) (listfile.Proposal, error) {
			known, err := im.askRecognition(ctx, client.RecognitionRequest{Stem: stem}, persons)
			if isUnknownField(err) {
				err = hint.Wrap(errors.New("the node's version can't recognise a list"), "Add --source NAME, or upgrade the node first.")
			}
			if err != nil {
				return listfile.Proposal{}, err
			}
			return listfile.Proposal(known.Proposal), nil
		},
		Recall: func(name string) (listfile.SourceSettings, error) {
			settings, err := cli.Retry[client.SourceSettings](ctx, func() (*http.Response, error) {
				return im.env.Client().GetListSource(ctx, &client.GetListSourceParams{Name: name})
			})
			if err != nil {
				return listfile.SourceSettings{}, err
			}
			return listfile.SourceSettings(*settings), nil
		},
	})
	if edition == nil {
		return nil, err
	}
	if err != nil && len(edition.Recalled.Columns)+len(edition.Recalled.Only) > 0 {
		err = hint.Wrap(err, "--forget reads the file without what the list remembers.")
	}
	return edition, explainReading(im.path, edition.List, err)
}

// rememberSettings stores how a written edition was read, and what it has left to decide. The entries count without that, so a failure
// is only a warning.
func (im *importRun) rememberSettings(ctx context.Context, edition *listfile.Edition) {
	plan := im.report.Plan
	settings := edition.Conclude(listDepartures(plan.Gone), plan.Withdrawal.ListSize, slices.Collect(maps.Keys(im.refused)))
	if im.flags.dryRun || settings == nil {
		return
	}
	batch := string(cmp.Or(im.report.Batch, drawBatchID()))
	_, err := cli.Retry[client.ImportReport](ctx, func() (*http.Response, error) {
		source := client.ListSource{Name: edition.Name, Settings: (*client.SourceSettings)(settings)}
		return im.env.Client().RememberListSource(ctx, batch, nil, source)
	})
	if err == nil {
		plan.Unfinished = settings.Unfinished != ""
		return
	}
	im.report.Warnings = append(im.report.Warnings, listfile.Problem{
		Code:   "settings_not_kept",
		Detail: "the list remembers neither this import's flags nor what is left to decide, so run the command again: " + err.Error(),
	})
}

// describeSettings returns remembered settings as the flags that they stand for.
func describeSettings(s *listfile.SourceSettings) (flags []string) {
	addPairs := func(flag string, pairs map[string]string) {
		for _, key := range slices.Sorted(maps.Keys(pairs)) {
			flags = append(flags, fmt.Sprintf("%s %q", flag, key+"="+pairs[key]))
		}
	}
	addPairs("--set", s.Set)
	addPairs("--column", s.Columns)
	addPairs("--value", s.Values)
	for _, sheet := range s.Sheets {
		flags = append(flags, fmt.Sprintf("--sheet %q", sheet))
	}
	for _, pattern := range s.Only {
		flags = append(flags, fmt.Sprintf("--only %q", pattern))
	}
	addIf := func(isSet bool, text string) {
		if isSet {
			flags = append(flags, text)
		}
	}
	addIf(s.DateOrder != "", "--dates "+s.DateOrder)
	addIf(s.All, "--all")
	addIf(s.AllSheets, "--all-sheets")
	addIf(len(s.Answers) > 0, fmt.Sprintf("(%d answers)", len(s.Answers)))
	return flags
}
