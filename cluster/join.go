package cluster

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"os"
	"sync/atomic"
	"time"

	"vigie/cluster/member"
	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/internal/durable"
	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// joinTimeout bounds the whole of Join when its context has no deadline.
const joinTimeout = 60 * time.Second

// joinPatience is how long a new node asks again while the members elect a leader.
const joinPatience = 30 * time.Second

// JoinConfig says how a new node joins. Token and DataDir are required.
type JoinConfig struct {
	Token string
	// DataDir, NodeKeyFile and ClusterKeyFile are as in Config.
	DataDir, NodeKeyFile, ClusterKeyFile string
	Name                                 string
	// ClusterAdvertise and APIAdvertise may be left for the first start.
	ClusterAdvertise, APIAdvertise string
	// Dial replaces the network, as in Config.
	Dial transport.DialFunc
}

// Join makes an empty data folder the home of a new member: it draws the node's
// keys here, has the cluster certify them, and stores what it is given. The
// token is used up by it, also when no answer comes. The node
// takes part from its first Open. The error wraps ErrTokenRefused,
// pki.ErrBadToken or ErrNotEmpty when that is the reason.
func Join(ctx context.Context, jc JoinConfig) error {
	if _, ok := ctx.Deadline(); !ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, joinTimeout)
		defer cancel()
	}
	cfg := Config{DataDir: jc.DataDir, NodeKeyFile: jc.NodeKeyFile, ClusterKeyFile: jc.ClusterKeyFile}
	if err := cfg.SetDefaults(); err != nil {
		return err
	}
	token, err := pki.ParseToken(jc.Token)
	if err != nil {
		return err
	}
	id := &datadir.Identity{NodeRecord: datadir.NodeRecord{Format: datadir.Format, Name: jc.Name, Role: token.Role}}
	dir := datadir.Layout(cfg.DataDir)
	return datadir.Build(dir, cfg.NodeKeyFile, cfg.ClusterKeyFile, id, func(tmp datadir.Layout) error {
		members, err := obtain(ctx, id, token, jc)
		if err != nil {
			return err
		}
		if err := os.MkdirAll(tmp.Identity(), 0o700); err != nil {
			return fmt.Errorf("making the identity folder: %w", err)
		}
		b, err := command.Marshal(members)
		if err != nil {
			return fmt.Errorf("encoding the member list: %w", err)
		}
		return durable.WriteFile(tmp.IdentityFile(datadir.RosterFile), b, 0o600)
	})
}

// FetchToken returns the join token that a code stands for, from a member's cluster address.
func FetchToken(ctx context.Context, code pki.Code, address string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{transport.ProtoJoin},
		InsecureSkipVerify: true, // Nothing secret is sent, and the code tells whether the answer is the cluster's.
	}}}
	var file []byte
	if err := transport.Post(ctx, client, watchlist.NodeID(address), member.PathCode, code.Name(), &file); err != nil {
		return "", err
	}
	return code.Open(file)
}

// Origin returns the country and authority that own the cluster. A node knows them from the moment it is admitted.
func (n *Node) Origin() watchlist.Origin { return n.Identity.Setup.Origin }

// obtain draws the node's keys and asks the token's addresses, one after the
// other, to admit it.
func obtain(ctx context.Context, id *datadir.Identity, token pki.Token, jc JoinConfig) (datadir.Roster, error) {
	var err error
	if id.NodeKey, err = seal.NewKey(); err != nil {
		return datadir.Roster{}, err
	}
	if id.Key, err = pki.NewKey(); err != nil {
		return datadir.Roster{}, err
	}
	csr, err := pki.NewRequest(id.Key)
	if err != nil {
		return datadir.Roster{}, err
	}
	body, err := command.Marshal(member.JoinRequest{
		Secret: token.Secret, Request: csr, Role: token.Role,
		Name: jc.Name, ClusterAddr: jc.ClusterAdvertise, APIAddr: jc.APIAdvertise, Level: command.Level,
	})
	if err != nil {
		return datadir.Roster{}, fmt.Errorf("encoding the join request: %w", err)
	}
	client, done := transport.JoinClient(token, jc.Dial)
	defer done()
	doubt := false // an earlier try may have used the token up
	for until := time.Now().Add(joinPatience); ; {
		var errs []error
		elects := false
		for _, addr := range token.Addresses {
			got, err := askJoin(ctx, client, addr, body)
			if err == nil {
				return got.Roster, acceptJoin(id, token, got)
			}
			errs = append(errs, fmt.Errorf("%s: %w", addr, err))
			if errors.Is(err, transport.ErrTokenRefused) || errors.Is(err, transport.ErrAddressTaken) || ctx.Err() != nil {
				elects = false
				break
			}
			// The next leader knows the request again, and gives the same answer.
			doubt = doubt || errors.Is(err, watchlist.ErrOutcomeUnknown)
			elects = elects || errors.Is(err, watchlist.ErrNoLeader) || errors.Is(err, watchlist.ErrOutcomeUnknown)
		}
		if !elects || time.Now().After(until) || !transport.Pause(ctx, time.Second) {
			if doubt { // of a release that does not know it again
				errs = append(errs, watchlist.ErrOutcomeUnknown)
			}
			return datadir.Roster{}, errors.Join(errs...)
		}
	}
}

func askJoin(ctx context.Context, client *http.Client, addr string, body []byte) (member.JoinReply, error) {
	var connected atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }})
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+addr+member.PathJoin, bytes.NewReader(body))
	if err != nil {
		return member.JoinReply{}, fmt.Errorf("making the join request: %w", err)
	}
	resp, err := client.Do(req)
	if err != nil && connected.Load() {
		return member.JoinReply{}, fmt.Errorf("%w: asking to join: %w", watchlist.ErrOutcomeUnknown, err)
	} else if err != nil {
		return member.JoinReply{}, fmt.Errorf("asking to join: %w", err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(io.LimitReader(resp.Body, transport.MaxReply))
	if err != nil {
		return member.JoinReply{}, fmt.Errorf("%w: reading the answer: %w", watchlist.ErrOutcomeUnknown, err)
	}
	if resp.StatusCode == http.StatusTooManyRequests {
		return member.JoinReply{}, fmt.Errorf("too many join requests: %w", watchlist.ErrOverloaded)
	}
	if resp.StatusCode != http.StatusOK {
		return member.JoinReply{}, transport.ReplyError(b)
	}
	var out member.JoinReply
	return out, transport.Decode(b, &out)
}

// acceptJoin checks what the cluster sent and takes it over.
func acceptJoin(id *datadir.Identity, token pki.Token, got member.JoinReply) error {
	var err error
	id.Setup = got.Setup
	id.Cluster, id.Node = got.Setup.ClusterID, got.Node
	if err = id.SetAuthorities(got.Setup); err != nil {
		return fmt.Errorf("the cluster sent a damaged certificate: %w", err)
	}
	authority := id.Authorities().Current
	if !token.Trusts(authority) {
		return errors.New("the cluster sent another authority than the token names")
	}
	if id.Cert, err = x509.ParseCertificate(got.Certificate); err != nil {
		return fmt.Errorf("the cluster sent a damaged node certificate: %w", err)
	}
	who, err := pki.Verify(id.Cert, authority, id.Cluster, x509.ExtKeyUsageClientAuth, time.Now())
	if err != nil {
		return err
	}
	if who.Node != id.Node || !id.Key.PublicKey.Equal(id.Cert.PublicKey) {
		return errors.New("the cluster sent a certificate for another node")
	}
	if id.ClusterKey, err = seal.Parse(got.ClusterKey); err != nil {
		return fmt.Errorf("the cluster sent a damaged key: %w", err)
	}
	_, err = id.Authority()
	return wrap.Error(err, "the cluster sent a key that does not fit")
}
