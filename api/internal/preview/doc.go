// Package preview says what a sweeping change costs. It has the operation's own handler make the change in a draft, which is never
// committed, and counts how that draft differs from the list.
package preview
