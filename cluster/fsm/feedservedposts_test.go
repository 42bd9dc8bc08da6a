package fsm_test

import (
	"bytes"
	"slices"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestATheftRevokesTheKeysOfServedPosts(t *testing.T) {
	for level, want := range map[uint16][]watchlist.KeyID{command.TheftsLevel: nil, command.LifecycleLevel: {"Podor", "Rosso"}} {
		o := newBureau(t)
		o.want(command.OK, command.LevelPut{Version: level})
		for _, post := range []string{"Diama", "Matam", "Podor", "Rosso"} {
			key := watchlist.APIKey{ID: watchlist.KeyID(post), SecretHash: "hash", Role: watchlist.RoleOfficer, Post: post}
			o.want(command.OK, command.APIKeyPut{Key: key})
		}
		count := func(node watchlist.NodeID, tallies ...watchlist.Tally) {
			o.want(command.OK, command.Checkpoint{Checkpoint: watchlist.AuditCheckpoint{Node: node, First: 1, Last: 900}, Tallies: tallies})
		}
		// The node served Matam long ago, and only stood in for Diama.
		count("stolen", watchlist.Tally{Month: "2026-09", Post: "Matam", Searches: 50},
			watchlist.Tally{Month: "2026-10", Post: "PODOR", Searches: 50}, watchlist.Tally{Month: "2026-11", Post: "diama", Searches: 5})
		count("other", watchlist.Tally{Month: "2026-11", Post: "Diama", Searches: 500})

		id := o.node.apply(o.addAs("b1", "", nil, command.TheftReport{Machine: "rosso-1", Node: "stolen"}))[0].Case
		o.want(command.OK, command.TheftAdvance{Case: id, Step: watchlist.TheftCredentials, Seed: bytes.Repeat([]byte{7}, 32)})
		incident, err := registry.Cases.Get(o.reg, id)
		if err != nil || !slices.Equal(incident.Theft.Keys, want) {
			t.Errorf("level %d: %+v, %v", level, incident.Theft, err)
		}
	}
}
