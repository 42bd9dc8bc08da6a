package upstream_test

import (
	"crypto/tls"
	"net/http"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

func TestASuccessorsInvitationOnlyJoins(t *testing.T) {
	home, former := served(t)
	border, err := registry.EdgeBorder.Get(home.reg)
	must(t, err)
	now := time.UnixMilli(max(home.now, time.Now().UnixMilli()))
	inv, next, err := feedserve.NewInvitation(watchlist.Origin{Country: "SEN", Authority: "DPAF"}, border, "kidira", former.Addresses,
		pki.NewCode(), now)
	must(t, err)
	home.do(command.EdgePostPut{Post: next, Replace: true})

	secret, _, err := inv.Secret()
	must(t, err)
	shown, err := feedserve.SelfSigned("SEN", secret, now)
	must(t, err)
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{
		ServerName: feed.EdgeName, InsecureSkipVerify: true,
		Certificates: []tls.Certificate{{Certificate: [][]byte{shown}, PrivateKey: secret}},
	}}}
	res, err := client.Get("https://" + former.Addresses[0] + "/feed/1/checkpoint")
	must(t, err)
	must(t, res.Body.Close())
	if res.StatusCode != http.StatusForbidden {
		t.Errorf("the present machine's feed answers the invitation with %d", res.StatusCode)
	}

	isServed := func(h *watchlist.Home) bool {
		_, err := upstream.AskRecords(t.Context(), h, feedserve.RecordsQuery{}, upstream.PullOptions{})
		return err == nil
	}
	home.do(command.FeedTick{})
	if !isServed(&former) {
		t.Error("the invitation has cut the post off")
	}
	successor, err := upstream.Join(t.Context(), inv, upstream.PullOptions{})
	must(t, err)
	home.do(command.FeedBodies{Feed: successor.Feed, Version: feed.BodiesV8, IsNew: true})
	home.do(command.FeedTick{})
	if isServed(&former) || !isServed(&successor) {
		t.Error("the successor has not taken the former machine's place")
	}
}
