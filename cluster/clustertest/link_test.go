package clustertest

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestACutLinkPassesNothingUntilItIsMended(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	link, served := NewLink(t), server.Listener.Addr().String()
	for _, target := range []string{served, "", served} {
		link.LeadTo(target)
		before := link.CountDownward()
		res, err := server.Client().Head("http://" + link.Addr())
		if err == nil {
			res.Body.Close()
		}
		isUp, hasCounted := target != "", link.CountDownward() > before
		if (err == nil) != isUp || hasCounted != isUp {
			t.Errorf("towards %q: error %v, bytes counted: %t", target, err, hasCounted)
		}
	}
}
