package dossier

import (
	"fmt"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// Privacy is the content of the file for the data protection authority. Its texts are in French.
type Privacy struct {
	Origin                watchlist.Origin `json:"origin"`
	MadeAt                time.Time        `json:"made_at"`
	MadeBy, Node, Version string

	// The controller supplies these facts, which no node knows. Todo lists those that are missing.
	Controller, Contact, Authorisation, Processors string
	Todo                                           []string

	Purposes   []watchlist.Purpose
	Categories []watchlist.Category
	Entries    int
	// ByLegalBasis and ByAge count this country's stored entries, as the API's inventory does.
	ByLegalBasis map[string]int
	ByAge        []int
	// Ended is how soon ended records are erased, Traces how soon their copies are, AuditKept how long the audit log is
	// kept, and Session how long a sign-in lasts.
	Ended, Traces, AuditKept, Session string

	Roles    []RoleUse
	Programs []ProgramUse
	Posts    []PostUse
	Partners []PartnerUse
	Policy   Policy
	Members  []string

	TargetFPIR  float64
	Calibration Calibration

	Since    string
	Rounded  int
	Practice []Period
}

// listPeriods returns, in French, the retention periods that the code fixes.
func listPeriods() map[string]string {
	const hour = int64(time.Hour / time.Millisecond)
	formatDays := func(ms int64) string { return fmt.Sprintf("%d jours", ms/(24*hour)) }
	return map[string]string{
		"Referral": fmt.Sprintf("%d heures", watchlist.KeepAttachment/hour), "Hit": formatDays(watchlist.KeepHit),
		"Record": formatDays(watchlist.KeepOpen), "Clearance": formatDays(watchlist.MaxClearance), "Request": formatDays(watchlist.KeepRequest),
		"Digest": formatDays(watchlist.KeepTakenOff),
	}
}

// formatPeriod writes a month such as 2027-01 as 01/2027. A year stays as it is.
func formatPeriod(period string) string {
	if year, month, ok := strings.Cut(period, "-"); ok {
		return month + "/" + year
	}
	return period
}

// nameCountry returns the French name of a country's code.
func nameCountry(code any) string { return cell.NameCountry(watchlist.Country(fmt.Sprint(code)), "fr") }

// RoleUse says who may do what.
type RoleUse struct {
	Role     watchlist.Role
	Accounts int
	May      string
}

// ProgramUse is a program that uses an API key, such as an automated gate.
type ProgramUse struct {
	Label, Post string
	Role        watchlist.Role
}

// PostUse is an edge post and the number of records that it has a copy of. Nobody can confirm that a removed post has
// erased its copy.
type PostUse struct {
	Name    string
	Records int64
	Removed bool
}

// PartnerUse says what is exchanged with a country.
type PartnerUse struct{ Country, Name, Sent, Received string }

// Policy is the sharing policy in force.
type Policy struct {
	Revision int64
	By       string
	At       time.Time
	Grants   []Grant
}

// Grant is one rule of a sharing policy, in words.
type Grant struct{ To, What, Groups string }

// Period holds the rounded statistics of one period.
type Period struct {
	Period                                                  string
	Searches, Leads, Confirmed, NotSamePerson, Inconclusive int64
}

// PrivacyPage renders the file for the data protection authority as printable HTML.
func PrivacyPage(p *Privacy) ([]byte, error) {
	for _, x := range []struct{ value, what string }{
		{p.Controller, "qui est responsable"},
		{p.Contact, "où écrire"},
		{p.Authorisation, "le numéro d'autorisation"},
		{p.Processors, "les sous-traitants"},
	} {
		if x.value == "" {
			p.Todo = append(p.Todo, x.what)
		}
	}
	return render("privacy.tmpl", p, func(s string) string { return s })
}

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

// Letter is the answer to a person who asked about their own data. Without Disclosed, every recipient gets the same
// text.
type Letter struct {
	Office, Name, Contact, Request string
	ReceivedAt, At                 time.Time
	// Disclosed is what the person is told in addition, in French.
	Disclosed string
}

// LetterPage renders the letter as printable HTML.
func LetterPage(l *Letter) ([]byte, error) {
	return render("letter.tmpl", l, func(s string) string { return s })
}
