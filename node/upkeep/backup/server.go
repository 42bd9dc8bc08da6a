package backup

import (
	"context"
	"encoding/gob"
	"errors"
	"io"
	"log/slog"
	"net"
	"sync/atomic"
	"time"

	"vigie/cluster"
	"vigie/cluster/replica/snapshot"
	"vigie/cluster/store/seal"
	"vigie/internal/localsocket"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/stop"
	"vigie/watchlist"
)

const (
	// confirmTimeout bounds the wait for the leader's confirmation that the list is current.
	confirmTimeout = 5 * time.Second
	// writeTimeout ends a backup whose client has stopped reading, since it holds up the erasure of photos.
	writeTimeout = 5 * time.Minute
)

// ServerConfig names the running node that a Server backs up.
type ServerConfig struct {
	Node       *cluster.Node
	Audit      *audit.Log
	Trails     *evidence.Trails
	Travellers stop.Exporter
	NodeKey    *seal.Key
	// Dir, NodeKeyFile and Version are as in Options.
	Dir, NodeKeyFile, Version string
	Logger                    *slog.Logger
}

// Server hands the archive of a running node to a Client on the same machine. It is safe for concurrent use.
type Server struct {
	cfg  ServerConfig
	last atomic.Pointer[Verified]
	stop func() // stop is nil if the server could not listen.
}

// StartServer begins to serve backups. A failure is logged and leaves the node without them, because it must go on
// answering searches, also from a full disk.
func StartServer(ctx context.Context, cfg ServerConfig) *Server {
	s := &Server{cfg: cfg}
	last, err := ReadLast(cfg.Dir)
	if err != nil {
		cfg.Logger.Warn("the time of the last backup is unknown", "error", err)
	}
	s.last.Store(&last)
	if s.stop, err = localsocket.Listen(ctx, endpointFile(cfg.Dir), s.serve); err != nil {
		cfg.Logger.Warn("until its next start, this node can be backed up only when stopped", "error", err)
	}
	return s
}

// Last returns the last verified backup that the node knows of: the cluster's own, or one that was made of this node by hand.
func (s *Server) Last() Verified { return *s.last.Load() }

// Close ends the backups under way.
func (s *Server) Close() error {
	if s.stop != nil {
		s.stop()
	}
	return nil
}

// serve holds one exchange; see protocol.go.
func (s *Server) serve(ctx context.Context, conn net.Conn) {
	in, out := gob.NewDecoder(conn), &sender{conn: conn, gob: gob.NewEncoder(conn), pace: snapshot.NewPacer(new(atomic.Int32))}
	var req request
	if in.Decode(&req) != nil {
		return
	}
	var lacking func(record string, id watchlist.BlobID)
	if req.Incomplete {
		// A broken connection also fails the archive's next write.
		lacking = func(record string, id watchlist.BlobID) { _ = out.send(reply{LackedBy: record, Lacked: id}) }
	}
	err := snapshot.AtLowPriority(func() error { return s.writeArchive(ctx, out, lacking) })
	if err != nil {
		s.cfg.Logger.Warn("a backup failed", "error", err)
	}
	var proved Verified
	if out.send(newLastReply(err)) != nil || err != nil || in.Decode(&proved) != nil {
		return
	}
	s.cfg.Logger.Info("a backup was verified", "event", "backup", "index", proved.Index)
	_ = out.send(newLastReply(s.noteLast(proved))) // The client reports a missing answer.
}

func (s *Server) noteLast(last Verified) error {
	s.last.Store(&last)
	return WriteLast(s.cfg.Dir, last)
}

// writeArchive writes the running node's archive. lacking is as Options.Lacking.
func (s *Server) writeArchive(ctx context.Context, out io.Writer, lacking func(record string, id watchlist.BlobID)) error {
	node := s.cfg.Node
	confirm, cancel := context.WithTimeout(ctx, confirmTimeout)
	_ = node.Linearizable(confirm) // A node that is cut off is backed up too; the manifest says how old its list is.
	cancel()
	stamp, now := node.Stamp(), node.Now()
	if stamp.Diverged {
		return errors.New("this node's state differs from the majority's; back up another node")
	}
	event := watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "takeBackup", Principal: "node", Outcome: "ok", Subject: string(node.ID()),
	}
	if _, err := s.cfg.Audit.Append(ctx, event); err != nil {
		// A failing disk is when a backup matters most.
		s.cfg.Logger.Warn("a backup is taken without its audit event", "error", err)
	}
	// While the log is held, a rotation cannot destroy the earlier node key, which the view of the registry may need.
	files, release, err := s.cfg.Audit.Snapshot()
	if err != nil {
		return err
	}
	defer release()
	copies, releaseCopies, err := s.cfg.Trails.Snapshot()
	defer releaseCopies()
	if err != nil {
		return err
	}
	defer node.Blobs.Pin()()
	src := source{
		node: node.ID(), name: node.Status().Name, current: now.Add(-time.Duration(stamp.AgeMillis) * time.Millisecond),
		registry: node.Registry(), readBlob: node.Blobs.Get, audit: files, copies: copies, auditKey: s.cfg.NodeKey,
		travellers: s.cfg.Travellers,
	}
	opt := Options{Dir: s.cfg.Dir, NodeKeyFile: s.cfg.NodeKeyFile, Version: s.cfg.Version, Now: now, Lacking: lacking}
	_, err = writeArchive(ctx, opt, src, out)
	return err
}

// sender writes replies.
type sender struct {
	conn net.Conn
	gob  *gob.Encoder
	pace *snapshot.Pacer
}

func (s *sender) send(r reply) error {
	return errors.Join(s.conn.SetWriteDeadline(time.Now().Add(writeTimeout)), s.gob.Encode(r))
}

// Write sends a piece of the archive.
func (s *sender) Write(b []byte) (int, error) {
	s.pace.Step()
	if err := s.send(reply{Data: b}); err != nil {
		return 0, err
	}
	return len(b), nil
}
