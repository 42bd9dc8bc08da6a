package feedserve

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// The limits of the listener.
const (
	maxConns    = 256
	maxPerHost  = 32 // of one address until the recipient is known, and then of one recipient
	maxRequests = 8  // of one partner
	maxWait     = 50 * time.Second
	// slowest is the bytes a second that a partner must take at least.
	slowest = 1 << 10
	// mirrorLife is how long a mirror is held for a recipient that does not ask: it takes
	// 6.4 MB for 100,000 records, and is made again from the registry.
	mirrorLife = time.Hour
)

// maxMirrors is how many bytes all mirrors together may take: 64 separate logs with a
// quarter of a million records each. Beyond that, a recipient's is made anew when it asks, at the cost of reading
// its whole feed. Only a test changes it.
var maxMirrors = 1 << 30

// wholeWait is how long a new recipient waits, at most, until all of the list is in its
// feed, before it is told to ask again. Only a test changes it.
var wholeWait = 20 * time.Second

// maxTold is how many answers with records a partner gets at once, toldPace how many a second
// from then on. Each is written into the audit log, and without room for that nobody here can
// search: a partner must not be able to fill the disk. A million changes are 4,096 answers, and
// who follows a feed asks four times a second at most. Only a test changes them.
var (
	maxTold             = 1 << 13
	toldPace rate.Limit = 4
)

// Config says what to serve. All fields are required but Fetch and those from Disclosed on.
type Config struct {
	Registry *registry.Store
	// Wait returns once a raft index is applied, or ctx ends.
	Wait func(ctx context.Context, index uint64) error
	// Propose puts what edge posts send into the log.
	Propose func(context.Context, command.Envelope) (command.Result, error)
	// File gives a piece of a photo or of a calibration file, and the size of the whole.
	File func(id watchlist.BlobID, offset int) (piece []byte, size int, err error)
	// Fetch, if set, brings a photo of a partner's entry here that an edge post asks for.
	Fetch  func(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID)
	Logger *slog.Logger
	// Clock, if set, gives the time that edge posts are told, Unix milliseconds, and whether it
	// is trusted; else they are told none.
	Clock func() (now int64, trusted bool)
	// Disclosed, if set, is told of each answer that holds records before it leaves: the
	// part of the feed that was asked for, such as "frames/256". After an error nothing
	// leaves.
	Disclosed func(ctx context.Context, to watchlist.Country, part string) error
	// TakenBack, if set, is told of the records that a recipient (feed.ID.To) gave back after a
	// loss, and of what became of each: c is a command.TakeBack, a command.PhotosBack or a command.StateRestored.
	TakenBack func(ctx context.Context, to string, c command.Body, r command.Result) error
	// Held gives a photo that a node of this cluster has, Keep stores one on a majority of
	// the voters. Without them the photos of records that come back are not asked for.
	Held func(ctx context.Context, id watchlist.BlobID) ([]byte, error)
	Keep func(ctx context.Context, photo []byte) (watchlist.BlobID, error)
	// Lost, if set, lists the photos that entries name and that no node of this cluster had
	// when it was last asked: recipients give them back.
	Lost func() []watchlist.BlobID
	// Attach stores the attachment of a referral that an edge post made. Without it none is taken.
	Attach func(a *watchlist.Attachment) error
	// Attachment reads an attachment from whichever member holds it. Without it no correction reaches an edge post.
	Attachment func(context.Context, *watchlist.Adjudication) (*watchlist.Attachment, watchlist.AttachmentState, error)
	// SmallPhoto makes the copy of a listed photo that edge posts hold. Without it they hold none.
	SmallPhoto func(ctx context.Context, e watchlist.EntryID, f watchlist.Face) ([]byte, error)
	// Refused, if set, completes and writes the audit event for something that was not accepted from a recipient.
	Refused func(ctx context.Context, to string, e watchlist.AuditEvent) error
	// Trails, if set, keeps the audit logs of edge posts.
	Trails *evidence.Trails
	// CatchUp returns once this node has applied all that is committed. Without it, a rollback is not noticed.
	CatchUp func(context.Context) error
	// Authorities opens those that vouch for edge posts, and LatestTime is the time that a voucher must outlast. Both need CatchUp.
	Authorities func() ([]*pki.Authority, error)
	LatestTime  func() time.Time
}

// Server answers partners and edge posts. It is safe for concurrent use.
type Server struct {
	cfg   Config
	codec *feed.Codec
	web   *http.Server
	// firstIndex and firstTime are the raft index and the node's time when the server was made.
	firstIndex uint64
	firstTime  time.Time

	attempts  atomic.Uint64
	tail      recordsTail
	feedCache stateCache[registry.Feed]
	postCache stateCache[watchlist.EdgePost]
	// hasNews tells that something has changed at an edge post, and is not recorded yet.
	hasNews atomic.Bool

	mu    sync.Mutex
	feeds map[string]*held // by recipient (feed.ID.To), and by nameMirror
	seen  map[string]Contact
	addr  string // addr is where Serve listens.
	// contacts are the edge posts' last requests, by recipient.
	contacts map[string]watchlist.PostContact
}

// held is the mirror of the feed to one partner; mu is held while something is made of
// it, not while it is sent. slots bounds the partner's requests, with what they send,
// waits those that wait for news, and told the answers that are recorded.
type held struct {
	slots chan struct{}
	waits chan struct{}
	told  *rate.Limiter
	mu    sync.Mutex
	m     *mirror
	// attempts paces the records of refused requests.
	attempts rate.Sometimes
	// carrying is held while the audit events on a request for news are stored. trailWarnings paces the log of their refusals.
	carrying      sync.Mutex
	trailWarnings rate.Sometimes
	// owesProof tells that the recipient was asked to hand in only to prove a rollback.
	owesProof atomic.Bool
	// photo is what has come of one that is handed in.
	photo incoming
	// rest drops the mirror when nobody has asked for mirrorLife.
	rest *time.Timer
	// asked is when the recipient asked last, bytes what its mirror takes; Server.mu guards
	// both, and log, which is that of the mirror.
	asked time.Time
	bytes int
	log   uint64
}

func (s *Server) drop(h *held) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.m = nil
	h.photo.drop()
	s.mu.Lock()
	defer s.mu.Unlock()
	h.bytes = 0
}

// makeRoom notes what a mirror takes, and drops those of who has not asked for longest while
// all together take too much. The caller holds own.mu; nobody waits for a mirror that is in
// use.
func (s *Server) makeRoom(own *held) {
	s.mu.Lock()
	defer s.mu.Unlock()
	own.asked, own.bytes, own.log = time.Now(), own.m.bytes(), own.m.log
	sum := 0
	for _, h := range s.feeds {
		sum += h.bytes
	}
	if sum <= maxMirrors {
		return
	}
	for _, h := range slices.SortedFunc(maps.Values(s.feeds), func(a, b *held) int { return a.asked.Compare(b.asked) }) {
		if sum > maxMirrors && h.bytes > 0 && h != own && h.mu.TryLock() {
			sum -= h.bytes
			h.m, h.bytes = nil, 0
			h.mu.Unlock()
		}
	}
}

// Memory is what is held for recipients, in bytes, about.
func (s *Server) Memory() (sum int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, h := range s.feeds {
		sum += h.bytes
	}
	return sum
}

// Contact is when a partner last asked this node, and how many leaves it then had
// verified.
type Contact struct {
	At    time.Time
	Size  uint64
	Epoch uint64
	// Held counts the leaves, of Epoch, that it has said to hold with all their records.
	Held uint64
	// Another: these are not the leaves that this cluster has, although their number and
	// epoch are. Somebody else has signed them with this country's online key.
	Another bool
	// Lacks counts the records of those leaves that an edge post cannot find, and ClockInDoubt is what it says of its own time.
	Lacks        uint64
	ClockInDoubt bool
	// InQuarantine tells that an edge post says that it refuses the feed.
	InQuarantine bool
	// readsCurrentBodies tells that the last request for news came from 1.5.0 or later.
	readsCurrentBodies bool
}

// New makes a Server; Serve begins to answer.
func New(cfg Config) (*Server, error) {
	codec, err := feed.NewCodec()
	if err != nil {
		return nil, err
	}
	s := &Server{cfg: cfg, codec: codec, feeds: map[string]*held{}, seen: map[string]Contact{}}
	s.contacts = map[string]watchlist.PostContact{}
	if cfg.CatchUp != nil {
		s.firstIndex, _, _ = cfg.Registry.Position()
		s.firstTime, _ = s.Clock()
	}
	s.web = &http.Server{
		Handler: s.guard(s.handler()), ConnContext: trackConnection,
		ReadHeaderTimeout: 10 * time.Second, ReadTimeout: maxWait + 10*time.Second, IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 8 << 10,
		ErrorLog:  slog.NewLogLogger(cfg.Logger.Handler(), slog.LevelDebug),
		ConnState: countKnown,
		TLSConfig: &tls.Config{
			MinVersion: tls.VersionTLS13, ClientAuth: tls.RequireAnyClientCert, // checked by VerifyConnection
			GetCertificate: s.showCertificate, VerifyConnection: s.verifyConnection,
		},
	}
	return s, nil
}

var errStranger = errors.New("the key is on no partner's card")

// guest is who asks: a partner country, or an edge post.
type guest struct {
	// to names the feed's recipient, see feed.ID.To.
	to string
	// post is nil for a partner.
	post *watchlist.EdgePost
	// lacksKeys tells that it has not yet shown that it took this cluster's new keys.
	lacksKeys bool
	// isSuccessor tells that it holds the invitation of a post's next machine. It may only join: the feed is still the present one's.
	isSuccessor bool
}

// guest tells who is at the other end. It is asked anew for each request, so that who was
// removed gets nothing more.
func (s *Server) guest(st *tls.ConnectionState) (guest, error) {
	if st == nil || len(st.PeerCertificates) == 0 {
		return guest{}, errStranger
	}
	spki := pki.SPKI(st.PeerCertificates[0])
	partners, err := registry.Partners.List(s.cfg.Registry)
	if err != nil {
		return guest{}, err
	}
	for _, p := range partners {
		if p.Card.SPKI == spki {
			return guest{to: string(p.Card.Country), lacksKeys: p.LacksKeys}, nil
		}
	}
	posts, err := s.listPosts()
	for _, p := range posts {
		if p.Successor != nil && p.Successor.SPKI == spki {
			return guest{to: feed.ID(p.Feed).To(), post: new(p.Next()), isSuccessor: true}, nil
		}
		if p.SPKI == spki {
			return guest{to: feed.ID(p.Feed).To(), post: &p, lacksKeys: p.LacksKeys && p.RemovedAt == 0}, nil
		}
	}
	feeds, errFeeds := s.listFeeds()
	for _, f := range feeds {
		if f.Former != nil && !f.Ended && f.Former.Card.SPKI == spki {
			return guest{to: f.ID.To()}, nil // It may fetch the withdrawal of all that it holds.
		}
	}
	return guest{}, cmp.Or(err, errFeeds, errStranger)
}

// Serve answers on l until Close. It returns nil then.
func (s *Server) Serve(l net.Listener) error {
	s.mu.Lock()
	s.addr = l.Addr().String()
	s.mu.Unlock()
	err := s.web.ServeTLS(Cap(l, maxConns, maxPerHost), "", "")
	return wait.Ignore(err, http.ErrServerClosed)
}

// Addr returns the address on which the server listens, or "" if it does not.
func (s *Server) Addr() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.addr
}

// Clock returns the time that the feeds go by, and whether it is trusted.
func (s *Server) Clock() (now time.Time, trusted bool) { return readClock(s.cfg.Clock) }

// readClock reads a node's clock, or without one the machine's.
func readClock(clock func() (int64, bool)) (time.Time, bool) {
	if clock == nil {
		return time.Now(), false
	}
	now, trusted := clock()
	return time.UnixMilli(now), trusted
}

// Close ends all connections.
func (s *Server) Close() error { return s.web.Close() }

// Seen tells when a recipient (feed.ID.To) last asked this node; ok is false if it did not since the
// node started.
func (s *Server) Seen(to string) (k Contact, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k, ok = s.seen[to]
	return k, ok
}

func (s *Server) note(to string, epoch, size uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.seen[to]
	if k.Epoch != epoch {
		k.Held, k.Another = 0, false
	}
	k.At, k.Size, k.Epoch = time.Now(), size, epoch
	s.seen[to] = k
}

// notePost notes what an edge post says of its copy and its clock.
func (s *Server) notePost(to string, lacks uint64, inDoubt, inQuarantine bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.seen[to]
	if inDoubt && !k.ClockInDoubt {
		s.cfg.Logger.Warn("an edge post's clock is in doubt: see 'vigie status' there", "event", "post_clock_in_doubt", "post", to)
	}
	k.Lacks, k.ClockInDoubt, k.InQuarantine = lacks, inDoubt, inQuarantine
	s.seen[to] = k
}

// noteHeld notes that a recipient holds the first size leaves with all their records.
func (s *Server) noteHeld(to string, size uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.seen[to]
	k.Held = size
	s.seen[to] = k
}

// compare holds the root that a partner has verified against this cluster's own.
func (s *Server) compare(to string, own, theirs []byte) {
	another := !bytes.Equal(own, theirs)
	s.mu.Lock()
	k := s.seen[to]
	before := k.Another
	k.Another = another
	s.seen[to] = k
	s.mu.Unlock()
	if another && !before {
		s.cfg.Logger.Error("a partner has verified a history that this cluster never had: somebody else signs with this country's online key, or a node was restored beside the others", "event", "feed_another_history", "partner", to)
	}
}

// held gives what is held for a recipient.
func (s *Server) held(to string) *held {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.feeds[to]
	if h == nil {
		h = &held{slots: make(chan struct{}, maxRequests), waits: make(chan struct{}, maxRequests), told: rate.NewLimiter(toldPace, maxTold)}
		h.attempts.Interval, h.trailWarnings.Interval = attemptsEvery, attemptsEvery
		h.rest = time.AfterFunc(mirrorLife, func() { s.drop(h) })
		s.feeds[to] = h
	}
	return h
}

// at runs fn on the present moment of the feed to a recipient.
func (s *Server) at(to string, fn func(*moment) error) (err error) {
	feeds, err := s.listFeeds()
	if err != nil {
		return err
	}
	f, err := findFeedTo(feeds, to)
	if err != nil {
		return err
	}
	s.dropUnusedMirrors(feeds)
	s.held(to).rest.Reset(mirrorLife)
	h := s.held(nameMirror(&f))
	h.mu.Lock()
	defer h.mu.Unlock()
	h.rest.Reset(mirrorLife)
	if h.m == nil || h.m.log != f.LogID() {
		h.m = newMirror(f.LogID())
	}
	n, err := newMoment(s.cfg.Registry, s.codec, f.ID, h.m)
	if errors.Is(err, errMirror) {
		// A restored state may have taken the place of the one that was followed.
		h.m = newMirror(f.LogID())
		n, err = newMoment(s.cfg.Registry, s.codec, f.ID, h.m)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.close()) }()
	defer s.makeRoom(h)
	return fn(n)
}

// head reads where the feed to a recipient stands.
func (s *Server) head(to string) (registry.Feed, error) {
	feeds, err := s.listFeeds()
	if err != nil {
		return registry.Feed{}, err
	}
	return findFeedTo(feeds, to)
}
