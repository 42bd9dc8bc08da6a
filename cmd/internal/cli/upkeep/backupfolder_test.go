package upkeep

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestDeleteOldBackups(t *testing.T) {
	f, now, day := backupFolder{t.TempDir(), "dakar", time.Now()}, time.Now(), 24*time.Hour
	stays := map[string]bool{
		f.nameFile(now):                                                 true,
		f.nameFile(now.Add(-day)):                                       true,
		f.nameFile(now.Add(-2 * day)):                                   false,
		f.nameFile(now.Add(-time.Hour)) + partialSuffix:                 true,
		f.nameFile(now.Add(-3*day)) + partialSuffix:                     false,
		backupFolder{f.dir, "dakar-2", now}.nameFile(now.Add(-9 * day)): true,
		filepath.Join(f.dir, "dakar-before-upgrade.vigie"):              true,
		// A clock that was ahead must not make the new backup look old.
		f.nameFile(now.Add(900 * day)): true,
		f.nameFile(now.Add(899 * day)): false,
	}
	for file := range stays {
		if err := os.WriteFile(file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if next := f.nameNext(); next != f.nameFile(now.Add(time.Second)) {
		t.Errorf("the next backup is %s", next)
	}
	if deleted, err := f.deleteOld(2, f.nameFile(now)); err != nil || len(deleted) != 3 {
		t.Errorf("%v, %v", deleted, err)
	}
	for file, want := range stays {
		if _, err := os.Stat(file); (err == nil) != want {
			t.Errorf("%s: %v; should stay: %v", filepath.Base(file), err, want)
		}
	}
}
