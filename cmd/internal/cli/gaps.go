package cli

import (
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// RequireCompleteHelp describes the flag --require-complete of the commands that write a file for a court.
const RequireCompleteHelp = "fail if the file lacks audit events; the file is still written"

// WarnOfGaps says what a file for a court lacks, by the answer that brought it. With isRequired, a gap is an error.
func (env *Env) WarnOfGaps(res *http.Response, isRequired bool) error {
	gaps, err := url.ParseQuery(res.Header.Get("X-Vigie-Incomplete"))
	if err != nil || len(gaps) == 0 {
		return err
	}
	names := slices.Concat(slices.Collect(maps.Values(gaps))...)
	slices.Sort(names)
	env.Tell("INCOMPLETE: the file lacks audit events of %s. 'vigie audit verify' says which.", strings.Join(slices.Compact(names), ", "))
	if gaps.Has("no_search") {
		env.Tell("The search itself is missing. Export again once its machine is linked.")
	}
	if isRequired {
		return errors.New("the file was written, but is incomplete")
	}
	return nil
}
