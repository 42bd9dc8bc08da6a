package watchlist

import (
	"errors"

	"vigie/internal/texts"
)

// DiskAdvice says what the person at the post can do about a problem that comes
// from the node's disk: "disk_full", "disk_stuck", or "audit_unavailable" for one
// of these reasons. cause may be nil; ok tells whether there is anything to say.
func DiskAdvice(code string, cause error) (a Advice, ok bool) {
	switch {
	case code == "disk_full":
		return texts.Get("disk.full"), true
	case code == "disk_stuck":
		return texts.Get("disk.stuck"), true
	case code == "audit_unavailable" && errors.Is(cause, ErrDiskFull):
		return texts.Get("disk.full_no_search"), true
	case code == "audit_unavailable" && errors.Is(cause, ErrDiskStuck):
		return texts.Get("disk.stuck_no_search"), true
	}
	return Advice{}, false
}
