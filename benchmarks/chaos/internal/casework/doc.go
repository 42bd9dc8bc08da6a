// Package casework plays the staff of a country whose machines are failing, and then checks what became of their cases.
//
// Call Open on a healthy cluster with one edge post, Start before the first fault, and Finish after the last.
//
// Each story is played again and again, at the voters and at the post. Its people repeat a request under one idempotency key until it is
// acknowledged, and move to the next voter if theirs fails. They wait for an order before they act on it. So each story knows the orders
// in which it must end, from docs/reference/lifecycle.md and without the product's code.
//
// The checks demand only what was acknowledged. A request without an answer may or may not have taken effect.
package casework
