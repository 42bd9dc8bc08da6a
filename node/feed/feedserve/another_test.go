package feedserve_test

import (
	"fmt"
	"net/http"
	"testing"
)

// TestAnotherHistory: an origin finds out when a partner has verified what it never
// signed, and when that is over.
func TestAnotherHistory(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	p := newPartner(t, w, w.pair("MLI"))
	for n := range 3 {
		w.put(n, 0, nil)
	}
	w.finish()
	p.meet(w)
	_, size := p.checkpoint(0)
	h, _ := p.r.HeadCheckpoint()
	for _, x := range []struct {
		root    string
		status  int
		another bool
	}{
		{fmt.Sprintf("%x", h.Root), http.StatusOK, false},
		{fmt.Sprintf("%x", h.State), http.StatusOK, true},
		{"ab", http.StatusBadRequest, true},
		{fmt.Sprintf("%x", h.Root), http.StatusOK, false},
	} {
		status, _, _, _ := p.get(fmt.Sprintf("checkpoint?epoch=1&from=%d&root=%s", size, x.root))
		if k, _ := w.server.Seen("MLI"); status != x.status || k.Another != x.another {
			t.Errorf("root %s: %d, another history %v", x.root, status, k.Another)
		}
	}
}
