//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"golang.org/x/sys/unix"

	"vigie/internal/testkit"
)

const terminalWidth = 80

var colourCode = regexp.MustCompile("\x1b\\[[0-9;]*m")

// openTerminal returns the two ends of a new terminal of 80 columns, which does not echo.
func openTerminal(t *testing.T) (keyboard, terminal *os.File) {
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	must(t, err)
	fd := int(keyboard.Fd())
	must(t, unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0))
	must(t, unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: 24, Col: terminalWidth}))
	modes, err := unix.IoctlGetTermios(fd, unix.TCGETS)
	must(t, err)
	modes.Lflag &^= unix.ECHO
	must(t, unix.IoctlSetTermios(fd, unix.TCSETS, modes))
	number, err := unix.IoctlGetUint32(fd, unix.TIOCGPTN)
	must(t, err)
	terminal, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	must(t, err)
	return keyboard, terminal
}

// typeOnTerminal runs a command on a terminal, types the answers and then Ctrl-D, and returns the exit code and what stays on the
// screen. No line of that may be wider than the terminal.
func (c *cli) typeOnTerminal(answers []string, args ...string) (int, string) {
	c.t.Helper()
	keyboard, terminal := openTerminal(c.t)
	defer keyboard.Close()
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, vigieBinary(c.t), args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = terminal, terminal, terminal
	for name, value := range c.env {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	_, err := keyboard.WriteString(strings.Join(append(answers, "\x04"), "\n"))
	must(c.t, err)
	must(c.t, cmd.Start())
	must(c.t, terminal.Close())
	var sent bytes.Buffer
	_, _ = sent.ReadFrom(keyboard) // Reading ends with an error once the command has ended.
	_ = cmd.Wait()
	var lines []string
	for line := range strings.SplitSeq(sent.String(), "\r\n") {
		line = line[strings.LastIndex(line, "\r")+1:] // A progress bar wipes itself out.
		if width := utf8.RuneCountInString(colourCode.ReplaceAllString(line, "")); width > terminalWidth {
			c.t.Errorf("vigie %s prints %d columns:\n%s", strings.Join(args, " "), width, line)
		}
		lines = append(lines, line)
	}
	return cmd.ProcessState.ExitCode(), strings.Join(lines, "\n")
}

// see runs a command on a terminal, checks its exit code, and returns what it shows with single spaces between the words.
func (c *cli) see(want int, args ...string) string {
	c.t.Helper()
	code, shown := c.typeOnTerminal(nil, args...)
	c.t.Logf("$ vigie %s\n%s", strings.Join(args, " "), shown)
	if code != want {
		c.t.Fatalf("exit %d, want %d", code, want)
	}
	return strings.Join(strings.Fields(shown), " ")
}

const longName = "Mouhamadou Moustapha Élhadji Chérif Aïdara N'GUESSAN-DIÉDHIOU DA CONCEIÇÃO"

var (
	recordID     = regexp.MustCompile(`[A-Z]{3}-[0-9a-f-]{36}`)
	searchReason = []string{"--purpose", "Border-Check", "--reason", "contrôle à l'arrivée"}
	longSearch   = append([]string{"match", "name", longName, "--birth", "17/05/1984"}, searchReason...)
)

// makeEntryFlags returns the command that lists a person until the end of the year after next.
func makeEntryFlags(name string, more ...string) []string {
	return append([]string{
		"entry", "add", "--name", name, "--category", "Passeur", "--action", "ARREST", "--legal-basis", "mandat d'arrêt 12/2026",
		"--offence", "trafic de migrants", "--case", "DKR-12", "--until", fmt.Sprint("31/12/", time.Now().Year()+2),
	}, more...)
}

func (o *listOffice) addLongName() string {
	return recordID.FindString(o.see(exitOK, makeEntryFlags(longName, "--birth", "17 mai 1984", "--birth-place", "Ziguinchor",
		"--sex", "homme", "--nationality", "Sénégalaise", "--passport", "A04817297", "--issuer", "sénégal", "--alias", "Baye Zal",
		"--father", "Ansoumana", "--warning", "Armé,escape-risk", "--releasable-to", "Gambie",
		"--contact", "Permanence de la Division nationale de lutte contre le trafic de migrants, +221 33 000 00 00")...))
}

func TestE2ETerminalFitsTheCommonCommands(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	for _, locale := range []string{"en_GM.UTF-8", "fr_SN.UTF-8"} {
		t.Run(locale, func(t *testing.T) { runCommonCommands(t, locale) })
	}
}

func runCommonCommands(t *testing.T, locale string) {
	o := newListOffice(t)
	officer, second := newCLI(t, o.nodes), newAccount(t, o.nodes, "binta", "Supervisor", 0)
	for _, c := range []*cli{o.cli, officer, second} {
		c.env["LANG"] = locale
	}
	entry := o.addLongName()
	password := regexp.MustCompile(`\b\w{5}(-\w{5}){3}\b`).FindString(o.see(exitOK, "user", "add", "awa", "--role", "Officer"))
	officer.env["VIGIE_CONTEXT"] = filepath.Join(t.TempDir(), "context.json")
	_, shown := officer.typeOnTerminal([]string{password, "another long sentence"},
		"login", "awa", "--server", o.nodes.URL(0), "--ca", o.nodes.Admin.CAFile)
	o.has(shown, "Password: ", "Signed in as awa")

	o.has(officer.see(exitOK, longSearch...), longName, entry, "+221 33 000 00 00")
	o.has(second.see(exitOK, append(slices.Clone(longSearch), "--explain")...), longName, "LLR")
	o.see(exitOK, "document", "add", "B7712345", "--issuer", "Sénégal", "--status", "Volé", "--reported", "03/2026", "--reference", "PV 13")
	o.has(officer.see(exitOK, append([]string{"match", "document", "B7712345", "--type", "Passeport"}, searchReason...)...), "PV 13")
	zone := []string{"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<<<<10"}
	officer.see(exitOK, slices.Concat([]string{"match", "mrz"}, zone, searchReason)...)
	manifest := writeFile(t, o.path+".csv", []byte("Prénoms et nom;Date de naissance\n"+longName+";1984-05-17\nAwa XOL;1990-01-13\n"))
	o.has(second.see(exitOK, append([]string{"match", "manifest", manifest}, searchReason...)...), entry)

	lead := writeFile(t, o.path, []byte(officer.ok(append(slices.Clone(longSearch), "--json")...)))
	record := recordID.FindString(officer.see(exitOK,
		"hit", "report", "--lead", lead, "--verdict", "Possible", "--name", longName, "--birth", "17/05/1984"))
	o.has(second.see(exitOK, "hit", "list"), record, entry)
	second.see(exitOK, "hit", "correct", record, "--sex", "Homme", "--nationality", "Gambie")
	o.has(second.see(exitOK, "hit", "traveller", record), "1984-05-17", "GMB")
	o.has(second.see(exitOK, "hit", "show", record), entry)
	cleared := second.see(exitOK, "hit", "decide", record, "--verdict", "Not same person", "--ground", "Fingerprints")
	if strings.Contains(cleared, "action now") {
		t.Errorf("an action stands beside somebody else: %s", cleared)
	}
	// No month has the number 25, so every locale reads these dates the same way.
	since := time.Date(time.Now().Year(), time.Now().Month()-1, 25, 0, 0, 0, 0, time.UTC)
	search := []string{"audit", "search", "--since", since.Format("02/01/2006"), "--reason", "complaint", "--entry"}
	o.has(o.see(exitOK, append(search, longName)...), " awa match ", "Logs read: node1.")
	o.has(o.see(exitOK, append(search, "Nobody Known")...), "No entry has")
	day := time.Date(time.Now().Year(), time.Now().Month()+2, 25, 0, 0, 0, 0, time.UTC)
	second.see(exitOK, "hit", "clear", record, "--document", "C5519077", "--until", day.Format("02/01/2006"), "--reason", "un homonyme")
	o.has(second.see(exitOK, "hit", "clearances"), day.Format(time.DateOnly))

	o.see(exitOK, makeImport(t, o.path, makeRows(3))...)
	o.see(exitOK, "entry", "edit", entry, "--set", "action=Localiser")
	o.has(o.see(exitOK, "entry", "show", entry), longName, map[string]string{"en": "smuggler", "fr": "passeur"}[locale[:2]])
	o.has(o.see(exitOK, "entry", "history", entry), "node1 (vigie init)")
	o.has(o.see(exitOK, "entry", "list", "--status", "Active"), entry, "CONCEIÇÃO")
	for _, command := range []string{
		"document list --issuer Senegal", "status", "today", "audit list --limit 4 --newest", "user list",
		"key list", "cluster members", "statistics --since 01/2026", "version", "entry withdraw --kind Lifted --reason levé " + entry,
	} {
		o.see(exitOK, strings.Fields(command)...)
	}
	officer.see(exitFailure, "entry", "withdraw", entry, "--kind", "lifted", "--reason", "not his to do")
	o.has(o.see(exitUsage, "entry", "add", "--name", longName), "--legal-basis", "--until")

	session := readFile(t, officer.env["VIGIE_CONTEXT"])
	o.has(officer.see(exitOK, "logout"), "Signed out")
	officer.fails(exitFailure, "no session", "logout")
	writeFile(t, officer.env["VIGIE_CONTEXT"], session)
	officer.fails(exitFailure, "401", longSearch...)
}

func TestE2ETerminalFitsTheCommonHelp(t *testing.T) {
	t.Parallel()
	c := &cli{t: t, env: map[string]string{"HOME": t.TempDir()}}
	c.has(c.see(exitOK), "[command] Every day: entry")
	c.has(c.see(exitOK, "entry", "add", "--help"), "Usage: vigie ", "--server")
}

func TestE2ETerminalAloneGetsColourAndShortLeads(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	entry := o.addLongName()
	o.env["TERM"] = "xterm"
	o.has(o.see(exitOK, longSearch...), "\x1b[1;31mREFER")
	piped := o.ok(longSearch...)
	o.has(piped, longName+", born 1984-05-17 in Ziguinchor  ", "log odds", "name_exact", "Threshold:")
	if _, shown := o.typeOnTerminal(nil, "version", "--json"); shown != o.ok("version", "--json") {
		t.Errorf("a terminal changes --json:\n%s", shown)
	}
	o.env["NO_COLOR"] = "1"
	short := o.see(exitOK, longSearch...)
	o.has(short, "REFER", "arrest", "WARNING: ARMED, ESCAPE RISK", "The same name.", "A person decides.", entry)
	if strings.Contains(short+piped+o.see(exitOK, "--help"), "\x1b") || regexp.MustCompile(`LLR|odds|name_exact`).MatchString(short) {
		t.Errorf("colour or figures where none belong:\n%q\n%q", short, piped)
	}
}

func newOfficeWithInvitedPost(t *testing.T) *listOffice {
	o := newOutpost(t)
	o.homeV.invitePostAt("kidira", o.served)
	return &listOffice{cli: o.homeV, test: t, nodes: o.home}
}

func TestE2EPipesGetWhatReleasesPrinted(t *testing.T) {
	t.Parallel()
	released := findLastRelease(t)
	o := newOfficeWithInvitedPost(t)
	entry := o.addLongName()
	o.ok("entry", "edit", entry, "--set", "action=locate", "--set", "offence=smuggling")
	varying := regexp.MustCompile(`(?m)^(Query|Stages|Recherche|Étapes).*|[\d.]+ m?s\b|index \d+, \S+ \w+`)
	const search = "match document A04817297 --purpose test --reason comparison"
	for _, command := range []string{
		search, search + " --explain", search + " --lang fr", "entry list", "entry show " + entry, "entry history " + entry,
		"entry show --json " + entry, "user list", "key list", "document list", "audit list --limit 1",
		"entry list --status x", "entry list --category x", "document list --status x", "document list --issuer xxxx", "hit list --status x",
		"user add a --role x", "entry add", "entry edit --set action=x " + entry, "partner show xxxx", "statistics --since x",
		"clock confirm x", "incident open a --text b --known x", search + " --birth x", search + " --cannot-answer x",
		"entry list --lang fr", "entry show --lang pt " + entry, "cluster post list", "cluster members", "hit list", "country returned",
	} {
		old := exec.CommandContext(t.Context(), released, strings.Fields(command)...)
		old.Env = []string{"VIGIE_CONTEXT=" + o.env["VIGIE_CONTEXT"]}
		want, _ := old.Output()
		code, got, _ := o.run(t.Context(), "", strings.Fields(command)...)
		isKept := keepsCells(varying.ReplaceAllString(got, ""), varying.ReplaceAllString(string(want), ""))
		if strings.Contains(command, "--json") {
			isKept = keepsFields(t, []byte(got), want)
		}
		if code != old.ProcessState.ExitCode() || !isKept {
			t.Errorf("vigie %s: exit %d\n%s\nreleased: exit %d\n%s", command, code, got, old.ProcessState.ExitCode(), want)
		}
	}
}

// keepsFields reports whether a JSON object has each field of a release's, with the same text.
func keepsFields(t *testing.T, object, released []byte) bool {
	var fields, old map[string]json.RawMessage
	must(t, json.Unmarshal(object, &fields))
	must(t, json.Unmarshal(released, &old))
	for name, value := range old {
		if string(fields[name]) != string(value) {
			return false
		}
	}
	return len(old) > 0
}

// keepsCells reports whether a text has a release's lines, to which it adds at most further cells at their ends.
func keepsCells(text, released string) bool {
	return slices.EqualFunc(strings.Split(text, "\n"), strings.Split(released, "\n"), func(line, old string) bool {
		return line == old || strings.HasPrefix(line, old+"  ")
	})
}

func TestE2EOnlyATerminalGetsRenamedLabels(t *testing.T) {
	t.Parallel()
	o := newOfficeWithInvitedPost(t)
	o.addLongName()
	for command, labels := range map[string]struct{ present, released string }{
		"entry list": {"LEADS", "ALERTS"}, "cluster members": {"VERSION", "RELEASE"}, "cluster post list": {"ITEMS", "RECORDS"},
	} {
		o.has(strings.ToUpper(o.see(exitOK, strings.Fields(command)...)), labels.present)
		o.has(o.ok(strings.Fields(command)...), labels.released)
	}
}

func TestE2ETerminalConfirmsAMassWithdrawal(t *testing.T) {
	t.Parallel()
	o, rows := newListOffice(t), makeRows(10)
	o.ok(o.makeEdition("mbour", rows...)...)
	cut := o.makeEdition("mbour", rows[:2]...)
	for _, tc := range []struct {
		answers, flags []string
		code, left     int
	}{
		{code: exitHeld, left: 10},
		{answers: []string{""}, code: exitHeld, left: 10},
		{answers: []string{"yes"}, code: exitHeld, left: 10},
		{answers: []string{"10"}, code: exitHeld, left: 10},
		{answers: []string{"8"}, flags: []string{"--yes"}, code: exitHeld, left: 10},
		{answers: []string{"8"}, code: exitOK, left: 2},
	} {
		code, shown := o.typeOnTerminal(tc.answers, slices.Concat(cut, tc.flags)...)
		wasAsked := strings.Contains(shown, "8 of the list's 10 persons are gone. If the file is whole, type how many")
		if code != tc.code || wasAsked != (tc.flags == nil) {
			t.Errorf("%+v: exit %d\n%s", tc, code, shown)
		}
		checkActiveRows(t, o.nodes, rows[:tc.left])
	}
}

// TestE2ERemovingAPostNamesItsPrisoner: a person is stopped before he locks the staff out, and a script is not.
func TestE2ERemovingAPostNamesItsPrisoner(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.staffPost(referredName).arrestByName(referredName)
	o.homeV.until([]string{"HELD (arrested)"}, "entry", "stops")
	code, screen := o.homeV.typeOnTerminal(nil, "cluster", "post", "remove", "kidira")
	if code != exitUsage {
		t.Fatalf("exit %d at a terminal:\n%s", code, screen)
	}
	o.homeV.has(screen, "HELD", "--yes")
	o.homeV.has(o.homeV.tell("cluster", "post", "remove", "kidira"), referredName, "gets nothing more")
}
