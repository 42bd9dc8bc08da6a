//go:build e2e

package e2e

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// listBackups returns what 'vigie backup list' says.
func (c *cli) listBackups() (state client.Backups) {
	c.t.Helper()
	must(c.t, json.Unmarshal([]byte(c.ok("backup", "list", "--json")), &state))
	return state
}

// countBackups counts the files on the nodes that answer.
func (c *cli) countBackups() (count int) {
	c.t.Helper()
	for _, place := range c.listBackups().Places {
		if place.Node != "" {
			count += len(place.Files)
		}
	}
	return count
}

// awaitBackupTasks waits until the tasks about backups are exactly those with the codes.
func (c *cli) awaitBackupTasks(want ...string) {
	c.t.Helper()
	slices.Sort(want)
	var got []string
	for begin := time.Now(); time.Since(begin) < patience; backOff(begin) {
		var status struct{ Tasks []struct{ Code string } }
		must(c.t, json.Unmarshal([]byte(c.ok("status", "--json")), &status))
		got = nil
		for _, task := range status.Tasks {
			if strings.Contains(task.Code, "backup") {
				got = append(got, task.Code)
			}
		}
		if slices.Sort(got); slices.Equal(got, want) {
			return
		}
	}
	c.t.Fatalf("the tasks are %v, want %v", got, want)
}

func (c *cli) setDestination(to, secret string) {
	c.t.Helper()
	given := "backup.secret="
	if secret != "" {
		given = "--file=backup.secret=" + writeFile(c.t, filepath.Join(c.t.TempDir(), "secret"), []byte(secret))
	}
	c.set("backup.to="+to, given)
}

func (c *cli) addExampleEntry() {
	c.t.Helper()
	c.ok("entry", "add", writeFile(c.t, filepath.Join(c.t.TempDir(), "entry.json"), []byte(exampleEntry(c.t))))
}

// searchExampleEntry fails the test unless the node finds the entry of addExampleEntry.
func (c *cli) searchExampleEntry() {
	c.t.Helper()
	var entry struct{ Names []struct{ Full string } }
	must(c.t, json.Unmarshal([]byte(exampleEntry(c.t)), &entry))
	c.has(c.ok("match", "name", entry.Names[0].Full, "--purpose", "test", "--reason", "a test", "--json"), `"entry_id"`)
}

func (c *cli) takeBackupKey() (file string) {
	c.t.Helper()
	file = filepath.Join(c.t.TempDir(), "backup.key")
	c.ok("backup", "key", "--take", "--out", file)
	return file
}

// restoreOnEmptyMachine restores with the arguments, runs the new node until the test ends, and returns its operator.
func restoreOnEmptyMachine(t *testing.T, args ...string) *cli {
	t.Helper()
	dir := t.TempDir()
	conf := filepath.Join(dir, "vigie.yaml")
	v := &cli{t: t, env: map[string]string{"VIGIE_CONTEXT": filepath.Join(dir, "context.json"), "HOME": dir}}
	v.ok(append([]string{
		"restore", "--config", conf, "--data-dir", filepath.Join(dir, "data"), "--name", "phoenix", "--reason", "fire",
		"--api", freeAddr(t), "--cluster", freeAddr(t), "--set", "faces.engine=off",
	}, args...)...)
	ctx, stop := context.WithCancel(t.Context())
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		v.run(ctx, "", "serve", "--config", conf)
	}()
	t.Cleanup(func() { stop(); <-stopped })
	until(t, patience, "the restored node leads", func() bool {
		_, said, _ := v.run(ctx, "", "status")
		return strings.Contains(said, "leader (asked)")
	})
	return v
}

// The shipped program needs nothing but 'init' and 'serve'. This test mostly waits.
func TestE2EFirstBackupMakesItself(t *testing.T) {
	t.Parallel()
	binary, err := findShippedBuild()
	must(t, err)
	v := newCLI(t, startNodes(t, clustertest.Options{Nodes: 1, Binary: binary}))
	v.awaitBackupTasks("backup_key", "setup_backup")
	v.ok("backup", "now") // A backup of the empty list does not put off the first real one.
	v.addExampleEntry()
	until(t, 2*time.Minute+patience, "a second backup", func() bool {
		time.Sleep(2 * time.Second)
		return v.countBackups() == 2
	})
	file := filepath.Join(t.TempDir(), "newest.vigie")
	v.ok("backup", "fetch", "--out", file)
	if rep := v.backup("backup", "verify", file, "--identity", v.takeBackupKey()); rep.Entries != 1 {
		t.Errorf("%+v", rep)
	}
	v.awaitBackupTasks("setup_backup")
}

// A country of three voters loses its leader and then everything. Its destination and its key bring it back with its settings.
func TestE2ECountryBurns(t *testing.T) {
	t.Parallel()
	elsewhere := testkit.NewDisk(t, "32m", 0)
	c := startNodes(t, clustertest.Options{Nodes: 3})
	v := newCLI(t, c)
	v.addExampleEntry()
	v.set("retention.audit=10y", "watch.searches_per_day=777")
	key := v.takeBackupKey()
	v.fails(exitFailure, "holds no private key", "backup", "key", "--take", "--out", key+".again")
	v.awaitBackupTasks("setup_backup")

	leader, err := c.Leader(t.Context())
	must(t, err)
	v.env["VIGIE_SERVER"] = c.URL((leader + 1) % 3)
	v.ok("backup", "now")
	first, fetched := v.listBackups().Last, filepath.Join(t.TempDir(), "fetched")
	v.ok("backup", "fetch", "--out", fetched) // Only the leader has the file.
	if digest := fmt.Sprintf("%x", sha256.Sum256(readFile(t, fetched))); digest != first.Sha256 {
		t.Errorf("fetched %s, made %s", digest, first.Sha256)
	}
	v.fails(exitFailure, "not_found", "backup", "fetch", "registry.db", "--out", fetched+".other")

	v.setDestination(t.TempDir(), "")
	v.awaitBackupTasks("backup_own_disk")
	v.setDestination(filepath.Join(elsewhere, "unmounted"), "")
	v.awaitBackupTasks("backup_failed", "setup_backup")
	c.Kill9(leader)
	_, err = c.Leader(t.Context())
	must(t, err)
	v.awaitBackupTasks("backup_failed", "setup_backup")
	v.searchExampleEntry()
	// The new leader now holds a backup whose settings name the dead destination. That one must not go to the next destination.
	v.fails(exitFailure, "unmounted", "backup", "now")

	prefix := strings.TrimSuffix(first.Name, first.TakenAt.Format("20060102T150405Z.vigie"))
	plant := func(prefix string, days int) string {
		return writeFile(t, filepath.Join(elsewhere, prefix+time.Now().UTC().AddDate(0, 0, -days).Format("20060102T150405Z.vigie")), nil)
	}
	expired, kept := plant(prefix, 15), plant(prefix, 14)
	v.setDestination(elsewhere, "")
	v.awaitBackupTasks()
	_, errExpired := os.Stat(expired)
	if _, errKept := os.Stat(kept); errExpired == nil || errKept != nil {
		t.Errorf("the expired backup: %v; the one after it: %v", errExpired, errKept)
	}
	v.has(v.ok("backup", "list"), "destination", "UNKNOWN")
	v.has(v.ok("backup", "verify", fetched, "--identity", key), "the cluster has noted")

	must(t, c.Close())
	for i := range c.Len() {
		must(t, os.RemoveAll(c.Dir(i)))
	}
	drill := plant("SEN-0000d1ff-", 0)
	v.fails(exitUsage, "several clusters", "restore", elsewhere, "--identity", key, "--reason", "fire")
	must(t, os.Remove(drill))
	phoenix := restoreOnEmptyMachine(t, elsewhere, "--identity", key)
	phoenix.searchExampleEntry()
	phoenix.has(phoenix.ok("settings", "show"), "10y", "777")
	if to := phoenix.listBackups().To; to != elsewhere {
		t.Errorf("the restored country sends its backups to %s, want %s", to, elsewhere)
	}
	phoenix.ok("backup", "now")
	phoenix.awaitBackupTasks()
	phoenix.ok("backup", "verify", filepath.Join(elsewhere, phoenix.listBackups().Last.Name), "--identity", key)
}

// The keys of 1.5.0's file count once, beside the key that the office has taken. A lost key can then be replaced for good.
func TestE2EBackupKeysChange(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	v, dir := newCLI(t, c), t.TempDir()
	makeKey := func(name string) (file, recipient string) {
		file = filepath.Join(dir, name)
		return file, guideWords["RECIPIENT"].FindString(v.ok("backup", "key", "--out", file))
	}
	fetchNew := func(name string) string {
		v.ok("backup", "now")
		v.ok("backup", "fetch", "--out", filepath.Join(dir, name))
		return filepath.Join(dir, name)
	}
	taken := v.takeBackupKey()
	given, recipient := makeKey("given.key")
	writeFile(t, filepath.Join(c.Dir(0), "backup.recipients"), []byte("# safe 1\n"+recipient+"\n"))
	must(t, c.Stop(0))
	must(t, c.Restart(t.Context(), 0))
	v.until([]string{recipient}, "settings", "show", "backup.recipients")
	before := fetchNew("before")
	v.ok("backup", "verify", before, "--identity", taken)
	v.ok("backup", "verify", before, "--identity", given)

	fresh, recipient := makeKey("fresh.key")
	v.fails(exitFailure, "begin with age1", "settings", "set", "backup.recipients=age1wrong", "--reason", "lost", "--yes")
	v.set("backup.recipients=" + recipient)
	until(t, patience, "a backup for the new key", func() bool { return v.countBackups() == 2 })
	must(t, c.Stop(0))
	must(t, c.Restart(t.Context(), 0))
	after := fetchNew("after")
	v.fails(exitFailure, "made for other keys", "backup", "verify", after, "--identity", given)
	v.ok("backup", "verify", before, "--identity", given)
	if state := v.listBackups(); !state.OpenedAt.IsZero() {
		t.Errorf("an earlier key counts as a trial of the new one: %+v", state)
	}
	v.has(v.ok("backup", "verify", after, "--identity", fresh), "the cluster has noted")
}

// Backups leave room for the audit log on the node's own disk, and the oldest make way for a new one.
func TestE2EBackupsSpareTheDisk(t *testing.T) {
	t.Parallel()
	disk := testkit.NewDisk(t, "512m", 0)
	c := startNodes(t, clustertest.Options{Nodes: 1, Dir: disk})
	v := newCLI(t, c)
	v.addExampleEntry()
	v.ok("backup", "now")
	const size = 400 << 20 // With the node's own data, this leaves less than a quarter.
	filler := writeFile(t, filepath.Join(disk, "filler"), nil)
	grow(t, filler, size)
	v.fails(exitFailure, "no space left", "backup", "now")
	v.awaitBackupTasks("backup_failed", "backup_key", "setup_backup")
	v.searchExampleEntry()
	folder := filepath.Join(c.Dir(0), "data", "backups")
	if left, err := os.ReadDir(folder); err != nil || len(left) != 1 {
		t.Errorf("%v, %v", left, err)
	}
	yesterday := time.Now().UTC().AddDate(0, 0, -1).Format("-20060102T150405Z.vigie")
	must(t, os.Rename(filler, filepath.Join(folder, c.Name(0)+yesterday)))
	v.ok("backup", "now")
	v.awaitBackupTasks("backup_key", "setup_backup")
	if count := v.countBackups(); count != 2 {
		t.Errorf("%d backups are left, want the two newest", count)
	}
}

func grow(t *testing.T, path string, size int64) {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	must(t, err)
	defer f.Close()
	must(t, syscall.Fallocate(int(f.Fd()), 0, 0, size))
}

// Whoever leads, the country makes one backup each night. The test must wait to see that no further one comes.
func TestE2EOneBackupANight(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	const settled = 75 * time.Second
	now := time.Now()
	afterNight := now.Add(-3 * time.Hour).Truncate(24 * time.Hour).Add(3 * time.Hour).Sub(now)
	c := startNodes(t, clustertest.Options{
		Nodes: 3, Binary: shiftedBinary(t, afterNight-15*time.Hour), Env: append(os.Environ(), "TEST_BACKUPS_UNASKED=1"),
	})
	v := newCLI(t, c)
	v.addExampleEntry()
	expect := func(count int) {
		t.Helper()
		until(t, 2*settled+patience, "the backup", func() bool { time.Sleep(time.Second); return v.countBackups() >= count })
		leader, err := c.Leader(t.Context())
		must(t, err)
		v.ok("cluster", "transfer", c.Name((leader+1)%3))
		time.Sleep(settled)
		if got := v.countBackups(); got != count {
			t.Fatalf("%d backups, want %d", got, count)
		}
	}
	expect(1)
	for i := range c.Len() {
		must(t, c.Stop(i))
		c.Install(i, shiftedBinary(t, afterNight))
	}
	restartTogether(t, c, 0, 1, 2)
	expect(2)
}

// A cluster of the last release has a task while it is mixed. It then backs itself up, for the key of the timer if it had one.
func TestE2EUpgradedClusterIsBackedUp(t *testing.T) {
	t.Parallel()
	for _, hadTimer := range []bool{true, false} {
		t.Run(fmt.Sprint("timer ", hadTimer), func(t *testing.T) {
			c := startNodes(t, clustertest.Options{Nodes: 2, Binary: findLastRelease(t)})
			v, key := newCLI(t, c), filepath.Join(t.TempDir(), "backup.key")
			recipient := guideWords["RECIPIENT"].FindString(v.ok("backup", "key", "--out", key))
			if hadTimer {
				writeFile(t, filepath.Join(c.Dir(1), "backup.recipients"), []byte(recipient+"\n"))
			}
			upgrade := func(i int) {
				must(t, c.Stop(i))
				c.Install(i, vigieBinary(t))
				must(t, c.Restart(t.Context(), i))
			}
			upgrade(0)
			v.awaitBackupTasks("backup_upgrade")
			upgrade(1)
			v.awaitBackupTasks("setup_backup")
			if hadTimer {
				v.until([]string{recipient}, "backup", "list")
			}
			v.ok("backup", "now")
			if !hadTimer {
				v.awaitBackupTasks("backup_key", "setup_backup")
				key = v.takeBackupKey()
			}
			v.ok("backup", "fetch", "--out", key+".vigie")
			v.ok("backup", "verify", key+".vigie", "--identity", key)
		})
	}
}
