package api

import (
	"bytes"
	"context"
	"crypto/sha256"
	"math/rand/v2"
	"sync"
	"time"

	"vigie/models"
	"vigie/node"
	"vigie/node/audit"
	"vigie/node/search"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/mrz"
)

// tap stands between the API and its node. It notes what passes, and injects the faults that a test sets.
type tap struct {
	node *node.Node
	search.Matcher
	node.Blobs
	auditor audit.Appender

	mu       sync.Mutex
	commands []command.Envelope
	events   []watchlist.AuditEvent
	probes   []watchlist.Probe
	replays  []watchlist.ReplayQuery
	blobs    map[watchlist.BlobID][]byte

	// These errors are answered in place of a write, a question to the leader, an audit event and the storing of a photo.
	writeErr, leaderErr, auditErr, putErr error
	// isAuditMuted keeps events from the node's log, whose goroutines a test in virtual time can't wait for.
	isAuditMuted bool
	// getPause slows the reading of each photo down.
	getPause time.Duration
	// These let something happen just before a write, a question to the leader and an audit event.
	beforeWrite, beforeRead, beforeAudit func()
	// waitIndex replaces the wait for a raft index, and changeStamp makes the node seem cut off or behind.
	waitIndex   func() error
	changeStamp func(*watchlist.ListStamp)

	// These replace what the matcher and the face engine answer, for errors and for values that no small list gives.
	match    func(context.Context, watchlist.Probe) (*watchlist.Lead, error)
	replay   func(watchlist.ReplayQuery) (*watchlist.Replay, error)
	impact   func(watchlist.ImpactQuery) (*watchlist.Impact, error)
	forecast func(*watchlist.Entry) watchlist.AlertForecast
	enrol    func(watchlist.Photo) (watchlist.FaceSample, []byte, error)
	judge    func(p watchlist.Photo, reference bool) (watchlist.FaceSample, error)
}

// attach wraps the parts of a node that has started. Its Consensus is the tap from before.
func (p *tap) attach() {
	n := p.node
	p.Matcher, p.Blobs, p.auditor = n.Matcher, n.Blobs, n.Auditor
	p.blobs = map[watchlist.BlobID][]byte{}
	n.Matcher, n.Blobs, n.Auditor = p, p, p
}

// cut makes the node seem to have lost its cluster, or to have it again.
func (p *tap) cut(isCut bool) {
	p.writeErr, p.leaderErr, p.changeStamp = nil, nil, nil
	if isCut {
		p.writeErr, p.leaderErr = watchlist.ErrNoLeader, watchlist.ErrNoLeader
		p.changeStamp = func(s *watchlist.ListStamp) { s.Connected, s.AgeMillis = false, 12 }
	}
}

// atCall returns a hook that runs do at its nth call alone.
func atCall(n int, do func()) func() {
	return func() {
		if n--; n == 0 {
			do()
		}
	}
}

func runHook(hook func()) {
	if hook != nil {
		hook()
	}
}

func note[T any](p *tap, list *[]T, value T) {
	p.mu.Lock()
	defer p.mu.Unlock()
	*list = append(*list, value)
}

func (p *tap) Propose(ctx context.Context, e command.Envelope) (command.Result, error) {
	runHook(p.beforeWrite)
	if p.writeErr != nil {
		return command.Result{}, p.writeErr
	}
	note(p, &p.commands, e)
	return p.node.Cluster.Propose(ctx, e)
}

func (p *tap) Linearizable(ctx context.Context) error {
	runHook(p.beforeRead)
	if p.leaderErr != nil {
		return p.leaderErr
	}
	return p.node.Cluster.Linearizable(ctx)
}

func (p *tap) WaitIndex(ctx context.Context, index uint64) error {
	if p.waitIndex != nil {
		return p.waitIndex()
	}
	return p.node.Cluster.WaitIndex(ctx, index)
}

func (p *tap) Stamp() watchlist.ListStamp {
	stamp := p.node.Cluster.Stamp()
	if p.changeStamp != nil {
		p.changeStamp(&stamp)
	}
	return stamp
}

func (p *tap) Append(ctx context.Context, e watchlist.AuditEvent) (seq uint64, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	runHook(p.beforeAudit)
	if err = p.auditErr; err == nil && !p.isAuditMuted {
		seq, err = p.auditor.Append(ctx, e)
	}
	if err == nil {
		e.Seq, e.Time = seq, p.node.Cluster.Now().UnixMilli()
		p.events = append(p.events, e)
	}
	return seq, err
}

func (p *tap) Put(ctx context.Context, plain []byte) (watchlist.BlobID, error) {
	if p.putErr != nil {
		return "", p.putErr
	}
	id, err := p.Blobs.Put(ctx, plain)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.blobs[id] = plain
	return id, err
}

func (p *tap) Get(ctx context.Context, id watchlist.BlobID) ([]byte, error) {
	time.Sleep(p.getPause)
	return p.Blobs.Get(ctx, id)
}

func (p *tap) Match(ctx context.Context, probe watchlist.Probe) (*watchlist.Lead, error) {
	note(p, &p.probes, probe)
	if p.match != nil {
		return p.match(ctx, probe)
	}
	return p.Matcher.Match(ctx, probe)
}

func (p *tap) Replay(ctx context.Context, q watchlist.ReplayQuery) (*watchlist.Replay, error) {
	note(p, &p.replays, q)
	if p.replay != nil {
		return p.replay(q)
	}
	return p.Matcher.Replay(ctx, q)
}

func (p *tap) Impact(ctx context.Context, q watchlist.ImpactQuery) (*watchlist.Impact, error) {
	if p.impact != nil {
		return p.impact(q)
	}
	return p.Matcher.Impact(ctx, q)
}

func (p *tap) ForecastAlerts() func(*watchlist.Entry) watchlist.AlertForecast {
	if p.forecast != nil {
		return p.forecast
	}
	return p.Matcher.ForecastAlerts()
}

// faceEngine stands in for dlib, so that any bytes are a photo. Photos show the same person unless their texts differ before a colon.
type faceEngine struct {
	search.FaceEngine
	tap   *tap
	model string
}

func (e faceEngine) Model() string  { return e.model }
func (faceEngine) Detector() string { return "" }
func (faceEngine) Close() error     { return nil }

func (e faceEngine) Enrol(_ context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	if e.tap.enrol != nil {
		return e.tap.enrol(p)
	}
	return sampleFace(p.Bytes), append([]byte("kept:"), p.Bytes[:min(len(p.Bytes), 1000)]...), nil
}

func (e faceEngine) Extract(_ context.Context, p watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	return sampleFace(p.Bytes), nil, nil
}

func (e faceEngine) Judge(_ context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error) {
	if e.tap.judge != nil {
		return e.tap.judge(p, reference)
	}
	return sampleFace(p.Bytes), nil
}

func (faceEngine) ScanPage(context.Context, []byte) (mrz.Scan, error) {
	return mrz.Scan{}, &watchlist.FaceError{Code: watchlist.FaceEngineAbsent}
}

func (faceEngine) ConvertToJPEG(context.Context, []byte) ([]byte, error) {
	return nil, &watchlist.FaceError{Code: watchlist.FaceEngineAbsent}
}

var meanFace = sync.OnceValue(func() models.Floats { return mustRead(models.DefaultCalibration()).Data().Mean })

// sampleFace draws a template from the person in a photo, and a little from the photo itself.
func sampleFace(photo []byte) watchlist.FaceSample {
	person, _, isNamed := bytes.Cut(photo, []byte(":"))
	if !isNamed {
		person = nil
	}
	looks, noise := rand.New(rand.NewChaCha8(sha256.Sum256(person))), rand.New(rand.NewChaCha8(sha256.Sum256(photo)))
	template := make([]float32, 128)
	for i := range template {
		template[i] = float32(float64(meanFace()[i]) + 0.04*looks.NormFloat64() + 0.002*noise.NormFloat64())
	}
	return watchlist.FaceSample{
		Template: template, Model: testModel, Box: watchlist.Box{Right: 9, Bottom: 9}, Quality: watchlist.FaceQuality{InterEye: 60},
	}
}

func ramp(n int) []float32 {
	t := make([]float32, n)
	for i := range t {
		t[i] = float32(i+1) / 1000
	}
	return t
}
