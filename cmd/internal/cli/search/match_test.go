package search

import (
	"testing"

	"vigie/cmd/internal/cli"
)

func TestHalfARangeOfBirths(t *testing.T) {
	f := probeFlags{env: &cli.Env{Getenv: func(string) string { return "" }}, purpose: "border_check", reason: "primary " +
		"inspection", birthTo: "1986"}
	if _, err := f.request(); err == nil {
		t.Error("the date that was given is not searched for, and nobody said so")
	}
	f.birth = "1984"
	if r, err := f.request(); err != nil || r.Birth.To != "1986" {
		t.Errorf("birth %+v, %v", r.Birth, err)
	}
}

func TestFlagsAreReadAsPeopleTypeThem(t *testing.T) {
	for locale, want := range map[string]string{"fr_SN.UTF-8": "1984-04-03", "en_GM.UTF-8": ""} {
		env := &cli.Env{Getenv: func(string) string { return locale }}
		f := probeFlags{env: env, purpose: "test", reason: "a test", birth: "03/04/1984", sex: "Homme", nationality: "Sénégalaise"}
		r, err := f.request()
		if r.Birth.Date != want || r.Sex != "M" || r.Nationality != "SEN" || (err == nil) != (want != "") {
			t.Errorf("%s: %+v, %v", locale, r, err)
		}
	}
}
