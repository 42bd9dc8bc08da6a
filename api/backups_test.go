package api

import (
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// These tasks follow from days that pass, or from a lost photo, so the state is given.
func TestTasksOfAgedBackups(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	daysAgo := func(days int) int64 { return r.now().Add(-time.Duration(days) * 24 * time.Hour).UnixMilli() }
	expect := func(want ...string) {
		t.Helper()
		var got []string
		status := r.want(200, ask{method: "GET", path: "/v1/cluster", role: watchlist.RoleAdministrator})
		for _, task := range decode[client.ClusterStatus](t, status).Tasks {
			if strings.HasPrefix(task.Code, "backup_") {
				got = append(got, task.Code)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("the tasks are %v, want %v", got, want)
		}
	}
	confirm := func(status int, body string) {
		t.Helper()
		r.want(status, ask{method: "POST", path: "/v1/backup-key", role: watchlist.RoleAdministrator, body: body})
	}
	expect()
	r.propose(command.BackupsPut{State: command.BackupState{
		Recipient: "age1own", KeySince: daysAgo(91),
		Last: command.BackupFile{Name: "b.vigie", Taken: daysAgo(3), Recipients: []string{"age1own"}, Lacks: 1},
	}})
	expect("backup_old", "backup_incomplete", "backup_unopened")
	confirm(422, `{"recipient":"age1other","opened":true}`)
	confirm(200, `{"recipient":"age1own","opened":false}`)
	expect("backup_old", "backup_incomplete", "backup_unopened")
	confirm(200, `{"recipient":"age1own","opened":true}`)
	expect("backup_old", "backup_incomplete")
}
