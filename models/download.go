package models

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	"vigie/internal/wait"
)

const (
	// answerTimeout ends the wait for an answer that never begins, as where a firewall drops packets.
	answerTimeout = 15 * time.Second
	// A download has stalled when stallBytes take longer than stallTimeout. The slowest mobile link is several times as fast.
	stallBytes    = 4 << 10
	stallTimeout  = 30 * time.Second
	progressEvery = 5 * time.Second
)

// Download downloads the files from the folder at an address, until ctx ends or a download stalls. It writes a line of progress
// every few seconds.
func Download(ctx context.Context, folder *url.URL, progress io.Writer) Source {
	ctx, cancel := context.WithCancelCause(ctx)
	return func(name string) (io.ReadCloser, string, error) {
		address := folder.JoinPath(name)
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
		if err != nil {
			return nil, "", err
		}
		timer := time.AfterFunc(answerTimeout, func() { cancel(fmt.Errorf("no answer within %s", answerTimeout)) })
		response, err := http.DefaultClient.Do(request)
		timer.Stop()
		if err != nil {
			return nil, "", err
		}
		if response.StatusCode != http.StatusOK {
			response.Body.Close()
			return nil, "", fmt.Errorf("%s answers with status %d", address.Redacted(), response.StatusCode)
		}
		total := ""
		if response.ContentLength > 0 {
			total = fmt.Sprintf(" of %d", response.ContentLength/1000)
		}
		report := func(received int64) { fmt.Fprintf(progress, "%s: %d%s kB\n", name, received/1000, total) }
		return watchBody(response.Body, report, cancel), address.Redacted(), nil
	}
}

// watchedBody counts the bytes of a download.
type watchedBody struct {
	body     io.ReadCloser
	received atomic.Int64
	stop     context.CancelFunc
	watching sync.WaitGroup
}

// watchBody reports the progress of a download until it is closed, and aborts it if it stalls.
func watchBody(body io.ReadCloser, report func(received int64), abort func(error)) io.ReadCloser {
	open, stop := context.WithCancel(context.Background())
	w := &watchedBody{body: body, stop: stop}
	w.watching.Go(func() {
		movedTo, movedAt := int64(0), time.Now()
		for time.Since(movedAt) < stallTimeout {
			if !wait.Until(open, time.After(progressEvery)) {
				return
			}
			received := w.received.Load()
			report(received)
			if received >= movedTo+stallBytes {
				movedTo, movedAt = received, time.Now()
			}
		}
		abort(fmt.Errorf("the download has stalled for %s", stallTimeout))
	})
	return w
}

func (w *watchedBody) Read(b []byte) (int, error) {
	n, err := w.body.Read(b)
	w.received.Add(int64(n))
	return n, err
}

func (w *watchedBody) Close() error {
	w.stop()
	w.watching.Wait()
	return w.body.Close()
}
