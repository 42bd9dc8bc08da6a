// Package request is what every request passes through, and what every handler builds on. A handler embeds Env, takes its Call
// from the context with CallOf, fills in the call's audit event, and returns errors such as Fail("not_found").
//
// Pipeline runs a request through these steps, outermost first: observe (trace id, panics, metrics, one log line), authorise
// (who is calling, and may they), admit (size, depth, media type), validate (the contract), the handler, and auditAnswer, which
// appends the audit event before the answer leaves. If the event can't be appended, the answer is 503 audit_unavailable.
//
// Only problem.go turns errors into RFC 9457 answers. No answer, log line or metric repeats a value that a client sent.
//
// The code in admissionqueue.go and admissionuploads.go shares a busy node fairly among accounts. A Queue hands out the seats in which
// work runs, and an UploadRoom the memory that request bodies take.
//
// The order in a queue depends only on who asks for what, never on how long work took or what it found.
//
// The code in fastpathaccept.go and fastpathcompile.go tells in one pass over the bytes that a JSON text fits a schema of the contract. It
// knows "yes" and "can't tell": whoever gets the second answer asks the full validator, which also says what is wrong. So it never refuses
// anything, and what it accepts the full validator accepts too (TestNeverMoreThanTheContract, FuzzAgainstContract).
//
// Most requests are right, and checking them the long way costs more than everything
// else that the API does with them: each value is decoded into an interface first.
package request
