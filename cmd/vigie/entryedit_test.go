package main

import "testing"

func TestEditorPatchNamesADeletedParent(t *testing.T) {
	before := []byte(`{"contact": "a", "parents": {"father": "Sékou", "mother": "Saran"}}`)
	for after, want := range map[string]string{
		`{"contact": "a", "parents": {"father": "Sékou"}}`:                    `{"parents":{"mother":null}}`,
		`{"contact": "b", "parents": {"mother": "Saran", "father": "Sékou"}}`: `{"contact":"b"}`,
		`{"contact": "a"}`: `{"parents":null}`,
	} {
		if got, err := mergePatch(before, []byte(after)); err != nil || string(got) != want {
			t.Errorf("%s: patch %s, %v; want %s", after, got, err, want)
		}
	}
}
