package region

import (
	"errors"

	"vigie/cluster/registry"
)

// ListHolding says of each post in service whether it has confirmed the last that its feed says of a record in force.
func (a *Posts) ListHolding(record string) (out []PostHolder, err error) {
	posts, err := a.Registry.EdgePosts()
	if err != nil {
		return nil, err
	}
	v, feeds, err := ViewFeeds(a.Registry)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	for i := range posts {
		p := &posts[i]
		f := findFeed(feeds, p.Feed)
		if p.JoinedAt == 0 || p.RemovedAt > 0 || f == nil {
			continue
		}
		contact := a.Server.LastContact(p)
		confirmed := countConfirmed(f, contact)
		if contact.RefusesFeed {
			confirmed = 0 // What it has verified says nothing of what it holds.
		}
		state, err := findHolding(record, v, f, confirmed)
		if err != nil {
			return nil, err
		}
		out = append(out, PostHolder{Name: p.Name, State: state})
	}
	return out, nil
}

// findHolding returns the contract's state of a record at a recipient that has confirmed so many leaves.
func findHolding(record string, v feedReader, f *registry.Feed, confirmed uint64) (string, error) {
	seq, wasShown, err := v.FeedRecord(f, record)
	if err != nil || !wasShown {
		return "not_shown", err
	}
	kept, err := v.FeedLeaf(f, seq)
	switch {
	case err != nil:
		return "", err
	case kept.IsWithdrawal():
		return "not_shown", nil
	case seq < confirmed:
		return "holds", nil
	}
	return "may_hold", nil
}
