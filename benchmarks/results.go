package benchmarks

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"vigie/matcher/eval"
)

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
// leaves the rest of the file alone. If file is a folder, the section goes to the page that
// has it already, or else to the area's own page: "faces" and "faces-second" both to faces.md.
func WriteSection(file, area, text string) error {
	begin, end := "<!-- begin "+area+" -->\n", "<!-- end "+area+" -->\n"
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		if file, err = findPage(file, area, begin); err != nil {
			return fmt.Errorf("read the results: %w", err)
		}
	}
	text, _, _ = strings.Cut(text, eval.Details)
	old, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		old, err = []byte("# Measured results\n"), nil
	}
	if err != nil {
		return fmt.Errorf("read the results: %w", err)
	}
	// On a page with several areas, each area's headings stand one level lower.
	if strings.Contains(string(old), begin+"### ") && strings.HasPrefix(text, "## ") {
		text = "#" + strings.ReplaceAll(text, "\n##", "\n###")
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

// findPage returns the path of the page in dir that contains marker, or else that of the area's own page.
func findPage(dir, area, marker string) (string, error) {
	names, err := fs.Glob(os.DirFS(dir), "*.md")
	if err != nil {
		return "", err
	}
	for _, name := range names {
		page := filepath.Join(dir, name)
		text, err := os.ReadFile(page)
		if err != nil || strings.Contains(string(text), marker) {
			return page, err
		}
	}
	name, _, _ := strings.Cut(area, "-")
	return filepath.Join(dir, name+".md"), nil
}
