package demo

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"vigie/cmd/internal/cli"
)

// killLeader kills the leader, searches and writes on the survivors, and starts the dead node again.
func (d *demo) killLeader(ctx context.Context) error {
	leader, err := d.home.Leader(ctx)
	if err != nil {
		return err
	}
	d.beginScene("The leader dies: kill -9 of %s", d.home.Name(leader))
	killed := time.Now()
	d.home.Kill9(leader)
	survivors := []int{(leader + 1) % d.home.Len(), (leader + 2) % d.home.Len()}
	for _, node := range survivors {
		lead, err := cli.SendMatch(ctx, d.officer[node], misspeltName(), nil)
		if err != nil {
			return fmt.Errorf("ask %s after the kill: %w", d.home.Name(node), err)
		}
		if d.expect(isFound(lead, &d.cast.byName), "%s does not find the person after the kill", d.home.Name(node)) {
			d.tell("After %.2f s, %s still finds the misspelt name.", time.Since(killed).Seconds(), d.home.Name(node))
		}
	}
	index, err := d.enrolLatecomer(ctx, survivors[0])
	if err != nil {
		return err
	}
	d.tell("After %.2f s, they have a new leader and accept a new entry.", time.Since(killed).Seconds())
	if err := d.home.Restart(ctx, leader); err != nil {
		return fmt.Errorf("restart %s: %w", d.home.Name(leader), err)
	}
	err = d.home.awaitAgreement(ctx, index)
	if d.expect(err == nil, "the nodes did not converge: %v", err) {
		d.tell("After %.2f s, %s is back, and all three hold the same list.", time.Since(killed).Seconds(), d.home.Name(leader))
	}
	return nil
}

// enrolLatecomer repeats a write until there is a leader. The idempotency key stays the same, so the write takes effect once.
func (d *demo) enrolLatecomer(ctx context.Context, node int) (index int64, err error) {
	err = await(ctx, "a write after the kill", func() (done bool, err error) {
		index, err = d.cast.latecomer.enrol(ctx, d.home.admin[node])
		if problem, ok := errors.AsType[*cli.ProblemError](err); ok && problem.Status == http.StatusServiceUnavailable {
			return false, nil
		}
		return true, err
	})
	return index, err
}
