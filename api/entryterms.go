package api

import (
	"context"
	"errors"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// termsNeedUpgrade is the answer to a change of terms that some member could not read yet.
const termsNeedUpgrade = "The entry is too large for this change until every node runs the new release. Shorten one of its texts in " +
	"the same change, or ask the operator to update the nodes that 'vigie cluster members' names."

// putTerms proposes a change that touches only the terms of an entry. The whole entry goes first, because older members
// read nothing else; if it leaves no room for the change, the terms go alone.
func (s *service) putTerms(ctx context.Context, idem idempotency, p command.EntryPut) (gen.EntryWritten, error) {
	w, err := s.putEntry(ctx, idem, p)
	if !errors.Is(err, watchlist.ErrTooLarge) {
		return w, err
	}
	w, err = s.putEntry(ctx, idem, p.KeepTermsOnly())
	if hasCode(err, "upgrade_unfinished") && p.Op == command.OpWithdraw {
		w, err = s.withdrawAbridged(ctx, idem, p)
	}
	return w, explainTermsWait(err)
}

// withdrawAbridged withdraws a large entry while some member runs an older release: nobody must stay wanted until an upgrade
// ends. It makes room by leaving out one part after another. The entry's history keeps the version before.
func (s *service) withdrawAbridged(ctx context.Context, idem idempotency, p command.EntryPut) (gen.EntryWritten, error) {
	e := &p.Entry
	for _, leaveOut := range []func(){
		func() { e.Assessments = "" },
		func() { e.Facts = "" },
		func() { e.Names = e.Names[:min(len(e.Names), 1)] },
		func() { e.Caveats, e.Distinct, e.Births = nil, nil, nil },
	} {
		leaveOut()
		if w, err := s.putEntry(ctx, idem, p); !errors.Is(err, watchlist.ErrTooLarge) {
			w.Warnings = []gen.Warning{{
				Pointer: "/reason", Code: "entry_abridged",
				Detail: "to make room for the reason while a node runs an older release, some texts are now only in the entry's history",
			}}
			return w, err
		}
	}
	return gen.EntryWritten{}, watchlist.ErrUpgrading
}

// explainTermsWait gives the refusal of a change of terms during an upgrade its remedy, and returns other errors as they are.
func explainTermsWait(err error) error {
	if hasCode(err, "upgrade_unfinished") {
		return &apiError{code: "upgrade_unfinished", detail: termsNeedUpgrade, cause: err}
	}
	return err
}

// differsInTermsOnly reports whether a version of an entry says the same of person and case as the one before, nil for none.
func differsInTermsOnly(e, before *watchlist.Entry) bool {
	if before == nil {
		return false
	}
	// An input is normalised on its way in, so the stored entry takes the same way.
	was := before.WithTerms(e)
	in := editableOut(was)
	return applyInput(was, &in) == nil && isSameEntry(was, e)
}
