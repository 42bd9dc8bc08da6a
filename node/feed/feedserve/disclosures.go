package feedserve

import (
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// disclosures gives what is disclosed to a partner after an index: the first of it, as much
// as one of the partner's commands takes. It is made of the leaves and entries as they are
// now, so that nothing disclosed is kept apart from its entry.
func disclosures(r *request, n *moment) (answer, error) {
	page, err := n.listDisclosures(r.number("from"))
	if err != nil {
		return answer{}, err
	}
	b, err := page.Encode()
	return answer{body: b}, err
}

func (n *moment) listDisclosures(from uint64) (out feed.Disclosures, _ error) {
	all, err := n.v.Disclosures()
	if err != nil {
		return out, err
	}
	out = feed.Disclosures{UpTo: n.f.Disclosed, List: []feed.Disclosure{}}
	size := 0
	for _, d := range all {
		if d.To != n.f.Country || d.Index <= from {
			continue
		}
		list, err := n.disclosed(d.Entry, d.Groups)
		if err != nil {
			return out, err
		}
		more := 0
		for _, one := range list {
			more += len(one.Body) + 512 // leaf, salt and digests
		}
		// What changed in one command has one index, and is no more than a command.
		if len(out.List) > 0 && d.Index != out.UpTo && size+more > feed.MaxDisclosures/2 {
			break
		}
		if size+more <= feed.MaxDisclosures {
			out.List, size = append(out.List, list...), size+more
		}
		out.UpTo = d.Index
	}
	return out, nil
}

// disclosed opens the groups of an entry that its leaf withholds.
func (n *moment) disclosed(id watchlist.EntryID, groups sharing.Groups) (out []feed.Disclosure, err error) {
	at, known, err := n.v.FeedRecord(&n.f, string(id))
	if err != nil || !known {
		return nil, err
	}
	k, err := n.v.FeedLeaf(&n.f, at)
	if err != nil || !k.Live() {
		return nil, err
	}
	e, err := n.v.Entry(id)
	if err != nil {
		return nil, wait.Ignore(err, watchlist.ErrNotFound)
	}
	if !n.shows(k, func(p *sharing.Policy, to sharing.Recipient) sharing.View { return sharing.Decide(p, to, e) }) {
		return nil, nil // a stricter policy holds at once; the entry gets another leaf
	}
	for _, g := range sharing.Each() {
		if !groups.Has(g) || k.Leaf.Groups.Has(g) {
			continue
		}
		d, err := k.Disclose(e, g)
		if err != nil {
			return nil, err
		}
		out = append(out, d)
	}
	return out, nil
}
