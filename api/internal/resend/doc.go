// Package resend merges what a list, a program or a sheet sends again with what people have changed meanwhile, and derives the ids by
// which a sender finds its items.
package resend
