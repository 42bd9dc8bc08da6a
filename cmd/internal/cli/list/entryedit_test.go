package list

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func TestEditorPatchNamesADeletedParent(t *testing.T) {
	before := []byte(`{"contact": "a", "parents": {"father": "Sékou", "mother": "Saran"}}`)
	for after, want := range map[string]string{
		`{"contact": "a", "parents": {"father": "Sékou"}}`:                    `{"parents":{"mother":null}}`,
		`{"contact": "b", "parents": {"mother": "Saran", "father": "Sékou"}}`: `{"contact":"b"}`,
		`{"contact": "a"}`: `{"parents":null}`,
	} {
		if got, err := diffMergePatch(before, []byte(after)); err != nil || string(got) != want {
			t.Errorf("%s: patch %s, %v; want %s", after, got, err, want)
		}
	}
}

func TestMergePatch(t *testing.T) {
	for _, tc := range []struct{ name, before, after, want string }{
		{"changed", `{"a":1,"b":[1,2]}`, `{"a":1,"b":[1]}`, `{"b":[1]}`},
		{"spacing is no change", `{"a": {"x" : 1}, "b":1}`, `{"a":{"x":1},"b":2}`, `{"b":2}`},
		{"removed", `{"a":1,"b":2}`, `{"a":1}`, `{"b":null}`},
		{"added", `{"a":1}`, `{"a":1,"b":"x"}`, `{"b":"x"}`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, err := diffMergePatch([]byte(tc.before), []byte(tc.after))
			if err != nil || string(got) != tc.want {
				t.Errorf("got %s %v, want %s", got, err, tc.want)
			}
		})
	}
	if _, err := diffMergePatch([]byte(`{"a":1}`), []byte(`{ "a": 1 }`)); err == nil {
		t.Error("no change made a patch")
	}
	if _, err := diffMergePatch([]byte(`{}`), []byte(`{`)); err == nil {
		t.Error("broken JSON made a patch")
	}
}

func TestEntryEditInTheEditor(t *testing.T) {
	editor := filepath.Join(t.TempDir(), "ed.sh")
	memory := t.TempDir()
	script := "#!/bin/sh\ncp \"$1\" \"$1~\"\nsed -i 's/\"offence\": \"x\"/\"offence\": \"y\"/' \"$1\"\n"
	if err := os.WriteFile(editor, []byte(script), 0o700); err != nil {
		t.Fatal(err)
	}
	env := &cli.Env{In: strings.NewReader(""), Out: &strings.Builder{}, Err: &strings.Builder{}, Getenv: func(k string) string {
		return map[string]string{"EDITOR": editor, "XDG_RUNTIME_DIR": memory}[k]
	}}
	got, err := buildPatchInEditor(t.Context(), env, &client.Entry{Offence: "x", Category: "smuggler"})
	if err != nil || string(got) != `{"offence":"y"}` {
		t.Errorf("%s %v", got, err)
	}
	if left, err := os.ReadDir(memory); err != nil || len(left) > 0 {
		t.Errorf("the record stays behind: %v %v", left, err)
	}
}
