package repocheck

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestOldFormatsHaveTheirCode: each path in the tables of the page exists, and holds the names that stand before it.
func TestOldFormatsHaveTheirCode(t *testing.T) {
	quoted := regexp.MustCompile("`([^`]+)`")
	var names []string
	for line := range strings.Lines(readText(t, "docs/reference/old-formats.md")) {
		if !strings.HasPrefix(line, "|") {
			continue
		}
		for _, match := range quoted.FindAllStringSubmatch(line, -1) {
			word := match[1]
			if !strings.Contains(word, "/") {
				names = append(names, word)
				continue
			}
			if _, err := os.Stat(word); err != nil {
				t.Fatal(err)
			}
			for _, name := range names {
				if !regexp.MustCompile(`\b` + name + `\b`).MatchString(readText(t, word)) {
					t.Errorf("%s has no %s", word, name)
				}
			}
			names = nil
		}
	}
}
