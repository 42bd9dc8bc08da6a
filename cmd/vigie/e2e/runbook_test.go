//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// operator types the runbook's commands about one node.
type operator struct {
	terminal
	c    *clustertest.Cluster
	node int
	// words replace the runbook's words in capitals, and input is typed when a command asks.
	words map[string]string
	input string
}

var (
	placeholder   = regexp.MustCompile(`\b(LOGIN|URL|NAME|SINCE|INCIDENT|PHRASE|TODAY|KEYFILE|ADDRESS|FINGERPRINT|KEY|DAY|ID|RECIPIENT)\b`)
	printedPhrase = regexp.MustCompile(`--confirm ['"]([^'"]+)['"]`)
	printedCase   = regexp.MustCompile(`I-\d{4}-\d{4}`)
)

func newOperator(t *testing.T, c *clustertest.Cluster, node int) *operator {
	o := &operator{terminal: newTerminal(t), c: c, node: node}
	o.words = map[string]string{"URL": c.URL(node)}
	o.env["VIGIE_CONTEXT"] = writeFile(t, filepath.Join(o.dir, "context.json"), readFile(t, c.Admin.ContextFile))
	return o
}

// follow types the commands of some steps of a section, and returns what they printed.
func (o *operator) follow(section string, steps ...int) (printed string) {
	o.t.Helper()
	text := readSection(o.t, "docs/guide/runbook.md", section)
	numbered := regexp.MustCompile(`\n\d\. `).Split(text, -1)
	for _, step := range steps {
		for line := range strings.Lines(strings.TrimSpace(shellBlock.FindStringSubmatch(numbered[step])[1])) {
			printed += o.typeLine(strings.TrimSpace(line))
		}
	}
	return printed
}

func (o *operator) typeLine(line string) string {
	o.t.Helper()
	switch line {
	case "systemctl stop vigie":
		must(o.t, o.c.Stop(o.node))
		return ""
	case "systemctl start vigie":
		if ca, err := os.ReadFile(filepath.Join(o.c.Dir(o.node), "ca.pem")); err == nil {
			must(o.t, o.c.Trust(ca))
		}
		must(o.t, o.c.Restart(o.t.Context(), o.node))
		return ""
	}
	line = placeholder.ReplaceAllStringFunc(line, func(word string) string { return o.words[word] })
	line = strings.NewReplacer("vigie-run ", "vigie ", "/etc/vigie", o.c.Dir(o.node)).Replace(line)
	var out []byte
	until(o.t, patience, line, func() bool {
		cmd := o.command(o.t.Context(), line)
		cmd.Env, cmd.Stdin = append(cmd.Env, "VIGIE_CONTEXT="+o.env["VIGIE_CONTEXT"]), strings.NewReader(o.input)
		var err error
		if out, err = cmd.CombinedOutput(); err != nil && !strings.Contains(string(out), "(no_leader") && !printedPhrase.Match(out) {
			o.t.Fatalf("%s: %v\n%s", line, err, out)
		}
		return err == nil || printedPhrase.Match(out)
	})
	if phrase := printedPhrase.FindSubmatch(out); phrase != nil {
		o.words["PHRASE"] = string(phrase[1])
	}
	if id := printedCase.Find(out); id != nil {
		o.words["INCIDENT"] = string(id)
	}
	return string(out)
}

func TestE2ERunbookLeakedKey(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	o, stranger := newOperator(t, c, 0), newKeyHolder(t, c, "--role", "keeper")
	o.env["VIGIE_CONTEXT"] = newAccount(t, c, "chief", "administrator", 0).env["VIGIE_CONTEXT"]
	id := printedID.FindString(o.ok("entry", "add", writeFile(t, filepath.Join(o.dir, "entry.json"), []byte(exampleEntry(t)))))
	stranger.ok("entry", "edit", id, "--set", "contact=another desk")
	stranger.ok("entry", "withdraw", id, "--kind", "lifted", "--reason", "by a stranger")

	o.words["KEY"], o.words["ID"] = strings.Split(stranger.env["VIGIE_KEY"], "_")[1], id
	o.words["DAY"] = time.Now().UTC().AddDate(0, 0, -1).Format(time.DateOnly)
	o.has(o.follow("Leaked API key", 1), o.words["KEY"])
	stranger.fails(exitFailure, "unauthenticated", "entry", "list")
	touched := o.follow("Leaked API key", 2)
	for _, line := range []string{`updateEntry .* 127\.0\.0\.1 +` + id + ` .*contact`, `withdrawEntry .* 127\.0\.0\.1 +` + id} {
		if !regexp.MustCompile(line).MatchString(touched) {
			t.Errorf("no line like %s in:\n%s", line, touched)
		}
	}
	o.has(o.follow("Leaked API key", 3), "another desk")
	o.follow("Leaked API key", 5)
	o.has(o.ok("status"), o.words["INCIDENT"])
}

// TestE2ERunbook has one cluster lose its password, its quorum, its date and then everything. TestE2EStolenMachines types the rest.
func TestE2ERunbook(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2})
	o := newOperator(t, c, 0)
	o.ok("entry", "add", writeFile(t, filepath.Join(o.dir, "entry.json"), []byte(exampleEntry(t))))

	o.words["LOGIN"] = "admin"
	once := regexp.MustCompile(`(?i)one-time password:? +(\S+)`).FindStringSubmatch(o.follow("Lost password", 1))
	o.input = once[1] + "\na new long sentence\n"
	o.has(o.follow("Lost password", 2), "Signed in as admin")
	o.ok("login", "--out")

	c.Kill9(1)
	o.follow("Lost quorum", 1, 2, 3)
	o.ok("user", "add", "after.recovery", "--role", "officer")

	const ahead = 40 * 24 * time.Hour
	restartShifted(t, c, 0, ahead)
	o.words["TODAY"] = time.Now().Add(ahead).UTC().Format(time.DateOnly)
	o.follow("Wrong date", 1)
	o.ok("user", "add", "in.the.leap", "--role", "officer")
	restartShifted(t, c, 0, 0)
	o.has(o.ok("status"), "vigie clock reset")
	o.words["TODAY"] = time.Now().UTC().Format(time.DateOnly)
	if o.follow("Wrong date", 2); strings.Contains(o.ok("status"), "vigie clock reset") {
		t.Error("the time is still ahead")
	}

	o.words["RECIPIENT"] = regexp.MustCompile(`age1\w+`).FindString(o.follow("Lost backup key", 1))
	o.has(o.follow("Lost backup key", 2), "the cluster has noted")

	recipient := regexp.MustCompile(`age1\w+`).FindString(o.typeLine("vigie backup key --out backup.key"))
	o.typeLine("vigie backup --config /etc/vigie/vigie.yaml --to vigie.backup --recipient " + recipient)
	c.Kill9(0)
	must(t, os.RemoveAll(filepath.Join(c.Dir(0), "data")))
	must(t, os.Remove(o.env["VIGIE_CONTEXT"]))
	o.follow("Restore a backup", 1, 3)
	o.has(o.ok("entry", "list"), "DIALLO")
}
