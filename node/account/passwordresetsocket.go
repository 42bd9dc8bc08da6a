package account

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"vigie/cluster"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/internal/localsocket"
	"vigie/node/audit"
	"vigie/watchlist"
)

const (
	sealPurpose = "vigie/password-reset/1"
	// maxMessage bounds a request and its reply, in bytes.
	maxMessage = 64 << 10
	// timeout bounds a reset, which takes a few writes over links that may be slow.
	timeout = 2 * time.Minute
)

// ErrNoNode means that no running node takes requests for the data folder.
var ErrNoNode = errors.New("the node of this machine does not answer")

// ResetRequest asks for a reset. The password itself stays with whoever asks.
type ResetRequest struct {
	Login, PasswordHash, Reason string
	RemovePasskeys              bool
}

// ResetResult tells what a reset has done.
type ResetResult struct {
	Login           string           `json:"login"`
	Incident        watchlist.CaseID `json:"incident"`
	PasskeysKept    int              `json:"passkeys_kept"`
	PasskeysRemoved int              `json:"passkeys_removed"`
	// Alone reports that there is no other administrator, so that this one may close the incident.
	Alone bool `json:"only_administrator"`
}

type reply struct {
	Result  ResetResult
	Failure string
}

func socketFile(dir string) string {
	return datadir.Layout(dir).IdentityFile("reset-socket.json")
}

// ListenForResets serves resets for the node that runs on the data folder dir, until stop is called.
func ListenForResets(ctx context.Context, node *cluster.Node, events *audit.Log, dir string, nodeKey *seal.Key) (stop func(), err error) {
	return localsocket.Listen(ctx, socketFile(dir), func(ctx context.Context, conn net.Conn) {
		ctx, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		var out reply
		req, err := readRequest(conn, nodeKey)
		if err == nil {
			out.Result, err = (&reset{node: node, events: events, req: req}).run(ctx)
		}
		if err != nil {
			out.Failure = err.Error()
		}
		_ = json.NewEncoder(conn).Encode(out) // The client reports a missing answer.
	})
}

func readRequest(r io.Reader, nodeKey *seal.Key) (req ResetRequest, err error) {
	var sealed []byte
	if err := json.NewDecoder(io.LimitReader(r, maxMessage)).Decode(&sealed); err != nil {
		return req, fmt.Errorf("read the request: %w", err)
	}
	plain, err := nodeKey.Open(sealed, []byte(sealPurpose))
	if err != nil {
		return req, errors.New("node.node_key_file is not the key of the running node: give that node's --config")
	}
	err = json.Unmarshal(plain, &req)
	return req, err
}

// SendReset asks the node that runs on the data folder dir for a reset. After an error it may be sent again.
func SendReset(ctx context.Context, dir string, nodeKey *seal.Key, req ResetRequest) (ResetResult, error) {
	plain, err := json.Marshal(req)
	if err != nil {
		return ResetResult{}, err
	}
	sealed, err := nodeKey.Seal(plain, []byte(sealPurpose))
	if err != nil {
		return ResetResult{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout+leaderTimeout)
	defer cancel()
	conn, err := localsocket.Dial(ctx, socketFile(dir))
	if err != nil {
		return ResetResult{}, fmt.Errorf("%w: %w", ErrNoNode, err)
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	var got reply
	if err = json.NewEncoder(conn).Encode(sealed); err == nil {
		err = json.NewDecoder(io.LimitReader(conn, maxMessage)).Decode(&got)
	}
	if err != nil {
		return ResetResult{}, fmt.Errorf("the node's answer did not arrive, so run the command again: %w", err)
	}
	if got.Failure != "" {
		return ResetResult{}, errors.New(got.Failure)
	}
	return got.Result, nil
}
