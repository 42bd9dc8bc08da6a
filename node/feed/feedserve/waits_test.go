package feedserve_test

import (
	"net/http"
	"strconv"
	"testing"
)

// TestManyWaits: a partner that waits for news many times over is told to come back:
// everyone who waits looks at each change.
func TestManyWaits(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	p := newPartner(t, w, w.pair("MLI"))
	w.finish()
	p.meet(w)
	_, size := p.checkpoint(0)
	answers := make(chan int, 20)
	for range 20 {
		go func() {
			res, err := p.web.Get(p.base + "checkpoint?bodies=8&epoch=1&wait=50&from=" + strconv.FormatUint(size, 10))
			if err != nil {
				answers <- 0
				return
			}
			_ = res.Body.Close()
			answers <- res.StatusCode
		}()
	}
	for range 12 {
		if got := <-answers; got != http.StatusServiceUnavailable {
			t.Fatalf("%d instead of busy", got)
		}
	}
	w.put(0, 0, nil)
	for range 8 {
		if got := <-answers; got != http.StatusOK {
			t.Errorf("%d for one who waited", got)
		}
	}
}
