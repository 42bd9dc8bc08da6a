package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

func main() {
	if err := run("../../openapi.yaml", "../requests.json"); err != nil {
		panic(err)
	}
}

func run(from, to string) error {
	b, err := os.ReadFile(from)
	if err != nil {
		return fmt.Errorf("read the contract: %w", err)
	}
	if b, err = requests(b); err != nil {
		return err
	}
	return os.WriteFile(to, b, 0o644)
}

const acceptEncoding = "#/components/parameters/AcceptEncoding"

type object = map[string]any

// requests gives the contract without texts for people, without what answers look like
// but for their media types, and without components that nothing of the rest refers to.
func requests(contract []byte) ([]byte, error) {
	var doc object
	if err := yaml.Unmarshal(contract, &doc); err != nil {
		return nil, fmt.Errorf("read the contract: %w", err)
	}
	withoutTexts(doc, false)
	delete(doc, "tags")
	parts := doc["components"].(object)
	delete(parts, "headers")
	for _, r := range parts["responses"].(object) {
		withoutContent(r)
	}
	for _, path := range doc["paths"].(object) {
		for _, op := range path.(object) {
			if op, ok := op.(object); ok {
				if list, ok := op["parameters"].([]any); ok { // HTTP's own header is not the validator's business.
					op["parameters"] = slices.DeleteFunc(list, func(p any) bool { return p.(object)["$ref"] == acceptEncoding })
				}
				for _, r := range op["responses"].(object) {
					withoutContent(r)
				}
			}
		}
	}
	used := map[string]bool{}
	refer(doc, doc["paths"], used)
	for kind, list := range parts {
		maps.DeleteFunc(list.(object), func(name string, _ any) bool {
			return kind != "securitySchemes" && !used["#/components/"+kind+"/"+name]
		})
	}
	return lines(doc, 3)
}

// withoutTexts drops what is for people. The members of properties are fields, whatever
// their names.
func withoutTexts(v any, fields bool) {
	switch x := v.(type) {
	case object:
		for k, y := range x {
			if !fields && slices.Contains([]string{"description", "summary", "example", "examples", "title"}, k) {
				delete(x, k)
				continue
			}
			withoutTexts(y, k == "properties" && !fields)
		}
	case []any:
		for _, y := range x {
			withoutTexts(y, false)
		}
	}
}

// withoutContent leaves of an answer its media types.
func withoutContent(response any) {
	r := response.(object)
	delete(r, "headers")
	if content, ok := r["content"].(object); ok {
		for _, c := range content {
			delete(c.(object), "schema")
		}
	}
	if r["$ref"] == nil {
		r["description"] = "" // required
	}
}

// refer notes all components that v refers to.
func refer(doc object, v any, used map[string]bool) {
	switch x := v.(type) {
	case object:
		if ref, ok := x["$ref"].(string); ok && !used[ref] {
			used[ref] = true
			var at any = doc
			for _, name := range strings.Split(ref, "/")[1:] {
				at = at.(object)[name]
			}
			refer(doc, at, used)
		}
		for _, y := range x {
			refer(doc, y, used)
		}
	case []any:
		for _, y := range x {
			refer(doc, y, used)
		}
	}
}

// lines encodes an object with a line for each member down to a depth, so that changes
// show and merge.
func lines(v any, depth int) ([]byte, error) {
	x, ok := v.(object)
	if !ok || depth == 0 {
		return json.Marshal(v)
	}
	var b bytes.Buffer
	b.WriteString("{")
	for i, k := range slices.Sorted(maps.Keys(x)) {
		member, err := lines(x[k], depth-1)
		if err != nil {
			return nil, err
		}
		if i > 0 {
			b.WriteString(",")
		}
		fmt.Fprintf(&b, "\n%q:%s", k, member)
	}
	b.WriteString("}")
	return b.Bytes(), nil
}
