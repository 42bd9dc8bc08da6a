package api

import (
	"cmp"
	"crypto/tls"
	"runtime"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/node"
)

const (
	// passwordSlots is how many password checks run at once. People who are signed in already have one more to themselves.
	passwordSlots = 2
	// writePatience bounds a write. Then 503 outcome_unknown.
	writePatience = 15 * time.Second
	// answerTimeout bounds the time from the end of the header to the end of the answer, idleTimeout a kept connection.
	answerTimeout, idleTimeout = 120 * time.Second, 120 * time.Second
	maxHeaderBytes             = 16 << 10
)

// Options tune what the node's configuration does not. The zero value is usable: every field that is zero takes the default named at it.
type Options struct {
	// Contract is what ReadContract began; default: New reads it.
	Contract *Contract
	// TLS is the server's certificate and settings; nil serves plain HTTP, for
	// tests and for loopback only. Versions below TLS 1.3 are refused.
	TLS *tls.Config
	// Registry holds the metrics that /metrics shows; default: the node's.
	Registry *prometheus.Registry

	// Spent tells whether a person's account has browsed all that it may in a day; default: the node's detector. Border checks
	// and a supervisor's queue go on. Administrators and API keys are not asked about.
	Spent func(login string) bool
	// FacesSpent tells whether an account that is spent may not send faces with a border check
	// either; default: the node's detector.
	FacesSpent func(login string) bool

	// MaxMatches is how many searches by papers, and how many by templates, one account may have running or next in line; default 16
	// per core. MatchPatience is how long further work waits for such a place, default 2 s, and photos five times that. Then 503.
	MaxMatches    int
	MatchPatience time.Duration
	// MaxUploadBytes bounds what has arrived of the bodies in flight, beyond the first 64 KiB of each; default 64 MiB. Then 503.
	// Memory peaks at four to five times as much, since a photo in JSON is held as text, as a value and as bytes.
	MaxUploadBytes int64
	// ReadPatience bounds the wait of a read for min_index or for the leader;
	// default 5 s. Then 503.
	ReadPatience time.Duration

	// StreamLife is how long a stream of changes lasts before the client has to come
	// again, which checks anew who it is; default 1 min.
	StreamLife time.Duration

	// HeaderTimeout bounds the reading of a request's header, default 5 s;
	// BodyTimeout of the whole request, default 60 s (a photo over a bad link).
	HeaderTimeout, BodyTimeout time.Duration
}

func (o Options) withDefaults(n *node.Node) Options {
	o.Registry = cmp.Or(o.Registry, n.Metrics)
	if o.FacesSpent == nil {
		o.FacesSpent = n.Detector.FacesSpent
	}
	if o.Spent == nil {
		o.Spent = n.Detector.Spent
	}
	o.MaxMatches = cmp.Or(o.MaxMatches, 16*runtime.GOMAXPROCS(0))
	o.MatchPatience = cmp.Or(o.MatchPatience, 2*time.Second)
	o.MaxUploadBytes = cmp.Or(o.MaxUploadBytes, 64<<20)
	o.ReadPatience = cmp.Or(o.ReadPatience, 5*time.Second)
	o.StreamLife = cmp.Or(o.StreamLife, time.Minute)
	o.HeaderTimeout = cmp.Or(o.HeaderTimeout, 5*time.Second)
	o.BodyTimeout = cmp.Or(o.BodyTimeout, 60*time.Second)
	return o
}
