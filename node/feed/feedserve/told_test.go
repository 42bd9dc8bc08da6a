package feedserve_test

import (
	"net/http"
	"strconv"
	"testing"

	"vigie/node/feed/feedserve"
)

// TestPartnerFillsNoAuditLog: each answer with records is recorded, and a partner that asks for
// the same ones without end is told to come back later. News it gets all the same.
func TestPartnerFillsNoAuditLog(t *testing.T) {
	defer feedserve.SetMaxTold(5)()
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	p := newPartner(t, w, w.pair("MLI"))
	w.put(0, 0, nil)
	w.finish()
	p.meet(w)
	_, size := p.checkpoint(0)
	status := map[int]int{}
	for range 10 {
		for _, path := range []string{"frames/0", "disclosures"} {
			code, _, _, _ := p.get(path + "?epoch=1&size=" + strconv.FormatUint(size, 10))
			status[code]++
		}
	}
	w.toldMu.Lock()
	defer w.toldMu.Unlock()
	if len(w.told) != 5 || status[http.StatusOK] != 5 || status[http.StatusServiceUnavailable] != 15 {
		t.Errorf("%d answers are recorded, and by status there were %v", len(w.told), status)
	}
	p.ok("revocations?epoch=1&size=%d", size)
}
