package chaos

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// retryPause is the time between two tries of a request.
const retryPause = 300 * time.Millisecond

// trial is one case: a story that is played once, with all that was acknowledged in it. After a step has failed, the others do nothing.
type trial struct {
	country *Country
	number  int
	story   string
	rnd     *rand.Rand
	// here is where the traveller arrives, and across is on the other side. centre is at a voter, at first not the same as these.
	here, across, centre *desk
	// photos is empty in a case that goes by papers alone.
	photos Photos
	// names counts the results of makeName.
	names int
	err   error

	stops    []*stop
	endings  []ending
	disabled []account
}

// person is somebody who is wanted, with one entry for each warrant.
type person struct {
	name, birth, passport string
	entries               []string
}

func (p *person) listDocuments() []object {
	return []object{{"type": "passport", "number": p.passport}}
}

// stop is one traveller who was referred.
type stop struct {
	desk           *desk
	entry, receipt string
	// records has one id for each warrant. Verdicts and measures are given on the first.
	records  []string
	verdicts []verdict
	measures []measure
	// want is the right final order. It has two if that depends on a request without an answer.
	want []client.Order
	// finalOrder and hits are what the last check saw.
	finalOrder string
	hits       []string
}

func (s *stop) expect(orders ...client.Order) { s.want = orders }

type ending struct {
	person *person
	entry  string
}

// account is a member of staff, with a session on one side.
type account struct {
	id, token string
	side      *side
}

// makeName returns a text that is unique in the country, and fit for a login or an idempotency key.
func (t *trial) makeName() string {
	t.names++
	return fmt.Sprintf("case%04d.%d", t.number, t.names)
}

func (t *trial) pause(ctx context.Context, paces float64) {
	_ = eval.Sleep(ctx, time.Duration(t.rnd.Float64()*paces*float64(t.country.opt.Pace))) // The next step sees that ctx has ended.
}

// repeat calls try until it succeeds, and reports whether it has. The desk moves to its next machine after each failure.
func (t *trial) repeat(ctx context.Context, d *desk, try func(*site) error) bool {
	var last error
	for t.err == nil {
		t.country.gate.RLock()
		err := try(d.getSite())
		t.country.gate.RUnlock()
		if err == nil {
			return true
		}
		if last == nil || ctx.Err() == nil {
			last = fmt.Errorf("%s: %w", d.getSite().name, err)
		}
		d.at++
		if eval.Sleep(ctx, retryPause) != nil {
			t.err = last
		}
	}
	return false
}

// write repeats a request under one idempotency key, and reports whether it was acknowledged.
func (t *trial) write(ctx context.Context, d *desk, r request, out any) bool {
	t.pause(ctx, 1)
	r.idempotencyKey = t.makeName()
	return t.repeat(ctx, d, func(at *site) error { return at.send(ctx, r, out) })
}

// writeUnlessRefused is like write, but gives up at a conflict. isInDoubt then tells that an earlier try may have taken effect.
func (t *trial) writeUnlessRefused(ctx context.Context, d *desk, r request, out any) (isTaken, isInDoubt bool) {
	r.idempotencyKey = t.makeName()
	t.repeat(ctx, d, func(at *site) error {
		err := at.send(ctx, r, out)
		if benchmarks.HasStatus(err, http.StatusConflict) {
			return nil
		}
		isTaken, isInDoubt = err == nil, err != nil
		return err
	})
	return isTaken, isInDoubt
}

// awaitOrder waits until a desk shows an order for a traveller.
func (t *trial) awaitOrder(ctx context.Context, d *desk, s *stop, want client.Order) {
	t.repeat(ctx, d, func(at *site) error {
		r, err := at.readRecord(ctx, s.records[0])
		if got := r.Stop.Instruction.Order; err == nil && got != want {
			return fmt.Errorf("the order on %s is %s, not %s", s.records[0], got, want)
		}
		return err
	})
}

// awaitAtCentre waits until the cluster has stored all that was done in a stop.
func (t *trial) awaitAtCentre(ctx context.Context, s *stop) {
	t.repeat(ctx, t.centre, func(at *site) error {
		r, err := at.readRecord(ctx, s.records[0])
		lacksSome := len(listAbsent(s.verdicts, r.Steps))+len(listAbsent(s.measures, r.FollowUps)) > 0
		if err == nil && (r.Unsent || lacksSome) {
			return errors.New("the cluster lacks a part of " + s.records[0])
		}
		return err
	})
}

// listAbsent returns the wanted items that are not held.
func listAbsent[T comparable](wanted, held []T) []T {
	return slices.DeleteFunc(slices.Clone(wanted), func(x T) bool { return slices.Contains(held, x) })
}
