package api

import (
	"crypto/rand"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"runtime"
	"time"

	"github.com/google/uuid"
	"github.com/prometheus/client_golang/prometheus"

	"vigie/node/account"
	"vigie/watchlist"
)

// Options tune the server. The zero value is usable: every field that is zero
// takes the default named at it.
type Options struct {
	// Contract is what ReadContract began; default: New reads it.
	Contract *Contract
	// TLS is the server's certificate and settings; nil serves plain HTTP, for
	// tests and for loopback only. Versions below TLS 1.3 are refused.
	TLS *tls.Config
	// TrustedProxies are the reverse proxies whose X-Forwarded-For header names the client; default none.
	TrustedProxies []netip.Prefix
	// ConnState is the http.Server's hook of that name, or nil.
	ConnState func(net.Conn, http.ConnState)
	// MetricsNeedKey makes /metrics ask clients on this machine for a credential too. So does a trusted proxy.
	MetricsNeedKey bool
	// Logger receives one line per request; default: discard.
	Logger *slog.Logger
	// Registry holds the metrics that /metrics shows; default: a new one.
	Registry *prometheus.Registry
	// Now is the clock; default time.Now.
	Now func() time.Time
	// NewID draws the ids of entries and requests; default UUID version 7.
	NewID func() (string, error)
	// Post is written into audit events of principals without a post.
	Post string
	// Purpose and Reason are the post's policy for searches: what the console fills in for
	// its officers; default watchlist.PurposeBorderCheck, and none.
	Purpose watchlist.Purpose
	Reason  string
	// ReceiptKeys mark the receipts of leads, 32 bytes each that all nodes of the cluster
	// have and nobody else: the first one those that are made now, all of them count.
	// Default: one that is drawn anew, so that no other node takes them.
	ReceiptKeys func() ([][]byte, error)

	// SignIn says how people sign in.
	SignIn account.SignIn
	// LogoutsFile keeps the logouts that the cluster has still to take over a restart; default: they are in memory alone.
	LogoutsFile string

	// Spent tells whether a person's account has browsed all that it may in a day; default
	// never. Border checks and a supervisor's queue go on. Administrators and API keys are not
	// asked about.
	Spent func(login string) bool
	// FacesSpent tells whether an account that is spent may not send faces with a border check
	// either; default never.
	FacesSpent func(login string) bool
	// IsAccessInDoubt tells whether a snapshot may have brought dismissed supervisors back, so that none may browse; default never.
	IsAccessInDoubt func() bool

	// TargetFPIR is the node's own setting for face searches, to be shown.
	TargetFPIR float64

	// SessionLife is how long a sign-in holds; default 12 hours.
	SessionLife time.Duration
	// Passwords are the costs of argon2id; default account.DefaultParams.
	Passwords account.Params
	// PasswordSlots is how many password checks run at once; default 2. People who are
	// signed in already have one more to themselves.
	PasswordSlots int

	// MaxPhotoBytes caps one photo; default 30 MiB.
	MaxPhotoBytes int64
	// MaxMatches is how many searches by papers, and how many by templates, one account may have running or next in line; default 16
	// per core. MatchPatience is how long further work waits for such a place, default 2 s, and photos five times that. Then 503.
	MaxMatches    int
	MatchPatience time.Duration
	// PhotoWorkers is how many photos the face engine works on at once, default one per core. PhotoQueue is how many requests with
	// photos one account may have next in line, default 32.
	PhotoWorkers, PhotoQueue int
	// MaxUploadBytes bounds what has arrived of the bodies in flight, beyond the first 64 KiB of each; default 64 MiB. Then 503.
	// Memory peaks at four to five times as much, since a photo in JSON is held as text, as a value and as bytes.
	MaxUploadBytes int64
	// ReadPatience bounds the wait of a read for min_index or for the leader;
	// default 5 s. Then 503.
	ReadPatience time.Duration
	// WritePatience bounds a write; default 15 s. Then 503 outcome_unknown.
	WritePatience time.Duration

	// StreamLife is how long a stream of changes lasts before the client has to come
	// again, which checks anew who it is; default 1 min.
	StreamLife time.Duration

	// HeaderTimeout bounds the reading of a request's header, default 5 s;
	// BodyTimeout of the whole request, default 60 s (a photo over a bad link);
	// AnswerTimeout from the end of the header to the end of the answer, default
	// 120 s; IdleTimeout a kept connection, default 120 s.
	HeaderTimeout, BodyTimeout, AnswerTimeout, IdleTimeout time.Duration
	// MaxHeaderBytes caps the header; default 16 KiB.
	MaxHeaderBytes int
	// StopGrace is how long Serve finishes requests in flight after its context
	// ended; default 20 s.
	StopGrace time.Duration
}

func def[T comparable](v *T, d T) {
	var zero T
	if *v == zero {
		*v = d
	}
}

func (o Options) withDefaults() Options {
	def(&o.Logger, slog.New(slog.DiscardHandler))
	if o.Registry == nil {
		o.Registry = prometheus.NewRegistry()
	}
	if o.FacesSpent == nil {
		o.FacesSpent = func(string) bool { return false }
	}
	if o.Spent == nil {
		o.Spent = func(string) bool { return false }
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.NewID == nil {
		o.NewID = newUUID
	}
	if o.ReceiptKeys == nil {
		key := make([]byte, 32)
		_, _ = rand.Read(key) // never fails since Go 1.24
		o.ReceiptKeys = func() ([][]byte, error) { return [][]byte{key}, nil }
	}
	def(&o.Purpose, watchlist.PurposeBorderCheck)
	def(&o.SessionLife, 12*time.Hour)
	def(&o.Passwords, account.DefaultParams())
	def(&o.PasswordSlots, 2)
	def(&o.MaxPhotoBytes, 30<<20)
	def(&o.MaxMatches, 16*runtime.GOMAXPROCS(0))
	def(&o.PhotoWorkers, runtime.GOMAXPROCS(0))
	def(&o.PhotoQueue, 32)
	def(&o.MatchPatience, 2*time.Second)
	def(&o.MaxUploadBytes, 64<<20)
	def(&o.ReadPatience, 5*time.Second)
	def(&o.WritePatience, 15*time.Second)
	def(&o.StreamLife, time.Minute)
	def(&o.HeaderTimeout, 5*time.Second)
	def(&o.BodyTimeout, 60*time.Second)
	def(&o.AnswerTimeout, 120*time.Second)
	def(&o.IdleTimeout, 120*time.Second)
	def(&o.MaxHeaderBytes, 16<<10)
	def(&o.StopGrace, 20*time.Second)
	return o
}

func newUUID() (string, error) {
	id, err := uuid.NewV7()
	if err != nil {
		return "", fmt.Errorf("draw an id: %w", err)
	}
	return id.String(), nil
}
