package webhook

import (
	"math"
	"slices"
	"sync"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// place is the position of a change among all changes.
type place = watchlist.AdjudicationPlace

func placeOf(c *change) place { return place{Index: c.ref.Index, Place: c.ref.Place} }

func isBefore(a, b place) bool { return a.Compare(b) < 0 }

// placeBefore returns the place that immediately precedes a message.
func placeBefore(m watchlist.WebhookMessage) place {
	if m.Place == 0 {
		return place{Index: m.Index - 1, Place: math.MaxUint32}
	}
	return place{Index: m.Index, Place: m.Place - 1}
}

// progress is what a queue has achieved, and what the cluster has yet to learn of that. It is safe for concurrent use.
type progress struct {
	name string

	mu sync.Mutex
	// from is the last change up to which every message is taken or set aside.
	from place
	// fault says why the next message was not taken.
	fault string
	// stored lists the refused messages that the cluster knows. refused and settled are the changes to that list that it
	// does not know yet.
	stored, refused, settled []watchlist.WebhookMessage
}

func (p *progress) position() (from place, fault string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.from, p.fault
}

// advance moves past a change. refusal is nil if the receiver has taken its message, and otherwise sets the message aside.
func (p *progress) advance(a *change, refusal *Fault) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.from, p.fault = placeOf(a), ""
	if refusal != nil {
		m := a.ref
		m.Fault = refusal.Code
		p.refused = append(p.refused, m)
	}
}

// setFault records why the next message waits. A receiver that is gone stays so.
func (p *progress) setFault(code string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.fault != watchlist.WebhookGone {
		p.fault = code
	}
}

// settle takes a message off the list of those that were set aside.
func (p *progress) settle(m watchlist.WebhookMessage) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.settled = append(p.settled, m)
}

// listSetAside lists the messages that are set aside now, the oldest first.
func (p *progress) listSetAside() []watchlist.WebhookMessage {
	p.mu.Lock()
	defer p.mu.Unlock()
	isSettled := func(m watchlist.WebhookMessage) bool { return slices.Contains(p.settled, m) }
	return slices.DeleteFunc(slices.Concat(p.stored, p.refused), isSettled)
}

// learnSetAside adopts the cluster's list of refused messages, which an administrator may have cleared.
func (p *progress) learnSetAside(stored []watchlist.WebhookMessage) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stored = stored
}

// report returns the progress with at most limit refused and limit settled messages. The position never passes a refused
// message that is left out, so the next leader meets that message again.
func (p *progress) report(limit int) command.WebhookTaken {
	p.mu.Lock()
	defer p.mu.Unlock()
	from, refused := p.from, p.refused
	if len(refused) > limit {
		from, refused = placeBefore(refused[limit]), refused[:limit]
	}
	r := &command.WebhookRefusals{SetAside: slices.Clone(refused)}
	for _, m := range p.settled {
		if len(r.Settled) < limit && isBefore(placeBefore(m), from) {
			r.Settled = append(r.Settled, m)
		}
	}
	if len(r.SetAside)+len(r.Settled) == 0 {
		r = nil
	}
	return command.WebhookTaken{Name: p.name, Index: from.Index, Place: from.Place, Fault: p.fault, Refusals: r}
}

// forget drops the changes that the cluster has learnt from a report.
func (p *progress) forget(x *command.WebhookRefusals) {
	p.mu.Lock()
	defer p.mu.Unlock()
	isSettled := func(m watchlist.WebhookMessage) bool { return slices.Contains(x.Settled, m) }
	p.stored = slices.DeleteFunc(slices.Concat(p.stored, x.SetAside), isSettled)
	p.refused = p.refused[len(x.SetAside):]
	p.settled = slices.DeleteFunc(p.settled, isSettled)
}
