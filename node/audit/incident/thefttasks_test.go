package incident

import (
	"errors"
	"path/filepath"
	"testing"

	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/watchlist"
)

func TestTaskNamesTheRecordsMadeSinceTheTheft(t *testing.T) {
	key, err := seal.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	reg, err := registry.Open(filepath.Join(t.TempDir(), "registry.db"), key)
	if err != nil {
		t.Fatal(err)
	}
	defer reg.Close()
	err = reg.Update(1, 1, func(tx *registry.Tx) (err error) {
		for i, a := range []watchlist.Adjudication{
			{ID: "SEN-before", ChangedAt: 10, Encounter: watchlist.Encounter{By: "kidira/a"}},
			{ID: "SEN-first", ChangedAt: 30, Encounter: watchlist.Encounter{By: "kidira/a"}},
			{ID: "SEN-elsewhere", ChangedAt: 40, Encounter: watchlist.Encounter{By: "rosso/a"}},
			{ID: "SEN-second", ChangedAt: 50, Encounter: watchlist.Encounter{By: "kidira/b"}},
		} {
			a.Index, a.Place = 1, uint32(i)
			err = errors.Join(err, tx.PutAdjudication(a))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	var tasks taskList
	err = addRecordsTask(&tasks, reg, "I-2027-0001", &watchlist.Theft{Machine: "kidira", IsPost: true, Since: 20})
	if err != nil || len(tasks) != 1 || tasks[0].Subject != "SEN-second, SEN-first" {
		t.Errorf("got %+v, %v", tasks, err)
	}
}
