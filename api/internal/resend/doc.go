// Package resend decides what a line changes when its publisher, a list or a program, sends it again: a repeated value takes back
// nothing that a person has decided since, and a repeated photo stays the same face.
package resend
