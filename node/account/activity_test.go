package account

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"vigie/cluster"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// touchedCluster replicates the uses of one session.
type touchedCluster struct {
	cluster.Consensus
	who      Identity
	isCutOff bool
	writes   int
}

func (c *touchedCluster) Stamp() watchlist.ListStamp {
	return watchlist.ListStamp{Connected: !c.isCutOff}
}

func (c *touchedCluster) Propose(_ context.Context, e command.Envelope) (command.Result, error) {
	c.who.Terms.ActiveAt = e.Body.(command.SessionTouch).At
	c.writes++
	return command.Result{Code: command.OK}, nil
}

func TestActivityReachesOtherNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := new(touchedCluster)
		c.who.Terms = watchlist.SessionTerms{IdleLimit: 30 * 60_000, ActiveAt: time.Now().UnixMilli()}
		node := &link{consensus: c, now: time.Now}
		here, there := &Activity{link: node}, &Activity{link: node}
		ask := func(minutes int, isActivity, wantIdleHere, wantIdleThere bool) {
			t.Helper()
			for range minutes {
				time.Sleep(time.Minute)
				if err := here.Admit(t.Context(), new(c.who), Use{IsActivity: isActivity}); err != nil {
					t.Fatal(err)
				}
				synctest.Wait()
			}
			if here.IsIdle(&c.who) != wantIdleHere || there.IsIdle(&c.who) != wantIdleThere {
				t.Errorf("idle here: %t, there: %t", here.IsIdle(&c.who), there.IsIdle(&c.who))
			}
		}
		ask(60, true, false, false)
		if c.writes != 20 {
			t.Errorf("%d writes in an hour", c.writes)
		}
		c.isCutOff = true
		ask(60, true, false, true)
		c.isCutOff = false
		ask(29, false, false, false)
		ask(1, false, true, true)
	})
}
