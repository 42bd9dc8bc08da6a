package securitybench

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"sync"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

// attackers is how many send photos at once.
const attackers = 4

// ImageReport is the content of security-images.json: what a node did with photos that were
// made to break what decodes them.
type ImageReport struct {
	// Status counts the answers to the spoilt photos by status, 0 for none.
	Status map[int]int `json:"by_status"`
	// Workers is how often the process that reads photos ended and was started again.
	Workers int `json:"face_workers_ended"`
	// Sound is how long another user's search by photo took while as many clients sent the
	// same photos whole, Hostile while they sent them spoilt. Failed counts that user's
	// searches without a lead.
	Sound   eval.Latency `json:"others_beside_sound_photos"`
	Hostile eval.Latency `json:"others_beside_spoilt_photos"`
	Failed  int          `json:"others_failed"`
}

// RunImages sends spoilt copies of pictures to a node with the face engine, and fails if the node ends. Before that it sends them whole
// for a quarter of the time.
func RunImages(ctx context.Context, o Options, pictures [][]byte) (*ImageReport, error) {
	r := &ImageReport{}
	return r, o.onCluster(ctx, 1, func(c *clustertest.Cluster, _ string) error {
		var failed int
		o.Progress("sound photos")
		_, r.Sound, failed = o.beside(ctx, c, pictures, o.Within/4, bytes.Clone)
		o.Progress("spoilt photos")
		r.Status, r.Hostile, r.Failed = o.beside(ctx, c, pictures, o.Within, spoilt)
		r.Failed += failed
		if !c.Running(0) {
			return errors.New("the node has ended")
		}
		log, err := os.ReadFile(c.LogFile(0))
		r.Workers = bytes.Count(log, []byte("event=face_worker_ended"))
		return errors.Join(err, ctx.Err())
	})
}

// beside sends photos, changed, from several clients, and searches the portrait as another
// user meanwhile. It gives the answers by status, and that user's times and failures.
func (o Options) beside(
	ctx context.Context, c *clustertest.Cluster, pictures [][]byte, during time.Duration, change func([]byte) []byte,
) (map[int]int, eval.Latency, int) {
	status := map[int]int{}
	var mu sync.Mutex
	var senders sync.WaitGroup
	senders.Go(func() {
		_, _, _ = eval.TimeCalls(ctx, attackers, during, func(_, _ int) error {
			code, err := 200, ask(ctx, c, 0, "POST", "/v1/match", photoProbe(change(pick(pictures))), nil)
			if refused, ok := errors.AsType[*benchmarks.Refusal](err); ok {
				code = refused.Status
			} else if err != nil {
				code = 0
			}
			mu.Lock()
			defer mu.Unlock()
			status[code]++
			return nil
		})
	})
	var took []time.Duration
	failed := 0
	for end := time.Now().Add(during); time.Now().Before(end) && ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
		begin := time.Now()
		if err := ask(ctx, c, 0, "POST", "/v1/match", photoProbe(o.Portrait), nil); err != nil {
			failed++
		}
		took = append(took, time.Since(begin))
	}
	senders.Wait()
	return status, eval.Summarise(took), failed
}

func pick[T any](of []T) T { return of[rand.IntN(len(of))] }

func photoProbe(photo []byte) map[string]any {
	return map[string]any{"purpose": "test", "reason": "benchmark", "photos": []map[string]any{{"image": photo}}}
}

// spoilt changes a copy of a picture: bytes here and there, most of them in the headers, a
// part that is missing, repeated or moved, or an end that is cut off.
func spoilt(picture []byte) []byte {
	b := bytes.Clone(picture)
	for range 1 + rand.IntN(4) {
		at := rand.IntN(len(b))
		if rand.IntN(2) == 0 {
			at = rand.IntN(min(len(b), 700))
		}
		end := min(len(b), at+1+rand.IntN(64))
		switch rand.IntN(6) {
		case 0, 1:
			b[at] = byte(rand.IntN(256))
		case 2:
			b[at] = pick([]byte{0, 1, 0x7f, 0x80, 0xff})
		case 3:
			for i := at; i < end; i++ {
				b[i] = byte(rand.IntN(256))
			}
		case 4:
			b = append(b[:at:at], b[end:]...)
		case 5:
			b = append(b[:end:end], b[at:]...)
		}
		if len(b) < 64 {
			return bytes.Clone(picture[:64])
		}
	}
	if rand.IntN(10) == 0 {
		b = b[:64+rand.IntN(len(b)-63)]
	}
	return b
}
