package list

import (
	"slices"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// selection is the entries that a command is for: those that pass the filters, among those that are named if any are.
type selection struct {
	client.SetFilter
	ids []string
	all bool
}

// maxNamed is the most entries that a request can name, as in the contract.
const maxNamed = 1000

// addFilters adds the filters that every command on many entries has.
func (s *selection) addFilters(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar((*string)(&s.Status), "status", "", "only entries that are draft, active, suspended, withdrawn or expired")
	f.StringVar((*string)(&s.Category), "category", "", "only smuggler, trafficker, document_fraud or facilitator")
	f.StringVar(&s.Case, "case", "", "only the entries of this case: DKR-12 takes DKR-12/3, and not DKR-120")
	f.StringVar(&s.Batch, "batch", "", "only the entries that this import or change has written")
	f.StringVar(&s.Source, "source", "", "only your own entries from another service's list: un, ftm or nist")
	f.IntVar(&s.EndingWithin, "ending-within", 0, "only your own entries that end within this many days")
	f.IntVar(&s.ReviewWithin, "review-within", 0, "only your own entries whose review is overdue, or due within this many days")
	f.BoolVar(&s.Indistinct, "indistinct", false,
		"only entries whose person could pass with a new passport, without being asked a question")
	f.BoolVar(&s.Displaced, "displaced", false,
		"only your own entries that would raise leads more readily without partners' entries and public lists")
	cli.FilterFlag(cmd, "status", entryStatuses)
	cli.FilterFlag(cmd, "category", categories)
	cli.FilterFlag(cmd, "source", cli.Choose("un", "ftm", "nist"))
}

// addFlags adds the filters and --entry.
func (s *selection) addFlags(cmd *cobra.Command) {
	s.addFilters(cmd)
	cmd.Flags().StringSliceVar(&s.ids, "entry", nil, "only the entries with these ids")
}

func (s *selection) hasFilter() bool { return s.SetFilter != client.SetFilter{} }

// isOne reports whether the selection is one entry that is named.
func (s *selection) isOne() bool { return len(s.ids) == 1 && !s.hasFilter() }

// listNamed returns the ids as a request has them, or nil if there are none.
func (s *selection) listNamed() *[]client.EntryId {
	if len(s.ids) == 0 {
		return nil
	}
	return &s.ids
}

// refuseBlank refuses filters that are given without a value: an empty variable in a script must not widen a selection.
func refuseBlank(cmd *cobra.Command, flags ...string) error {
	for _, name := range flags {
		if cmd.Flags().Changed(name) && slices.Contains([]string{"", "0", "[]"}, cmd.Flag(name).Value.String()) {
			return cli.Usagef("--%s is empty: give it a value, or leave it out", name)
		}
	}
	return nil
}

// check refuses a selection that says nothing, or less than was typed.
func (s *selection) check(cmd *cobra.Command) error {
	switch err := refuseBlank(cmd, "status", "category", "case", "batch", "source", "ending-within", "review-within", "entry"); {
	case err != nil:
		return err
	case !s.all && !s.hasFilter() && len(s.ids) == 0:
		return cli.Usagef("name the entries by their ids, or by filters such as --case")
	case len(s.ids) > maxNamed:
		return cli.Usagef("name at most %d entries at a time, or use filters", maxNamed)
	}
	return nil
}
