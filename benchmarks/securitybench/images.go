package securitybench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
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
	Goals []eval.Goal `json:"goals"`
	// Sent counts the spoilt photos that were answered, Status the answers by status, 0 for
	// none.
	Sent   int         `json:"sent"`
	Status map[int]int `json:"by_status"`
	// Ended tells that the node's process ended, Workers how often that which reads photos
	// did and was started again.
	Ended   bool `json:"node_ended"`
	Workers int  `json:"face_workers_ended"`
	// Sound is how long another user's search by photo took while as many clients sent the
	// same photos whole, Hostile while they sent them spoilt. Failed counts that user's
	// searches without a lead.
	Sound   eval.Latency `json:"others_beside_sound_photos"`
	Hostile eval.Latency `json:"others_beside_spoilt_photos"`
	Failed  int          `json:"others_failed"`
}

// RunImages sends count spoilt copies of pictures, or as many as opt.Within allows, to a node
// with the face engine. Before that it sends them whole for a quarter of that time at most.
func RunImages(ctx context.Context, opt Options, pictures [][]byte, count int) (*ImageReport, error) {
	b := &bench{Options: opt}
	r := &ImageReport{Status: map[int]int{}}
	err := inFolder(ctx, func(ctx context.Context, dir string) (err error) {
		c, err := b.start(ctx, dir, 1)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, c.Close()) }()
		pid := c.PID(0)
		opt.Progress("sound photos")
		var failed int
		if _, r.Sound, failed, err = b.beside(ctx, c, pictures, max(count/20, attackers), opt.Within/4, bytes.Clone); err != nil {
			return err
		}
		r.Failed = failed
		opt.Progress("spoilt photos")
		if r.Status, r.Hostile, failed, err = b.beside(ctx, c, pictures, count, opt.Within, spoilt); err != nil {
			return err
		}
		r.Failed, r.Ended = r.Failed+failed, c.PID(0) != pid
		log, err := os.ReadFile(c.LogFile(0))
		r.Workers = bytes.Count(log, []byte("event=face_worker_ended"))
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("spoilt photos: %w", err)
	}
	for _, n := range r.Status {
		r.Sent += n
	}
	r.Goals = r.goals()
	return r, nil
}

// beside sends photos, changed, from several clients, and searches the portrait as another
// user meanwhile. It gives the answers by status, and that user's times and failures.
func (b *bench) beside(
	ctx context.Context, c *clustertest.Cluster, pictures [][]byte, count int, within time.Duration, change func([]byte) []byte,
) (map[int]int, eval.Latency, int, error) {
	end := time.Now().Add(within)
	status := map[int]int{}
	var mu sync.Mutex
	var next atomic.Int64
	var senders, other sync.WaitGroup
	for range attackers {
		senders.Go(func() {
			for next.Add(1) <= int64(count) && time.Now().Before(end) && ctx.Err() == nil {
				var refused *benchmarks.Refusal
				code, err := 200, ask(ctx, c, 0, "POST", "/v1/match", photoProbe(change(pick(pictures))), nil)
				if errors.As(err, &refused) {
					code = refused.Status
				} else if err != nil {
					code = 0
				}
				mu.Lock()
				status[code]++
				mu.Unlock()
			}
		})
	}
	done := make(chan struct{})
	var took []time.Duration
	failed := 0
	other.Go(func() {
		for {
			begin := time.Now()
			if err := ask(ctx, c, 0, "POST", "/v1/match", photoProbe(b.Portrait), nil); err != nil {
				failed++
			}
			took = append(took, time.Since(begin))
			select {
			case <-done:
				return
			case <-time.After(10 * time.Millisecond):
			}
		}
	})
	senders.Wait()
	close(done)
	other.Wait()
	return status, eval.Summarise(took), failed, ctx.Err()
}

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

func (r *ImageReport) goals() []eval.Goal {
	ended := 0.0
	if r.Ended {
		ended = 1
	}
	slower := eval.Goal{
		What: "another user's search by photo, p99, beside spoilt photos over beside sound ones", Want: 2, AtMost: true, Unit: "x",
		Rests: fmt.Sprintf("%d and %d searches", r.Hostile.Count, r.Sound.Count),
	}
	if r.Sound.P99 > 0 {
		slower = slower.Judge(r.Hostile.P99 / r.Sound.P99)
	}
	return []eval.Goal{
		eval.Goal{What: "ends of the node", AtMost: true, Rests: fmt.Sprintf("%d spoilt photos", r.Sent)}.Judge(ended),
		eval.Goal{
			What: "another user's searches that failed meanwhile", AtMost: true,
			Rests: fmt.Sprintf("%d searches", r.Hostile.Count+r.Sound.Count),
		}.Judge(float64(r.Failed)),
		slower,
	}
}

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *ImageReport) Markdown() string {
	var b eval.Page
	b.WriteString(eval.GoalTable(r.Goals))
	fmt.Fprintf(&b, "\nAnswers by status: %s. The face worker ended %d times.\n", counts(r.Status), r.Workers)
	return b.String()
}
