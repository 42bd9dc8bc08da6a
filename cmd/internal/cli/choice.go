package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/watchlist/cell"
)

// Choice is the closed set of values that a flag takes.
type Choice struct {
	Words []string
	// readTerm returns the value that the domain knows a text as, or "". It may be nil.
	readTerm func(text string) string
}

// Choose returns the choice between words.
func Choose(words ...string) Choice { return Choice{Words: words} }

// ChooseTerm is Choose for words of which the domain knows other wordings, such as "passeur".
func ChooseTerm[T ~string](terms cell.Terms[T], words ...string) Choice {
	return Choice{Words: words, readTerm: func(text string) string {
		value, _ := terms.Read(text)
		return string(value)
	}}
}

// The choices that several commands offer, as the API contract lists them.
var (
	Purposes      = Choose("border_check", "second_line_check", "investigation", "test")
	DocumentTypes = ChooseTerm(cell.DocumentTypes, "passport", "identity_card", "residence_permit", "visa", "driving_licence", "other")
)

// String lists the values for a person.
func (c Choice) String() string {
	last := len(c.Words) - 1
	return strings.Join(c.Words[:last], ", ") + " or " + c.Words[last]
}

func foldChoice(text string) string { return strings.Join(cell.Words(text), "") }

// Read is the Reader of a choice. It takes a value in any letter case and punctuation, as any language prints it, or in a wording
// that the domain knows. It never guesses from a part of a word.
func (c Choice) Read(t *Typed, flag, text string) string {
	for _, l := range languages {
		differs := func(word string) bool { return foldChoice(Language(l).Word(word)) != foldChoice(text) }
		if found := slices.DeleteFunc(slices.Clone(c.Words), differs); len(found) == 1 {
			return found[0]
		}
	}
	if c.readTerm != nil && slices.Contains(c.Words, c.readTerm(text)) {
		return c.readTerm(text)
	}
	t.fail(fmt.Errorf("%s: use %s", flag, c))
	return ""
}

// ChoiceFlag has a flag read as a choice, and offers the values as completions. A wrong value ends with ExitUsage.
func ChoiceFlag(cmd *cobra.Command, flag string, c Choice) {
	CompleteFlag(cmd, flag, c.Words)
	ReadFlags(cmd, AsUsageReader(c.Read), flag)
}

// RestrictFlag is ChoiceFlag for a flag that must not be empty.
func RestrictFlag(cmd *cobra.Command, flag string, c Choice) {
	ChoiceFlag(cmd, flag, c)
	RequireFlags(cmd, fmt.Sprintf("--%s: use %s", flag, c), flag)
}

// FilterFlag is ChoiceFlag for a filter of a list. A wrong value ends with ExitFailure, as scripts know it from the node's refusal.
func FilterFlag(cmd *cobra.Command, flag string, c Choice) {
	CompleteFlag(cmd, flag, c.Words)
	ReadFlags(cmd, c.Read, flag)
}
