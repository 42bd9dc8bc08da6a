package evidence

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"time"

	"vigie/cluster/member/transport"
	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/watchlist"
)

const (
	pathRepair = "/v1/trail-repair"
	// maxWants bounds the gaps that one message names, and maxFound the bytes of events that it brings.
	maxWants = 256
	maxFound = 64 << 10
)

// Repair is a message by which two holders of one machine's log fill each other's gaps. Request and answer have the same form.
type Repair struct {
	Wants []Want `cbor:"1,keyasint,omitempty"`
	// Events answer one of the other side's wants, from the event Last backwards.
	Last   uint64   `cbor:"2,keyasint,omitempty"`
	Events [][]byte `cbor:"3,keyasint,omitempty"`
}

// Want names lost events, with the chain hash of the last.
type Want struct {
	First uint64 `cbor:"1,keyasint"`
	Last  uint64 `cbor:"2,keyasint"`
	Hash  []byte `cbor:"3,keyasint"`
}

// repairRequest is a Repair between members.
type repairRequest struct {
	Source watchlist.NodeID `cbor:"1,keyasint"`
	Repair Repair           `cbor:"2,keyasint"`
}

func (h holdings) listWants() (wants []Want) {
	for _, l := range h {
		for _, g := range l.Gaps() {
			wants = append(wants, Want{g.First, g.Last, g.Hash[:]})
		}
	}
	return wants
}

// markGaps returns a number that changes with the gaps, or 0 without any.
func (h holdings) markGaps() (mark uint32) {
	for _, w := range h.listWants() {
		mark = crc32.Update(mark, crc32.IEEETable, fmt.Append(nil, w))
	}
	return mark
}

// answerRepair takes the events that a message brings, and returns the answer with how many it has taken.
func (h holdings) answerRepair(in Repair) (out Repair, mended int, failed error) {
	for _, l := range h {
		count, err := l.Mend(in.Last, in.Events)
		mended, failed = mended+count, errors.Join(failed, err)
	}
	wants := h.listWants()
	// The newest gaps go first: old ones that nobody can fill must not crowd them out.
	slices.Reverse(wants)
	out.Wants = wants[:min(len(wants), maxWants)]
	out.Last, out.Events = h.findWanted(in.Wants[:min(len(in.Wants), maxWants)])
	return out, mended, failed
}

// findWanted returns the events for the first want that these logs can serve.
func (h holdings) findWanted(wants []Want) (last uint64, events [][]byte) {
	for _, w := range wants {
		for _, l := range h {
			if !l.Holds(w.Last, w.Hash) {
				continue
			}
			events, _ := l.ReadBackward(w.First, w.Last, maxFound) // Another log may serve.
			if len(events) > 0 && slices.Equal(audit.HashEvent(events[0]), w.Hash) {
				return w.Last, events
			}
		}
	}
	return 0, nil
}

// mendWith exchanges messages with another holder until neither has anything for the other.
func (h holdings) mendWith(send func(Repair) (Repair, error)) error {
	var in Repair
	isSent := map[uint64]bool{0: true}
	for isFirst := true; ; isFirst = false {
		out, mended, err := h.answerRepair(in)
		hasNews := isFirst || mended > 0 || !isSent[out.Last]
		if err != nil || !hasNews {
			return err
		}
		isSent[out.Last] = true
		if in, err = send(out); err != nil {
			return err
		}
	}
}

func (s *Trails) serveRepair(_ context.Context, in repairRequest) (Repair, error) {
	s.reportGaps()
	out, _, err := s.listHoldings(&delivery{Source: in.Source}).answerRepair(in.Repair)
	return out, err
}

// reportGaps reports what this node's disk has lost. It is called before any mending, so that no damage goes untold.
func (s *Trails) reportGaps() {
	report := func(kind watchlist.LossKind, machine watchlist.NodeID, g audit.Gap) {
		place := fmt.Sprintf("the log of %.64s from event %d", s.nameMachine(machine), g.First)
		s.ReportLoss(watchlist.Loss{Kind: kind, Place: place, From: g.From, Until: g.Until})
	}
	for _, own := range s.Own {
		for _, g := range own.Log.Gaps() {
			report(watchlist.LostAuditEvents, own.Node, g)
		}
	}
	for _, c := range s.List() {
		for _, g := range c.Gaps() {
			if !g.IsRecorded { // A gap that was received has its incident.
				report(watchlist.LostAuditCopy, c.Source, g)
			}
		}
	}
}

// listLogs returns all logs on this node, its own first, and the machines that have written them.
func (s *Trails) listLogs() (all holdings, sources map[watchlist.NodeID]bool) {
	sources = map[watchlist.NodeID]bool{}
	for _, own := range s.Own {
		all, sources[own.Node] = append(all, own.Log), true
	}
	for _, c := range s.List() {
		all, sources[c.Source] = append(all, c.Log), true
	}
	return all, sources
}

// Mend reports the gaps of all logs on this node, and asks the reachable members for the lost events.
func (s *Trails) Mend(ctx context.Context) {
	s.reportGaps()
	_, sources := s.listLogs()
	for source := range sources {
		held := s.listHoldings(&delivery{Source: source})
		for _, m := range s.Others() {
			if len(held.listWants()) == 0 || !s.Reachable(m.ID) {
				continue
			}
			err := held.mendWith(func(out Repair) (in Repair, err error) {
				ctx, cancel := context.WithTimeout(ctx, batchTimeout)
				defer cancel()
				err = transport.PostLimit(ctx, s.Net.Client(), m.ID, pathRepair, repairRequest{source, out}, &in, MaxTrailBatch)
				return in, err
			})
			if err != nil && ctx.Err() == nil {
				s.Log.Warn("a gap in an audit log was not mended; it is tried again", "member", string(m.ID), "error", err)
			}
		}
	}
}

// keepMending mends a new gap at once, and asks ever more rarely for those that stay.
func (s *Trails) keepMending(ctx context.Context) {
	var tried uint32
	var triedAt time.Time
	for pause := relayEvery; wait.Beat(ctx, relayEvery/2); {
		all, _ := s.listLogs()
		if mark := all.markGaps(); mark != tried {
			tried, pause = mark, relayEvery
		} else if mark == 0 || time.Since(triedAt) < pause {
			continue
		}
		s.Mend(ctx)
		triedAt, pause = time.Now(), min(2*pause, reviewEvery)
	}
}

// keepScrubbing reads all logs back after the start, and then every ScrubEvery.
func (s *Trails) keepScrubbing(ctx context.Context) {
	for pause := relayEvery / 4; wait.Beat(ctx, pause); pause = s.ScrubEvery {
		all, _ := s.listLogs()
		for _, l := range all {
			if err := l.Scrub(ctx); err != nil && ctx.Err() == nil {
				s.Log.Warn("an audit log could not be read back", "event", "disk_scrub_failed", "error", err)
			}
		}
	}
}
