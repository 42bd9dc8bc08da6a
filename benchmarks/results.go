package benchmarks

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Details separates the summary of a report from its details. A run prints both;
// WriteSection keeps the summary only.
const Details = "\n<!-- details -->\n"

// WriteJSON writes v, indented, to dir/area.json.
func WriteJSON(dir, area string, v any) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("make the output folder: %w", err)
	}
	b, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return fmt.Errorf("encode the results: %w", err)
	}
	if err := os.WriteFile(filepath.Join(dir, area+".json"), append(b, '\n'), 0o644); err != nil {
		return fmt.Errorf("write the results: %w", err)
	}
	return nil
}

// WriteSection replaces the section of an area in a Markdown file, or appends it, and
// leaves the rest of the file alone. If file is a folder, the section goes to the area's
// page in it: "faces" and "faces-second" both to faces.md.
func WriteSection(file, area, text string) error {
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		page, _, _ := strings.Cut(area, "-")
		file = filepath.Join(file, page+".md")
	}
	text, _, _ = strings.Cut(text, Details)
	begin, end := "<!-- begin "+area+" -->\n", "<!-- end "+area+" -->\n"
	old, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		old, err = []byte("# Measured results\n"), nil
	}
	if err != nil {
		return fmt.Errorf("read the results: %w", err)
	}
	body, section := string(old), begin+text+end
	if before, rest, ok := strings.Cut(body, begin); ok {
		_, after, closed := strings.Cut(rest, end)
		if !closed {
			return fmt.Errorf("%s: section %s has no end", file, area)
		}
		body = before + section + after
	} else {
		body += "\n" + section
	}
	if err := os.WriteFile(file, []byte(body), 0o644); err != nil {
		return fmt.Errorf("write the results: %w", err)
	}
	return nil
}
