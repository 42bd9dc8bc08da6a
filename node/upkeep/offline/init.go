package offline

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster"
	"vigie/cluster/clock"
	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// InitConfig says what a new cluster starts with. DataDir and Origin are
// required.
type InitConfig struct {
	// DataDir, NodeKeyFile and ClusterKeyFile are as in cluster.Config.
	DataDir, NodeKeyFile, ClusterKeyFile string
	// Origin is the country and authority that own what is entered here.
	Origin watchlist.Origin
	// Name, ClusterAdvertise and APIAdvertise describe the first node; the last
	// two may be left for the first start.
	Name, ClusterAdvertise, APIAdvertise string
	// Commands are proposed after the cluster's own, in order; the first
	// administrator for instance. Each must be accepted.
	Commands []command.Envelope
	// Calibration is the calibration file that one of the commands refers to, if any.
	Calibration []byte
	Logger      *slog.Logger
	// Now is the clock; nil means time.Now.
	Now func() time.Time
}

func (ic *InitConfig) makeClusterConfig() *cluster.Config {
	return &cluster.Config{
		DataDir: ic.DataDir, NodeKeyFile: ic.NodeKeyFile, ClusterKeyFile: ic.ClusterKeyFile, Logger: ic.Logger, Now: ic.Now,
	}
}

// InitResult names what Init made.
type InitResult struct {
	Cluster string
	Node    watchlist.NodeID
	// AuthorityHash is the SHA-256 of the authority's public key, hexadecimal:
	// write it down.
	AuthorityHash string
}

// Init makes a new cluster of one node in an empty data folder: authority, keys,
// raft log and registry, with the first commands applied. The node does not run
// afterwards; node.Open starts it. Everything is built aside and moved into place at
// the end, so that after an error the folder is as it was. The error wraps
// datadir.ErrNotEmpty when the folder holds anything.
func Init(ctx context.Context, ic InitConfig) (InitResult, error) {
	cfg := ic.makeClusterConfig()
	cfg.SegmentSize = 256 << 10
	if err := cfg.SetDefaults(); err != nil {
		return InitResult{}, err
	}
	id, err := datadir.NewIdentity(ic.Name, ic.Origin, cfg.Now())
	if err != nil {
		return InitResult{}, err
	}
	err = datadir.Build(datadir.Layout(cfg.DataDir), cfg.NodeKeyFile, cfg.ClusterKeyFile, id, func(tmp datadir.Layout) error {
		if len(ic.Calibration) > 0 {
			if err := storeCalibration(ctx, tmp, cfg, id, ic.Calibration); err != nil {
				return err
			}
		}
		return firstCommands(ctx, tmp, cfg, id, ic)
	})
	if err != nil {
		return InitResult{}, fmt.Errorf("making a new cluster: %w", err)
	}
	return InitResult{Cluster: id.Cluster, Node: id.Node, AuthorityHash: pki.SPKI(id.Authorities().Current)}, nil
}

// storeCalibration puts a calibration file among the blobs of a new data folder. It also creates the empty audit log,
// because fsck takes blobs without one for a sign that the log was removed.
func storeCalibration(ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity, file []byte) error {
	blobs, err := blob.Open(dir.Blobs(), blob.Options{Sealer: id.NodeKey, Logger: cfg.Logger})
	if err != nil {
		return err
	}
	defer blobs.Close()
	if _, err := blobs.Put(ctx, file); err != nil {
		return fmt.Errorf("storing the calibration: %w", err)
	}
	log, err := openAudit(dir, cfg, id)
	if err != nil {
		return err
	}
	return log.Close()
}

// firstCommands runs raft alone, without a network, for as long as it takes to
// apply the first commands.
func firstCommands(ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity, ic InitConfig) error {
	boot := replica.OnlyVoter(id)
	first := []command.Envelope{
		command.New(replica.NodeActor, id.Setup),
		firstMember(id, ic),
		// Nobody who runs an older release is there yet.
		command.New(replica.NodeActor, command.LevelPut{Version: command.Level}),
	}
	return applyAlone(ctx, dir, cfg, id, &boot, append(first, ic.Commands...))
}

// firstMember returns the command that records the only member of a new cluster.
func firstMember(id *datadir.Identity, ic InitConfig) command.Envelope {
	return command.New(replica.NodeActor, command.MemberPut{Member: watchlist.Member{
		ID: id.Node, Name: id.Name, Role: id.Role, SPKI: pki.SPKI(id.Cert),
		ClusterAddr: ic.ClusterAdvertise, APIAddr: ic.APIAdvertise,
	}})
}

// aloneReplica starts the replica of the only voter without a network and waits until
// it leads. The caller stops it.
func aloneReplica(
	ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity, boot *raft.Configuration,
) (rep *replica.Replica, p *replica.Proposer, err error) {
	if rep, err = replica.Open(cfg.ConfigureLoneReplica(dir, id, cfg.Logger)); err != nil {
		return nil, nil, err
	}
	_, trans := raft.NewInmemTransport(transport.RaftAddress(id.Node))
	if err := rep.Start(trans, boot); err != nil {
		return nil, nil, errors.Join(err, rep.Stop())
	}
	if err := rep.AwaitLeader(ctx); err != nil {
		return nil, nil, errors.Join(err, rep.Stop())
	}
	return rep, replica.NewProposer(rep, id.ClusterKey, func(last int64) (int64, error) {
		return clock.StampAlone(dir, cfg.DescribeMachine(), last)
	}), nil
}

// applyAlone runs raft with this node alone, as aloneReplica does, and applies the commands in turn. A refusal is an error.
func applyAlone(
	ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity, boot *raft.Configuration, envs []command.Envelope,
) (err error) {
	rep, p, err := aloneReplica(ctx, dir, cfg, id, boot)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, rep.Stop()) }()
	for i, env := range envs {
		res, err := p.Apply(ctx, env, nil)
		if err != nil {
			return fmt.Errorf("first command %d: %w", i+1, err)
		}
		if res.Code != command.OK {
			return fmt.Errorf("first command %d was refused: %s: %w", i+1, res.Code, res.Fields)
		}
	}
	return nil
}
