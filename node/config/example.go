package config

import (
	"bytes"
	_ "embed" // example.yaml
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

//go:embed example.yaml
var example []byte

// Example returns the commented example file with the values of set filled in. The keys of set are dotted paths such
// as "node.name", and an unknown key is an error.
func Example(set map[string]string) ([]byte, error) {
	if len(set) == 0 {
		return bytes.Clone(example), nil
	}
	var root yaml.Node
	if err := yaml.Unmarshal(example, &root); err != nil {
		return nil, fmt.Errorf("embedded example: %w", err)
	}
	for _, path := range slices.Sorted(maps.Keys(set)) {
		n := root.Content[0]
		for key := range strings.SplitSeq(path, ".") {
			n = child(n, key)
		}
		if n == nil {
			return nil, fmt.Errorf("the configuration has no key %q", path)
		}
		if err := setValue(n, set[path]); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	var out bytes.Buffer
	enc := yaml.NewEncoder(&out)
	enc.SetIndent(2)
	if err := enc.Encode(&root); err != nil {
		return nil, fmt.Errorf("write the example: %w", err)
	}
	return out.Bytes(), enc.Close()
}

// setValue replaces the value of a key. A list or a map is written as in the file, and a list may lack its brackets.
func setValue(n *yaml.Node, text string) error {
	if n.Kind == yaml.ScalarNode {
		if n.Tag == "!!str" || n.Tag == "" {
			n.Style = yaml.DoubleQuotedStyle
		}
		n.Value = text
		return nil
	}
	if n.Style != yaml.FlowStyle {
		return fmt.Errorf("this is a section: name one of its keys, such as %s", n.Content[0].Value)
	}
	form := "a map, such as {key: value}"
	if n.Kind == yaml.SequenceNode {
		form = "a list, such as [first, second]"
		if !strings.HasPrefix(strings.TrimSpace(text), "[") {
			text = "[" + text + "]"
		}
	}
	var parsed yaml.Node
	if yaml.Unmarshal([]byte(text), &parsed) != nil || len(parsed.Content) != 1 || parsed.Content[0].Kind != n.Kind {
		return fmt.Errorf("give %s", form)
	}
	n.Content = parsed.Content[0].Content
	return nil
}
