package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"vigie/api"
	"vigie/cluster"
	"vigie/cluster/blob"
	"vigie/cluster/feedserve"
	"vigie/cluster/fsm"
	"vigie/cluster/seal"
	"vigie/index/biographic"
	"vigie/index/document"
	"vigie/index/face"
	"vigie/index/name"
	"vigie/index/text"
	"vigie/internal/abuse"
	"vigie/internal/config"
	"vigie/internal/engine"
	"vigie/internal/galleries"
	"vigie/internal/hint"
	"vigie/internal/outbox"
	"vigie/internal/webhook"
	"vigie/matcher"
	"vigie/matcher/population"
	"vigie/models"
	"vigie/watchlist"
)

// The connections of clients, in all and of each address: many screens may be behind one.
const (
	maxClients        = 8192
	maxClientsPerHost = 1024
)

// server is a running node with everything that it is made of.
type server struct {
	conf    *config.Config
	version string
	log     *slog.Logger
	metrics *prometheus.Registry

	key         *seal.Key // the node's, which seals the indexes' files too
	faces       engine.Engine
	second      *secondNode        // nil without a second encoder
	spaces      *galleries.Spaces  // the face index, over the calibration in force
	kernel      string             // that scans it
	people      matcher.Population // that entries are replayed against, nil for none
	names       *name.Index
	nameFile    keptNames
	documents   *document.Index
	biographics *biographic.Index
	texts       *text.Index
	node        *cluster.Node
	partners    *feedserve.Server
	keeper      *feedserve.Keeper
	contract    *api.Contract
	errands     *outbox.Outbox
	sweeps      *abuse.Detector
	auditor     api.Auditor // that the API answers to
	api         *api.Server
	listener    net.Listener
}

// errRemake ends a run of a node that makes its registry anew in the next one.
var errRemake = errors.New("the registry is made anew")

// Run runs a node until ctx ends, and from the beginning again when it repairs itself: the
// indexes must not keep anything of what was damaged.
func Run(ctx context.Context, c *config.Config, version string, log *slog.Logger) error {
	for {
		err := serveOnce(ctx, c, version, log)
		if !errors.Is(err, cluster.ErrSetAside) && err != errRemake { //nolint:errorlint // not if the stop failed too
			return err
		}
		if ctx.Err() != nil {
			return nil
		}
	}
}

// serveOnce is one run of a node.
//
// Start order: face engine (a missing model stops us before anything is
// touched), derived indexes, cluster node (it fills the indexes from the
// registry and starts raft), matcher, REST server last, so that no request
// arrives before it can be answered. Stop order is the reverse: the REST server
// finishes what is in flight while all that it needs still runs, then the node
// hands over leadership and closes, then indexes and engine.
func serveOnce(life context.Context, c *config.Config, version string, log *slog.Logger) (err error) {
	ctx, end := context.WithCancelCause(life)
	defer end(nil)
	s := &server{conf: c, version: version, log: log, metrics: prometheus.NewRegistry()}
	s.metrics.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	calmCollector(ctx)
	s.contract = api.ReadContract()
	var stop []func() error
	defer func() {
		for i := len(stop) - 1; i >= 0; i-- {
			err = errors.Join(err, stop[i]())
		}
		if err == nil {
			s.log.Info("stopped")
			if errors.Is(context.Cause(ctx), errRemake) {
				err = errRemake
			}
		}
	}()
	for _, step := range []func(context.Context) (func() error, error){s.openEngine, s.openIndexes, s.openNode, s.openMatcher, s.openErrands, s.openAPI, s.openMetrics, s.openPartners} {
		undo, err := step(ctx)
		if undo != nil {
			stop = append(stop, undo)
		}
		if err != nil {
			return err
		}
	}
	s.texts.Start(s.node.Registry()) // last: it reads the whole list
	s.log.Info("ready", "api", s.listener.Addr().String(), "cluster", s.node.Addr(), "node", string(s.node.ID()), "version", s.version, "console", "https://"+s.conf.Advertise.API+"/")
	// Status takes every lock that a node's loops hold: a node that is stuck is silent.
	stopping := notifyReady(ctx, func() bool { return s.node.Status().State != "" }, s.log)
	go func() {
		select {
		case <-s.node.Remake():
			end(errRemake)
		case <-ctx.Done():
			stopping()
		}
	}()
	return s.api.Serve(ctx, feedserve.Cap(s.listener, maxClients, maxClientsPerHost))
}

func (s *server) openEngine(context.Context) (func() error, error) {
	shipped, err := models.DefaultCalibration()
	if err != nil {
		return nil, fmt.Errorf("the built-in calibration: %w", err)
	}
	setup, err := engine.LoadSecond(s.conf.Faces.Second)
	if err != nil {
		return nil, err
	}
	if setup != nil {
		s.second = &secondNode{Second: setup}
	}
	if s.faces, err = engine.StartWorker(s.conf.Faces, s.conf.Log, shipped.Model(), s.log); err != nil {
		return nil, err
	}
	s.metrics.MustRegister(engine.WorkerCollector(s.faces))
	return s.faces.Close, nil
}

func (s *server) openIndexes(context.Context) (func() error, error) {
	if err := s.protectKeys(); err != nil {
		return nil, err
	}
	// Without a key there is no node either, which opening it will say.
	s.key, _ = seal.Load(s.conf.Node.NodeKeyFile)
	opt, err := galleryOptions(s.conf.Match, s.log)
	if err != nil {
		return nil, err
	}
	if s.names, err = name.New(); err != nil {
		return nil, fmt.Errorf("make the name index: %w", err)
	}
	s.nameFile = keepNames(s.conf, s.key, s.names, s.log)
	if s.texts, err = text.New(s.log); err != nil {
		return nil, fmt.Errorf("make the text index: %w", err)
	}
	s.documents, s.biographics, s.kernel = document.New(), biographic.New(), opt.Kernel.Name()
	if err := s.openSecondGallery(opt); err != nil {
		return nil, err
	}
	if s.second != nil {
		opt.Elsewhere = s.second.Calibration.Model()
	}
	if s.spaces, err = galleries.New(spaceOptions(s.conf, s.key, opt, s.second, s.target, s.log)); err != nil {
		return s.second.close, err
	}
	s.metrics.MustRegister(newGalleryCollector("vigie_gallery_", s.spaces.Stats, s.kernel))
	s.metrics.MustRegister(keeperCollectors("vigie_gallery_", func() face.KeptStats {
		st, _ := s.spaces.KeptStats()
		return st
	})...)
	s.metrics.MustRegister(s.nameFile.collectors()...)
	s.metrics.MustRegister(calibrationCollector{s.spaces}, textCollector{s.texts.Status})
	return func() error {
		return errors.Join(s.texts.Close(), s.nameFile.Close(), s.spaces.Close(), s.second.close())
	}, nil
}

func (s *server) openNode(ctx context.Context) (func() error, error) {
	c := s.conf
	begin := time.Now()
	var err error
	indexes := []fsm.Index{s.spaces, s.nameFile.fed(), s.documents, s.biographics, s.texts}
	if s.second != nil {
		indexes = append(indexes, s.second.spaces)
	}
	s.node, err = cluster.Open(ctx, cluster.Config{
		NodeKey: s.key, Resealed: s.renewFiles,
		DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile,
		ClusterListen: c.Listen.Cluster, ClusterAdvertise: c.Advertise.Cluster, APIAdvertise: c.Advertise.API,
		Name: c.Node.Name, MaxClockJump: c.Node.MaxClockJump.Std(), Profile: cluster.Profile(c.Link.Profile), Moved: c.Link.Moved, Logger: s.log, Registerer: s.metrics,
		Version: s.version, OnBlobs: s.setFiles, Calibration: s.spaces.Used,
		Retention: c.Retention.Ended.Std(), Traces: c.Retention.Traces.Std(), Forget: s.forget, AuditKept: c.Retention.Audit.Std(),
	}, indexes)
	if errors.Is(err, cluster.ErrSetAside) {
		return nil, err
	} else if errors.Is(err, cluster.ErrNoIdentity) {
		return nil, hint.Wrap(err, "Begin with 'vigie init' (new cluster) or 'vigie join' (one more node).")
	} else if errors.Is(err, cluster.ErrOlderRelease) {
		return nil, hint.Wrap(err, "'vigie cluster members' on another node shows the releases. There is no way back to an older one but a backup from before the upgrade.")
	} else if errors.Is(err, cluster.ErrRecovering) {
		return nil, hint.Wrap(err, "'vigie recover' finishes it, or says why it must not.")
	} else if advice := cluster.RejoinAdvice(err); advice != "" {
		return nil, hint.Wrap(fmt.Errorf("start the node: %w", err), "%s", advice)
	} else if err != nil {
		return nil, fmt.Errorf("start the node: %w", err)
	}
	if err := s.checkOrigin(); err != nil {
		return s.stopNode, err
	}
	if err := s.makePartners(); err != nil {
		return s.stopNode, err
	}
	s.log.Info("state is loaded", "entries", s.node.Registry().Count(), "templates", s.spaces.Stats().Templates+s.second.size(), "took", time.Since(begin).Round(time.Millisecond).String())
	return s.stopNode, nil
}

// forget drops from the galleries what was gone by a raft index.
func (s *server) forget(ctx context.Context, index uint64) error {
	err := s.spaces.Forget(ctx, index)
	if s.second != nil {
		err = errors.Join(err, s.second.spaces.Forget(ctx, index))
	}
	return err
}

// stopNode ends what reads the registry, then the node that closes it.
func (s *server) stopNode() error {
	closed := s.texts.Close()
	ctx, cancel := context.WithTimeout(context.Background(), s.conf.Node.StopGrace.Std()+5*time.Second)
	defer cancel()
	return errors.Join(closed, s.node.Shutdown(ctx))
}

// checkOrigin refuses a configuration that names another owner than the cluster
// has. A node that joined and has received nothing yet can't tell.
func (s *server) checkOrigin() error {
	setup, err := s.node.Registry().Cluster()
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil
	} else if err != nil {
		return fmt.Errorf("read the cluster's origin: %w", err)
	}
	want := watchlist.Origin{Country: watchlist.Country(s.conf.Origin.Country), Authority: s.conf.Origin.Authority}
	if setup.Origin != want {
		return hint.Wrap(fmt.Errorf("%s: origin says %s, %s, but this cluster belongs to %s, %s", s.conf.Path(), want.Country, want.Authority, setup.Origin.Country, setup.Origin.Authority),
			"The owner of a cluster never changes: correct the configuration.")
	}
	return nil
}

// setFiles gives the calibration files to what follows decisions on them.
func (s *server) setFiles(b *blob.Store) {
	s.spaces.SetFiles(b)
	if s.second != nil {
		s.second.spaces.SetFiles(b)
	}
}

func (s *server) openMatcher(context.Context) (func() error, error) {
	if own, now := s.conf.Match.TargetFPIR, s.target(); own > now {
		s.log.Warn("match.target_fpir is laxer than the cluster has decided; what was decided counts: 'vigie search-rules show'", "setting", own, "counts", now)
	}
	s.people = heldPopulation(s.conf, s.log)
	stamped := func() uint64 { return s.node.Stamp().AppliedIndex }
	if err := s.second.start(s.node.Registry(), stamped); err != nil {
		return nil, err
	}
	return nil, s.spaces.Start(s.node.Registry(), stamped, func(c *models.Calibration, g *face.Gallery) (galleries.Matcher, error) {
		return s.newMatcher(c, g)
	})
}

// newMatcher makes the matcher over one space.
func (s *server) newMatcher(c *models.Calibration, g *face.Gallery) (*matcher.Matcher, error) {
	conf := matcher.Config{
		Gallery: g, Names: s.names, Documents: s.documents, Entries: s.node.Registry(), ReportIndex: s.documents, Reports: s.node.Registry(), Clearances: s.node.Registry(), Encoder: s.faces, Calibration: c, Strangers: c,
		List: s.node.Registry().Each, Stamper: s.node, Oldest: g.Oldest, Clock: s.clock, NewQueryID: newQueryID, BaseRate: s.conf.Match.BaseRate, TargetFPIR: s.conf.Match.TargetFPIR, Rules: func() watchlist.SearchRules { return searchRules(s.node) },
		Travellers: s.conf.Match.Travellers, Population: s.people, Replayer: g, NameTable: s.names.Table, Logger: s.log, Provisional: s.node.Provisional().Matchable, FacesOff: s.facesOff,
		Biographics: s.biographics,
	}
	if err := s.second.configure(&conf); err != nil {
		return nil, err
	}
	return matcher.New(conf)
}

// facesOff reports whether face search is switched off. A registry that can't tell
// fails the match anyway.
func (s *server) facesOff() bool {
	f, err := s.node.FaceSearch()
	return err == nil && f.Off
}

// searchRules are those in force. A registry that can't tell fails the match anyway.
func searchRules(n *cluster.Node) watchlist.SearchRules {
	changes, err := n.Registry().RuleChanges()
	if err != nil {
		return watchlist.ShippedRules()
	}
	return watchlist.RulesInForce(changes)
}

// target is the target FPIR at which this node searches.
func (s *server) target() float64 { return searchRules(s.node).Target(s.conf.Match.TargetFPIR) }

// clock gives the time that expiry is measured against, Unix milliseconds.
func (s *server) clock() int64 { return s.node.Now().UnixMilli() }

func newQueryID() watchlist.QueryID {
	id, err := uuid.NewV7()
	if err != nil {
		id = uuid.New()
	}
	return watchlist.QueryID(id.String())
}

// openErrands has the node send on what its audit log holds for the cluster, and notice who
// looks through the list, until the API has stopped.
func (s *server) openErrands(ctx context.Context) (func() error, error) {
	s.errands = outbox.New(s.node, s.log)
	s.sweeps = abuse.NewDetector(s.node, s.errands, s.conf.Watch, s.log, s.metrics)
	life, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var done sync.WaitGroup
	done.Go(func() { s.errands.Run(life) })
	done.Go(func() { s.sweeps.Run(life) })
	s.auditor = s.sweeps
	waiting := newWaiting()
	s.metrics.MustRegister(waiting)
	if s.conf.Match.Unrecorded {
		late := newUnrecorded(s.sweeps, s.node.ID(), s.node.Now, s.log, waiting)
		s.auditor = late
		done.Go(func() { late.run(life) })
	}
	done.Go(func() { webhook.NewTeller(s.node.Registry(), s.node, s.log, s.metrics).Run(life) })
	return func() error { cancel(); done.Wait(); return nil }, nil
}

func (s *server) openAPI(ctx context.Context) (func() error, error) {
	reg := s.node.Registry()
	hosts, err := apiHosts(s.conf.Advertise.API, s.conf.Advertise.Hosts)
	if err != nil {
		return nil, err
	}
	in, err := signIn(s.conf)
	if err != nil {
		return nil, err
	}
	certs := &certSource{now: s.node.Now, issue: func() (tls.Certificate, error) {
		c, _, err := s.node.APICertificate(hosts)
		return c, err
	}, valid: s.node.Vouches}
	if _, err := certs.get(nil); err != nil {
		return nil, fmt.Errorf("issue the API certificate: %w", err)
	}
	desk, calibrations := partnerDesk{reg, s.partners}, galleries.Reports{Spaces: s.spaces, Second: s.second.following()}
	s.metrics.MustRegister(append(desk.late(), desk.metrics(), desk.forged())...)
	due := s.newDeadlines()
	s.metrics.MustRegister(due.metrics()...)
	s.api, err = api.New(api.Deps{
		Writer: s.node, Entries: reg, Reports: reg, Accounts: reg, AccountList: reg, Passkeys: reg, Matcher: s.spaces, Calibrations: calibrations, Families: nameFamilies{reg, s.names}, Feeds: courierDesk{s.node, s.partners}, Enroller: s.faces, Faces: apartFaces{s.spaces, s.second}, Blobs: photoDesk{s.node.Blobs(), s.node}, Provisional: provisionalDesk{s.node.Provisional(), s.node.Blobs()},
		Auditor: s.auditor, AuditReader: newAuditDesk(s.node), Consistency: s.node, Names: s.names, Texts: s.texts, Distinctness: s.spaces,
		Eraser: eraser{s.node}, Cluster: clusterInfo{s.node, func() (api.GalleryStatus, *api.SecondEncoder) {
			return galleryStatus(s.spaces, s.kernel), s.second.status(s.kernel)
		}, s.texts.Status, new(atomic.Pointer[watchlist.Origin]), s.conf, due, s.version}, ClusterAdmin: s.node, Rotation: rotationDesk{s.node}, Partners: desk, PartnerKeys: desk, Losses: desk, EdgePosts: edgeDesk{reg, s.partners, s.node}, Adjudications: reg, Statistics: countingDesk{s.node}, Evidence: evidenceDesk{s.node, calibrations}, Cases: reg, SearchRules: reg, Webhooks: webhookDesk{reg}, Services: s.node, Disclosures: desk,
	}, api.Options{
		TLS: &tls.Config{MinVersion: tls.VersionTLS13, GetCertificate: certs.get}, Logger: s.log, Registry: s.metrics, Contract: s.contract, Now: s.node.Now,
		Post: postOf(s.conf.Node.Post, s.node.Home()), Purpose: watchlist.Purpose(s.conf.Node.Purpose), Reason: s.conf.Node.Reason, TargetFPIR: s.conf.Match.TargetFPIR, ReceiptKeys: func() ([][]byte, error) { return s.node.DeriveKeys("vigie/receipt/1") }, SignIn: in, Spent: s.sweeps.Spent, FacesSpent: s.sweeps.FacesSpent, MaxPhotoBytes: s.conf.Faces.MaxBytes, StopGrace: s.conf.Node.StopGrace.Std(),
	})
	if err != nil {
		return nil, err
	}
	s.listener, err = (&net.ListenConfig{}).Listen(ctx, "tcp", s.conf.Listen.API)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("listen for the API: %w", err), "Is another vigie running, or is listen.api not an address of this machine? 'vigie doctor' tells.")
	}
	return nil, nil
}

// openMetrics serves plain HTTP metrics when an address is configured.
func (s *server) openMetrics(ctx context.Context) (func() error, error) {
	if s.conf.Listen.Metrics == "" {
		return nil, nil
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.conf.Listen.Metrics)
	if err != nil {
		return nil, fmt.Errorf("listen for metrics: %w", err)
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(s.metrics, promhttp.HandlerOpts{}))
	web := &http.Server{Handler: mux, ReadHeaderTimeout: 5 * time.Second}
	go func() {
		if err := web.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			s.log.Error("metrics are not served any more", "error", err)
		}
	}()
	return web.Close, nil
}

// postOf is where searches on a node are made whose officers have no post of their own: as its
// configuration says, else what its home calls an edge post. Whoever gets an alert from there must
// know where to go.
func postOf(configured string, home *watchlist.Home) string {
	if configured != "" || home == nil {
		return configured
	}
	return home.Post
}

// renewFiles has the indexes write their files under the present node key.
func (s *server) renewFiles(ctx context.Context) error {
	err := s.spaces.Renew(ctx)
	if s.second != nil {
		err = errors.Join(err, s.second.spaces.Renew(ctx))
	}
	if s.nameFile.keeper != nil {
		err = errors.Join(err, s.nameFile.keeper.Renew(ctx))
	}
	return err
}

// heldPopulation reads the population that a node is configured to hold, nil for
// none. One that can't be used is no reason to stop: officers need the node, and the
// entry-impact test says that nothing was replayed.
func heldPopulation(c *config.Config, log *slog.Logger) matcher.Population {
	if c.Match.Population == "" {
		return nil
	}
	key, err := config.LoadClusterKey(c)
	var held *population.Population
	if err == nil {
		held, err = engine.OpenPopulation(c.Match.Population, key)
	}
	if err != nil {
		log.Error("the population can't be used: entries are not replayed against it", "key", "match.population", "error", err)
		return population.Unusable()
	}
	about := held.About()
	log.Info("a population is held to replay entries against", "digest", about.Digest, "persons", held.Persons(), "model", about.Model)
	return held
}
