package feedserve

import (
	"context"
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/account/staff"
	"vigie/watchlist/command"
)

// StaffQuery is an edge post's report on the accounts that it holds, or a part of it.
type StaffQuery struct {
	// Epoch is the feed's, so that the parts of one report do not reach a home before and after its restore.
	Epoch uint64                  `cbor:"1,keyasint"`
	Heard int64                   `cbor:"2,keyasint,omitempty"`
	Held  []watchlist.HeldAccount `cbor:"3,keyasint,omitempty"`
	// WantsStaff tells that the post has now reported all its accounts, and asks for a command.HomeStaff.
	WantsStaff bool `cbor:"4,keyasint,omitempty"`
}

// exchangeStaff reads the staff after the report was applied here, so a node that lags or is cut off never sends an outdated account.
func (s *Server) exchangeStaff(ctx context.Context, g guest, q StaffQuery) (none command.HomeStaff, err error) {
	if err := s.recordReport(ctx, g, command.StaffReport{Feed: g.post.Feed, Heard: q.Heard, Held: q.Held}); err != nil || !q.WantsStaff {
		return none, err
	}
	f, err := s.head(g.to)
	if err != nil {
		return none, err
	}
	p, err := s.cfg.Registry.EdgePost(g.post.Name)
	if err != nil {
		return none, err
	}
	if f.Epoch != q.Epoch || p.Feed != g.post.Feed {
		return none, errOtherEpoch
	}
	answer := command.HomeStaff{Orders: staff.ListOrders(p.Accounts), Version: readAccountsVersion(&p)}
	for _, account := range p.Accounts {
		if !account.Staff {
			continue
		}
		if account.Key {
			k, err := s.cfg.Registry.APIKey(watchlist.KeyID(account.ID))
			if errors.Is(err, watchlist.ErrNotFound) {
				k = watchlist.APIKey{ID: watchlist.KeyID(account.ID), Revoked: true} // It was deleted long after its end.
			} else if err != nil {
				return none, err
			}
			answer.Keys = append(answer.Keys, staff.MakeKeyCopy(&k))
			continue
		}
		u, err := s.cfg.Registry.User(watchlist.UserID(account.ID))
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return none, err
		}
		u.ID = watchlist.UserID(account.ID) // The account may have been deleted.
		sent := staff.MakeCopy(&u, p.Name)
		if f.UnconfirmedAt != 0 {
			sent.PasswordHash = "" // The post may have been stolen since the backup.
		}
		answer.Staff = append(answer.Staff, sent)
	}
	return answer, nil
}

// readAccountsVersion returns the version of a post's accounts. It is never 0, which stands for a home that keeps no staff.
func readAccountsVersion(p *watchlist.EdgePost) int64 { return max(p.AccountsVersion, 1) }
