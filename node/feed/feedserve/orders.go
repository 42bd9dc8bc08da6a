package feedserve

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"vigie/cluster/registry"
	"vigie/node/config"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// Orders is what holds at an edge post as at its home, beside the list. It travels as
// deterministic CBOR.
type Orders struct {
	// FacesOff: face search is switched off, for Reason.
	FacesOff bool   `cbor:"1,keyasint,omitempty"`
	Reason   string `cbor:"2,keyasint,omitempty"`
	// Calibrations are those in force: one of dlib, and one of each second encoder.
	Calibrations []OrderedCalibration `cbor:"3,keyasint,omitempty"`
	// Rules are the search rules in force.
	Rules watchlist.SearchRules `cbor:"4,keyasint"`
	// TwoFactors is as in watchlist.Home. Only a post that reads feed.BodiesV5 gets it.
	TwoFactors []watchlist.Role `cbor:"30,keyasint,omitempty"`
	// Settings is as in watchlist.Home. Only a post that reads feed.BodiesV9 gets it.
	Settings map[string]watchlist.Setting `cbor:"31,keyasint,omitempty"`
	// Between is the encoded sharing policy that stands between the services of the country.
	Between []byte `cbor:"5,keyasint,omitempty"`
	// Accounts are those of the post's accounts that the home has appointed or disabled. A post that would refuse this field has
	// reported no accounts, and so never gets it.
	Accounts []watchlist.PostAccount `cbor:"6,keyasint,omitempty"`
	// UnconfirmedAt is as in watchlist.Home. Only a post that reads feed.BodiesV4 gets it.
	UnconfirmedAt int64 `cbor:"7,keyasint,omitempty"`
	// AccountsVersion replaces Accounts for a post that reads feed.BodiesV5, which fetches them with its staff.
	AccountsVersion int64 `cbor:"8,keyasint,omitempty"`
}

// OrderedCalibration names a calibration; its file is fetched like a photo.
type OrderedCalibration struct {
	Version string           `cbor:"1,keyasint"`
	Model   string           `cbor:"2,keyasint"`
	File    watchlist.BlobID `cbor:"3,keyasint"`
}

// OrdersOf reads what holds in a cluster, and at an edge post what it has of its home's
// orders: face search that somebody at the post has switched off is the post's business. by
// is who wrote the home's switch over the post's own in earlier releases.
func OrdersOf(reg *registry.Store, by string) (Orders, error) {
	f, err := reg.FaceSearch()
	if err != nil {
		return Orders{}, err
	}
	h, err := registry.Home.Get(reg)
	switch {
	case err == nil && !(f.Off && f.By == by):
		f = h.FaceSearch
	case err == nil:
	case !errors.Is(err, watchlist.ErrNotFound):
		return Orders{}, err
	}
	o := Orders{AccountsVersion: h.AccountsVersion, UnconfirmedAt: h.UnconfirmedAt}
	if h.AccountsVersion == 0 {
		o.Accounts = registry.ListAccountOrders(h.Accounts)
	}
	o.TwoFactors, o.Settings = h.TwoFactors, h.Settings
	if f.Off {
		o.FacesOff, o.Reason = true, f.Reason
	}
	rules, err := registry.RuleChanges.List(reg)
	if err != nil {
		return o, err
	}
	o.Rules = watchlist.RulesInForce(rules)
	if o.Between, err = between(reg); err != nil {
		return o, err
	}
	history, err := registry.Calibrations.List(reg)
	last := map[string]int{}
	for _, d := range history {
		c, line := OrderedCalibration{d.Version, d.Model, d.File}, ""
		if watchlist.IsComposite(d.Model) {
			line = d.Model // as watchlist.DecisionsFor
		}
		if i, ok := last[line]; ok {
			o.Calibrations[i] = c
			continue
		}
		last[line] = len(o.Calibrations)
		o.Calibrations = append(o.Calibrations, c)
	}
	return o, err
}

// between encodes the rules between services that hold in a cluster, or at an edge post.
func between(reg *registry.Store) ([]byte, error) {
	h, err := registry.Home.Get(reg)
	if err == nil {
		return h.Between, nil
	}
	if !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	list, err := registry.SharingDecisions.List(reg)
	if err != nil || len(list) == 0 {
		return nil, err
	}
	p := list[len(list)-1].Policy.Between()
	if p == nil {
		return nil, nil
	}
	p.Version = 0 // a change for partners is none for posts
	return p.Encode()
}

// Mark tells equal orders from others.
func (o Orders) Mark() string {
	o.Reason = ""
	b, err := command.Marshal(o)
	if err != nil {
		return "" // plain text encodes
	}
	return watchlist.Digest(b)[:16]
}

// readOrders gives the orders for the post of a feed.
func (s *Server) readOrders(f *registry.Feed) (Orders, error) {
	posts, err := s.listPosts()
	i := slices.IndexFunc(posts, func(p watchlist.EdgePost) bool { return p.Feed == string(f.ID) })
	if i < 0 {
		return Orders{}, cmp.Or(err, watchlist.ErrNotFound)
	}
	o, errOrders := OrdersOf(s.cfg.Registry, "")
	o.UnconfirmedAt, o.AccountsVersion = f.UnconfirmedAt, readAccountsVersion(&posts[i])
	o.TwoFactors, err = s.cfg.Registry.TwoFactorRoles()
	settings, errSettings := registry.Settings.Get(s.cfg.Registry)
	if f.BodyVersion() >= feed.BodiesV9 {
		o.Settings = config.ListForPosts(&settings)
	}
	return o, errors.Join(errOrders, err, errSettings)
}

// mark is that of this cluster's orders, "" where they can't be read.
func (s *Server) mark(f *registry.Feed) string {
	o, err := s.readOrders(f)
	if err != nil {
		s.cfg.Logger.Warn("what holds for edge posts can't be read", "error", err)
		return ""
	}
	return o.Mark()
}

// lists says how new the lists of partner countries are here: COUNTRY:VERIFIED:DUE:REASON,
// joined by commas, "none" without any. An edge post has their records and not their feeds.
func (s *Server) lists(v *registry.View) string {
	all, err := registry.ReceivedFeeds.List(v)
	if err != nil {
		s.cfg.Logger.Warn("the lists of partners can't be read", "error", err)
		return ""
	}
	var out []string
	for _, r := range all {
		if r.Removed == nil {
			out = append(out, fmt.Sprintf("%s:%d:%d:%s", r.Origin, r.VerifiedAt, r.Due, r.Quarantine.Reason))
		}
	}
	return cmp.Or(strings.Join(out, ","), noLists)
}

const noLists = "none"

// ParseLists reads what lists wrote.
func ParseLists(text string) (out []watchlist.HomeList, err error) {
	if text == noLists {
		return nil, nil
	}
	for part := range strings.SplitSeq(text, ",") {
		f := strings.Split(part, ":")
		if len(f) != 4 || !watchlist.Country(f[0]).Valid() || len(f[3]) > 64 || len(out) > 64 {
			return nil, errors.New("malformed ages of partners' lists")
		}
		verified, verr := strconv.ParseInt(f[1], 10, 64)
		due, derr := strconv.ParseInt(f[2], 10, 64)
		if err := errors.Join(verr, derr); err != nil {
			return nil, fmt.Errorf("ages of partners' lists: %w", err)
		}
		out = append(out, watchlist.HomeList{Origin: watchlist.Country(f[0]), VerifiedAt: verified, Due: due, Quarantine: f[3]})
	}
	return out, nil
}

// serveOrders tells an edge post what holds.
func (s *Server) serveOrders(w http.ResponseWriter, req *http.Request) {
	s.toPost(w, req, func() ([]byte, error) {
		g, err := s.guest(req.TLS)
		if err != nil {
			return nil, err
		}
		f, err := s.head(g.to)
		if err != nil {
			return nil, err
		}
		o, err := s.readOrders(&f)
		if err != nil {
			return nil, err
		}
		return command.Marshal(o)
	})
}

// serveFile gives a piece of a photo or of a calibration file, behind the size of the
// whole (4 bytes, little-endian).
func (s *Server) serveFile(w http.ResponseWriter, req *http.Request) {
	s.toPost(w, req, func() ([]byte, error) {
		offset, err := strconv.Atoi(req.URL.Query().Get("offset"))
		if err != nil {
			return nil, errBadRequest
		}
		if of := watchlist.EntryID(req.URL.Query().Get("entry")); of != "" && s.cfg.Fetch != nil {
			s.cfg.Fetch(req.Context(), of, watchlist.BlobID(req.PathValue("file")))
		}
		piece, total, err := s.cfg.File(watchlist.BlobID(req.PathValue("file")), offset)
		if err != nil {
			return nil, errNoFile
		}
		return append(binary.LittleEndian.AppendUint32(nil, uint32(total)), piece...), nil
	})
}

// toPost answers an edge post, and nobody else.
func (s *Server) toPost(w http.ResponseWriter, req *http.Request, make func() ([]byte, error)) {
	g, err := s.guest(req.TLS)
	switch {
	case err != nil || g.post == nil || g.post.JoinedAt == 0:
		http.Error(w, "unknown_post", http.StatusForbidden)
		return
	case g.post.RemovedAt > 0:
		s.refuse(w, g.to, errRemoved)
		return
	}
	b, err := make()
	if err != nil {
		s.refuse(w, g.to, err)
		return
	}
	s.send(w, req, answer{body: b})
}
