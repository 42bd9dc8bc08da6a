package upstream

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"vigie/cluster"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
)

// Service follows the lists that come from outside the cluster. Set every exported field and call Init; it is then
// safe for concurrent use.
type Service struct {
	Cluster *cluster.Node
	Country watchlist.Country
	Log     *slog.Logger
	Dir     datadir.Layout
	// Wall is the machine's clock. Now is the same clock, but never behind LastStamp. Uptime never jumps.
	Wall, Now func() time.Time
	Uptime    func() time.Duration
	// PhotoCopies has an edge post's small copies of the listed photos, if KeepsCopies is set.
	PhotoCopies *PhotoKeeper
	KeepsCopies bool
	// Hosts are the host names and addresses at which an edge post serves its tablets, as by watchlist.NormaliseHosts.
	Hosts []string
	// BeforeHandIn is as in upstream.PullOptions.
	BeforeHandIn func(context.Context)
	// Trail sends an edge post's audit log home. It must be initialised before Run.
	Trail evidence.Uplink

	puller  *Puller
	ages    listAges
	missing missingFiles
	watch   atomic.Pointer[PostWatch]
	// homeList caches lacksHomeList.
	homeList atomic.Pointer[listJudgement]
	// homeIsAhead tells that the time which the home last told in this run contradicts Wall.
	homeIsAhead atomic.Bool
}

// Init completes s. It must be called once, before any other method.
func (s *Service) Init() {
	s.puller = New(feedCluster{s.Cluster}, PullOptions{
		Logger: s.Log, Actor: replica.NodeActor, Photo: s.HeldPhoto, HomeTime: s.hearHome, State: s.describePost, Trail: &s.Trail,
		BeforeHandIn: s.BeforeHandIn,
	})
	s.puller.news.pace = s.Cluster.Disk.Pace()
}

// Run pulls the feeds whenever this node leads, until ctx ends.
func (s *Service) Run(ctx context.Context) {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	tasks.Go(func() { s.hearPartners(ctx) })
	tasks.Go(func() { s.repeatAtPost(ctx, "report accounts", (&accountReporter{s: s}).report) })
	tasks.Go(func() { s.repeatAtPost(ctx, "copy staff", (&staffCopier{s: s}).update) })
	tasks.Go(func() { s.repeatAtPost(ctx, "renew vouchers", (&voucherKeeper{s: s}).update) })
	tasks.Go(func() { s.repeatAtPost(ctx, "report incidents", (&incidentReporter{s: s}).report) })
	tasks.Go(func() { s.repeatAtPost(ctx, "copy notes", (&noteCopier{s: s}).update) })
	tasks.Go(func() { s.repeatAtPost(ctx, "send audit events", s.puller.SendTrail) })
	tasks.Go(func() { s.keepPhotoCopies(ctx) })
	tasks.Go(func() { s.prefetchPhotos(ctx) })
	s.puller.Run(ctx, s.Cluster.LeadsSettled)
}

// Puller returns the puller of the feeds, for its counters and for moving the home.
func (s *Service) Puller() *Puller { return s.puller }

// home is the cluster that this cluster is an edge post of, or nil.
func (s *Service) home() *watchlist.Home { return s.Cluster.Replica.FSM.Home() }

// hasLevel reports whether this cluster has reached a feature level.
func (s *Service) hasLevel(level uint16) bool {
	inForce, _ := s.Cluster.Registry().Level() // After an error the level counts as not reached.
	return inForce >= level
}

// feedCluster is the cluster as the puller of partners' feeds sees it.
type feedCluster struct{ *cluster.Node }

// Clock implements Cluster.
func (f feedCluster) Clock() (now int64, trusted bool) { return f.Node.Clock.TrustedTime() }
