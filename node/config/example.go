package config

import (
	"bytes"
	_ "embed" // example.yaml
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

//go:embed example.yaml
var example []byte

// sectionStart finds where a section follows another, and commentLine the words that fit on a line.
var (
	sectionStart = regexp.MustCompile(`(?m)^( .*\n)([a-z#])`)
	commentLine  = regexp.MustCompile(`(.{1,88})(?: |$)`)
)

// Example returns the commented example file with the values of set filled in. The keys of set are dotted paths such
// as "node.name", and an unknown key is an error. Without any values the file has all of the cluster's settings. Otherwise it has
// only those of set, so that no line is left behind to disagree with the cluster.
func Example(set map[string]string) ([]byte, error) {
	var root yaml.Node
	if err := yaml.Unmarshal(example, &root); err != nil {
		return nil, fmt.Errorf("embedded example: %w", err)
	}
	for _, r := range Rows {
		if _, isSet := set[r.Key]; isSet || len(set) == 0 {
			r.addToExample(root.Content[0])
		}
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
	return sectionStart.ReplaceAll(out.Bytes(), []byte("$1\n$2")), enc.Close()
}

// addToExample adds the row's key with its default and its help, and the sections that it lies in.
func (r *Row) addToExample(n *yaml.Node) {
	var key *yaml.Node
	for name := range strings.SplitSeq(r.Key, ".") {
		if child(n, name) == nil {
			key = &yaml.Node{Kind: yaml.ScalarNode, Value: name}
			n.Content = append(n.Content, key, &yaml.Node{Kind: yaml.MappingNode})
		}
		n = child(n, name)
	}
	owner := "the cluster's"
	if r.IsSecret() {
		owner += "; only 'vigie settings set --file' sets it"
	}
	help := fmt.Sprintf("%s (%s). %s", r.Label().English, owner, r.Help().English)
	key.HeadComment = strings.TrimSpace(commentLine.ReplaceAllString(help, "$1\n"))
	switch n.Style = yaml.FlowStyle; r.Kind() {
	case "map":
	case "list":
		n.Kind = yaml.SequenceNode
	case "text", "secret":
		*n = yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str"}
	default:
		*n = yaml.Node{Kind: yaml.ScalarNode}
	}
	_ = setValue(n, r.Default) // A test reads each default.
}

// setValue replaces the value of a key. A list or a map is written as in the file, and may lack its brackets.
func setValue(n *yaml.Node, text string) error {
	if n.Kind == yaml.ScalarNode {
		if n.Tag == "!!str" {
			n.Style = yaml.DoubleQuotedStyle
		}
		n.Value = text
		return nil
	}
	if n.Style != yaml.FlowStyle {
		return fmt.Errorf("this is a section: name one of its keys, such as %s", n.Content[0].Value)
	}
	form, open, end := "a map, such as {key: value}", "{", "}"
	if n.Kind == yaml.SequenceNode {
		form, open, end = "a list, such as [first, second]", "[", "]"
	}
	parsed, err := parseFlow[yaml.Node](strings.TrimSpace(text), open, end)
	isBareWord := n.Kind == yaml.MappingNode && strings.Trim(text, "{ }") != "" && !strings.Contains(text, ":")
	if err != nil || isBareWord || len(parsed.Content) != 1 || parsed.Content[0].Kind != n.Kind {
		return fmt.Errorf("give %s", form)
	}
	n.Content = parsed.Content[0].Content
	return nil
}
