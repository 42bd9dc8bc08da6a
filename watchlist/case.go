package watchlist

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// CaseKind is what a case is about.
type CaseKind string

// The kinds of case. Each has a deadline by law, and a person who must meet it.
const (
	// CaseIncident: the list, or what is known of travellers, was or may have been seen,
	// changed or lost by whom it must not (L30).
	CaseIncident CaseKind = "incident"
	// CaseAccess: somebody asks what is held of them; CaseRectification: somebody asks
	// to have it put right or erased (L22).
	CaseAccess        CaseKind = "access"
	CaseRectification CaseKind = "rectification"
)

// Request reports whether the case is somebody's request about their own data.
func (k CaseKind) Request() bool { return k == CaseAccess || k == CaseRectification }

// CaseID names a case: a letter for the kind (I for incidents, D for requests, "demandes"), the year, a number.
type CaseID string

// NewCaseID makes the id of the nth case of its letter in the year of a time.
func NewCaseID(k CaseKind, now int64, n int) CaseID {
	letter := "I"
	if k.Request() {
		letter = "D"
	}
	return CaseID(fmt.Sprintf("%s-%d-%04d", letter, time.UnixMilli(now).UTC().Year(), n))
}

// CaseAct is what somebody did about a case.
type CaseAct string

// The acts. CaseNotified, CaseHarmless and CaseAnswered meet the deadline.
const (
	CaseNote     CaseAct = "note"
	CaseMeasure  CaseAct = "measure"       // what was done against an incident
	CaseNotified CaseAct = "notified"      // the data protection authority was told
	CaseHarmless CaseAct = "harmless"      // no risk to anybody, or no incident at all
	CaseTold     CaseAct = "subjects_told" // the people concerned were told
	CaseSearched CaseAct = "searched"      // for what is held of whoever asks
	CaseExtended CaseAct = "extended"      // the deadline of a request
	CaseAnswered CaseAct = "answered"
	CaseClosed   CaseAct = "closed"
)

// CaseReply is how much a request is answered.
type CaseReply string

// The replies. ReplyRestricted says the same to everybody, listed or not.
const (
	ReplyRestricted CaseReply = "restricted"
	ReplyDisclosed  CaseReply = "disclosed"
)

// The bounds of a case. They are part of the replicated behaviour.
const (
	MaxCaseSteps = 100
	// IncidentTerm and RequestTerm are how long there is for the act that meets the
	// deadline, in milliseconds: 72 hours, and 30 days unless the case says otherwise.
	IncidentTerm int64 = 72 * 3600 * 1000
	RequestTerm  int64 = 30 * 24 * 3600 * 1000
	// MaxRequestTerm is the latest deadline of a request, from its arrival on.
	MaxRequestTerm int64 = 92 * 24 * 3600 * 1000
	// KeepRequest is how long a request is kept after its last step, KeepIncident an
	// incident.
	KeepRequest  = KeepOpen
	KeepIncident = KeepHit
)

// Claimant is who asks about their own data, and by what it is looked for.
type Claimant struct {
	Names     []Name     `json:"names" cbor:"1,keyasint"`
	Birth     Birth      `json:"birth,omitzero" cbor:"2,keyasint"`
	Documents []Document `json:"documents,omitempty" cbor:"3,keyasint,omitempty"`
	// Contact is where the reply goes; Proof how their identity was checked.
	Contact string `json:"contact" cbor:"4,keyasint"`
	Proof   string `json:"proof" cbor:"5,keyasint"`
}

// CaseStep is one act of one person, or of a node that noticed something.
type CaseStep struct {
	// ID is drawn once, so that a step that is sent again counts once.
	ID   string  `json:"id" cbor:"1,keyasint"`
	Act  CaseAct `json:"act" cbor:"2,keyasint"`
	Text string  `json:"text" cbor:"3,keyasint"`
	// By and At are set by the cluster.
	By string `json:"by" cbor:"4,keyasint"`
	At int64  `json:"at" cbor:"5,keyasint"`
	// Reply goes with CaseAnswered, Due with CaseExtended, Entries with CaseSearched.
	Reply   CaseReply `json:"reply,omitempty" cbor:"6,keyasint,omitempty"`
	Due     int64     `json:"due,omitempty" cbor:"7,keyasint,omitempty"`
	Entries []EntryID `json:"entries,omitempty" cbor:"8,keyasint,omitempty"`
	// InError takes back the earlier steps of this Act, which must be one that meets the deadline.
	InError bool `json:"in_error,omitempty" cbor:"9,keyasint,omitempty"`
}

// Case is something that must be dealt with by a deadline. Times are Unix milliseconds.
type Case struct {
	ID   CaseID   `json:"id" cbor:"1,keyasint"`
	Kind CaseKind `json:"kind" cbor:"2,keyasint"`
	// Title says in a line what it is about; of a request it names nobody.
	Title string `json:"title" cbor:"3,keyasint"`
	// KnownAt is when the clock began: the incident was noticed, the request came in.
	KnownAt int64 `json:"known_at" cbor:"4,keyasint"`
	Due     int64 `json:"due" cbor:"5,keyasint"`
	// MetAt is when the deadline was met, 0 while it runs.
	MetAt    int64      `json:"met_at,omitempty" cbor:"6,keyasint,omitempty"`
	ClosedAt int64      `json:"closed_at,omitempty" cbor:"7,keyasint,omitempty"`
	Claimant *Claimant  `json:"claimant,omitempty" cbor:"8,keyasint,omitempty"`
	Steps    []CaseStep `json:"steps" cbor:"9,keyasint"`
	// Watch names what a node noticed by itself, as "kind:account", so that it opens one
	// case for it; "" when a person opened it.
	Watch     string `json:"watch,omitempty" cbor:"10,keyasint,omitempty"`
	ChangedAt int64  `json:"changed_at" cbor:"11,keyasint"`
	// Export is set in a case of the kind CaseExport, and in no other.
	Export *ExportNotice `json:"export,omitempty" cbor:"12,keyasint,omitempty"`
	// Theft is set in the incident of a stolen machine.
	Theft *Theft `json:"theft,omitempty" cbor:"13,keyasint,omitempty"`
	// EdgePost names the edge post that has reported the incident to this cluster.
	EdgePost string `json:"edge_post,omitempty" cbor:"14,keyasint,omitempty"`
}

// KeepUntil is when the case is deleted: never while it is open.
func (c *Case) KeepUntil() int64 {
	switch {
	case c.ClosedAt == 0:
		return 0
	case c.Kind.Request():
		return c.ClosedAt + KeepRequest
	case c.Kind == CaseExport:
		return c.ClosedAt + KeepExportNotice
	}
	return c.ClosedAt + KeepIncident
}

// Knows reports whether the case has a step already.
func (c *Case) Knows(step string) bool {
	return slices.ContainsFunc(c.Steps, func(s CaseStep) bool { return s.ID == step })
}

// Accused is the account or key that the case is about, "" for none: whoever has it must not
// be the one to call it harmless, or to close it.
func (c *Case) Accused() string {
	_, who, _ := strings.Cut(c.Watch, ":")
	return who
}

// Late reports whether the deadline has passed, or was met too late.
func (c *Case) Late(now int64) bool {
	if c.MetAt > 0 {
		return c.MetAt > c.Due
	}
	return now > c.Due
}

// acts lists what can be done about a case of a kind.
func (k CaseKind) acts() []CaseAct {
	if k.Request() {
		return []CaseAct{CaseNote, CaseSearched, CaseExtended, CaseAnswered, CaseClosed}
	}
	return []CaseAct{CaseNote, CaseMeasure, CaseNotified, CaseHarmless, CaseTold, CaseClosed}
}

// Take adds a step whose By and At are set. It reports whether the case allows it: a
// closed one takes none, and none is closed before its deadline was met. A full one takes
// only what it still needs to end.
func (c *Case) Take(s CaseStep) bool {
	if c.ClosedAt > 0 || s.Act == CaseClosed && c.MetAt == 0 {
		return false
	}
	if s.InError {
		return c.takeBack(s)
	}
	ends := s.Act == CaseClosed || c.MetAt == 0 && s.Act.meetsDeadline()
	if len(c.Steps) >= MaxCaseSteps && !ends {
		return false
	}
	switch s.Act {
	case CaseNotified, CaseHarmless, CaseAnswered:
		c.MetAt = cmp.Or(c.MetAt, s.At)
	case CaseExtended:
		if c.MetAt > 0 || s.Due <= c.Due {
			return false
		}
		c.Due = s.Due
	case CaseClosed:
		c.ClosedAt = s.At
	}
	c.Steps, c.ChangedAt = append(c.Steps, s), s.At
	return true
}

func (a CaseAct) meetsDeadline() bool {
	return a == CaseNotified || a == CaseHarmless || a == CaseAnswered
}

// takeBack adds a step that marks an error. The deadline runs again unless another act has met it.
func (c *Case) takeBack(mark CaseStep) bool {
	var standing []CaseStep
	hasEffect := false
	steps := append(slices.Clip(c.Steps), mark)
	for _, s := range steps {
		isSameAct := func(earlier CaseStep) bool { return earlier.Act == s.Act }
		if s.InError {
			hasEffect = slices.ContainsFunc(standing, isSameAct)
			standing = slices.DeleteFunc(standing, isSameAct)
		} else if s.Act.meetsDeadline() {
			standing = append(standing, s)
		}
	}
	if !hasEffect || len(c.Steps) > MaxCaseSteps+1 {
		return false
	}
	c.Steps, c.ChangedAt, c.MetAt = steps, mark.At, 0
	if len(standing) > 0 {
		c.MetAt = standing[0].At
	}
	return true
}

// Validate lists what is wrong with a case that is opened at a time.
func (c *Case) Validate(now int64) ValidationError {
	k := &checker{}
	oneOf(k, "/kind", c.Kind, CaseIncident, CaseAccess, CaseRectification)
	k.text("/title", c.Title, MaxShort, true)
	k.text("/watch", c.Watch, MaxShort, false)
	if c.KnownAt <= 0 || c.KnownAt > now {
		k.add("/known_at", "out_of_range", "the clock began when it became known, not later than now")
	}
	if c.Kind.Request() && (c.Due <= c.KnownAt || c.Due > c.KnownAt+MaxRequestTerm) {
		k.add("/due", "out_of_range", "within 92 days of the request")
	}
	if (c.Claimant != nil) != c.Kind.Request() {
		k.add("/claimant", "required", "a request has a claimant, an incident has none")
	}
	if p := c.Claimant; p != nil {
		p.check(k)
	}
	return k.errs
}

func (p *Claimant) check(k *checker) {
	if len(p.Names) == 0 {
		k.add("/claimant/names", "required", "say who asks")
	}
	k.count("/claimant/names", len(p.Names), MaxClaimed)
	k.count("/claimant/documents", len(p.Documents), MaxClaimed)
	for i, n := range p.Names {
		k.text(fmt.Sprintf("/claimant/names/%d/full", i), n.Full, MaxName, true)
	}
	for i, d := range p.Documents {
		k.text(fmt.Sprintf("/claimant/documents/%d/number", i), d.Number, MaxShort, true)
	}
	k.text("/claimant/contact", p.Contact, MaxShort, true)
	k.text("/claimant/proof", p.Proof, MaxShort, true)
}

// MaxClaimed is how many names, and how many documents, a claimant gives.
const MaxClaimed = 5

// Validate lists what is wrong with a step for a case, apart from its order.
func (s *CaseStep) Validate(c *Case) ValidationError {
	k := &checker{}
	k.text("/id", s.ID, MaxShort, true)
	if !slices.Contains(c.Kind.acts(), s.Act) {
		k.add("/act", "unknown_value", "not something to do about a case of this kind")
	}
	k.text("/text", s.Text, MaxText, true)
	answers := s.Act == CaseAnswered && !s.InError
	if answers != (s.Reply != "") || s.Reply != "" && s.Reply != ReplyRestricted && s.Reply != ReplyDisclosed {
		k.add("/reply", "required", "restricted or disclosed, with an answer")
	}
	if (s.Act == CaseExtended) != (s.Due != 0) || s.Due > c.KnownAt+MaxRequestTerm {
		k.add("/due", "out_of_range", "with an extension, within 92 days of the request")
	}
	k.count("/entries", len(s.Entries), MaxNames)
	return k.errs
}
