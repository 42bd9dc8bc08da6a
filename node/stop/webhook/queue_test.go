package webhook

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// bench runs a queue against a scripted receiver, on a clock of its own. Change n has the index n.
type bench struct {
	t       *testing.T
	queue   *queue
	clock   time.Time
	changes uint64
	// answer returns the status with which the receiver answers change n; 0 is no answer.
	answer     func(n uint64) int
	retryAfter time.Duration
	requests   int
	taken      []uint64
}

func newBench(t *testing.T, changes uint64, answer func(uint64) int) *bench {
	b := &bench{t: t, clock: time.Unix(1e9, 0), changes: changes, answer: answer}
	b.queue = newQueue(&watchlist.Webhook{Name: "room"}, b, b.post, func() time.Time { return b.clock })
	return b
}

func (*bench) Webhooks() ([]watchlist.Webhook, error) { return nil, nil }

func (b *bench) Adjudications(q watchlist.AdjudicationQuery) (out []watchlist.Adjudication, _ error) {
	for n := q.From.Index + 1; n <= b.changes && len(out) < q.Limit; n++ {
		out = append(out, watchlist.Adjudication{ID: "x", Index: n})
	}
	return out, nil
}

func (b *bench) post(_ context.Context, id string, _ Message) error {
	n, _ := strconv.ParseUint(strings.Split(id, "-")[1], 10, 64)
	b.requests++
	if status := b.answer(n); status != 200 {
		return &Fault{Code: "status_" + strconv.Itoa(status), status: status, retryAfter: b.retryAfter}
	}
	b.taken = append(b.taken, n)
	return nil
}

func (b *bench) run(d time.Duration) {
	for end := b.clock.Add(d); b.clock.Before(end); b.clock = b.clock.Add(pollInterval) {
		if err := b.queue.deliver(b.t.Context()); err != nil {
			b.t.Fatal(err)
		}
	}
}

func (b *bench) want(taken []uint64, setAside ...uint64) {
	b.t.Helper()
	var aside []uint64
	for _, m := range b.queue.progress.listSetAside() {
		aside = append(aside, m.Index)
	}
	if !slices.Equal(b.taken, taken) || !slices.Equal(aside, setAside) {
		b.t.Errorf("taken %v, set aside %v; want %v, %v", b.taken, aside, taken, setAside)
	}
}

// refuse answers some changes with status, and takes the others.
func refuse(status int, changes ...uint64) func(uint64) int {
	return func(n uint64) int {
		if slices.Contains(changes, n) {
			return status
		}
		return 200
	}
}

func countTo(n uint64) (out []uint64) {
	for i := range n {
		out = append(out, i+1)
	}
	return out
}

func TestRefusedMessageIsSetAside(t *testing.T) {
	for _, status := range []int{0, 301, 400, 401, 404, 422, 500, 502, 503} {
		b := newBench(t, 4, refuse(status, 2))
		b.run(2 * time.Minute)
		b.want([]uint64{1, 3, 4}, 2)
		b.answer = refuse(0) // The receiver has been repaired.
		b.run(maxBackoff)
		b.want([]uint64{1, 3, 4, 2})
	}
}

func TestNewAlertPassesRefusedOnesAtOnce(t *testing.T) {
	b := newBench(t, 3, refuse(400, 1, 2, 3))
	b.run(time.Hour)
	b.want(nil)
	b.changes++
	b.run(pollInterval)
	b.want([]uint64{4}, 1, 2, 3)
}

func TestOutageLosesNothing(t *testing.T) {
	for _, status := range []int{0, 400, 401, 429, 500, 503} {
		b := newBench(t, 120, func(uint64) int { return status })
		b.run(6 * time.Hour)
		if b.requests > 500 {
			t.Errorf("status %d: %d requests", status, b.requests)
		}
		b.answer = refuse(0)
		b.run(2 * maxBackoff)
		b.want(countTo(120))
	}
}

// TestFlappingLosesNothing: the receiver takes one message in the middle of an outage.
func TestFlappingLosesNothing(t *testing.T) {
	b := newBench(t, 120, func(uint64) int { return 500 })
	b.run(time.Hour)
	b.changes++
	b.answer = refuse(500, countTo(120)...)
	b.run(time.Hour)
	if n := len(b.queue.progress.listSetAside()); n > watchlist.MaxSetAside {
		t.Errorf("%d messages are set aside", n)
	}
	b.answer = refuse(0)
	b.run(time.Hour)
	slices.Sort(b.taken)
	b.want(countTo(121))
}

func TestRetryAfterIsObeyed(t *testing.T) {
	b := newBench(t, 2, refuse(503, 1, 2))
	b.retryAfter = 20 * time.Minute
	b.run(pollInterval)
	b.answer = refuse(0)
	b.run(b.retryAfter - pollInterval)
	b.want(nil)
	b.run(pollInterval)
	b.want(countTo(2))
}

func TestGoneDisables(t *testing.T) {
	b := newBench(t, 3, refuse(410, 2))
	b.run(time.Hour)
	x := b.queue.progress.report(reportSize)
	stored := watchlist.Webhook{Index: x.Index, Fault: x.Fault}
	b.queue = newQueue(&stored, b, b.post, func() time.Time { return b.clock }) // Another node leads.
	b.run(time.Hour)
	b.want([]uint64{1})
	if s := Summarize([]watchlist.Webhook{stored}); b.requests != 2 || s != (Summary{Disabled: 1}) {
		t.Errorf("%d requests, %+v", b.requests, s)
	}
}

// TestReportNeverSkipsARefusedMessage: what the cluster can't store, as during an upgrade, is left to the next leader.
func TestReportNeverSkipsARefusedMessage(t *testing.T) {
	b := newBench(t, 5, refuse(400, 2, 4))
	b.run(time.Minute)
	p := &b.queue.progress
	for i, step := range []struct {
		limit, refused int
		index          uint64
	}{{0, 0, 1}, {1, 1, 3}, {1, 1, 5}, {1, 0, 5}} {
		x := p.report(step.limit)
		refusals := cmp.Or(x.Refusals, &command.WebhookRefusals{})
		if x.Index != step.index || len(refusals.SetAside) != step.refused {
			t.Errorf("report %d: %+v", i, x)
		}
		p.forget(refusals)
	}
	b.want([]uint64{1, 3, 5}, 2, 4)
}

func (*bench) HitReports() ([]watchlist.HitReport, error) { return nil, nil }

func (*bench) Position() (index, term uint64, stateHash string) { return 1 << 60, 1, "" }
