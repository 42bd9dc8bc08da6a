// Package slip defines a slip of the hand in a word: one letter is added, left out or replaced, or two neighbours change
// places. Words are in lower-case a to z. The index of births retrieves by slips, and the comparison of names weighs them.
package slip
