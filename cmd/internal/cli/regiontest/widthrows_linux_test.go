package regiontest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/apitest"
	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/clitest"
	"vigie/cmd/internal/cli/root"
	"vigie/watchlist"
)

// TestEveryCommandIsTimedOrHasAReason keeps make bench-width complete. Operations need no row: it sends the sample that
// TestEveryOperationHasItsRolesAndItsSample demands.
func TestEveryCommandIsTimedOrHasAReason(t *testing.T) {
	tree := newCommandTree()
	covered := map[*cobra.Command]bool{}
	for _, line := range slices.Concat(append(slices.Collect(maps.Values(notRun)), listLines(widthScript+stoppedScript))...) {
		cmd, _, err := tree.Find(parseLine(line).words)
		if err != nil || cmd == tree {
			t.Errorf("%q is no command", line)
		}
		covered[cmd] = true
	}
	for rest := tree.Commands(); len(rest) > 0; rest = append(rest[1:], rest[0].Commands()...) {
		if cmd := rest[0]; !covered[cmd] && !cmd.HasSubCommands() {
			t.Errorf("%s needs a line in widthScript, or a reason in notRun", cmd.CommandPath())
		}
	}
}

func newCommandTree() *cobra.Command {
	return root.NewCommand(&cli.Env{Getenv: func(string) string { return "" }})
}

func listLines(script string) []string {
	return strings.FieldsFunc(script, func(r rune) bool { return r == '\n' })
}

// scriptLine is a line of widthScript.
type scriptLine struct {
	who, outputFile string
	words           []string
}

func parseLine(text string) (line scriptLine) {
	text, line.outputFile, _ = strings.Cut(text, " > ")
	if who, rest, ok := strings.Cut(text, ": "); ok {
		line.who, text = who, rest
	}
	line.words = strings.Fields(strings.NewReplacer(
		"$why", "--reason $longText",
		"$crossing", "--purpose border_check --reason crossing",
		"$spareNode", "--api $spareAPI --cluster $spareCluster --set faces.engine=off --set faces.second.recipe=",
	).Replace(text))
	return line
}

// timedRegion is a region of real processes around a country of the benchmark.
type timedRegion struct {
	*region
	country *benchmarks.Country
	rows    map[string]benchmarks.Result
	// proven is when each person last gave his password.
	proven map[*caller]time.Time
}

// measureRows adds a partner with a link and 100 stops to a country, and times the chosen operations and commands at its home.
func measureRows(t *testing.T, country *benchmarks.Country, rows map[string]benchmarks.Result) {
	mali, err := country.StartNode(t.Context(), "partner", clustertest.Options{Country: "MLI", Partners: true})
	must(t, err)
	must(t, country.Pair(t.Context(), mali))
	must(t, country.JoinPost(t.Context()))
	describe := func(c *clustertest.Cluster) *Site {
		return &Site{Node: &clitest.Node{Admin: c.Admin, URL: c.URL(0), PartnerAddr: c.PartnerAddr(0)}}
	}
	nodes := &Region{Home: describe(country.Home), Post: describe(country.Post), Partner: describe(mali)}
	r := &timedRegion{region: fillRegion(t, nodes), country: country, rows: rows, proven: map[*caller]time.Time{}}
	for range 20 {
		r.post.makeWaiting(r.takeWarrant())
		r.post.makePrisoner(r.takeWarrant())
		r.home.makeWaiting(r.takeWarrant())
		r.home.makePrisoner(r.takeWarrant())
		r.home.makeRuledOut(r.takeWarrant())
	}
	r.addCommandThings(mali)
	country.Calm = 100 * time.Millisecond

	for reason, commands := range notRun {
		for _, name := range commands {
			if isChosen(*widthRows, "vigie "+name) {
				rows["vigie "+name] = benchmarks.Result{Note: "not run: " + reason}
			}
		}
	}
	r.measureScript(widthScript)
	for _, op := range listOperations(t) {
		r.measureOperation(op)
	}
	must(t, country.Home.Stop(0))
	r.measureScript(stoppedScript)
}

// addCommandThings adds the things that only commands name.
func (r *timedRegion) addCommandThings(mali *clustertest.Cluster) {
	addresses, release, err := clustertest.Reserve(2)
	must(r.t, err)
	r.t.Cleanup(release)
	d := r.newDraft(r.home.staff[admin])
	webhook := answer{body: r.things["webhookBody"]}
	day := func(fromToday int) string { return formatDay(fromToday)[:len(time.DateOnly)] }
	_, withVehicle := r.draftWarrant("arrest", "MLI")
	r.home.key.do("POST", "entries", `{"objects":[{"kind":"vehicle","value":"DK-4711-AB"}],`+withVehicle[1:])
	r.home.staff[admin].do("POST", d.expand("subject-requests/$subjectRequest/search"), `{}`)
	maps.Copy(r.things, map[string]string{
		"config":     filepath.Join(r.country.Home.Dir(0), "vigie.yaml"),
		"countryKey": filepath.Join(r.country.Home.Dir(0), "card.key"), "maliCard": filepath.Join(mali.Dir(0), "card"),
		"spareAPI": addresses[0], "spareCluster": addresses[1], "postLogin": r.post.staff[supervisor].name,
		"webhookURL": webhook.read("url"), "webhookCertificate": webhook.read("certificates"),
		"server": r.home.URL, "caFile": r.home.CAFile, "longText": "a trial of what this costs",
		"nextMonth": day(30), "inTwoMonths": day(60), "nextYear": day(400),
		"nameOnly": d.find("newNameOnly"), "searchedRequest": d.find("subjectRequest"),
		"entryLine": strings.Join(strings.Fields(d.find("entryBody")), " "),
	})
}

func (r *timedRegion) newDraft(who *caller) *draft {
	return &draft{site: r.home, who: who, made: map[string]string{}}
}

// prove has a person give his password again from time to time, so that no timed request is refused for that.
func (r *timedRegion) prove(who *caller) {
	if who.id != "" && r.country.Home.Running(0) && time.Since(r.proven[who]) > time.Minute {
		who.do("POST", "me/presence", `{"password":"`+Password+`"}`)
		r.proven[who] = time.Now()
	}
}

func (r *timedRegion) measure(name string, step func() error) {
	r.rows[name] = announce(r.t, name, benchmarks.NewResult(r.country.Measure(r.t.Context(), step)))
}

// measureOperation sends an operation's sample, as an administrator if he may.
func (r *timedRegion) measureOperation(op operation) {
	if !isChosen(*widthRows, op.id) {
		return
	}
	from := samples[op.id]
	if from.refusal != "" {
		r.rows[op.id] = benchmarks.Result{Note: "not run: these nodes answer " + from.refusal}
		return
	}
	who := r.home.nobody
	if allowed, _ := apitest.FindRoles(op.id); slices.Contains(allowed, admin) {
		who = r.home.staff[admin]
	} else if allowed != nil {
		who = r.home.staff[allowed[0]]
	}
	r.prove(who)
	request := who.draftRequest(op, from)
	r.measure(op.id, func() error {
		if a := who.exchange(request); a.outcome != succeeded {
			return errors.New(a.String())
		}
		return nil
	})
	if request.method == "DELETE" && request.path == "/v1/sessions/current" {
		who.signIn()
	}
}

// measureScript runs each chosen line, with a person's password as its input.
func (r *timedRegion) measureScript(script string) {
	tree := newCommandTree()
	for _, text := range listLines(script) {
		line := parseLine(text)
		name := "vigie " + strings.TrimPrefix(text, line.who+": ")
		if !isChosen(*widthRows, name) {
			continue
		}
		who := cmp.Or(r.home.staff[watchlist.Role(line.who)], r.home.staff[admin])
		if line.who == "colleague" {
			who = r.colleague
		}
		r.prove(who)
		contextFile, args := r.writeContext(who), r.prepareArguments(who, line.words)
		if line.who == "courier" {
			contextFile = r.country.Courier.Admin.ContextFile
		}
		if cmd, _, _ := tree.Find(args); cmd.Flag("timeout") != nil {
			args = append(args, "--timeout", benchmarks.Patience.String())
		}
		var output string
		r.measure(name, func() (err error) {
			output, err = r.country.Run(r.t.Context(), contextFile, Password+"\n", args...)
			return err
		})
		if line.outputFile != "" {
			r.writeFile(line.outputFile, output)
		}
		if recipient := (answer{body: output}).read("recipient"); recipient != "" {
			r.things["backupRecipient"] = recipient
		}
	}
}

// prepareArguments makes the things and the files that a line names.
func (r *timedRegion) prepareArguments(who *caller, words []string) (args []string) {
	d := r.newDraft(who)
	for _, word := range words {
		if content, isFile := widthFiles[word]; isFile {
			r.writeFile(word, d.expand(content))
		}
		args = append(args, d.expand(word))
	}
	return args
}

// writeContext writes a context file with a caller's credential, and returns its path.
func (r *timedRegion) writeContext(who *caller) string {
	link, err := cli.ReadContext(r.country.Home.Admin.ContextFile)
	must(r.t, err)
	link.Key, link.Token = "", who.credential
	content, err := json.Marshal(link)
	must(r.t, err)
	return r.writeFile("caller.json", string(content))
}

func (r *timedRegion) writeFile(name, content string) string {
	path := filepath.Join(r.country.Dir, name)
	must(r.t, os.WriteFile(path, fmt.Appendln(nil, content), 0o600))
	return path
}
