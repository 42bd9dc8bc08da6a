package backup

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"vigie/internal/testkit"
)

var tonight = time.Date(2027, 3, 1, 2, 1, 0, 0, time.UTC)

func nameAt(prefix string, days float64) string {
	return prefix + tonight.Add(time.Duration(days*float64(day))).Format(timeLayout)
}

// fillFolder writes the files of stays, and returns a check that exactly those are left which should be.
func fillFolder(t *testing.T, stays map[string]bool) (dir string, check func()) {
	dir = t.TempDir()
	for name := range stays {
		testkit.WriteFile(t, filepath.Join(dir, name), []byte("the traveller of a hit\n"))
	}
	return dir, func() {
		t.Helper()
		for _, name := range slices.Sorted(maps.Keys(stays)) {
			if _, err := os.Stat(filepath.Join(dir, name)); (err == nil) != stays[name] {
				t.Errorf("%s: %v; should stay: %v", name, err, stays[name])
			}
		}
	}
}

func TestDeleteOldBackups(t *testing.T) {
	dir, check := fillFolder(t, map[string]bool{
		nameAt("dakar-", 0): true, nameAt("dakar-", -1): true, nameAt("dakar-", -2): false,
		nameAt("dakar-", -0.1) + partialSuffix: true, nameAt("dakar-", -3) + partialSuffix: false,
		nameAt("dakar-2-", -9): true, "dakar-before-upgrade.vigie": true,
		// A clock that was ahead must not make the new backup look old.
		nameAt("dakar-", 900): true, nameAt("dakar-", 899): false,
	})
	f := Folder{Dir: dir, Node: "dakar", Now: tonight}
	if next := f.NameNext(t.Context()); next != "dakar-20270301T020101Z.vigie" {
		t.Errorf("the next backup is %s", next)
	}
	if deleted, err := f.DeleteOld(t.Context(), 3, nameAt("dakar-", 0)); err != nil || len(deleted) != 3 {
		t.Errorf("%v, %v", deleted, err)
	}
	check()
}

func TestBackupsExpire(t *testing.T) {
	const own = "SEN-0123abcd-"
	at := func(days float64) string { return nameAt(own, days) }
	for name, c := range map[string]struct {
		stays map[string]bool
		// elsewhere are the days of backups that other nodes have made. The cluster's last one is of the day last.
		elsewhere  []float64
		last       float64
		isLastSafe bool
	}{
		"fourteen daily ones stay": {stays: map[string]bool{at(0): true, at(-12): true, at(-12.99): true, at(-14): false, at(-15): false}},
		"other clusters' files stay, and those of the timer go": {stays: map[string]bool{
			at(0): true, at(-13): true, nameAt("SEN-ffffffff-", -40): true, nameAt("dakar-", -14): false, "notes.txt": true,
		}},
		"the only one stays at any age":       {last: -400, stays: map[string]bool{at(-400): true, at(-401): false}},
		"the one before a leap outlasts it":   {stays: map[string]bool{at(0): true, at(-400): true, at(-401): false}},
		"other leaders' backups count":        {elsewhere: []float64{-13}, stays: map[string]bool{at(0): true, at(-14): false}},
		"a former leader keeps none":          {elsewhere: []float64{-13, 0}, isLastSafe: true, stays: map[string]bool{at(-14): false}},
		"unless the newer one may be lost":    {elsewhere: []float64{-13, 0}, stays: map[string]bool{at(-14): true, at(-15): false}},
		"those of a wrong date go":            {stays: map[string]bool{at(900): false, at(0): true}},
		"but not before there is a newer one": {last: 900, stays: map[string]bool{at(900): true, at(899): true, at(-1): true}},
		"the last that has a traveller is kept": {stays: map[string]bool{
			at(0): true, at(0) + gapsSuffix: true, at(-13): true, at(-13) + gapsSuffix: true,
			at(-14): false, at(-14) + gapsSuffix: false, at(-15): true, at(-16): false,
		}},
	} {
		t.Run(name, func(t *testing.T) {
			dir, check := fillFolder(t, c.stays)
			moment := func(days float64) time.Time { return tonight.Add(time.Duration(days * float64(day))) }
			e := expiry{now: tonight, keep: 14 * day, last: File{Name: at(c.last), Taken: moment(c.last)}, isLastSafe: c.isLastSafe}
			for _, days := range c.elsewhere {
				e.times = append(e.times, moment(days).UnixMilli())
			}
			testkit.Must(t, e.prune(t.Context(), folderStore(dir), []string{own, "dakar-"}))
			check()
		})
	}
}
