//go:build e2e

package e2e

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// remedy runs the commands of one row of docs/guide/mistakes.md. Its arguments are pairs of a word in capitals and its value.
type remedy func(v *cli, words ...string)

var commandSpan = regexp.MustCompile("`vigie ([^`]+)`")

// readRemedies returns the commands of each row that has some, by the row's first cell.
func readRemedies(t *testing.T) map[string][]string {
	rows := map[string][]string{}
	for line := range strings.Lines(string(readFile(t, filepath.Join(repoRoot, "docs/guide/mistakes.md")))) {
		mistake, _, _ := strings.Cut(strings.TrimPrefix(line, "| "), " |")
		for _, found := range commandSpan.FindAllStringSubmatch(line, -1) {
			rows[mistake] = append(rows[mistake], found[1])
		}
	}
	return rows
}

// makeRemedy returns the remedy of a row. A word with several values takes them in turn.
func makeRemedy(commands []string) remedy {
	return func(v *cli, words ...string) {
		v.t.Helper()
		values := map[string][]string{"TEXT": {"this was a slip of the hand"}}
		for i := 0; i < len(words); i += 2 {
			values[words[i]] = append(values[words[i]], words[i+1])
		}
		for _, command := range commands {
			args := strings.Fields(command)
			for i, word := range args {
				if left := values[word]; len(left) > 0 {
					args[i], values[word] = left[0], left[min(1, len(left)-1):]
				}
			}
			v.ok(args...)
		}
	}
}

// madeMistakes makes each mistake of the page, applies its remedy, and checks what follows.
var madeMistakes = map[string]func(c *routeCase, mend remedy){
	"An innocent traveller was confirmed.": func(c *routeCase, mend remedy) {
		record := c.arrest(c.list(nil))
		mend(c.second, "RECORD", record)
		c.expectOrder(record, "release")
	},
	"The wanted person was ruled out.": func(c *routeCase, mend remedy) {
		p := c.list(nil)
		record := c.stop(p)
		c.decide(record, "not_same_person")
		mend(c.second, "RECORD", record, "NAME", p.name)
		c.expectOrder(record, "decide")
		c.second.until([]string{p.name}, "hit", "traveller", record)
	},
	"Two travellers have one ticket.": func(c *routeCase, mend remedy) {
		p := c.list(nil)
		prisoner := c.arrest(p)
		namesake := c.joinNamesake(p, prisoner)
		mend(c.second, "RECORD", namesake)
		c.expectOrder(namesake, "decide")
		c.expectOrder(prisoner, "act")
	},
	"The record shows somebody else's photo or papers.": func(c *routeCase, mend remedy) {
		record := c.makeHit(c.search(c.list(nil)))
		mend(c.second, "RECORD", record)
		c.expectOrder(record, "compare_again")
	},
	"A wrong measure was recorded.": func(c *routeCase, mend remedy) {
		record := c.arrest(c.list(nil))
		recordMeasure(c.second, record, "released")
		mend(c.second, "RECORD", record)
		c.expectOrder(record, "act")
	},
	"You cleared the wrong traveller.": func(c *routeCase, mend remedy) {
		record := c.stop(c.list(nil))
		c.decide(record, "not_same_person")
		c.clearPassport(record)
		mend(c.second, "RECORD", record)
		c.second.lacks(c.second.ok("hit", "clearances"), record)
	},
	"You listed the wrong person.": func(c *routeCase, mend remedy) {
		p := c.list(nil)
		record := c.arrest(p)
		mend(c.keeper, "ID", p.id)
		c.expectOrder(record, "release")
	},
	"You ended the wrong entry.": func(c *routeCase, mend remedy) {
		p := c.list(nil)
		c.end(p, "lifted")
		mend(c.keeper, "ID", p.id)
		c.officer.until([]string{`"refer"`}, describeSearch(p)...)
	},
	"You typed an end date in the past.": func(c *routeCase, mend remedy) {
		p, soon := c.list(nil), time.Now().Add(2*time.Second)
		c.change(p, object{"review_by": soon, "expires_at": soon})
		c.awaitNoLead(p)
		mend(c.keeper, "ID", p.id, "DAY", formatYearsAhead(1))
		c.search(p)
	},
	"You merged two persons.": func(c *routeCase, mend remedy) {
		cousin, p := c.list(nil), c.list(nil)
		c.keeper.ok("entry", "merge", p.id, "--into", cousin.id, "--reason", "taken for one man")
		mend(c.keeper, "DUPLICATE", p.id)
		c.search(p)
		c.keeper.lacks(c.keeper.ok("entry", "show", cousin.id), p.name)
	},
	"You linked two persons.": func(c *routeCase, mend remedy) {
		stranger := c.list(object{"case_reference": "CASE-42"})
		p := c.list(object{"same_person_as": stranger.id})
		mend(c.keeper, "ID", p.id)
		c.officer.lacks(c.search(p), stranger.id)
	},
	"You imported the wrong file, or changed many entries wrongly.": func(c *routeCase, mend remedy) {
		name := drawName(c.world.persons.Add(1))
		persons := c.importText("Name,Birth\n"+name+",17 May 1984\n", "import", "file",
			"--set", "category=smuggler", "--set", "action=locate", "--set", "legal_basis=warrant", "--set", "offence=smuggling",
			"--set", "case_reference=7", "--set", "expires_at="+formatYearsAhead(2))
		reports := c.importText("type,number,status,reported,reference\npassport,A00777001,stolen,2026-03-01,PV 7\n",
			"document", "import", "--set", "issuer=SEN")
		mend(c.keeper, "BATCH", persons, "BATCH", reports)
		c.keeper.lacks(c.keeper.ok("entry", "list", "--status", "active"), name)
		lead := c.officer.ok("match", "document", "A00777001", "--issuer", "SEN", "--purpose", "test", "--reason", "trial", "--json")
		c.officer.has(lead, `"outcome": "none"`)
	},
	"A policy shares too much or too little.": func(c *routeCase, mend remedy) {
		policy := strings.Replace(c.keeper.ok("partner", "policy", "show"), "templates", "case", 1)
		mend(c.keeper, "FILE", writeFile(c.t, filepath.Join(c.t.TempDir(), "policy.yaml"), []byte(policy)))
		c.keeper.lacks(c.keeper.ok("partner", "policy", "show"), "templates")
	},
	"New search rules silence entries.": func(c *routeCase, mend remedy) { mend(c.keeper) },
	"You refused the wrong entry of a partner.": func(c *routeCase, mend remedy) {
		c = c.world.beginCase(c.t, c.world.partner)
		p := c.list(nil)
		c.decideOn("refuse", p.id)
		c.awaitNoLead(p)
		mend(c.admin, "ID", p.id, "NUMBER", "15/2027")
		c.search(p)
	},
	"You disabled the wrong account.": func(c *routeCase, mend remedy) {
		c.admin.ok("user", "add", "colleague", "--role", "officer")
		c.admin.ok("user", "disable", "colleague")
		mend(c.admin, "LOGIN", "colleague")
		c.admin.lacks(c.admin.ok("user", "list", "--json"), `"disabled": true`)
	},
	"You marked the wrong incident as notified.": func(c *routeCase, mend remedy) {
		incident := printedCase.FindString(c.admin.ok("incident", "open", "a lost tablet", "--text", "signed out"))
		c.admin.ok("incident", "add", incident, "notified", "letter 12")
		mend(c.admin, "INCIDENT", incident)
		c.admin.has(c.admin.ok("status"), incident)
	},
}

// importText imports a table with a command, and returns its batch.
func (c *routeCase) importText(table string, command ...string) string {
	file := writeFile(c.t, filepath.Join(c.t.TempDir(), "table.csv"), []byte(table))
	return regexp.MustCompile(`undo (\S+)`).FindStringSubmatch(c.keeper.tell(append(command, file)...))[1]
}

// TestE2EMistakesPage runs every command of "I made a mistake", after making that mistake.
func TestE2EMistakesPage(t *testing.T) {
	t.Parallel()
	w, voter := openOwner(t)
	w.partner, _ = w.addMali(false)
	remedies := readRemedies(t)
	expectEqual(t, "the rows with commands", len(remedies), len(madeMistakes))
	for mistake, commands := range remedies {
		t.Run(mistake, func(t *testing.T) {
			play, isMade := madeMistakes[mistake]
			if !isMade {
				t.Fatal("no test makes this mistake")
			}
			play(w.beginCase(t, voter), makeRemedy(commands))
		})
	}
}
