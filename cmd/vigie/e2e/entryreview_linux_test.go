//go:build e2e

package e2e

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"vigie/api/client"
	"vigie/watchlist"
)

// runOnTerminal runs a command on a terminal of its own, types the answers and then Ctrl-D, and returns all that was shown.
func (c *cli) runOnTerminal(answers []string, args ...string) string {
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	must(c.t, err)
	defer keyboard.Close()
	must(c.t, unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetUint32(int(keyboard.Fd()), unix.TIOCGPTN)
	must(c.t, err)
	terminal, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	must(c.t, err)
	cmd := exec.CommandContext(c.t.Context(), vigieBinary(c.t), args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = terminal, terminal, terminal
	for name, value := range c.env {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	must(c.t, cmd.Start())
	must(c.t, terminal.Close())
	_, err = keyboard.WriteString(strings.Join(answers, "\n") + "\n\x04")
	must(c.t, err)
	shown, _ := io.ReadAll(keyboard) // Reading ends with an error once the command has ended.
	_ = cmd.Wait()
	return string(shown)
}

func TestE2EEntryReview(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	h := &hitWorld{t: t, c: o.nodes}
	officer, second := newAccount(t, h.c, "awa", "officer", 0), newAccount(t, h.c, "binta", "supervisor", 0)
	arrested := h.enrols(referredName, watchlist.ActionArrest)
	o.has(o.ok("entry", "stops", arrested), "Nobody")
	hit := h.report(officer, h.match(officer, referredName), "confirmed").Id
	second.ok("hit", "decide", hit, "--verdict", "confirmed", "--ground", "fingerprints")
	second.ok("hit", "follow-up", hit, "--measure", "arrested")
	o.has(o.ok("entry", "stops"), "HELD (arrested)", hit)
	o.has(o.ok("today"), "TO DO", arrested)
	o.fails(exitUsage, "--kind", "entry", "withdraw", arrested, "--kind", "merged", "--reason", "twice")
	o.has(o.runOnTerminal([]string{"2", "no"}, "entry", "withdraw", arrested, "--reason", "closed"), "HELD", "nothing was withdrawn")

	command := makeImport(t, o.path, []string{stayingRow, "Ali XARR;1980-03-14;;;"})
	command[len(command)-1] = "expires_at=" + time.Now().AddDate(0, 0, 10).Format(time.DateOnly)
	o.ok(command...)
	o.has(o.ok("entry", "review"), "arrested on", "Modou XEF", "Ali XARR")
	const assessment = "warrant renewed by the court in May"
	shown := o.runOnTerminal([]string{"2", "warrant executed", "1", "yes", "1", assessment, "1", assessment, "3"}, "entry", "review")
	o.has(shown, "3/3", "given for another person")
	o.has(o.ok("entry", "show", arrested), "executed: ")
	var due client.EntryList
	call(t, h.c, 0, "GET", "/v1/entries?ending_within=300", nil).decode(t, &due)
	if left := o.ok("entry", "review"); len(due.Items) != 1 || strings.Count(left, "\n") != 1 {
		t.Errorf("only the entry that was passed over should be due:\n%s\n%s", left, shown)
	}
}
