package list

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/list/listfile"
)

func (im *importRun) fetchSettings(ctx context.Context, source string) (*client.SourceSettings, error) {
	return cli.Retry[client.SourceSettings](ctx, func() (*http.Response, error) {
		return im.env.Client().GetListSource(ctx, &client.GetListSourceParams{Name: source})
	})
}

// readEdition reads the input with what its source remembers.
func (im *importRun) readEdition(ctx context.Context, opt listfile.Options) (*listfile.Edition, error) {
	var remembered listfile.SourceSettings
	if im.flags.forget && opt.Source == "" {
		return nil, cli.Usagef("--forget needs --source NAME, which says whose settings to forget")
	}
	if opt.Source != "" && !im.flags.forget {
		settings, err := im.fetchSettings(ctx, opt.Source)
		if err != nil {
			return nil, err
		}
		remembered = listfile.SourceSettings(*settings)
	}
	edition, err := listfile.ReadEdition(im.input, opt, remembered)
	if err != nil && len(remembered.Columns)+len(remembered.Only) > 0 {
		err = hint.Wrap(err, "--forget reads the file without what the list remembers.")
	}
	return edition, explainReading(im.path, edition.List, err)
}

// rememberSettings stores how a written edition was read. The entries count without that, so a failure is only a warning.
func (im *importRun) rememberSettings(ctx context.Context, edition *listfile.Edition, source string) {
	settings := edition.MakeSettings()
	if im.flags.dryRun || settings == nil {
		return
	}
	batch := string(cmp.Or(im.report.Batch, drawBatchID()))
	_, err := cli.Answer[client.ImportReport](im.env.Client().RememberListSource(ctx, batch, nil, client.ListSource{
		Name: source, Settings: (*client.SourceSettings)(settings),
	}))
	if err == nil {
		return
	}
	im.report.Warnings = append(im.report.Warnings, listfile.Problem{
		Code: "settings_not_kept", Detail: "the list does not remember this import's flags, so give them again next time: " + err.Error(),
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
