package region

import (
	"errors"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
)

// Surveyor reads the posts from a node's registry. It is safe for concurrent use.
type Surveyor struct {
	Registry    *registry.Store
	LastContact func(*watchlist.EdgePost) watchlist.PostContact
	Now         func() time.Time
	// DescribeHome returns this node's own models and calibrations.
	DescribeHome func() watchlist.PostState
	// Seen returns the last request of a partner to this node.
	Seen func(to string) (feedserve.Contact, bool)

	scanner withdrawalScanner
}

// withdrawalFinder returns the time of a withdrawal behind the leaves that a recipient has confirmed, or 0.
type withdrawalFinder func(v feedReader, f *registry.Feed, confirmed uint64) (int64, error)

// chooseFinder returns the finder for the withdrawal of a record, or of any record for "".
func (s *Surveyor) chooseFinder(record string) withdrawalFinder {
	if record == "" {
		return s.scanner.findFirst
	}
	return func(v feedReader, f *registry.Feed, confirmed uint64) (int64, error) {
		return findWithdrawalOf(record, v, f, confirmed)
	}
}

// EdgePosts lists the posts by name. It is quicker than Survey, because it does not look for withdrawals.
func (s *Surveyor) EdgePosts() ([]EdgePostStatus, error) { return s.readPosts(nil) }

// Survey lists the posts, the worst first.
func (s *Surveyor) Survey() ([]EdgePostStatus, error) {
	posts, err := s.readPosts(s.scanner.findFirst)
	slices.SortStableFunc(posts, compareUrgency)
	return posts, err
}

// ListLacking lists the posts that have not confirmed that a record is off the list.
func (s *Surveyor) ListLacking(record string) ([]EdgePostStatus, error) {
	posts, err := s.readPosts(s.chooseFinder(record))
	return slices.DeleteFunc(posts, func(p EdgePostStatus) bool { return p.LacksSince == 0 }), err
}

func (s *Surveyor) readPosts(findWithdrawal withdrawalFinder) (_ []EdgePostStatus, err error) {
	posts, errPosts := s.Registry.EdgePosts()
	roles, errRoles := s.Registry.TwoFactorRoles()
	border, errBorder := registry.Border.Get(s.Registry)
	if errors.Is(errBorder, watchlist.ErrNotFound) {
		errBorder = nil
	}
	if err := errors.Join(errPosts, errRoles, errBorder); err != nil {
		return nil, err
	}
	out := make([]EdgePostStatus, len(posts))
	for i := range posts {
		out[i].EdgePost = posts[i]
		out[i].Contact = s.LastContact(&posts[i])
		compareAddresses(&out[i], border.Addresses)
	}
	now := s.Now()
	home := standard{state: s.DescribeHome(), twoFactors: roles}
	v, feeds, err := ViewFeeds(s.Registry)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	for i := range out {
		p := &out[i]
		f := findFeed(feeds, p.Feed)
		if f != nil {
			addProgress(p, f)
			seen, _ := s.Seen(f.ID.To())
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
