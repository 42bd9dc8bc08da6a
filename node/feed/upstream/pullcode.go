package upstream

import (
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"errors"
	"net/http"
	"time"

	"vigie/cluster/member/pki"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// FetchInvitation returns the invitation that a code stands for, from a voter's address for posts.
func FetchInvitation(ctx context.Context, code pki.Code, address string) (string, error) {
	key := ed25519.NewKeyFromSeed(code.Seed())
	shown, err := feedserve.SelfSigned("", key, time.Now())
	if err != nil {
		return "", err
	}
	name, err := command.Marshal(code.Name())
	if err != nil {
		return "", err
	}
	own := tls.Certificate{Certificate: [][]byte{shown}, PrivateKey: key}
	c := pinned(watchlist.PartnerCard{Addresses: []string{address}}, own, feed.EdgeName, &PullOptions{Idle: defaultIdle})
	c.acceptsAnyKey = true
	defer c.close()
	file, err := c.ask(ctx, http.MethodPost, "code", name, maxSmall)
	if errors.Is(err, errStranger) || saidWord(err, "removed") {
		return "", pki.ErrUnknownCode
	} else if err != nil {
		return "", err
	}
	return code.Open(file)
}
