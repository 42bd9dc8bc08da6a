package node

import (
	"context"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster"
	"vigie/cluster/fsm"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/index/biographic"
	"vigie/index/document"
	"vigie/index/listing"
	"vigie/index/name"
	"vigie/index/text"
	"vigie/node/account"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/audit/incident"
	"vigie/node/config"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/region"
	"vigie/node/feed/upstream"
	"vigie/node/list"
	"vigie/node/search"
	"vigie/node/stop"
	"vigie/node/stop/dossier"
	"vigie/node/upkeep"
	"vigie/node/upkeep/backup"
	"vigie/watchlist"
)

// Node is a running node: its member of the cluster, and its services by subject. The fields never change after Start.
type Node struct {
	// Config is the node's file. For a key that is the cluster's, ask Settings.
	Config  *config.Config
	Version string
	Metrics *prometheus.Registry
	Log     *slog.Logger
	Cluster *cluster.Node
	// Consensus, Blobs and Registry are the Cluster as requests use it. A Consensus that is set before Start stays.
	Consensus cluster.Consensus
	Blobs     Blobs
	Registry  *registry.Store

	// Faces is the engine that the configuration asks for, unless it is set before Start.
	Faces        search.FaceEngine
	Matcher      search.Matcher
	Galleries    search.Galleries
	Calibrations search.Reports
	Second       *search.SecondEncoder // Second is nil without a second encoder.
	Kernel       string                // Kernel names the search kernel in use.
	Examiner     search.Examiner
	Reencoder    *search.Reencoder // Reencoder is nil on a node that re-encodes nothing.
	AlertCounts  *search.AlertCounter
	Names        *name.Index
	Documents    *document.Index

	Listing   listing.Index
	Texts     *text.Index
	Imports   *list.Imports
	Deadlines *list.DeadlineCounter
	// Provisional holds the entries that this node took while it had no quorum.
	Provisional *list.Provisional

	Feeds    *feedserve.Server
	Partners region.Partners
	Posts    *region.Posts
	// Upstream follows the lists of partners and, at an edge post, of its home.
	Upstream *upstream.Service

	// Records are the second line's records as this node knows them, with what is still in its outbox.
	Records   *stop.LocalRecords
	Referrals *stop.Referrals
	Removals  *stop.Removals
	Releases  *stop.ReleaseSearcher
	Papers    dossier.Writer

	Audit    *audit.Log
	Trails   *evidence.Trails
	Evidence *evidence.Service
	// Auditor takes the events of requests. It passes them through Detector and the outbox to Audit.
	Auditor  audit.Appender
	Detector *incident.Detector
	Thefts   *incident.TheftResponder

	Accounts account.Directory
	Sessions *account.Sessions

	Retention *upkeep.Retention
	Rotation  *upkeep.Rotation
	Calendar  upkeep.Calendar
	Tasks     *upkeep.Tasks
	Alarm     *upkeep.Alarm
	Backups   *backup.Service
	// KeyFilesWarning says why a thief could read the node's disk, or is "". SetupTasks name what a new node for real use would be
	// refused for. Both are found once, because only a start changes them.
	KeyFilesWarning string
	SetupTasks      []watchlist.Advice

	options        Options
	settings       settingsCache
	clock          Clock
	ownCertificate *upkeep.OwnCertificate
	// closers stop what has started, and run in reverse order.
	closers []func() error

	key         *seal.Key // key is the node key, which also seals the indexes' files.
	names       nameIndex
	biographics *biographic.Index
}

// Blobs keeps photos and calibration files by their hash, as a blob.Store does. Tests wrap it to make it slow, or to let it fail.
type Blobs interface {
	Put(ctx context.Context, plain []byte) (watchlist.BlobID, error)
	Get(ctx context.Context, id watchlist.BlobID) ([]byte, error)
}

// New returns a node that has not started yet. own is the organisation's certificate for the API, whose end the node announces.
func New(conf *config.Config, version string, log *slog.Logger, clock Clock, own *upkeep.OwnCertificate) *Node {
	return &Node{Config: conf, Metrics: prometheus.NewRegistry(), Version: version, Log: log, clock: clock, ownCertificate: own}
}

// Options say how the services run. The zero value keeps everything for ever.
type Options struct {
	// Post is the border post at which this node stands, or "".
	Post string
	// Resealed has the derived indexes write their files anew, after the node key was replaced.
	Resealed func(ctx context.Context) error
	// Retention says how long things are kept now, and EraseEvery how often that is looked at (0: 24 h). While IsRetentionInDoubt says
	// so, nothing goes by its age. Both functions may be nil.
	Retention          func() config.Retention
	IsRetentionInDoubt func() bool
	EraseEvery         time.Duration
	// NoPhotoCopies has an edge post hold no small copies of the listed photos, and delete those that it has.
	NoPhotoCopies bool
	// Hosts are the host names and addresses at which an edge post serves its tablets.
	Hosts []string
	// Forget has the derived indexes drop, from memory and files, what was gone by a raft
	// index; nil when they keep nothing of the past.
	Forget func(ctx context.Context, index uint64) error
}

// Open starts only the cluster and the services that run within it, as services.go wires them. It is for tests and
// tools, which end with Cluster.Shutdown. Its errors are those of cluster.Open.
func Open(ctx context.Context, cfg cluster.Config, options Options, indexes []fsm.Index) (*Node, error) {
	n := new(Node)
	if err := n.openCluster(ctx, cfg, options, indexes); err != nil {
		return nil, err
	}
	return n, nil
}

func (n *Node) openCluster(ctx context.Context, cfg cluster.Config, options Options, indexes []fsm.Index) error {
	n.options = options
	_, err := cluster.Open(ctx, cfg, clusterServices{n}, indexes)
	return err
}

// OpenWithoutIndexes starts a node that answers no searches, as a tool does that needs the other members for a moment.
func OpenWithoutIndexes(ctx context.Context, cfg cluster.Config) (*cluster.Node, error) {
	return cluster.Open(ctx, cfg, clusterServices{new(Node)}, nil)
}
