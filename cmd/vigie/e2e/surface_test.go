//go:build e2e

package e2e

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"go.yaml.in/yaml/v3"

	"vigie/cluster/clustertest"
)

// surface is what a program offers to other programs: one line for each command, flag, configuration key,
// metric, route, parameter, field, type and enumerated value. Lines that begin with "requires" are what it demands.
type surface map[string]bool

// readSurface asks the binary under test and a node that runs it.
func readSurface(t *testing.T, c *clustertest.Cluster) surface {
	t.Helper()
	s, v := surface{}, newCLI(t, c)
	s.addCommand(v)

	var config map[string]any
	must(t, yaml.Unmarshal([]byte(v.ok("config", "example")), &config))
	s.addConfigKeys("config ", config)

	// Some metrics appear with the first write or search.
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, plainEntry()))
	v.ok("match", "name", "Mamadou DIALLO", "--purpose", "test", "--reason", "end-to-end test")
	for _, m := range regexp.MustCompile(`(?m)^# TYPE (vigie_\S+ \w+)$`).FindAllSubmatch(v.get("/metrics"), -1) {
		s["metric "+string(m[1])] = true
	}

	spec, err := openapi3.NewLoader().LoadFromData(v.get("/openapi.json"))
	must(t, err)
	for name, schema := range spec.Components.Schemas {
		s.addSchema("schema "+name, &openapi3.SchemaRef{Value: schema.Value})
	}
	for path, item := range spec.Paths.Map() {
		for method, op := range item.Operations() {
			s.addRoute("route "+method+" "+path, op, item.Parameters)
		}
	}
	return s
}

var (
	helpFlag    = regexp.MustCompile(`(?m)^ +(?:(-\w), )?(--[\w-]+)`)
	helpSection = regexp.MustCompile(`(?m)^(\S.*):\n((?:  .*\n)+)`)
	helpCommand = regexp.MustCompile(`(?m)^  ([a-z][\w-]*) `)
)

// addCommand adds a command with its flags and aliases, and then its subcommands, as --help lists them.
func (s surface) addCommand(v *cli, path ...string) {
	name := strings.Join(append([]string{"command vigie"}, path...), " ")
	s[name] = true
	code, help, errs := v.runInProcess(v.t.Context(), "", append(slices.Clip(path), "--help")...)
	if code != exitOK {
		v.t.Fatalf("the help of %q: %s", path, errs)
	}
	_, usage, _ := strings.Cut(help, "Usage:")
	for _, section := range helpSection.FindAllStringSubmatch(usage, -1) {
		switch heading, lines := section[1], section[2]; {
		case strings.HasSuffix(heading, "Flags"):
			for _, flag := range helpFlag.FindAllStringSubmatch(lines, -1) {
				s[strings.TrimSpace(name+" "+flag[1])], s[name+" "+flag[2]] = true, true
			}
		case heading == "Aliases":
			for alias := range strings.SplitSeq(strings.TrimSpace(lines), ", ") {
				s[name+" alias "+alias] = true
			}
		case heading != "Examples":
			for _, sub := range helpCommand.FindAllStringSubmatch(lines, -1) {
				if sub[1] != "help" && sub[1] != "completion" {
					s.addCommand(v, append(slices.Clip(path), sub[1])...)
				}
			}
		}
	}
}

func (s surface) addConfigKeys(prefix string, section map[string]any) {
	for key, value := range section {
		s[prefix+key] = true
		if inner, ok := value.(map[string]any); ok {
			s.addConfigKeys(prefix+key+".", inner)
		}
	}
}

func (s surface) addRoute(route string, op *openapi3.Operation, shared openapi3.Parameters) {
	s[route] = true
	for _, p := range slices.Concat(shared, op.Parameters) {
		at := route + " " + p.Value.In + ":" + p.Value.Name
		s.addSchema(at, p.Value.Schema)
		if p.Value.Required {
			s["requires "+at] = true
		}
	}
	if op.RequestBody != nil {
		for mediaType, content := range op.RequestBody.Value.Content {
			s.addSchema(route+" body "+mediaType, content.Schema)
			s.addRequired(route+" body", content.Schema, nil)
		}
	}
	for status, response := range op.Responses.Map() {
		for mediaType, content := range response.Value.Content {
			if status < "4" {
				s.addSchema(route+" "+status+" "+mediaType, content.Schema)
			}
		}
	}
}

// addSchema adds a schema's type, values and fields. A named schema is listed once, under its name.
func (s surface) addSchema(at string, ref *openapi3.SchemaRef) {
	if ref == nil {
		return
	}
	if s[at] = true; ref.Ref != "" {
		s[at+" is "+ref.Ref[strings.LastIndex(ref.Ref, "/")+1:]] = true
		return
	}
	for _, typ := range ref.Value.Type.Slice() {
		s[at+" is "+typ] = true
	}
	for _, value := range ref.Value.Enum {
		s[fmt.Sprint(at, " = ", value)] = true
	}
	for name, field := range ref.Value.Properties {
		s.addSchema(at+"."+name, field)
	}
	for _, part := range slices.Concat(ref.Value.AllOf, ref.Value.OneOf, ref.Value.AnyOf) {
		s.addSchema(at, part)
	}
	s.addSchema(at+"[]", ref.Value.Items)
	s.addSchema(at+".*", ref.Value.AdditionalProperties.Schema)
}

// addRequired adds the fields that a request's body must have. outer guards against recursive schemas.
func (s surface) addRequired(at string, ref *openapi3.SchemaRef, outer []*openapi3.Schema) {
	if ref == nil || slices.Contains(outer, ref.Value) {
		return
	}
	if ref.Ref != "" {
		at = "schema " + ref.Ref[strings.LastIndex(ref.Ref, "/")+1:]
	}
	s[at], outer = true, append(slices.Clip(outer), ref.Value)
	for _, name := range ref.Value.Required {
		s["requires "+at+" field:"+name] = true
	}
	for name, field := range ref.Value.Properties {
		s.addRequired(at+"."+name, field, outer)
	}
	for _, part := range ref.Value.AllOf {
		s.addRequired(at, part, outer)
	}
	s.addRequired(at+"[]", ref.Value.Items, outer)
}

// findBreaks lists what old offered and s does not, and what s newly requires of a request that old had.
func (s surface) findBreaks(old surface) (breaks []string) {
	for _, line := range slices.Sorted(maps.Keys(old)) {
		if !s[line] && !strings.HasPrefix(line, "requires ") {
			breaks = append(breaks, "gone: "+line)
		}
	}
	for _, line := range slices.Sorted(maps.Keys(s)) {
		if demand, ok := strings.CutPrefix(line, "requires "); ok && !old[line] && old[demand[:strings.LastIndex(demand, " ")]] {
			breaks = append(breaks, "newly "+line)
		}
	}
	return breaks
}

// String is the golden file: sorted lines, without those that the next line implies.
func (s surface) String() string {
	lines := slices.Sorted(maps.Keys(s))
	var b strings.Builder
	for i, line := range lines {
		if i+1 == len(lines) || !strings.HasPrefix(lines[i+1], line+" is ") {
			b.WriteString(line + "\n")
		}
	}
	return b.String()
}

func parseSurface(text string) surface {
	s := surface{}
	for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
		implied, _, _ := strings.Cut(line, " is ")
		s[line], s[implied] = true, true
	}
	return s
}

func TestSurfaceBreaksAreFound(t *testing.T) {
	old := parseSurface("command vigie a --flag\nschema In is object\nschema In.a is string\nrequires schema In field:a")
	now := parseSurface("command vigie b\nschema In is object\nschema In.a is integer\n" +
		"requires schema In field:b\nrequires schema New field:c")
	want := []string{"gone: command vigie a --flag", "gone: schema In.a is string", "newly requires schema In field:b"}
	if got := now.findBreaks(old); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
