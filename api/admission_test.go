package api

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"vigie/api/internal/request"
	"vigie/watchlist"
)

// startRequest serves a request in the background, and returns the channel of its status.
func (r *rig) startRequest(req *http.Request) <-chan int {
	status := make(chan int, 1)
	go func() {
		rec := newRecorder()
		r.s.Handler().ServeHTTP(rec, req)
		status <- rec.Code
	}()
	return status
}

func (r *rig) expectRefusals(queue string, count int) {
	r.Helper()
	text := r.want(http.StatusOK, ask{method: "GET", path: "/metrics", role: admin}).Body.String()
	if line := fmt.Sprintf("vigie_searches_refused_total{queue=%q} %d\n", queue, count); !strings.Contains(text, line) {
		r.Errorf("the metrics lack %s", line)
	}
}

func TestPhotosShareOneQueueAndPapersPassIt(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.Faces.Workers, o.Faces.MaxQueue, o.MatchPatience = 1, 1, time.Millisecond })
	entered, release := make(chan struct{}, 3), make(chan struct{})
	r.tap.match = func(_ context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
		if len(p.Photos) > 0 {
			entered <- struct{}{}
			<-release
		}
		return &watchlist.Lead{}, nil
	}
	photo := map[string]any{"image": []byte("photo")}
	byPhoto := ask{method: "POST", path: "/v1/match", role: officer, body: probeInput(map[string]any{"photos": []any{photo}})}
	running := r.startRequest(r.request(byPhoto))
	<-entered
	// Of the next two, one may wait.
	waiting, other := r.startRequest(r.request(byPhoto)), r.startRequest(r.request(byPhoto))
	select {
	case <-waiting:
		waiting = other
	case <-other:
	}
	r.problem("overloaded", ask{method: "POST", path: "/v1/faces/quality", role: officer, body: map[string]any{"photo": photo}})
	r.want(http.StatusOK, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
	byPhoto.role, byPhoto.token = "", r.account("awa", officer)
	colleague := r.startRequest(r.request(byPhoto))
	close(release)
	if got := [3]int{<-running, <-waiting, <-colleague}; got != [3]int{200, 200, 200} {
		t.Errorf("statuses %v", got)
	}
	r.expectRefusals("photos", 2)
	r.expectRefusals("other", 0)
}

func TestUploadsCountAsTheyArrive(t *testing.T) {
	t.Parallel()
	const head = "--b\r\nContent-Disposition: form-data; name=probe\r\n\r\n" + `{"purpose":"test","reason":"slow"}` +
		"\r\n--b\r\nContent-Disposition: form-data; name=photo\r\n\r\n"
	for kind, frame := range map[string][2]string{
		request.MediaJSON:                       {`{"purpose":"test","reason":"slow","photos":[{"image":"`, `"}]}`},
		request.MediaMultipart + "; boundary=b": {head, "\r\n--b--\r\n"},
	} {
		for _, declared := range []int64{-1, 4 << 20} {
			r := newRig(t, func(o *setup) { o.MaxUploadBytes = 1 << 20 })
			slow := r.request(ask{method: "POST", path: "/v1/match", role: officer, kind: kind})
			body, sender := io.Pipe()
			slow.Body, slow.ContentLength = body, declared
			status := r.startRequest(slow)
			part := strings.Repeat("A", 100<<10)
			other := ask{method: "POST", path: "/v1/match", token: r.account("awa", officer), kind: kind, body: frame[0] + part + frame[1]}

			fmt.Fprint(sender, frame[0], part)
			r.want(http.StatusOK, other)
			fmt.Fprint(sender, strings.Repeat(part, 20))
			fmt.Fprint(sender, "AAAA") // Once this is read, all before it is counted.
			r.problem("overloaded", other)
			r.want(http.StatusOK, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
			fmt.Fprint(sender, frame[1])
			sender.Close()
			if code := <-status; code != http.StatusOK {
				t.Errorf("%s: the slow sender got %d", kind, code)
			}
			r.want(http.StatusOK, other)
			r.expectRefusals("uploads", 1)
		}
	}
}

func TestRefusalOfTheFaceEngineIsCounted(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
		return nil, &watchlist.FaceError{Code: watchlist.FaceEngineOverload}
	}
	r.problem(watchlist.FaceEngineOverload, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
	r.expectRefusals("other", 1)
}
