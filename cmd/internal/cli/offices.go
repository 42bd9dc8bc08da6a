package cli

import (
	"io"

	"vigie/api/client"
)

// WriteOfficeWarnings prints the node's doubts about names of posts and services. warnings may be nil.
func WriteOfficeWarnings(w io.Writer, warnings *[]client.OfficeWarning) {
	if warnings == nil {
		return
	}
	for _, warning := range *warnings {
		Rowf(w, "WARNING: %s", warning.Advice.En)
	}
}
