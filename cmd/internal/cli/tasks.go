package cli

import (
	"cmp"
	"strings"

	"vigie/api/client"
)

var taskMarks = map[string]string{"danger": "DO NOW", "setup": "SET-UP", "notice": "NOTE"}

// DescribeTasks returns a line for each of the country's tasks.
func DescribeTasks(tasks []client.Task) (lines []string) {
	for _, t := range tasks {
		title := t.Title.En
		if t.Detail.En != "" {
			title += " (" + t.Detail.En + ")"
		}
		lines = append(lines, Printable(strings.TrimSpace(cmp.Or(taskMarks[t.Level], "TO DO")+": "+title+". "+t.Remedy.En)))
	}
	return lines
}
