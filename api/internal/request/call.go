package request

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/node/account"
	"vigie/watchlist"
)

// The media types that are spoken.
const (
	MediaJSON       = "application/json"
	MediaProblem    = "application/problem+json"
	MediaMultipart  = "multipart/form-data"
	MediaEvents     = "text/event-stream"
	MediaURLForm    = "application/x-www-form-urlencoded"
	mediaMergePatch = "application/merge-patch+json"
)

// Call is the state of one request. Only the request's goroutine uses it.
type Call struct {
	Trace string
	// arrived is read from the machine's own clock, not from Env.Now.
	arrived time.Time
	// admitted is when the request last got a seat, or else when it arrived.
	admitted time.Time
	// IsBulk tells that the call is part of an import or a manifest, whose work gives way to other searches.
	IsBulk bool
	// IsPreview tells that the call's commands go to a draft. A handler must then do nothing else that lasts, and it can't read back
	// what it has written.
	IsPreview bool
	// PadLatency delays the answer, so that its time reveals nothing.
	PadLatency bool
	// Operation is nil for an address outside the contract.
	Operation *Operation
	// Caller is zero until the guard has let the request in.
	Caller account.Identity
	// guard has let Caller in with credential. It is nil for a public operation.
	guard      *Guard
	credential string
	// IsBackground tells that a screen has sent the request while nobody was working at it.
	IsBackground bool
	// address is the client's IP address. IP is what limits go by: the same, or its IPv6 network.
	address, IP string
	// SetWriteDeadline is that of http.ResponseController.
	SetWriteDeadline func(time.Time) error
	// ReadCookie is http.Request.Cookie.
	ReadCookie func(name string) (*http.Cookie, error)
	// Event is the audit event as far as it is known; the handler fills in what it alone knows.
	Event    watchlist.AuditEvent
	Recorded bool
	// refused are the event's entries and reports that a request which succeeds has left as they were, and refusal the first cause.
	refused []watchlist.EntryID
	refusal string
	// accepted is true if the fast-path validator has accepted the body.
	accepted bool
	// handled is true if the handler was called.
	handled bool
	// Headers and Cookies are set on a successful answer.
	Headers map[string]string
	Cookies []*http.Cookie
	// RejectedLines are the lines of an import that don't fit the contract.
	RejectedLines []RejectedLine
	// outcome is the code of the problem answered, "ok" otherwise.
	outcome string
	// KeepsPictures tells that the caller wants photos kept that cannot be encoded.
	KeepsPictures bool
	// RefusesConflicts tells that the caller wants to be asked before persons who differ are merged or linked.
	RefusesConflicts bool
}

type callKey struct{}

// CallOf returns the call of a request's context. It panics outside a request.
func CallOf(ctx context.Context) *Call { return ctx.Value(callKey{}).(*Call) }

// WithCall returns a context that carries a call.
func WithCall(ctx context.Context, c *Call) context.Context {
	return context.WithValue(ctx, callKey{}, c)
}

// Fork returns a call by the same caller with an audit event of its own, for one of several searches of a request.
func (c *Call) Fork(event watchlist.AuditEvent) *Call {
	return &Call{
		Trace: c.Trace, arrived: c.arrived, Operation: c.Operation, Caller: c.Caller, IP: c.IP, Headers: map[string]string{}, Event: event,
		admitted: c.admitted, IsBulk: c.IsBulk, address: c.address,
	}
}

func newCall(op *Operation, address string) *Call {
	var b [8]byte
	// crypto/rand.Read never fails since Go 1.24.
	_, _ = rand.Read(b[:])
	c := &Call{Trace: hex.EncodeToString(b[:]), arrived: time.Now(), Operation: op, outcome: "ok", Headers: map[string]string{}}
	c.address, c.IP = address, account.AddressGroup(address)
	c.admitted = c.arrived
	if op != nil {
		c.Event = watchlist.AuditEvent{Kind: op.Audit, Operation: op.ID}
	}
	return c
}

// SetStamp records which state of the list the request saw, in the answer's headers and in the audit event.
func (c *Call) SetStamp(s watchlist.ListStamp) {
	c.Headers["X-Vigie-Node"] = string(s.Node)
	c.Headers["X-Vigie-Applied-Index"] = strconv.FormatUint(s.AppliedIndex, 10)
	c.Headers["X-Vigie-State-Hash"] = s.StateHash
	c.Headers["X-Vigie-Age-Ms"] = strconv.FormatInt(s.AgeMillis, 10)
	c.Headers["X-Vigie-Connected"] = strconv.FormatBool(s.Connected)
	if !s.Clock.IsZero() {
		c.Headers["X-Vigie-Clock-Doubt"] = "true"
	}
	if len(s.Partners) > 0 {
		c.Headers["X-Vigie-Partner-Ages"] = formatPartnerAges(s.Partners)
	}
	c.Event.Index, c.Event.StateHash = s.AppliedIndex, s.StateHash
}

// formatPartnerAges says how old each partner country's list is, such as "MLI=4000, GMB=1036800000".
func formatPartnerAges(list []watchlist.PartnerAge) string {
	out := watchlist.Map(list, func(a watchlist.PartnerAge) string {
		return string(a.Origin) + "=" + strconv.FormatInt(a.AgeMillis, 10)
	})
	return strings.Join(out, ", ")
}

// RecordDisclosed adds to the audit event an entry that a duplicate warning or a refusal revealed.
func (c *Call) RecordDisclosed(id watchlist.EntryID) {
	if id != "" && len(c.Event.Named) < MaxAudited && !slices.Contains(c.Event.Named, id) {
		c.Event.Named = append(c.Event.Named, id)
	}
}

// RecordWrite adds a write's raft index to the audit event, and marks the answer of a replayed write.
func (c *Call) RecordWrite(index uint64, replayed bool) {
	c.Event.Index = index
	if replayed {
		c.Headers["Idempotency-Replayed"] = "true"
	}
}

// FormatETag returns the entity tag of a revision.
func FormatETag(revision uint64) string { return `"` + strconv.FormatUint(revision, 10) + `"` }

// operationID names the operation in logs and metrics.
func (c *Call) operationID() string {
	if c.Operation == nil {
		return "none"
	}
	return c.Operation.ID
}

// RecordSubject adds an entry or a reported document to the audit event.
func (c *Call) RecordSubject(id watchlist.EntryID, isDocument bool) {
	if isDocument {
		c.Event.Reports = append(c.Event.Reports, watchlist.ReportID(id))
	} else {
		c.Event.Entries = append(c.Event.Entries, id)
	}
}

// PostOf returns the post at which the caller works.
func (env *Env) PostOf(c *Call) string {
	return cmp.Or(c.Caller.Post, env.Post)
}

// MaxAudited is how many records one audit event names at most, because an event that is too large would not be written at all.
const MaxAudited = 4096

// RecordBatch names the imported batch in the audit event, and notes a dry run.
func (c *Call) RecordBatch(batch string, dry bool) {
	c.Event.Subject = batch
	if dry {
		c.Event.Changes = []string{"dry_run"}
	}
}

// ColleaguesPost returns the post whose referrals the caller hears of, or "" for an API key.
func (env *Env) ColleaguesPost(c *Call) string {
	if c.Caller.Machine {
		return ""
	}
	return env.PostOf(c)
}
