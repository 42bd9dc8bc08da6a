package exportfile_test

import (
	"strings"
	"testing"
	"time"

	"vigie/internal/testkit"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/list/listfile"
)

func TestFollowTheMoneyLibraryIsRead(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	python := exportfile.InstallLibrary(t)
	opt := listfile.ForeignOptions{Today: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), MaxPersons: 10}
	f, err := listfile.ReadForeign(exportfile.RunProgram(t, nil, python, "testdata/make_entities.py"), opt)
	if err != nil {
		t.Fatal(err)
	}
	got := []string{f.Persons[0].Entry.Names[0].Surname, string(f.Persons[0].Entry.Documents[0].Issuer)}
	for _, p := range f.Persons {
		for _, doubt := range p.Doubts {
			got = append(got, p.ID+":"+doubt.Code)
		}
	}
	if strings.Join(got, " ") != "Specimen RKS wife:relative dead:dead delisted:listing_ended minister:not_target" {
		t.Error(got)
	}
}
