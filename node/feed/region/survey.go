package region

import (
	"errors"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
)

// withdrawalFinder returns the time of a withdrawal behind the leaves that a recipient has confirmed, or 0.
type withdrawalFinder func(v feedReader, f *registry.Feed, confirmed uint64) (int64, error)

// chooseFinder returns the finder for the withdrawal of a record, or of any record for "".
func (a *Posts) chooseFinder(record string) withdrawalFinder {
	if record == "" {
		return a.scanner.findFirst
	}
	return func(v feedReader, f *registry.Feed, confirmed uint64) (int64, error) {
		return findWithdrawalOf(record, v, f, confirmed)
	}
}

// EdgePosts lists the posts by name. It is quicker than Survey, because it does not look for withdrawals.
func (a *Posts) EdgePosts() ([]EdgePostStatus, error) { return a.readPosts(nil) }

// Survey lists the posts, the worst first.
func (a *Posts) Survey() ([]EdgePostStatus, error) {
	posts, err := a.readPosts(a.scanner.findFirst)
	slices.SortStableFunc(posts, compareUrgency)
	return posts, err
}

// ListLacking lists the posts that have not confirmed that a record is off the list.
func (a *Posts) ListLacking(record string) ([]EdgePostStatus, error) {
	posts, err := a.readPosts(a.chooseFinder(record))
	return slices.DeleteFunc(posts, func(p EdgePostStatus) bool { return p.LacksSince == 0 }), err
}

func (a *Posts) readPosts(findWithdrawal withdrawalFinder) (_ []EdgePostStatus, err error) {
	posts, errPosts := a.Registry.EdgePosts()
	roles, errRoles := a.Registry.TwoFactorRoles()
	border, errBorder := registry.Border.Get(a.Registry)
	if errors.Is(errBorder, watchlist.ErrNotFound) {
		errBorder = nil
	}
	if err := errors.Join(errPosts, errRoles, errBorder); err != nil {
		return nil, err
	}
	out := make([]EdgePostStatus, len(posts))
	for i := range posts {
		out[i].EdgePost = posts[i]
		out[i].Contact = a.Server.LastContact(&posts[i])
		compareAddresses(&out[i], border.Addresses)
	}
	now, _ := a.Server.Clock()
	home := standard{state: a.DescribeHome(), twoFactors: roles}
	v, feeds, err := ViewFeeds(a.Registry)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	for i := range out {
		p := &out[i]
		f := findFeed(feeds, p.Feed)
		if f != nil {
			addProgress(p, f)
			seen, _ := a.Server.Seen(f.ID.To())
			p.Outdated = p.Contact.At > 0 && seen.IsOutdated(f)
		}
		if f != nil && findWithdrawal != nil {
			p.LacksSince, err = findWithdrawal(v, f, countConfirmed(f, p.Contact))
			if err != nil {
				return nil, err
			}
		}
		judgePost(p, home, now)
	}
	return out, nil
}

// compareAddresses says whether a post in service has the addresses on its home's card. To lack one is no trouble, since a post may
// reach its home over another network.
func compareAddresses(p *EdgePostStatus, addresses []string) {
	if p.JoinedAt == 0 || p.RemovedAt > 0 || len(addresses) == 0 {
		return
	}
	if p.Contact.HomeAddresses == "" {
		p.HomeAddresses = "unknown"
		return
	}
	p.HomeAddresses = "known"
	if missing := feedserve.ListMissingAddresses(addresses, p.Contact); len(missing) > 0 {
		p.HomeAddresses = "missing"
		p.MissingAddresses = missing
	}
}

// addProgress says how far a post has got in its feed. Each record that it lacks is a step that it has to fetch again.
func addProgress(p *EdgePostStatus, f *registry.Feed) {
	c := p.Contact
	p.Size = f.Size
	p.Records = f.Live - min(c.Lacks, f.Live)
	p.Verified = c.Size - min(c.Lacks, c.Size)
	p.Unconfirmed = f.UnconfirmedAt != 0
	p.ClockInDoubt = c.ClockInDoubt
	p.InQuarantine = c.RefusesFeed
	if c.At > 0 {
		p.Asked = time.UnixMilli(c.At).UTC()
	}
}
