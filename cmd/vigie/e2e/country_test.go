//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/watchlist/sheet"
)

const (
	countryGuide  = "docs/guide/country.md"
	postsGuide    = "docs/guide/edge-posts.md"
	accountsGuide = "docs/guide/accounts.md"

	installCommand = "sh /media/usb/vigie-usb/install.sh"
)

// technician types the commands of the country guide. A machine is a folder and a loopback address. He stands in for apt, the
// editor and systemd, and counts these commands too.
type technician struct {
	t       *testing.T
	dir     string
	network string
	// words replace the guide's words in capitals, and sheet is what he types into the editor.
	words    map[string]string
	sheet    string
	nodes    map[string]*os.Process
	commands int
	mailbox  *mailbox
	// booted are the machines that run the package, where he stands in for nothing.
	booted map[string]*virtualMachine
}

var (
	guideAddress = regexp.MustCompile(`\b10\.(\d)\.0\.(\d)\b`)
	guideWords   = map[string]*regexp.Regexp{
		"CODE":           regexp.MustCompile(`join --\w+ (\S+@\S+)`),
		"CA_FINGERPRINT": regexp.MustCompile(`(?:CA fingerprint|--fingerprint)\s+([0-9a-f-]{32,})`),
		"PASSWORD":       regexp.MustCompile(`one-time password (\S+)`), "RECIPIENT": regexp.MustCompile(`(age1\w+)`),
		"TOKEN": regexp.MustCompile(`(vigie1\.\S+)`),
	}
	// guideHosts are the addresses that the machines of the guides have.
	guideHosts = map[string]string{
		"dakar-2": "10.0.0.2", "dakar-3": "10.0.0.3", "kidira": "10.1.0.1", "spare": "10.1.0.2", "rosso": "10.2.0.1",
	}
	cardFingerprint = regexp.MustCompile(`\b[A-Z0-9]{4}(-[A-Z0-9]{4}){4,}\b`)
)

func (te *technician) path(machine, file string) string { return filepath.Join(te.dir, machine, file) }

// shell returns the command line of a machine.
func (te *technician) shell(machine string) *cli {
	return &cli{t: te.t, env: map[string]string{"HOME": te.path(machine, ""), "VIGIE_CONFIG": te.path(machine, "vigie.yaml")}}
}

// follow types the commands of a section, and returns what they printed.
func (te *technician) follow(page, section string) string {
	te.t.Helper()
	return te.typeText(readSection(te.t, page, section))
}

// typeText types each command of a text on the machine that the comment above it names.
func (te *technician) typeText(text string) (printed string) {
	te.t.Helper()
	machine := ""
	for _, line := range listShellLines(text) {
		if name, ok := strings.CutPrefix(line, "# "); ok {
			machine = name
			continue
		}
		te.commands++
		printed += te.typeLine(machine, line)
	}
	return printed
}

func (te *technician) typeLine(machine, line string) (printed string) {
	te.t.Helper()
	switch rest, starts := strings.CutPrefix(line, "vigie-run --start "); {
	case te.booted[machine] != nil:
		printed = te.booted[machine].run(te.fillWords(line))
		te.noteWords(printed)
	case strings.HasSuffix(line, installCommand):
		must(te.t, os.MkdirAll(te.path(machine, ""), 0o700))
	case line == "editor staff.csv":
		writeFile(te.t, te.path(machine, "staff.csv"), []byte(te.sheet))
	case starts:
		// On loopback, a machine has no address or name of its own, and nothing seals its keys.
		if strings.HasPrefix(rest, "join") {
			rest += " --name " + machine + " --host " + guideHosts[machine]
		} else if !strings.Contains(rest, "--no-key") {
			rest += " --no-key"
		}
		printed = te.runVigie(machine, rest+" --data-dir data --set faces.engine=off")
		te.startNode(machine, te.localise(guideAddress.FindString(rest))+":8443")
	default:
		printed = te.runVigie(machine, strings.TrimPrefix(line, "vigie "))
	}
	return printed
}

func (te *technician) fillWords(line string) string {
	for word, value := range te.words {
		line = strings.NewReplacer(" "+word, " "+value, "="+word, "="+value).Replace(line)
	}
	return line
}

func (te *technician) noteWords(printed string) {
	for word, pattern := range guideWords {
		if found := pattern.FindStringSubmatch(printed); found != nil {
			te.words[word] = found[1]
		}
	}
}

func (te *technician) localise(text string) string {
	if te.network == "" {
		return text
	}
	return guideAddress.ReplaceAllString(text, te.network+".1${1}${2}")
}

func (te *technician) makeCommand(machine, args string) *exec.Cmd {
	cmd := exec.CommandContext(te.t.Context(), "sh", "-c", `exec "$0" `+args, vigieBinary(te.t))
	cmd.Dir = te.path(machine, "")
	cmd.Env = []string{"HOME=" + cmd.Dir, "VIGIE_CONFIG=" + te.path(machine, "vigie.yaml"), "PATH=" + os.Getenv("PATH")}
	return cmd
}

func (te *technician) runVigie(machine, args string) string {
	te.t.Helper()
	args = te.fillWords(te.localise(args))
	var out []byte
	until(te.t, patience, args, func() bool {
		cmd := te.makeCommand(machine, args)
		cmd.Stdin = strings.NewReader(te.words["PASSWORD"] + "\n" + chosenPassword + "\n")
		var err error
		if out, err = cmd.CombinedOutput(); err != nil && !strings.Contains(string(out), "(no_leader") {
			te.t.Fatalf("%s: vigie %s: %v\n%s", machine, args, err, out)
		}
		return err == nil
	})
	te.noteWords(string(out))
	return string(out)
}

func (te *technician) startNode(machine, address string) {
	cmd := te.makeCommand(machine, "serve >log 2>&1")
	must(te.t, cmd.Start())
	te.nodes[machine] = cmd.Process
	te.t.Cleanup(func() {
		_ = cmd.Wait() // The test's context has killed it.
		if log := readFile(te.t, te.path(machine, "log")); te.t.Failed() {
			te.t.Logf("%s:\n%s", machine, log[max(0, len(log)-1000):])
		}
	})
	until(te.t, patience, machine+" does not listen", func() bool {
		conn, err := net.Dial("tcp", address)
		return err == nil && conn.Close() == nil
	})
}

// signIn waits until a post has an account, and signs in there. A one-time password becomes chosenPassword.
func (te *technician) signIn(machine, login, password string) *cli {
	te.t.Helper()
	until(te.t, patience, machine+" does not get "+login, func() bool { return te.hasHeard(login) })
	dir := te.t.TempDir()
	file := writeFile(te.t, filepath.Join(dir, "context.json"), readFile(te.t, te.path(machine, ".config/vigie/context.json")))
	person := &cli{t: te.t, env: map[string]string{"HOME": dir, "VIGIE_CONTEXT": file}}
	if code, _, errs := person.run(te.t.Context(), password+"\n"+chosenPassword+"\n", "login", login); code != 0 {
		te.t.Fatalf("%s at %s: %s", login, machine, errs)
	}
	return person
}

// hasHeard reports whether a working post holds an account, and no such post lacks its last change.
func (te *technician) hasHeard(login string) (isHeld bool) {
	var posts client.EdgePostList
	must(te.t, json.Unmarshal([]byte(te.shell("office").ok("cluster", "post", "list", "--json")), &posts))
	for _, post := range posts.Items {
		if post.State != "joined" || post.Accounts == nil {
			continue
		}
		for _, account := range *post.Accounts {
			if account.Login == login && account.NotHeard {
				return false
			}
			// Until a new post has confirmed its first accounts, they are listed as closed.
			isHeld = isHeld || (account.Login == login && !account.Closed)
		}
	}
	return isHeld
}

// awaitWord repeats a command, which may fail, until it says a word.
func (te *technician) awaitWord(person *cli, word string, args ...string) (out string) {
	te.t.Helper()
	until(te.t, patience, fmt.Sprint(args, " does not say ", word), func() bool {
		var errs string
		_, out, errs = person.run(te.t.Context(), "", args...)
		return strings.Contains(out+errs, word)
	})
	return out
}

// pairWithMali follows the guide's section on a partner, whose own commands are not counted.
func (te *technician) pairWithMali() {
	te.typeLine("bamako", installCommand)
	te.typeLine("bamako", "vigie-run --start init --no-key=false --host 10.9.0.1 --country MLI --authority Police")
	card := te.runVigie("bamako", "partner init ../office/mali.card --name Police --key mali.key --address 10.9.0.1:8445")
	te.words["PARTNER_FINGERPRINT"] = cardFingerprint.FindString(card)
	te.words["PARTNER_FINGERPRINT"] = cardFingerprint.FindString(te.follow(countryGuide, "A partner"))
	te.runVigie("bamako", "partner add ../office/senegal.card --fingerprint PARTNER_FINGERPRINT --share identity")
}

// setUpBackupsAndAlarm follows the guide's last section, with a folder in memory as the destination.
func (te *technician) setUpBackupsAndAlarm() {
	destination, err := os.MkdirTemp("/dev/shm", "vigie")
	must(te.t, err)
	te.t.Cleanup(func() { _ = os.RemoveAll(destination) })
	te.mailbox = startMailbox(te.t)
	te.words["DESTINATION"], te.words["MAIL_SERVER"] = destination, te.mailbox.addr
	writeFile(te.t, te.path("office", "secret.txt"), []byte("a secret\n"))
	te.follow(countryGuide, "Backups and the alarm")
}

// askAsTablet returns what curl reads at a machine with the country's certificate. OpenSSL follows a chain otherwise than Go does.
func (te *technician) askAsTablet(machine, secret, path string) string {
	address := "https://" + te.localise(guideHosts[machine]) + ":8443" + path
	out, _ := exec.CommandContext(te.t.Context(), "curl", "-sS", "--noproxy", "*", "--cacert", te.path("office", "ca.pem"),
		"-H", "Authorization: Bearer "+secret, address).CombinedOutput()
	return string(out)
}

// setUpCountry follows the guide, and returns the one-time passwords by login.
func (te *technician) setUpCountry() map[string]string {
	t, office := te.t, te.shell("office")
	te.follow(countryGuide, "The home")
	until(t, patience, "there are not three voters", func() bool {
		return len(regexp.MustCompile(`dakar-\d .*\bvoter\b`).FindAllString(office.ok("cluster", "members"), -1)) == 3
	})
	office.has(te.follow(countryGuide, "A post"), te.localise("10.0.0.3:8445"), "no known password")
	counted := te.commands // A second post is no part of the page.
	te.typeText(strings.NewReplacer("kidira", "rosso", "00 01", "00 02").Replace(readSection(t, postsGuide, "Add a crossing")))
	te.commands = counted
	te.sheet = readCodeBlock(t, countryGuide, "csv")
	for i := range 38 {
		te.sheet += fmt.Sprintf("agent%d,,officer,%s\n", i, []string{"Kidira", "ROSSO"}[i%2])
	}
	office.has(te.follow(countryGuide, "The staff"), "Accounts changed: 42.")
	te.pairWithMali()
	te.setUpBackupsAndAlarm()
	if t.Logf("%d commands", te.commands); te.commands > 20 {
		t.Error("the guide takes more than 20 commands")
	}
	for _, machine := range []string{"dakar-1", "kidira"} {
		te.shell(machine).fails(1, "unauthenticated", "user", "list")
	}
	book, err := sheet.Load(readFile(t, te.path("office", "passwords.xlsx")), sheet.Limits{Rows: 100})
	must(t, err)
	passwords := map[string]string{}
	for _, row := range book.Sheets[0].Rows {
		passwords[row.Cells[2]] = row.Cells[3]
	}
	return passwords
}

func TestE2ECountryGuide(t *testing.T) {
	t.Parallel()
	te := &technician{
		t: t, dir: t.TempDir(), network: fmt.Sprintf("127.%d.%d", 1+rand.IntN(250), rand.IntN(250)),
		words: map[string]string{}, nodes: map[string]*os.Process{},
	}
	passwords, office := te.setUpCountry(), te.shell("office")
	bad := writeFile(t, te.path("office", "bad.csv"), []byte("Login,Post\nm.fall,rosso\nn.ba,roso\n"))
	_, refusal, _ := office.run(t.Context(), "", "user", "import", bad, "--yes")
	office.has(refusal, "line 3, Post", "Nothing was written")
	office.has(te.runVigie("office", "user import staff.csv"), "0 to change, 42 unchanged")
	te.runVigie("office", "entry add --name 'KONATE, Zoumana' --birth 1984-05-17 --category smuggler "+
		"--action arrest --legal-basis warrant "+
		"--offence smuggling --case DKR-12 --releasable-to MLI --until "+time.Now().AddDate(0, 6, 0).Format(time.DateOnly))
	search := []string{
		"match", "name", "Zoumana Konaté", "--birth", "1984-05-17", "--purpose", "border_check", "--reason", "lane 1",
		"--json",
	}
	te.awaitWord(te.shell("bamako"), "KONATE", search...)
	gate := regexp.MustCompile(`vk_\S+`).FindString(te.runVigie("office", "key create gate --post kidira"))
	for _, machine := range []string{"kidira", "dakar-3"} {
		until(t, patience, machine+" does not know the gate", func() bool {
			return strings.Contains(te.askAsTablet(machine, gate, "/v1/me"), `"gate"`)
		})
	}
	te.mailbox.await("Vigie fonctionne")
	supervisor := te.signIn("kidira", "a.diop", passwords["a.diop"])

	moussa := te.signIn("kidira", "m.fall", passwords["m.fall"])
	te.sheet = strings.Replace(te.sheet, "Fall,officer,kidira", "Fall,officer,rosso", 1)
	moved := regexp.MustCompile(`\w{5}(-\w{5}){3}`).FindString(te.follow(accountsGuide, "Transfer an officer"))
	te.awaitWord(moussa, "unauthenticated", "status")
	te.awaitWord(te.signIn("rosso", "m.fall", moved), "KONATE", search...)

	ndeye := te.signIn("kidira", "n.ba", passwords["n.ba"])
	must(t, te.nodes["kidira"].Signal(syscall.SIGSTOP))
	office.has(te.follow(accountsGuide, "Dismiss an officer"), "kidira")
	must(t, te.nodes["kidira"].Signal(syscall.SIGCONT))
	te.awaitWord(ndeye, "unauthenticated", "status")

	// An invitation that nobody uses leaves the post at work.
	office.fails(1, "No post is called", "cluster", "post", "replace", "kidra")
	office.ok("cluster", "post", "replace", "kidira")
	officer := te.signIn("kidira", "agent0", passwords["agent0"])
	lead := writeFile(t, te.path("kidira", "lead.json"), []byte(te.awaitWord(officer, "KONATE", search...)))
	report := officer.ok("hit", "report", "--lead", lead, "--verdict", "possible", "--name", "Zoumana Konaté", "--json")
	record := regexp.MustCompile(`"id": *"(SEN-[^"]+)"`).FindStringSubmatch(report)[1]
	te.awaitWord(office, "Konaté", "hit", "traveller", record)

	te.awaitWord(supervisor, "KONATE", search...)
	must(t, te.nodes["kidira"].Signal(syscall.SIGSTOP))
	office.has(te.follow(postsGuide, "Replace a post's machine"), "MAY BE LOST", "+221 33 000 00 01")
	relief := te.signIn("spare", "a.diop", chosenPassword)
	te.awaitWord(relief, "KONATE", search...)
	te.awaitWord(relief, "Konaté", "hit", "traveller", record)
	relief.ok("hit", "decide", record, "--verdict", "not_same_person", "--ground", "fingerprints")
	te.awaitWord(office, "not_same_person", "hit", "show", record, "--json")
	must(t, te.nodes["kidira"].Signal(syscall.SIGCONT))
	until(t, patience, "the former machine keeps its list", func() bool {
		_, out, _ := supervisor.run(t.Context(), "", search...)
		return !strings.Contains(out, "KONATE")
	})

	// Without a key, root at the post can still back it up and make an emergency account.
	te.runVigie("spare", "backup key --out post.key")
	te.runVigie("spare", "backup --to post.backup --recipient RECIPIENT")
	reset := te.runVigie("spare", "user reset-password admin --reason outage")
	te.words["PASSWORD"] = regexp.MustCompile(`\w{5}(-\w{5}){3}`).FindString(reset)
	te.runVigie("spare", "login admin")
	te.runVigie("spare", "user add stand.in")
	te.burnAndRestore(search)
}

// burnAndRestore destroys the voters, and restores the country from the destination and the key alone.
func (te *technician) burnAndRestore(search []string) {
	te.runVigie("office", "backup now")
	for _, voter := range []string{"dakar-1", "dakar-2", "dakar-3"} {
		must(te.t, te.nodes[voter].Kill())
	}
	phoenix := restoreOnEmptyMachine(te.t, te.words["DESTINATION"], "--identity", te.path("office", "backup.key"))
	phoenix.has(phoenix.ok(search...), "KONATE")
	phoenix.has(phoenix.ok("settings", "show"), te.words["DESTINATION"], "office@police.example")
	phoenix.has(phoenix.ok("cluster", "post", "list"), "kidira", "rosso")
}
