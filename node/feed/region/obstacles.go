package region

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

const (
	// probeTimeout bounds the wait for a partner's answer.
	probeTimeout = 5 * time.Second
	// fetchOverdue is how long a step may stay unconfirmed. A partner with a link confirms every ten minutes.
	fetchOverdue = time.Hour
	// clocksApart is how far a list's date may lie from its arrival before a clock is named. A list is due after five minutes, and
	// the next one may take two to arrive.
	clocksApart = 3 * time.Minute
)

// obstacleWords gives the cause and the remedy of each obstacle. PARTNER stands for the partner's country code.
var obstacleWords = map[string]struct{ cause, remedy string }{
	"older_version": {
		"PARTNER has not shown that it runs Vigie 1.5.0 or later, so it gets NO ENTRIES, WITHDRAWALS OR HIT REPORTS from here",
		"ask it to upgrade all its nodes, and call it for each withdrawal and hit meanwhile. A link then resumes by itself; " +
			"by courier, import its next file, or run 'vigie partner body-version PARTNER 8'",
	},
	"not_certified": {
		"this country has no valid certificate",
		"have the offline key sign one: 'vigie country request FILE', 'sign', 'install'",
	},
	"keys_unsigned":  {"PARTNER accepts this country's old keys until the offline key signs the new ones", signKeysRemedy},
	"keys_not_taken": {"PARTNER has not shown that it took this country's new keys, and may still accept the old ones", partnerKeysRemedy},
	"keys_old_used": {
		"somebody used an old key that PARTNER has replaced, and was refused",
		"tell PARTNER the time and the address: it may be a stolen machine",
	},
	"keys_retired": {
		"PARTNER refuses this cluster's keys because they were replaced, as happens after a restore of an earlier backup",
		"'vigie country replace-keys --reason TEXT', then have the offline key sign",
	},
	"another_history": {
		"PARTNER holds a history that this country never signed",
		"unless this cluster was put back to a snapshot, somebody else has an online key: 'vigie country --help' says how to revoke it",
	},
	"lost_history": {
		"PARTNER holds steps that this cluster has lost, and refuses what it says",
		"a sole voter takes them back by itself within minutes; otherwise back this node up and restore that backup. " +
			"'vigie country new-epoch' would give them up",
	},
	"held_back": {
		"since the restore or recovery, the list could take items from PARTNER, so it gets nothing new, not even withdrawals",
		"'vigie country returned' says what to do",
	},
	"no_address": {
		"this country's card has no address, and PARTNER has confirmed no courier's file",
		"'vigie country setup --name NAME --address HOST:8445', then send a new 'vigie partner card'; " +
			"or 'vigie partner export PARTNER FILE'",
	},
	"no_listener": {
		"this node does not listen for partners",
		"set listen.partners, such as 0.0.0.0:8445, on the nodes that the card names, and restart them",
	},
	"never_fetched": {
		"PARTNER has not fetched this country's list yet",
		"ask whether it has added this country's card, and whether the card's address leads to listen.partners through the firewall",
	},
	"not_fetching": {
		"PARTNER has not confirmed changes that are over an hour old",
		"ask what 'vigie partner status' says there; without a link, 'vigie partner export PARTNER FILE'",
	},
	"no_policy": {
		"the sharing policy grants PARTNER nothing",
		"add a grant ('vigie partner policy --help'), or repeat 'vigie partner add' with --replace --share GROUPS",
	},
	"no_entry": {
		"this country has no active entry",
		"add or activate one, with PARTNER in its releasable_to",
	},
	string(sharing.CodeNotReleasable): {
		"no active entry is releasable to PARTNER",
		"choose entries: vigie entry edit-many --category smuggler --add-releasable-to PARTNER --reason TEXT",
	},
	string(sharing.CodeUnknownCaveat): {
		"entries that are releasable to PARTNER have a caveat that the policy does not list",
		"list it under caveats ('vigie partner policy --help')",
	},
	string(sharing.CodeCategory): {
		"entries that are releasable to PARTNER are of a category that the policy does not grant",
		"add the category to the grant ('vigie partner policy --help')",
	},
	string(sharing.CodeNothingLeft): {
		"the policy leaves nothing to show of entries that are releasable to PARTNER",
		"grant a group that their caveats do not withhold; 'vigie partner preview ID --partner PARTNER' shows why",
	},
	"no_report": {
		"the policy grants PARTNER reported documents only, and none is releasable to it",
		"name PARTNER in the releasable_to of documents that this country issued, or grant groups of entries too",
	},
	"quarantine": {
		"the list of PARTNER failed verification, and nothing newer is taken",
		"the node tries again; if this persists, call the partner with what 'vigie partner show PARTNER' says. " +
			"If it has a new country key, add its new card with --replace; if it has paired anew, with --anew",
	},
	"no_file": {
		"the list of PARTNER is not fetched, because its card has no address or it was added with --courier, and no file has come",
		"'vigie partner import FILE'; or get a card with an address and 'vigie partner add CARD --fingerprint F --replace'",
	},
	"unreachable": {
		"the link is down: no address of PARTNER answers this node",
		"check the link and the firewalls, and ask whether listen.partners is set there",
	},
	"wrong_key": {
		"what answers at the address of PARTNER does not hold the key on its card",
		"ask whether that is the address of listen.partners; get a new card and 'vigie partner add CARD --fingerprint F --replace'",
	},
	"not_paired": {
		"PARTNER has not added this country's card, or has removed it",
		"send it the card ('vigie partner card FILE') and read the fingerprint over the telephone",
	},
	"partner_not_certified": {
		"PARTNER has no valid certificate",
		"ask it to have its offline key sign one",
	},
	"waiting": {
		"PARTNER answers, but its present list has not arrived yet",
		"wait a minute; if this persists, compare the clocks of both countries, and read the log of the node that leads. " +
			"If PARTNER has removed this country and added it again, add its card with --anew",
	},
	"clock_ahead": {
		"the list of PARTNER is dated in the future: its clock is ahead, or the clock here is behind. Entries and withdrawals " +
			"arrive, but entries that have ended by that date are missing",
		"check the date in 'vigie status' here; if it is right, ask PARTNER to set its clock and to run 'vigie clock reset'",
	},
	"clock_behind": {
		"the list of PARTNER arrives with an old date: its clock is behind or in doubt, or the clock here is ahead",
		"check the date in 'vigie status' here; if it is right, ask what 'vigie status' says there",
	},
	"clock_here": {
		"PARTNER answers, but this node's clock is wrong or in doubt, so the age of the list is not known",
		"'vigie status' says what to do",
	},
	"clock_dropped": {
		"items that PARTNER still shows were deleted here while this cluster's clock was ahead",
		"set the clock, stop the node and run 'vigie clock reset': they are then fetched again, or come with a courier's whole list",
	},
	"unusable": {
		"none of the items that PARTNER shows can be used here",
		"'vigie partner show PARTNER' says why",
	},
	"shares_nothing": {
		"the link works, but PARTNER shares nothing with this country",
		"ask what 'vigie partner status' says there",
	},
}

// obstacles collects what stands between this country and one partner.
type obstacles struct {
	partner   watchlist.Country
	receiving bool // receiving is the direction of what is added next.
	found     []PartnerObstacle
	// now is this node's time, and isTrusted is false while its clock is wrong or in doubt.
	now       time.Time
	isTrusted bool
}

// add notes an obstacle, with facts that are put in brackets after its cause.
func (o *obstacles) add(code string, facts ...string) {
	name := strings.NewReplacer("PARTNER", string(o.partner))
	words := obstacleWords[code]
	cause := name.Replace(words.cause)
	if len(facts) > 0 {
		cause += " (" + strings.Join(facts, ", ") + ")"
	}
	o.found = append(o.found, PartnerObstacle{
		Receiving: o.receiving, Code: code, Detail: cause, Remedy: name.Replace(words.remedy),
	})
}

// Obstacles may read the whole list and ask the partner, for a few seconds. held is zero if nothing was received.
func (a Partners) Obstacles(
	ctx context.Context, p PartnerStatus, held watchlist.PartnerList,
) ([]PartnerObstacle, error) {
	own, err := registry.Border.Get(a.Registry)
	if err != nil {
		return nil, err
	}
	o := &obstacles{partner: p.Card.Country}
	o.now, o.isTrusted = a.Server.Clock()
	if p.Sending != nil {
		if err := errors.Join(a.checkHeldBack(o), a.checkDelivery(o, own, p.Sending), a.checkSharing(o, p.Sending)); err != nil {
			return nil, err
		}
	}
	checkOwnKeys(o, own, &p.Partner)
	o.receiving = true
	checkRetiredKeys(o, &p.Keys)
	err = checkReceiving(ctx, o, own, &p.Partner, &held)
	return o.found, err
}

// ListBlocked lists the partners whose feed does not reach them or whose keys need a person, and the others whose feed is empty.
// Unlike Obstacles, it is quick.
func (a Partners) ListBlocked() (blocked, empty []watchlist.Country, _ error) {
	all, failed := a.Partners()
	for _, p := range all {
		own, err := registry.Border.Get(a.Registry)
		o := &obstacles{partner: p.Card.Country, now: a.now()}
		checkOwnKeys(o, own, &p.Partner)
		checkRetiredKeys(o, &p.Keys)
		if p.Sending != nil {
			failed = errors.Join(failed, err, a.checkHeldBack(o), a.checkDelivery(o, own, p.Sending))
		}
		if len(o.found) > 0 {
			blocked = append(blocked, p.Card.Country)
		} else if p.Sending != nil && p.Sending.Live == 0 && p.Sending.Walk == "" {
			empty = append(empty, p.Card.Country)
		}
	}
	return blocked, empty, failed
}

// checkDelivery finds what keeps the partner from getting this country's feed.
func (a Partners) checkDelivery(o *obstacles, own watchlist.Border, f *PartnerSending) error {
	isOutdated := f.Seen.IsOutdated(&f.Feed)
	if isOutdated {
		o.add("older_version")
	}
	switch {
	case f.Seen.Another:
		o.add("another_history")
	case f.IsPartnerAhead():
		o.add("lost_history")
	case !f.Certified:
		o.add("not_certified")
	}
	members, err := a.Registry.Members()
	if err != nil {
		return err
	}
	overdue, err := a.isOverdue(f)
	if err != nil {
		return err
	}
	// The partner may ask another node. Its signature is replicated, so it tells of all nodes and of couriers.
	heard := !f.Seen.At.IsZero() || f.LastCosigned().At > 0
	listener := a.Server.Addr()
	switch {
	case isOutdated:
	case len(own.Addresses) == 0 && !heard:
		o.add("no_address")
	case len(own.Addresses) > 0 && listener == "" && (len(members) == 1 || !heard):
		o.add("no_listener")
	case !heard:
		facts := []string{"the card says " + strings.Join(own.Addresses, " "), "this node listens on " + listener}
		if len(members) > 1 {
			facts = append(facts, "a fetch at another node shows here after some minutes")
		}
		o.add("never_fetched", facts...)
	case overdue:
		o.add("not_fetching")
	}
	return nil
}

// isOverdue reports whether the first step that the partner has not confirmed is older than fetchOverdue.
func (a Partners) isOverdue(f *PartnerSending) (overdue bool, err error) {
	confirmed := max(f.Seen.Size, f.LastCosigned().Size)
	if confirmed >= f.Size {
		return false, nil
	}
	v, feeds, err := ViewFeeds(a.Registry)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	for i := range feeds {
		if feeds[i].ID != f.ID {
			continue
		}
		// Steps that were trimmed away are skipped, and later ones are no older.
		for k, err := range v.FeedLeaves(&feeds[i], confirmed) {
			if err != nil || k.Leaf != nil {
				return err == nil && f.Issued-k.Leaf.Time > fetchOverdue.Milliseconds(), err
			}
		}
	}
	return false, nil
}

// checkSharing finds why the feed to the partner holds no entry.
func (a Partners) checkSharing(o *obstacles, f *PartnerSending) error {
	policy, err := a.Sharing(0)
	if err != nil {
		return err
	}
	entries, reports := false, false
	for _, g := range policy.Policy.Grants {
		if g.To.Kind == sharing.Partner && g.To.Country == o.partner {
			entries, reports = entries || g.Groups != 0, reports || g.Reports
		}
	}
	switch {
	case !entries && !reports:
		o.add("no_policy")
	case !entries:
		if f.Live == 0 && f.Walk == "" {
			o.add("no_report")
		}
		return nil
	case !reports && f.Live > 0:
		return nil // The records are entries, so the list need not be read.
	}
	return a.checkEntries(o, &policy.Policy)
}

// checkEntries looks for an entry that the partner may see, or would see with a grant. If there is
// none, it says what holds the entries back.
func (a Partners) checkEntries(o *obstacles, policy *sharing.Policy) error {
	to, now := sharing.Recipient{Kind: sharing.Partner, Country: o.partner}, o.now.UnixMilli()
	withheld := map[sharing.Code]int{}
	for like, err := range a.Listing.EachSample(now, a.Registry.FindEntry) {
		if err != nil {
			return err
		}
		if like.Entry.Origin.Country != policy.Owner {
			continue
		}
		view := sharing.Decide(policy, to, like.Entry)
		if view.Shared() || view.Code == sharing.CodeNoGrant {
			return nil
		}
		withheld[view.Code] += len(like.Rows)
	}
	if len(withheld) == 0 {
		o.add("no_entry")
	} else if len(withheld) > 1 {
		delete(withheld, sharing.CodeNotReleasable) // Some entries are releasable, and their reasons count.
	}
	for _, code := range slices.Sorted(maps.Keys(withheld)) {
		o.add(string(code), fmt.Sprintf("entries not sent: %d", withheld[code]))
	}
	return nil
}

// checkReceiving finds why the partner's list is missing, late or empty here.
func checkReceiving(ctx context.Context, o *obstacles, own watchlist.Border, p *watchlist.Partner, held *watchlist.PartnerList) error {
	empty := held.Entries+held.Reports == 0
	signed := time.UnixMilli(held.VerifiedAt)
	dates := []string{"signed " + signed.UTC().Format(time.RFC3339), "here it is " + o.now.UTC().Format(time.RFC3339)}
	isAhead := held.Late && signed.After(o.now)
	if held.UnusableReason == "ended_by_clock" {
		o.add("clock_dropped", fmt.Sprintf("missing: %d", held.Unusable))
		empty = false // The cause is named.
	}
	reach := upstream.Reached
	if p.Follow && len(p.Card.Addresses) > 0 {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		var err error
		if reach, err = upstream.Probe(ctx, p.Card, own, o.now); err != nil {
			return err
		}
	}
	switch {
	case held.Quarantine != "":
		o.add("quarantine", held.Quarantine)
		if reach == upstream.Unreachable {
			o.add("unreachable", p.Card.Addresses...)
		}
	case !p.Follow && held.VerifiedAt == 0:
		o.add("no_file")
	case p.Follow && (held.VerifiedAt == 0 || held.Late || reach != upstream.Reached && reach != upstream.NotCertified):
		switch {
		case reach != upstream.Reached || held.VerifiedAt == 0:
			o.add(reachCodes[reach], p.Card.Addresses...)
		case !o.isTrusted:
			o.add("clock_here", dates...)
		case isAhead:
			o.add("clock_ahead", dates...)
		case held.Behind == 0 && time.UnixMilli(held.HeardAt).Sub(signed) > clocksApart:
			o.add("clock_behind", dates...)
		default:
			o.add(reachCodes[reach], p.Card.Addresses...)
		}
	case isAhead:
		o.add("clock_ahead", dates...)
	case empty && held.Unusable > 0:
		o.add("unusable", held.UnusableReason)
	case empty:
		o.add("shares_nothing")
	}
	return nil
}

var reachCodes = map[upstream.Reach]string{
	upstream.Unreachable: "unreachable", upstream.WrongKey: "wrong_key", upstream.NotPaired: "not_paired",
	upstream.NotCertified: "partner_not_certified", upstream.Reached: "waiting", upstream.RetiredKey: "keys_retired",
}
