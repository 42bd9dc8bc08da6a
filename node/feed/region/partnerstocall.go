package region

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
)

// partnerSilence is how long a linked partner may go without a request. It asks for news twice a minute.
const partnerSilence = 2 * time.Minute

// CountHeldByPartner returns how many leaves a partner has confirmed, to the cluster or in its last request to this node.
func CountHeldByPartner(f *registry.Feed, seen feedserve.Contact) uint64 {
	return max(f.CountHeld(f.FindConfirmed()), f.CountHeld(registry.FeedPosition{Epoch: seen.Epoch, Size: seen.Held}))
}

// ListLackingPartners lists the partners that have not confirmed that a record is off the list, or any record for "".
func (a *Posts) ListLackingPartners(record string) (out []PartnerToCall, err error) {
	v, feeds, err := ViewFeeds(a.Registry)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	for _, f := range feeds {
		if f.Ended || f.ID.Post() != "" {
			continue
		}
		seen, _ := a.Server.Seen(f.ID.To())
		since, errFind := a.chooseFinder(record)(v, &f, CountHeldByPartner(&f, seen))
		p, errPartner := describePartner(v, &f, seen)
		if err := errors.Join(errFind, errPartner); err != nil {
			return nil, err
		}
		p.LacksSince = since
		if since != 0 || (p.IsFormer && record == "") {
			out = append(out, p)
		}
	}
	slices.SortFunc(out, func(a, b PartnerToCall) int { return cmp.Compare(a.Card.Country, b.Card.Country) })
	return out, nil
}

func describePartner(v *registry.View, f *registry.Feed, seen feedserve.Contact) (p PartnerToCall, err error) {
	p.IsFormer = f.Former != nil
	if p.IsFormer {
		p.Partner = *f.Former
	} else {
		p.Partner, err = registry.Partners.Get(v, f.Country)
	}
	p.Heard = seen.At.UTC()
	if f.Cosigned != nil && f.Cosigned.At > p.Heard.UnixMilli() {
		p.Heard = time.UnixMilli(f.Cosigned.At).UTC()
	}
	mayAskElsewhere := p.Follow && seen.At.IsZero()
	p.CutOff = seen.IsOutdated(f) || (!mayAskElsewhere && time.Since(seen.At) > partnerSilence)
	return p, err
}
