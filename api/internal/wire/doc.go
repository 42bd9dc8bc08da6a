// Package wire converts between the domain's types and the contract's. XOut converts for an answer, and XIn from a request. A
// conversion lists every field, so that a field added to the domain does not reach a client by accident. Conversions that only
// one area needs are in that area's package.
package wire
