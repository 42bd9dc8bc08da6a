package api

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/auth"
	"vigie/watchlist"
)

// The media types that are spoken.
const (
	mediaJSON      = "application/json"
	mediaProblem   = "application/problem+json"
	mediaPatch     = "application/merge-patch+json"
	mediaJPEG      = "image/jpeg"
	mediaMultipart = "multipart/form-data"
	mediaEvents    = "text/event-stream"
	mediaURLForm   = "application/x-www-form-urlencoded"
)

// call is the state of one request. Only the request's goroutine uses it.
type call struct {
	trace string
	// arrived is by the machine's own clock. even holds the answer back until its time
	// tells nothing.
	arrived    time.Time
	padLatency bool
	// op is nil for an address outside the contract.
	op *operation
	// caller is zero until the guard has let the request in.
	caller auth.Identity
	// ip is the peer's address, for limits only.
	ip string
	// event is the audit event as far as it is known; the handler fills in what
	// it alone knows.
	event    watchlist.AuditEvent
	recorded bool
	// accepted tells that the quick check has found the body to be as the contract says.
	accepted bool
	// handled tells that the handler was called.
	handled bool
	// headers are set on a successful answer.
	headers map[string]string
	// rejectedLines are the lines of an import that don't fit the contract.
	rejectedLines []rejectedLine
	// outcome is the code of the problem answered, "ok" otherwise.
	outcome string
}

type callKey struct{}

// callOf returns the call of a request's context. It panics outside a request.
func callOf(ctx context.Context) *call { return ctx.Value(callKey{}).(*call) }

// withCall returns a context that carries a call.
func withCall(ctx context.Context, c *call) context.Context {
	return context.WithValue(ctx, callKey{}, c)
}

// fork returns a call by the same caller with an audit event of its own, for one of several searches of a request.
func (c *call) fork(event watchlist.AuditEvent) *call {
	return &call{trace: c.trace, arrived: c.arrived, op: c.op, caller: c.caller, ip: c.ip, headers: map[string]string{}, event: event}
}

func newCall(op *operation, ip string) *call {
	var b [8]byte
	// crypto/rand.Read never fails since Go 1.24.
	_, _ = rand.Read(b[:])
	c := &call{trace: hex.EncodeToString(b[:]), arrived: time.Now(), op: op, ip: ip, outcome: "ok", headers: map[string]string{}}
	if op != nil {
		c.event = watchlist.AuditEvent{Kind: op.audit, Operation: op.id}
	}
	return c
}

// setStamp records which state of the list the request saw, in the answer's headers and in the audit event.
func (c *call) setStamp(s watchlist.ListStamp) {
	c.headers["X-Vigie-Node"] = string(s.Node)
	c.headers["X-Vigie-Applied-Index"] = strconv.FormatUint(s.AppliedIndex, 10)
	c.headers["X-Vigie-State-Hash"] = s.StateHash
	c.headers["X-Vigie-Age-Ms"] = strconv.FormatInt(s.AgeMillis, 10)
	c.headers["X-Vigie-Connected"] = strconv.FormatBool(s.Connected)
	if len(s.Partners) > 0 {
		c.headers["X-Vigie-Partner-Ages"] = formatPartnerAges(s.Partners)
	}
	c.event.Index, c.event.StateHash = s.AppliedIndex, s.StateHash
}

// formatPartnerAges says how old each partner country's list is, such as "MLI=4000, GMB=1036800000".
func formatPartnerAges(list []watchlist.PartnerAge) string {
	out := make([]string, len(list))
	for i, a := range list {
		out[i] = string(a.Origin) + "=" + strconv.FormatInt(a.AgeMillis, 10)
	}
	return strings.Join(out, ", ")
}

// recordDisclosed adds to the audit event an entry that a duplicate warning or a refusal revealed.
func (c *call) recordDisclosed(id watchlist.EntryID) {
	if id != "" && len(c.event.Named) < maxAudited && !slices.Contains(c.event.Named, id) {
		c.event.Named = append(c.event.Named, id)
	}
}

// recordWrite adds a write's raft index to the audit event, and marks the answer of a replayed write.
func (c *call) recordWrite(index uint64, replayed bool) {
	c.event.Index = index
	if replayed {
		c.headers["Idempotency-Replayed"] = "true"
	}
}

// formatETag returns the entity tag of a revision.
func formatETag(revision uint64) string { return `"` + strconv.FormatUint(revision, 10) + `"` }

// operationID names the operation in logs and metrics.
func (c *call) operationID() string {
	if c.op == nil {
		return "none"
	}
	return c.op.id
}
