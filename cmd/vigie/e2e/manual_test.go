//go:build e2e

package e2e

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// readSection returns the text under a second-level heading of a page.
func readSection(t *testing.T, page, heading string) string {
	t.Helper()
	_, text, found := strings.Cut(string(readFile(t, filepath.Join(repoRoot, page))), "\n## "+heading+"\n")
	if !found {
		t.Fatalf("%s has no section %q", page, heading)
	}
	text, _, _ = strings.Cut(text, "\n## ")
	return text
}

// listShellLines returns the commands and comments in the shell blocks of a text.
func listShellLines(text string) (lines []string) {
	for _, block := range shellBlock.FindAllStringSubmatch(strings.ReplaceAll(text, "\\\n", ""), -1) {
		for line := range strings.Lines(strings.TrimSpace(block[1])) {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return lines
}

// TestE2EManualFromListToCourt types the guides' commands for a list, its next edition and the court file of a hit.
// TestE2ECountryGuide, TestE2ERunbook and TestE2EAPIGuide type the manual's other main tasks.
func TestE2EManualFromListToCourt(t *testing.T) {
	t.Parallel()
	const listGuide = "docs/guide/lists.md"
	r := newTerminal(t)
	password := guideWords["PASSWORD"].FindStringSubmatch(r.startFromReadme("SEN", ""))[1]
	r.typeIn("printf '" + password + "\n" + chosenPassword + "\n' | vigie login admin")
	r.has(r.typeIn(listShellLines(readSection(t, apiGuide, "Search from a program"))[0]), "vk_")

	// An import goes by the content of a file, so text can stand in for the workbooks.
	stays := "Name,Birth\nZoumana KONATE,17 May 1984\n"
	writeFile(t, filepath.Join(r.dir, "november.xlsx"), []byte(stays+"Landing SAMBOU,23 April 1971\n"))
	writeFile(t, filepath.Join(r.dir, "december.xlsx"), []byte(stays+"Cheikh GNINGUE,14 June 1990\n"))
	plan := listShellLines(readSection(t, listGuide, "Import a list"))[0]
	plan = strings.Replace(plan, "2029-12-31", time.Now().AddDate(3, 0, 0).Format(time.DateOnly), 1)
	r.typeIn(plan)
	r.typeIn(strings.TrimSuffix(plan, " --dry-run"))
	for _, line := range listShellLines(readSection(t, listGuide, "Import next month's list")) {
		r.typeIn(line)
	}
	r.has(r.ok("entry", "list", "--status", "active"), "KONATE", "GNINGUE")
	r.has(r.ok("entry", "list", "--status", "withdrawn"), "SAMBOU")

	r.typeIn("vigie match name Cheikh Gningue --birth 1990-06-14 --purpose border_check --reason 'lane 1' --json >lead.json")
	r.typeIn("vigie hit report --lead lead.json --verdict confirmed --ground fingerprints")
	steps := listShellLines(readSection(t, "docs/guide/oversight.md", "Make a court file"))
	// The column RECORD follows the column ENTRY.
	record := regexp.MustCompile(`SEN-\S+ +(SEN-\S+)`).FindStringSubmatch(r.typeIn(steps[0]))[1]
	r.typeIn(strings.Replace(steps[1], "RECORD", record, 1))
	r.has(r.typeIn(steps[2]), record)
}
