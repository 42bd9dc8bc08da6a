package dossier

import (
	"time"

	"vigie/watchlist"
)

// Public is what everybody is told of an installation: no account, post, machine or partner
// is named, and numbers are those of statistics, rounded.
type Public struct {
	Origin watchlist.Origin `json:"origin"`
	MadeAt time.Time        `json:"made_at"`
	// Contact is where people write to about their data; "" is said to be missing.
	Contact string `json:"contact"`
	// Ended is how soon ended records are erased, AuditKept how long the log is kept, in
	// French.
	Ended     string `json:"ended"`
	AuditKept string `json:"audit_kept"`

	TargetFPIR  float64     `json:"target_fpir"`
	Calibration Calibration `json:"calibration"`

	Rounded int `json:"rounded_to"`
	// Partial tells that a node could not be asked: wait until it is back. Apart is how many
	// edge posts count their searches themselves.
	Partial bool     `json:"partial"`
	Apart   int      `json:"edge_posts"`
	Periods []Period `json:"periods"`
}

// PublicPage writes the page for the public.
func PublicPage(p *Public) ([]byte, error) {
	return render("public.tmpl", p, func(s string) string { return s })
}
