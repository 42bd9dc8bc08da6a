package dossier

import (
	"time"

	"vigie/watchlist"
)

// Public is the content of the page for the public. It names no account, post, machine or partner, and its numbers are
// rounded.
type Public struct {
	Origin watchlist.Origin `json:"origin"`
	MadeAt time.Time        `json:"made_at"`
	// Contact is where people can write about their data. The page marks an empty Contact as missing.
	Contact string `json:"contact"`
	// Ended is how soon ended records are erased, AuditKept how long the log is kept, in
	// French.
	Ended     string `json:"ended"`
	AuditKept string `json:"audit_kept"`

	TargetFPIR  float64     `json:"target_fpir"`
	Calibration Calibration `json:"calibration"`

	Rounded int `json:"rounded_to"`
	// Partial reports that a node could not be asked, so the page should not be published yet. Apart is the number of edge
	// posts, which count their own searches.
	Partial bool     `json:"partial"`
	Apart   int      `json:"edge_posts"`
	Periods []Period `json:"periods"`
}

// PublicPage renders the page for the public as HTML.
func PublicPage(p *Public) ([]byte, error) {
	return render("public.tmpl", p, func(s string) string { return s })
}
