package feedserve

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// maxBuckets is about how many bytes of buckets one answer has.
const maxBuckets = 4 << 20

// answer is what a request gets, made in memory so that a slow link holds nothing up.
type answer struct {
	body  []byte
	proof [][]byte
	text  bool
	// next is from where to ask for the rest of a long answer, 0 for none.
	next uint64
}

// request is one request.
type request struct {
	guest
	q    url.Values
	path func(string) string
	bad  bool
	// holds is how many leaves the recipient has shown to have, with all that is live.
	holds uint64
	// wantsState tells that an edge post should send its whole state.
	wantsState bool
	// contactAt is the time of the contact that was noted for an edge post's request, or 0.
	contactAt int64
}

// number reads a query parameter; one that is missing is 0.
func (r *request) number(name string) uint64 { return r.parse(r.q.Get(name)) }

func (r *request) parse(s string) uint64 {
	if s == "" {
		return 0
	}
	n, err := strconv.ParseUint(s, 10, 62)
	r.bad = r.bad || err != nil
	return n
}

// handler has the paths of docs/feed-format.md.
func (s *Server) handler() http.Handler {
	mux := http.NewServeMux()
	for path, fn := range map[string]func(*request, *moment) (answer, error){
		"certificate": func(_ *request, n *moment) (answer, error) {
			cert, err := n.certificate()
			return answer{body: cert, text: true}, err
		},
		"key": func(_ *request, n *moment) (answer, error) {
			b, err := n.key()
			return answer{body: b}, err
		},
		"revocations":    revocations,
		"frames/{first}": frame,
		"state/frontier": frontier,
		"state/table":    stateTable,
		"state/buckets":  buckets,
		"remains":        s.remains,
		"witness/proof":  headsProof,
		"disclosures":    disclosures,
		"lost":           s.lost,
		"proof": func(r *request, n *moment) (answer, error) {
			p, err := n.proof(r.number("from"), r.number("to"))
			return answer{body: feed.JoinHashes(p)}, err
		},
	} {
		mux.HandleFunc("GET /feed/1/"+path, func(w http.ResponseWriter, req *http.Request) { s.serve(w, req, inEpoch(fn)) })
	}
	mux.HandleFunc("GET /feed/1/checkpoint", s.serveCheckpoint)
	mux.HandleFunc("GET /feed/1/orders", s.serveOrders)
	mux.HandleFunc("GET /feed/1/files/{file}", s.serveFile)
	mux.HandleFunc("GET /feed/1/small/{entry}/{photo}", s.serveSmallPhoto)
	mux.HandleFunc("GET /feed/1/photos/{entry}/{photo}", s.admitted(false, s.servePhoto))
	mux.HandleFunc("POST /feed/1/photos/{entry}/{photo}", s.admitted(true, s.servePhotoBack))
	mux.HandleFunc("POST /feed/1/code", s.serveCode)
	mux.HandleFunc("POST /feed/1/join", s.serveJoin)
	mux.HandleFunc("POST /feed/1/findings", s.serveFindings)
	mux.HandleFunc("POST /feed/1/records", s.serveRecords)
	mux.HandleFunc("POST /feed/1/return", s.serveReturn)
	mux.HandleFunc("POST /feed/1/accounts", s.serveAccounts)
	mux.HandleFunc("POST /feed/1/staff", serveQuery(s, s.exchangeStaff))
	mux.HandleFunc("POST /feed/1/incidents", s.serveIncidents)
	mux.HandleFunc("POST /feed/1/trail", s.admitted(true, s.serveTrail))
	mux.HandleFunc("POST /feed/1/notes", s.serveNotes)
	mux.HandleFunc("POST /feed/1/held", s.admitted(true, s.serveHandIn))
	mux.HandleFunc("POST /feed/1/witness", s.admitted(false, s.serveWitness))
	mux.HandleFunc("POST /feed/1/clearance", s.serveClearance)
	if s.cfg.Attachment != nil {
		mux.HandleFunc("POST /feed/1/correction", s.serveCorrection)
	}
	if s.cfg.Authorities != nil {
		mux.HandleFunc("POST /feed/1/vouchers", serveQuery(s, s.vouchFor))
	}
	if s.cfg.Attach != nil {
		mux.HandleFunc("POST /feed/1/attachment", s.serveAttachment)
	}
	return mux
}

// inEpoch refuses a request about another epoch than the present one.
func inEpoch(fn func(*request, *moment) (answer, error)) func(*request, *moment) (answer, error) {
	return func(r *request, n *moment) (answer, error) {
		if epoch := r.number("epoch"); epoch != 0 && epoch != n.f.Epoch {
			return answer{}, errOtherEpoch
		}
		return fn(r, n)
	}
}

// tellTime tells an edge post what the time is here: it may have no other clock to go by.
func (s *Server) tellTime(h http.Header) {
	if s.cfg.Clock == nil {
		return
	}
	if now, trusted := s.cfg.Clock(); trusted {
		h.Set("Vigie-Time", strconv.FormatInt(now, 10))
	}
}

// tellAddresses tells an edge post where its home listens, unless heard is the digest of that.
func (s *Server) tellAddresses(h http.Header, heard string) {
	if header := s.findNewAddresses(heard); header != "" {
		h.Set(AddressHeader, header)
	}
}

// findNewAddresses returns the header with this cluster's addresses, or "" if it has none or heard is its digest.
func (s *Server) findNewAddresses(heard string) string {
	border, err := registry.Border.Get(s.cfg.Registry)
	header := strings.Join(border.Addresses, " ")
	if err != nil || DigestAddress(header) == heard {
		return ""
	}
	return header
}

// serve answers one request.
func (s *Server) serve(w http.ResponseWriter, req *http.Request, fn func(*request, *moment) (answer, error)) {
	g, in := s.admit(w, req, true)
	if in == nil {
		return
	}
	defer in.leave()
	part := strings.TrimPrefix(req.URL.Path, "/feed/1/")
	if g.post != nil && part != "checkpoint" {
		s.renewContact(g)
	}
	record := s.cfg.Disclosed != nil && g.post == nil && (strings.HasPrefix(part, "frames/") || part == "state/buckets" || part == "disclosures")
	if record && !in.told.Allow() {
		s.refuse(w, g.to, errUnfinished)
		return
	}
	r := &request{guest: g, q: req.URL.Query(), path: req.PathValue}
	var a answer
	var epoch uint64
	err := s.at(g.to, func(n *moment) error {
		var err error
		a, err = fn(r, n)
		epoch = n.f.Epoch
		h := w.Header()
		h.Set("Vigie-Feed", string(n.f.ID))
		h.Set("Vigie-Epoch", strconv.FormatUint(n.f.Epoch, 10))
		h.Set("Vigie-Size", strconv.FormatUint(n.size(), 10))
		if n.f.Disclosed > 0 {
			h.Set("Vigie-Disclosed", strconv.FormatUint(n.f.Disclosed, 10))
		}
		if len(s.lostHere()) > 0 {
			h.Set("Vigie-Lost", "1")
		}
		if g.post != nil {
			h.Set("Vigie-Orders", s.mark(&n.f))
			s.tellTime(h)
			if n.f.Walk == "" {
				h.Set("Vigie-Lists", s.lists(n.v))
			}
		}
		if r.bad {
			return errBadRequest
		}
		return err
	})
	if err != nil {
		s.refuse(w, g.to, err)
		return
	}
	if g.post != nil && r.q.Has("records") {
		w.Header().Set("Vigie-Records", s.markRecords(g.post, epoch))
	}
	if g.post != nil && r.q.Has("notes") {
		w.Header().Set("Vigie-Notes", s.markNotes())
	}
	if g.post != nil && r.q.Has("homes") {
		s.tellAddresses(w.Header(), r.q.Get("homes"))
	}
	if record {
		if err := s.cfg.Disclosed(req.Context(), watchlist.Country(g.to), part); err != nil {
			s.refuse(w, g.to, fmt.Errorf("recording a disclosure: %w", err))
			return
		}
	}
	s.send(w, req, a)
}

// admit tells who asks, and takes one of the recipient's places, which its caller leaves. It
// answers strangers itself, recipients that have taken all of their places, and edge posts
// that were removed or have no business here: then there is no place.
func (s *Server) admit(w http.ResponseWriter, req *http.Request, posts bool) (guest, *held) {
	g, err := s.guest(req.TLS)
	if err != nil || g.post != nil && !posts {
		http.Error(w, "unknown_partner", http.StatusForbidden)
		return g, nil
	}
	if g.post != nil && g.post.RemovedAt > 0 {
		s.refuse(w, g.to, explainRemoval(g.post))
		return g, nil
	}
	if s.endOutdated(w, req) {
		return g, nil
	}
	h := s.held(g.to)
	if !enter(w, h.slots) {
		return g, nil
	}
	return g, h
}

// enter takes a place, or tells the partner that it has taken all of its own.
func enter(w http.ResponseWriter, places chan struct{}) bool {
	select {
	case places <- struct{}{}:
		return true
	default:
		w.Header().Set("Retry-After", "1")
		http.Error(w, "busy", http.StatusServiceUnavailable)
		return false
	}
}

// leave gives back a place that admit took.
func (h *held) leave() { <-h.slots }

// send writes an answer, with ranges.
func (s *Server) send(w http.ResponseWriter, req *http.Request, a answer) {
	h := w.Header()
	h.Set("Content-Type", "application/octet-stream")
	if a.text {
		h.Set("Content-Type", "text/plain; charset=utf-8")
	}
	if len(a.proof) > 0 {
		h.Set("Vigie-Proof", base64.StdEncoding.EncodeToString(feed.JoinHashes(a.proof)))
	}
	if a.next > 0 {
		h.Set("Vigie-Next", strconv.FormatUint(a.next, 10))
	}
	h.Set("ETag", `"`+watchlist.Digest(a.body)[:32]+`"`)
	h.Set("Cache-Control", "no-store")
	patience := time.Minute + time.Duration(len(a.body)/slowest)*time.Second
	if err := http.NewResponseController(w).SetWriteDeadline(time.Now().Add(patience)); err != nil {
		s.cfg.Logger.Debug("partner's connection has no deadline", "error", err)
	}
	http.ServeContent(w, req, "", time.Time{}, bytes.NewReader(a.body))
}

func (s *Server) refuse(w http.ResponseWriter, to string, err error) {
	var known *problem
	if !errors.As(err, &known) {
		s.cfg.Logger.Error("a partner's feed can't be served", "partner", to, "error", err)
		known = &problem{http.StatusInternalServerError, "failed"}
	}
	if known.status == http.StatusConflict || known.status == http.StatusServiceUnavailable {
		w.Header().Set("Retry-After", "5")
	}
	http.Error(w, known.word, known.status)
}

// serveCheckpoint answers when there is something new, or when the partner's patience is
// at its end.
func (s *Server) serveCheckpoint(w http.ResponseWriter, req *http.Request) {
	if g, err := s.guest(req.TLS); err == nil && (g.post == nil || g.post.RemovedAt == 0) {
		waits := s.held(g.to).waits
		if !enter(w, waits) {
			return
		}
		r := &request{guest: g, q: req.URL.Query()}
		err := s.recordBodyVersion(req.Context(), r)
		if err == nil {
			addReceipt := s.takeCarriedTrail(req, g)
			err = s.wait(req.Context(), r)
			addReceipt(w.Header())
		}
		if r.wantsState {
			w.Header().Set(StateWantedHeader, "1")
		}
		if <-waits; req.Context().Err() != nil {
			s.noteBreak(r)
			return // the recipient has gone
		}
		if g, gerr := s.guest(req.TLS); gerr == nil && g.post != nil && g.post.RemovedAt > 0 {
			err = explainRemoval(g.post) // meanwhile
		}
		if err != nil {
			s.refuse(w, g.to, err)
			return
		}
	}
	var due *command.FeedTrim
	s.serve(w, req, func(r *request, n *moment) (answer, error) {
		a, err := s.checkpoint(r, n)
		if err == nil && r.holds > 0 && n.trim.Due(&n.f, n.f.Issued, r.holds) {
			due = &command.FeedTrim{Feed: string(n.f.ID), Size: r.holds}
		}
		return a, err
	})
	if due == nil {
		return
	}
	// It comes again with the next question.
	if _, err := s.cfg.Propose(req.Context(), command.New(Actor, *due)); err != nil {
		s.cfg.Logger.Debug("the beginning of a feed could not be forgotten", "error", err)
	}
}

// wait returns when there is something new for a partner.
func (s *Server) wait(ctx context.Context, r *request) error {
	epoch, from, patience := r.number("epoch"), r.number("from"), time.Duration(r.number("wait"))*time.Second
	orders := r.q.Get("orders")
	if r.bad {
		return errBadRequest
	}
	s.note(r.to, epoch, from)
	if r.post != nil {
		s.notePost(r.to, r.number("lacks"), r.q.Has("doubt"), r.q.Has("quarantine"))
	}
	if err := s.checkHistory(ctx, r); err != nil {
		return err
	}
	r.wantsState = r.post != nil && s.noteContact(ctx, r)
	hasMoved := func() bool { return r.post != nil && r.q.Has("homes") && s.findNewAddresses(r.q.Get("homes")) != "" }
	hadMoved := hasMoved()
	if r.wantsState || hadMoved {
		patience = min(patience, time.Second) // A post that cannot store the answer must not ask without a pause.
	}
	if f, err := s.head(r.to); err == nil {
		s.shareLog(ctx, r, &f)
		s.noteConfirmation(ctx, r, &f)
	}
	patient, cancel := context.WithTimeout(ctx, min(patience, maxWait))
	defer cancel()
	whole, stop := context.WithTimeout(ctx, wholeWait)
	defer stop()
	for {
		index, _, _ := s.cfg.Registry.Position()
		f, err := s.head(r.to)
		if err == nil && r.q.Get("held") != "" && lacks(&f, epoch, from) {
			return errHandIn
		}
		s.noteNothingHeld(ctx, &f, epoch, from)
		if err == nil && f.Opening {
			// Who asks now would take the part that is published for the whole list.
			if s.cfg.Wait(whole, index+1) != nil {
				return errUnfinished
			}
			continue
		}
		if err != nil || f.Size > from || f.Epoch != epoch || patience <= 0 {
			return err
		}
		if r.post != nil && orders != "" && orders != s.mark(&f) {
			return nil
		}
		if r.post != nil && r.q.Has("records") && r.q.Get("records") != s.markRecords(r.post, f.Epoch) {
			return nil
		}
		if r.post != nil && r.q.Has("notes") && r.q.Get("notes") != s.markNotes() {
			return nil
		}
		if !hadMoved && hasMoved() {
			return nil
		}
		if err := s.cfg.Wait(patient, index+1); err != nil {
			// The time is over, or the node stops, or the partner has gone.
			return ctx.Err()
		}
	}
}

func (s *Server) checkpoint(r *request, n *moment) (answer, error) {
	epoch, from := r.number("epoch"), r.number("from")
	if epoch > n.f.Epoch || epoch == n.f.Epoch && from > n.f.Size {
		return answer{}, errBehind
	}
	if said := r.q.Get("root"); said != "" && epoch == n.f.Epoch {
		theirs, err := hex.DecodeString(said)
		if err != nil || len(theirs) != sha256.Size {
			return answer{}, errBadRequest
		}
		if from < n.trim.Size {
			return answer{}, errForgotten
		}
		own, err := feed.Root(n.m.tree, from)
		if err != nil {
			return answer{}, err
		}
		s.compare(r.to, own, theirs)
		if r.q.Get("held") != "" && bytes.Equal(own, theirs) {
			r.holds = from
			s.noteHeld(r.to, from)
		}
	}
	b, err := n.checkpoint()
	if err != nil || from > n.f.Size {
		return answer{body: b, text: true}, err
	}
	p, err := n.proof(from, n.f.Size)
	return answer{body: b, proof: p, text: true}, err
}

func revocations(r *request, n *moment) (answer, error) {
	b, next, err := n.revocations(r.number("from"), r.number("size"))
	return answer{body: b, next: next}, err
}

func frame(r *request, n *moment) (answer, error) {
	size := r.number("size")
	b, end, err := n.frame(r.parse(r.path("first")), size)
	if err != nil {
		return answer{}, err
	}
	p, err := n.proof(end, size)
	return answer{body: b, proof: p}, err
}

func frontier(r *request, n *moment) (answer, error) {
	size := r.number("size")
	if size > n.f.Size {
		return answer{}, errBehind
	}
	if size < n.trim.Size {
		return answer{}, errForgotten
	}
	h, err := feed.Frontier(n.m.tree, size)
	return answer{body: feed.JoinHashes(h)}, err
}

func stateTable(r *request, n *moment) (answer, error) {
	size := r.number("size")
	if size > n.f.Size {
		return answer{}, errBehind
	}
	t := n.m.tableAt(size)
	if t == nil {
		return answer{}, errMovedOn
	}
	return answer{body: t}, nil
}

// buckets puts those that were asked for one after the other, each behind its length.
func buckets(r *request, n *moment) (answer, error) {
	size := r.number("size")
	want, err := parseBuckets(r.q.Get("want"))
	if err != nil {
		return answer{}, errBadRequest
	}
	if size > n.f.Size {
		return answer{}, errBehind
	}
	var out []byte
	for _, b := range want {
		box, ok, err := n.bucket(b, size)
		if err != nil {
			return answer{}, err
		}
		if !ok {
			continue
		}
		if len(out) > 0 && len(out)+len(box) > maxBuckets {
			break
		}
		out = append(binary.BigEndian.AppendUint32(out, uint32(len(box))), box...)
	}
	return answer{body: out}, nil
}

// parseBuckets reads a list such as 0-63,100 in rising order.
func parseBuckets(s string) ([]int, error) {
	var out []int
	for _, part := range strings.Split(s, ",") {
		a, b, isRange := strings.Cut(part, "-")
		if !isRange {
			b = a
		}
		from, err := strconv.Atoi(a)
		if err != nil {
			return nil, fmt.Errorf("list of buckets: %w", err)
		}
		to, err := strconv.Atoi(b)
		if err != nil || from < 0 || to >= feed.Buckets || from > to || len(out) > 0 && from <= out[len(out)-1] {
			return nil, errors.New("list of buckets")
		}
		for ; from <= to; from++ {
			out = append(out, from)
		}
	}
	return out, nil
}

// admitted runs handle for a recipient that admit lets in, and answers its error as a refusal.
func (s *Server) admitted(posts bool, handle func(http.ResponseWriter, *http.Request, guest, *held) error) http.HandlerFunc {
	return func(w http.ResponseWriter, req *http.Request) {
		g, in := s.admit(w, req, posts)
		if in == nil {
			return
		}
		defer in.leave()
		if err := handle(w, req, g, in); err != nil {
			s.refuse(w, g.to, err)
		}
	}
}
