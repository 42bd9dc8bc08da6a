package stop

import (
	"context"
	"fmt"
	"slices"

	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/watchlist"
)

// readFindings returns the events in a range that have findings, and how many events follow the last of them.
func (o *Outbox) readFindings(from, to uint64) (out []item, read uint64, _ error) {
	for from <= to {
		events, err := o.Read(from, int(min(audit.MaxRead, to-from+1)))
		if err != nil || len(events) == 0 {
			return out, read, err
		}
		for _, ev := range events {
			if read++; len(ev.Findings) > 0 {
				out = append(out, item{ev.Seq, ev.Findings, ev.Time})
				read = 0
			}
		}
		from = events[len(events)-1].Seq + 1
	}
	return out, read, nil
}

// reportGaps tells the supervisor of the gaps that may have held findings which the cluster lacks, and watches for their mending.
func (o *Outbox) reportGaps(isUnsent func(audit.Gap) bool) {
	for _, g := range o.Gaps() {
		if !isUnsent(g) {
			continue
		}
		o.node.Losses.Report(watchlist.Loss{
			Kind: watchlist.LostFindings, Place: fmt.Sprint("audit event ", g.First), From: g.From, Until: g.Until,
		})
		o.mu.Lock()
		o.gaps = append(o.gaps, g)
		o.mu.Unlock()
	}
}

// watchGaps queues the findings of each gap that another copy has mended, until ctx ends.
func (o *Outbox) watchGaps(ctx context.Context) {
	for wait.Beat(ctx, interval) {
		o.mu.Lock()
		watched := o.gaps
		o.gaps = nil
		o.mu.Unlock()
		watched = slices.DeleteFunc(watched, o.queueIfMended)
		o.mu.Lock()
		o.gaps = append(o.gaps, watched...)
		o.mu.Unlock()
	}
}

func (o *Outbox) queueIfMended(g audit.Gap) bool {
	if slices.ContainsFunc(o.Gaps(), func(open audit.Gap) bool { return open.First <= g.Last && open.Last >= g.First }) {
		return false
	}
	items, _, err := o.readFindings(max(g.First, o.First()), g.Last)
	if err == nil {
		o.queue(items)
	}
	return err == nil
}

// queue adds items that were read back from the log.
func (o *Outbox) queue(items []item) {
	findings := watchlist.FlatMap(items, func(x item) []watchlist.Finding { return x.findings })
	o.mu.Lock()
	defer o.mu.Unlock()
	o.records.Backlog.Add(findings)
	o.pending = append(o.pending, items...)
	wait.Wake(o.wake)
}
