package upkeep

import (
	"fmt"
	"path/filepath"
	"testing"

	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestPartnersRaiseNoBound: what is unusually much is measured by this country's records, not
// by the copies of partners' ones.
func TestPartnersRaiseNoBound(t *testing.T) {
	key, err := seal.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	reg, err := registry.Open(filepath.Join(t.TempDir(), "registry.db"), key)
	if err != nil {
		t.Fatal(err)
	}
	defer reg.Close()
	origin := watchlist.Origin{Country: "SEN", Authority: "DPAF"}
	err = reg.Update(1, 1, func(tx *registry.Tx) error {
		for i := range 60 {
			e := watchlist.Entry{Origin: origin, Status: watchlist.StatusActive}
			if i >= 3 {
				e.Origin.Country = "MLI"
			}
			e.ID = watchlist.NewEntryID(e.Origin.Country, fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", i))
			if e.ExpiresAt = 3; i == 0 {
				e.ExpiresAt = 9
			}
			if i == 1 {
				e.UpdatedAt = 6 // Its end date was typed afterwards.
			}
			if err := tx.PutEntry(&e); err != nil {
				return err
			}
		}
		return registry.Cluster.Put(tx, command.ClusterSetup{ClusterID: "c", Origin: origin})
	})
	if err != nil {
		t.Fatal(err)
	}
	if due, own, err := listEnded(reg, 5); err != nil || len(due.Entries) != 1 || own != 3 {
		t.Errorf("%d of %d are due, %v", len(due.Entries), own, err)
	}
}
