package cli

import (
	"errors"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// CourtFile says where a command writes a file for a court.
type CourtFile struct {
	Path string
	// requiresComplete makes a gap in the file an error.
	requiresComplete bool
}

// AddFlags adds the flags that all such commands have. recipient and reason are those of the request.
func (c *CourtFile) AddFlags(cmd *cobra.Command, recipient, reason *string) {
	f := cmd.Flags()
	f.StringVar(&c.Path, "to", "", "file to write (required)")
	f.StringVar(recipient, "recipient", "", "the office that gets the file; not a person (required)")
	f.StringVar(reason, "reason", "", "why, such as the number of the requisition (required)")
	f.BoolVar(&c.requiresComplete, "require-complete", false, "fail if the file lacks audit events; the file is still written")
	_ = cmd.MarkFlagFilename("to", "zip")
}

// Save writes the file, says what it lacks by the answer that brought it, and returns the number of bytes.
func (c *CourtFile) Save(env *Env, res *http.Response, body io.ReadCloser) (int64, error) {
	n, err := SaveBody(c.Path, body)
	if err != nil {
		return n, err
	}
	return n, c.warnOfGaps(env, res)
}

func (c *CourtFile) warnOfGaps(env *Env, res *http.Response) error {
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
	if c.requiresComplete {
		return errors.New("the file was written, but is incomplete")
	}
	return nil
}
