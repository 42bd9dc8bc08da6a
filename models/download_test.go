package models

import (
	"io"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// The time in this test is simulated.
func TestAStalledDownloadEndsAndASlowOneGoesOn(t *testing.T) {
	for bytesPerSecond, stalls := range map[int]bool{0: true, 1: true, 500: false} {
		synctest.Test(t, func(t *testing.T) {
			from, to := io.Pipe()
			var sending sync.WaitGroup
			defer sending.Wait()
			sending.Go(func() {
				defer to.Close()
				_, _ = to.Write(make([]byte, 100_000))
				for range 600 {
					time.Sleep(time.Second)
					_, _ = to.Write(make([]byte, bytesPerSecond))
				}
			})
			began, reports := time.Now(), 0
			body := watchBody(from, func(int64) { reports++ }, func(err error) { to.CloseWithError(err) })
			_, err := io.Copy(io.Discard, body)
			body.Close()
			if took := time.Since(began); (err != nil) != stalls || (took < time.Minute-answerTimeout) != stalls || reports < 6 {
				t.Errorf("%d B/s: %v after %v and %d reports", bytesPerSecond, err, took, reports)
			}
		})
	}
}
