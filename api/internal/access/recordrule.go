package access

import (
	"cmp"
	"errors"

	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// HidesRecord reports whether a reader may neither read nor change a record. A record is for the service that has stopped the
// traveller, and for those that may see the listed identity. Having searched gives no right to a discreet alert.
func (fl *Filter) HidesRecord(v Visibility, a *watchlist.Adjudication) bool {
	if v.officer != "" && isKeptFromOfficer(a, v.officer) {
		return true
	}
	if v.rules == nil {
		return false
	}
	return fl.hidesDiscreet(v, a) || !(fl.HasStopped(v, a) || fl.seesSubject(v, a))
}

func isKeptFromOfficer(a *watchlist.Adjudication, officer string) bool {
	e := &a.Encounter
	return e.Discreet || e.Restricted || (a.Action == watchlist.ActionDiscreetCheck && e.By != officer)
}

// hidesDiscreet reports whether a record is about a discreet alert of which the reader's service sees nothing. A minor who was
// withheld from the first line is no such alert, because the second line of the service that searched looks after minors.
func (fl *Filter) hidesDiscreet(v Visibility, a *watchlist.Adjudication) bool {
	if !a.Encounter.Discreet && a.Action != watchlist.ActionDiscreetCheck {
		return false
	}
	e, err := fl.FindEntry(a.EntryID())
	if errors.Is(err, watchlist.ErrNotFound) {
		return fl.hidesErased(v)
	}
	return err != nil || v.GroupsOf(e) == 0 && !isWithheldForAge(a, e)
}

// isWithheldForAge reports whether a candidate was withheld from the first line only for being a minor.
func isWithheldForAge(a *watchlist.Adjudication, e *watchlist.Entry) bool {
	return a.Action != watchlist.ActionDiscreetCheck && e.Action != watchlist.ActionDiscreetCheck && e.Minor(a.Encounter.At)
}

// seesSubject reports whether the reader's service may see the identity or the reported document that a record is about. An alert
// that has ended counts as if it were in force, so that whoever worked on the case also reads the order to release.
func (fl *Filter) seesSubject(v Visibility, a *watchlist.Adjudication) bool {
	e, err := fl.FindEntry(a.EntryID())
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return false
	}
	if e = cmp.Or(e, a.Compared); e != nil {
		inForce := *e
		inForce.Status = watchlist.StatusActive
		return v.GroupsOf(&inForce).Has(sharing.Identity)
	}
	report, err := fl.Node.Registry.Report(watchlist.ReportID(a.EntryID()))
	if err != nil {
		return errors.Is(err, watchlist.ErrNotFound) && !fl.hidesErased(v)
	}
	inForce := *report
	inForce.Withdrawn = false
	return v.SeesReport(&inForce)
}

// HasStopped reports whether the reader's service made the search of a record, or the first one of its stop. Without rules between
// the services, all count as one.
func (fl *Filter) HasStopped(v Visibility, a *watchlist.Adjudication) bool {
	if v.rules == nil || fl.hasSearched(v, a) {
		return true
	}
	if a.StopID() == a.Encounter.Query {
		return false
	}
	for _, id := range a.Siblings {
		if first, err := fl.Node.Records.Adjudication(id); err == nil && first.Encounter.Query == a.StopID() {
			return fl.hasSearched(v, &first)
		}
	}
	return false
}

func (fl *Filter) hasSearched(v Visibility, a *watchlist.Adjudication) bool {
	service := a.Service
	if service == "" {
		now, err := fl.findService(a.Encounter.By)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return false
		}
		service = cmp.Or(now, v.to.Host) // Some service must be able to finish the case of an unknown account.
	}
	reader := watchlist.Origin{Country: v.to.Country, Authority: v.to.Authority}
	searcher := watchlist.Origin{Country: v.to.Country, Authority: service}
	return sharing.SameService(reader.Authority, service) || v.rules.SameOwner(reader, searcher, v.to.Host)
}

// NameService returns the service for which an account works now, or "" if the account is not known.
func (fl *Filter) NameService(account string) string {
	service, err := fl.findService(account)
	if err != nil {
		return ""
	}
	return cmp.Or(service, fl.Node.Cluster.Origin().Authority)
}

// findService returns the service of an account, a key or an edge post's account. It is "" for the one that runs the cluster.
func (fl *Filter) findService(account string) (string, error) {
	if name, id := watchlist.SplitAccount(account); name != "" {
		posts, err := fl.Node.Posts.EdgePosts()
		if p, found := watchlist.Find(posts, func(p region.EdgePostStatus) bool { return p.Name == name }); found {
			return watchlist.FindPostAccount(p.Accounts, id).Service, nil
		}
		return "", err
	}
	user, err := fl.Node.Accounts.User(watchlist.UserID(account))
	if !errors.Is(err, watchlist.ErrNotFound) {
		return user.Authority, err
	}
	key, err := fl.Node.Accounts.APIKey(watchlist.KeyID(account))
	return key.Authority, err
}

// readerFilter is HidesRecord for one reader.
type readerFilter struct {
	filter *Filter
	reader Visibility
}

// Hides implements watchlist.RecordFilter.
func (f readerFilter) Hides(a *watchlist.Adjudication) bool { return f.filter.HidesRecord(f.reader, a) }

// FilterRecords returns HidesRecord for a list of referrals, or nil if no rules stand between the services.
func (fl *Filter) FilterRecords(v Visibility) watchlist.RecordFilter {
	if v.rules == nil {
		return nil
	}
	return readerFilter{fl, v}
}
