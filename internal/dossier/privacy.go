package dossier

import (
	"time"

	"vigie/watchlist"
)

// Privacy is what the data protection authority is told of an installation. Texts are
// French.
type Privacy struct {
	Origin                watchlist.Origin `json:"origin"`
	MadeAt                time.Time        `json:"made_at"`
	MadeBy, Node, Version string

	// What no machine knows, as the controller gives it; Todo lists what is missing.
	Controller, Contact, Authorisation, Processors string
	Todo                                           []string

	Purposes   []watchlist.Purpose
	Categories []watchlist.Category
	Entries    int
	// Ended is how soon ended records are erased, Traces how soon copies are, AuditKept
	// how long the log is kept, Session how long a sign-in holds.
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

// RoleUse says who may do what.
type RoleUse struct {
	Role     watchlist.Role
	Accounts int
	May      string
}

// ProgramUse is a program that may ask by a key, such as an automated gate.
type ProgramUse struct {
	Label, Post string
	Role        watchlist.Role
}

// PostUse is an edge post, with how many records it has a copy of. Of one that was removed
// nobody knows that it has erased them.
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

// Period is a period's numbers, rounded.
type Period struct {
	Period                                                  string
	Searches, Leads, Confirmed, NotSamePerson, Inconclusive int64
}

// PrivacyPage writes the file on an installation, to be read and printed.
func PrivacyPage(p *Privacy) ([]byte, error) {
	for _, x := range []struct{ value, what string }{
		{p.Controller, "qui est responsable"}, {p.Contact, "où écrire"}, {p.Authorisation, "le numéro d'autorisation"}, {p.Processors, "les sous-traitants"},
	} {
		if x.value == "" {
			p.Todo = append(p.Todo, x.what)
		}
	}
	return render("privacy.tmpl", p, func(s string) string { return s })
}
