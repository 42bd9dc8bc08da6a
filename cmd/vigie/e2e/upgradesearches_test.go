//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// busyMachine is a node at which travellers are searched whenever it is up. Each search must give the right lead.
type busyMachine struct {
	name       string
	cluster    *clustertest.Cluster
	node       int
	isUpgraded bool
	// inUse is held during a round of searches, and while the node is down.
	inUse  sync.Mutex
	rounds atomic.Int64
}

// searchPersons returns an error unless each person's lead has exactly his entry, or none if his alert has ended.
func (m *busyMachine) searchPersons(persons []*modelAlert) error {
	m.inUse.Lock()
	defer m.inUse.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	for _, a := range persons {
		probe := fmt.Appendf(nil, `{"names":[{"full":%q}],"birth":{"date":%q},"purpose":"border_check","reason":"lane 1"}`, a.name, a.birth)
		r, err := request(ctx, m.cluster, m.node, "POST", "/v1/match", probe)
		if err != nil {
			return err
		}
		var lead client.Lead
		if r.status != http.StatusOK || json.Unmarshal(r.body, &lead) != nil {
			return fmt.Errorf("%d %s", r.status, r.body)
		}
		got, want := []string{string(lead.Outcome)}, []string{"refer", a.id}
		for _, candidate := range lead.Candidates {
			got = append(got, candidate.EntryId)
		}
		if a.ending != "" {
			want = []string{"none"}
			if lead.Stamp.Incomplete && m.isUpgraded { // A member says so until it has applied what it missed while it was down.
				want = []string{"not_checked"}
			}
		}
		if !slices.Equal(got, want) {
			return fmt.Errorf("the lead is %v, want %v", got, want)
		}
	}
	return nil
}

// keepSearching waits until the machine has the list, and then searches until the test ends.
func (m *busyMachine) keepSearching(t *testing.T, persons []*modelAlert) {
	until(t, patience, m.name+" does not get the list", func() bool { return m.searchPersons(persons) == nil })
	var searching sync.WaitGroup
	t.Cleanup(searching.Wait)
	searching.Go(func() {
		for t.Context().Err() == nil {
			if err := m.searchPersons(persons); err != nil {
				t.Errorf("a search at %s: %v", m.name, err)
			}
			m.rounds.Add(1)
			time.Sleep(500 * time.Millisecond)
		}
	})
}

// awaitRound waits for a round of searches that begins after the call.
func (m *busyMachine) awaitRound(t *testing.T) {
	before := m.rounds.Load()
	until(t, patience, m.name+" answers no search", func() bool { return m.rounds.Load() > before+1 })
}

// upgrade installs this tree's program. All other machines must answer while this one is down.
func (m *busyMachine) upgrade(t *testing.T, all []*busyMachine) {
	m.inUse.Lock()
	defer m.inUse.Unlock()
	must(t, m.cluster.Stop(m.node))
	for _, other := range all {
		if other != m {
			other.awaitRound(t)
		}
	}
	m.cluster.Install(m.node, vigieBinary(t))
	m.isUpgraded = true
	must(t, m.cluster.Restart(t.Context(), m.node))
}
