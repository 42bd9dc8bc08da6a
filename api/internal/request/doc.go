// Package request is what every request passes through, and what every handler builds on. A handler embeds Env, takes its Call
// from the context with CallOf, fills in the call's audit event, and returns errors such as Fail("not_found").
//
// Pipeline runs a request through these steps, outermost first: observe (trace id, panics, metrics, one log line), authorise
// (who is calling, and may they), admit (size, depth, media type), validate (the contract), the handler, and auditAnswer, which
// appends the audit event before the answer leaves. If the event can't be appended, the answer is 503 audit_unavailable.
//
// Only problem.go turns errors into RFC 9457 answers. No answer, log line or metric repeats a value that a client sent.
package request
