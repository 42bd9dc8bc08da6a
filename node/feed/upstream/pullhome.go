package upstream

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/internal/wrap"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

const (
	// homePoll is longPoll for the home of an edge post: each answer costs the link about 2
	// kB. News come at once; this bounds how old the list is, and seems, while there are none.
	homePoll = 50
	// listsEvery is how much newer the list of a partner country gets at home before the
	// post notes it.
	listsEvery = 10 * time.Minute
	// maxResult is the most bytes of the home's answer to what it is sent.
	maxResult = 2 * watchlist.MaxAttachment
)

// homeCard makes an edge post's home look like a partner that is followed.
func homeCard(h *watchlist.Home) watchlist.Partner {
	return watchlist.Partner{Follow: true, Card: watchlist.PartnerCard{
		Country: feed.ID(h.Feed).Origin(), CountryKeys: []string{h.Key}, Threshold: 1, SPKI: h.SPKI, Addresses: h.Addresses,
	}}
}

func homeClient(h *watchlist.Home, opt *PullOptions) (*client, error) {
	key, err := parseKey(watchlist.Border{TLSCert: h.TLSCert, TLSKey: h.TLSKey})
	if err != nil {
		return nil, err
	}
	c := pinned(homeCard(h).Card, key, feed.EdgeName, opt)
	c.acceptsSuccessor = h.Removed // A removed post no longer follows its home, so it stores no new keys.
	return c, nil
}

// answered reports whether a home was reached: an answer may be a refusal.
func answered(err error) bool {
	var s *statusError
	return err == nil || errors.As(err, &s) || errors.Is(err, errHeld) || errors.Is(err, errRaced) || feed.ReasonOf(err) != ""
}

// errHomeOutdated makes the link count as down, so that the post keeps its work until the home can take it.
var errHomeOutdated = errors.New("the home runs a version older than 1.5.0: upgrade all its nodes. This post keeps its unsent work")

// IsHomeOutdated reports whether this edge post's home was below command.OldestLevel at its last answer.
func (p *Puller) IsHomeOutdated() bool { return p.news.read().isOutdated }

// Linked reports whether this edge post's home answered the last time that it was asked.
func (p *Puller) Linked() bool { return p.linked.Load() }

// orders says in a question for news what holds here, so that the home answers at once when
// it is something else there.
func (f *follower) orders() string {
	if !f.home || time.Now().Before(f.obeyAt) {
		return ""
	}
	own, err := feedserve.OrdersOf(f.in.c.Registry(), f.in.actor)
	if err != nil {
		return ""
	}
	return "&orders=" + own.Mark()
}

// describePost says in a question for news how many of the home's records cannot be found here, whether the clock is in doubt,
// and whether the feed is in quarantine.
func (f *follower) describePost(k *kept) (query string) {
	if lacks := k.Live - k.Entries - k.Reports - k.Revoked; f.home && lacks > 0 {
		query = fmt.Sprintf("&lacks=%d", lacks)
	}
	if _, trusted := f.in.c.Clock(); f.home && !trusted {
		query += "&doubt=1"
	}
	if f.home && k.Quarantine.Reason != "" {
		query += "&quarantine=1"
	}
	return query
}

// obey makes hold here what holds at home: the switch for face search, the search rules, the settings, the
// rules between services, the orders about accounts, and the calibrations in force, whose files the node then fetches.
func (f *follower) obey(ctx context.Context, mark string) error {
	own, err := feedserve.OrdersOf(f.in.c.Registry(), f.in.actor)
	if err != nil || own.Mark() == mark || time.Now().Before(f.obeyAt) {
		return err
	}
	f.obeyAt = time.Now().Add(time.Minute)
	b, err := f.c.fetch(ctx, "orders", maxSmall)
	if !answered(err) {
		f.obeyAt = time.Time{} // The orders are due as soon as the link is back.
	}
	if err != nil {
		return err
	}
	var want feedserve.Orders
	if err := command.Unmarshal(b, &want); err != nil {
		return fmt.Errorf("orders of the home: %w", err)
	}
	if own.FacesOff && !want.FacesOff {
		if err := f.release(ctx); err != nil {
			return err
		}
	}
	hasSameAccess := bytes.Equal(own.Between, want.Between) && slices.Equal(own.Accounts, want.Accounts) &&
		own.AccountsVersion == want.AccountsVersion && own.UnconfirmedAt == want.UnconfirmedAt &&
		slices.Equal(own.TwoFactors, want.TwoFactors)
	if own.Rules != want.Rules || own.FacesOff != want.FacesOff || !hasSameAccess || !maps.Equal(own.Settings, want.Settings) {
		err := f.change(ctx, func(h *watchlist.Home) {
			h.Accounts, h.UnconfirmedAt = want.Accounts, want.UnconfirmedAt
			h.Rules, h.Between, h.FaceSearch = want.Rules, want.Between, watchlist.FaceSearch{}
			h.AccountsVersion = want.AccountsVersion
			h.TwoFactors, h.Settings = want.TwoFactors, want.Settings
			if want.FacesOff {
				h.FaceSearch = watchlist.FaceSearch{Off: true, By: f.in.actor, Reason: cmp.Or(want.Reason, "as at home")}
			}
		})
		if err != nil {
			return err
		}
	}
	history, err := registry.Calibrations.List(f.in.c.Registry())
	if err != nil {
		return err
	}
	for _, c := range want.Calibrations {
		put := command.CalibrationPut{Version: c.Version, Model: c.Model, File: c.File, Reason: "in force at home"}
		if line := watchlist.DecisionsFor(history, c.Model); len(line) > 0 {
			put.IfVersion = line[len(line)-1].Version
		}
		if put.IfVersion == put.Version {
			continue
		}
		if _, err := f.in.propose(ctx, put); err != nil {
			return err
		}
	}
	if own, err = feedserve.OrdersOf(f.in.c.Registry(), f.in.actor); err == nil && own.Mark() == want.Mark() {
		f.obeyAt = time.Time{}
	}
	return err
}

// release switches face search on where an earlier release had written the home's switch over
// the post's own.
func (f *follower) release(ctx context.Context) error {
	own, err := f.in.c.Registry().FaceSearch()
	if err == nil && own.Off && own.By == f.in.actor {
		_, err = f.in.propose(ctx, command.FaceSearchPut{Reason: "as at home"})
	}
	return err
}

// ages says how new the lists of partner countries are at home, where its feed has that epoch
// and size; text is "" where it said nothing.
type ages struct {
	text        string
	epoch, size uint64
}

// noteLists records how new the lists of partner countries are at home, once everything is
// here that the home then had of them, and if that is news: an age that is stated too high by
// listsEvery does no harm, a write a minute would.
func (f *follower) noteLists(ctx context.Context) error {
	if f.ages.text == "" {
		return nil
	}
	k, err := f.in.kept()
	if err != nil || !k.agrees() || k.r.Epoch != f.ages.epoch || k.r.Size < f.ages.size {
		return err
	}
	now, err := feedserve.ParseLists(f.ages.text)
	if err != nil {
		return err
	}
	h, err := registry.Home.Get(f.in.c.Registry())
	if err != nil {
		return err
	}
	same := func(a, b watchlist.HomeList) bool {
		newer := b.VerifiedAt - a.VerifiedAt // below 0 at a home that was restored
		return a.Origin == b.Origin && a.Quarantine == b.Quarantine && (a.VerifiedAt > 0) == (b.VerifiedAt > 0) && newer >= 0 && newer < listsEvery.Milliseconds()
	}
	if slices.EqualFunc(h.Lists, now, same) {
		return nil
	}
	return f.change(ctx, func(h *watchlist.Home) { h.Lists = now })
}

// File fetches a piece of a photo or of a calibration file from a post's home, and the size
// of the whole. of is the entry that a photo belongs to, "" if that is not known: the home
// may have to fetch the photo of a partner's entry itself. The error wraps watchlist.ErrNotFound when the home has no such file.
func File(ctx context.Context, h *watchlist.Home, id watchlist.BlobID, of watchlist.EntryID, offset int, opt PullOptions) (piece []byte, size int, err error) {
	opt.Idle = defaultIdle
	c, err := homeClient(h, &opt)
	if err != nil {
		return nil, 0, err
	}
	defer c.close()
	var b []byte
	for tried := 1; ; tried++ {
		b, err = c.fetch(ctx, fmt.Sprintf("files/%s?offset=%d&entry=%s", id, offset, of), maxResult)
		if err == nil || ctx.Err() != nil || tried >= len(h.Addresses) && !c.cut.any() || tried > mostTries {
			break
		}
		if c.next(); tried >= len(h.Addresses) {
			wait.Until(ctx, time.After(lastReach)) // the link may be back in a moment, and a part is here
		}
	}
	switch {
	case saidWord(err, "no_file"):
		return nil, 0, watchlist.ErrNotFound
	case err != nil:
		return nil, 0, err
	case len(b) < 4:
		return nil, 0, errors.New("short piece")
	}
	return b[4:], int(binary.LittleEndian.Uint32(b)), nil
}

// mostTries is how many times a piece of a file is asked for whose beginning is here: a minute or two.
const mostTries = 40

// clockOff is how far a post's clock may be behind its home's before somebody should set it.
const clockOff = 10 * time.Minute

// watchClock tells the operator that this post's clock is behind, or right again. issued is when
// the home signed its list.
func (f *follower) watchClock(issued int64) {
	now, trusted := f.in.c.Clock() // not before the last command, which goes by the home's time
	behind := time.Duration(issued-now) * time.Millisecond
	switch bad := behind > clockOff || f.clockBad && !trusted; {
	case !f.home || bad == f.clockBad:
		return
	case bad:
		f.log.Error("this post's clock is behind its home's: if the home's is right, set this one, and replace its battery if it was off",
			"event", "post_clock_behind", "behind", behind.Round(time.Second).String())
	default:
		f.log.Info("this post's clock is right again", "event", "post_clock_right")
	}
	f.clockBad = !f.clockBad
}

// NoteRemoval has the list deleted if an error is the home's word that it removed this post, and notes a theft.
func (p *Puller) NoteRemoval(ctx context.Context, answer error) error {
	said, ok := errors.AsType[*statusError](answer)
	if !ok || said.word != "removed" {
		return nil
	}
	p.record.mu.Lock()
	defer p.record.mu.Unlock()
	h, err := registry.Home.Get(p.c.Registry())
	if err != nil {
		return err
	}
	isStolen := h.Stolen || said.isStolen
	if h.Removed && h.Stolen == isStolen {
		return nil
	}
	p.opt.Logger.Error("the home has removed this edge post: its list is deleted here", "event", "edge_post_removed", "stolen", isStolen)
	h.Removed, h.Stolen = true, isStolen
	_, err = newIntake(p.c, feed.ID(h.Feed).Origin(), p.opt.Actor).propose(ctx, command.HomePut{Home: h})
	return err
}

// Join uses an invitation: it draws the keys of a new edge post, has the home take them,
// and gives what the post keeps of its home. The invitation is used up by it, also when
// the answer is lost on the way.
func Join(ctx context.Context, inv feed.Invitation, opt PullOptions) (watchlist.Home, error) {
	// A post stamps its first command by its clock, and that cannot be taken back.
	now := time.Now()
	clock := "this machine's clock says " + now.UTC().Format("2006-01-02 15:04 MST")
	if now.UnixMilli() > inv.EndsAt {
		return watchlist.Home{}, fmt.Errorf("the invitation ends on %s, and %s: if the clock here or at home is wrong, set it first",
			time.UnixMilli(inv.EndsAt).UTC().Format(time.DateOnly), clock)
	}
	own := feed.ID(inv.Feed)
	b, err := feedserve.NewBorder(own.Origin(), now)
	if err != nil {
		return watchlist.Home{}, err
	}
	card, err := feedserve.Card(own.Origin(), b)
	if err != nil {
		return watchlist.Home{}, err
	}
	h := watchlist.Home{
		Feed: string(own), Post: own.Post(), Addresses: inv.Addresses, SPKI: hex.EncodeToString(inv.SPKI), Key: inv.Key,
		TLSCert: b.TLSCert, TLSKey: b.TLSKey, Recipient: b.Recipient,
	}
	secret, _, err := inv.Secret()
	if err != nil {
		return h, err
	}
	shown, err := feedserve.SelfSigned(own.Origin(), secret, now)
	if err != nil {
		return h, err
	}
	opt.Idle = defaultIdle
	c := pinned(homeCard(&h).Card, tls.Certificate{Certificate: [][]byte{shown}, PrivateKey: secret}, feed.EdgeName, &opt)
	defer c.close()
	path := fmt.Sprintf("join?clock=%d", now.UnixMilli())
	var errs []error
	for range inv.Addresses {
		r, err := c.send(ctx, path, feed.JoinRequest{SPKI: card.SPKI, Recipient: b.RecipientPublic})
		switch {
		case err == nil && r.Code == command.OK:
			return h, nil
		case err == nil:
			return h, fmt.Errorf("the home refuses this post: %s", r.Code)
		case saidWord(err, "clock_ahead"):
			return h, fmt.Errorf("%s, which is ahead of the home's time: set the wrong one; the invitation still works", clock)
		case !unreachable(err):
			return h, err
		}
		errs = append(errs, err)
		c.next()
	}
	return h, errors.Join(errs...)
}

// Tell sends findings of an edge post to its home and gives the home's result for each. The
// error wraps watchlist.ErrNotFound when the home has removed the post and takes none any more.
func Tell(ctx context.Context, h *watchlist.Home, a command.Adjudicate, opt PullOptions) (command.Result, error) {
	opt.Idle = defaultIdle
	c, err := homeClient(h, &opt)
	if err != nil {
		return command.Result{}, err
	}
	defer c.close()
	var r command.Result
	for range h.Addresses {
		if r, err = c.send(ctx, "findings?"+feedserve.ReturnsParameter, a); err == nil {
			return r, nil
		}
		if saidWord(err, "return_due") {
			return r, feedserve.ErrReturnDue
		}
		if saidWord(err, "removed") {
			return r, fmt.Errorf("%w: %w", watchlist.ErrNotFound, err)
		}
		c.next()
	}
	return r, err
}

// send posts a value as CBOR and reads the result of the command that it becomes.
func (c *client) send(ctx context.Context, path string, v any) (command.Result, error) {
	body, err := command.Marshal(v)
	if err != nil {
		return command.Result{}, fmt.Errorf("tell the home: %w", err)
	}
	b, err := c.ask(ctx, http.MethodPost, path, body, maxResult)
	if err != nil {
		return command.Result{}, err
	}
	return command.DecodeResult(b)
}

// fetch gets a short answer that is no part of a feed. The home has twice idle to begin it.
func (c *client) fetch(ctx context.Context, path string, limit int) ([]byte, error) {
	_, b, err := c.download(ctx, path, c.idle, limit)
	return b, err
}

// ask gives the home twice idle to begin its answer, and idle from one piece of it to the
// next, however long the whole takes on a slow link.
func (c *client) ask(ctx context.Context, method, path string, body []byte, limit int64) ([]byte, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	still := time.AfterFunc(2*c.idle, cancel)
	defer still.Stop()
	req, err := http.NewRequestWithContext(ctx, method, "https://"+c.addrs[c.at%len(c.addrs)]+"/feed/1/"+path, bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("ask the home: %w", err)
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, fmt.Errorf("ask the home: %w", explain(err))
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, refusal(resp)
	}
	b, err := io.ReadAll(io.LimitReader(progress{resp.Body, still, c.idle}, limit))
	return b, wrap.Error(err, "read the home's answer")
}
