package edition

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

// parse reads persons written as "name,birth,document,reference,state" and separated by semicolons.
func parse(text string) (all []listfile.Identity) {
	for i, one := range strings.Split(text, ";") {
		f := strings.Split(one+",,,,", ",")
		all = append(all, listfile.Identity{
			Line: i + 1, Name: f[0], Birth: f[1], Documents: strings.Fields(f[2]), CaseReference: f[3], OwnCase: f[3] != "", State: f[4],
		})
	}
	return all
}

func TestRecognise(t *testing.T) {
	const man = "Ali Xa,1980-03-04,A0123456,"
	const four = "Xa,1980,,1;Xb,1981,,2;Xc,1982,,3;Xd,1983,,4"
	const stays = ";Omar Zy,1970-02-03"
	for _, c := range []struct{ what, storedAs, stored, name, file, want string }{
		{"birth corrected", "l", "Ali Xa,1980-03-04", "l", "XA Ali,1981-03-04", "1=a edition"},
		{"name corrected", "l", "Ali Xarr,1980-03-04", "l", "Ali Xar,1980-03-04", "1=a edition"},
		{"by the document", "l", "Ali Xa,1980-03-04,A0123456", "l", "Aly Ibou Xa,1975,A0123456", "1=a edition"},
		{"a twin is another", "l", "Assane Xa,1980-03-04" + stays, "l", "Ousseynou Xa,1980-03-04" + stays, "2=b edition, a absent"},
		{
			"a twin in the same case", "l", "Assane Xa,1980-03-04,,R1" + stays, "l", "Ousseynou Xa,1980-03-04,,R1" + stays,
			"1=a maybe_listed, 2=b edition, a unsure",
		},
		{
			"twins respelt", "l", "Assane Cissokho,1980,,R1;Ousseynou Cissokho,1980,,R1" + stays,
			"l", "Usseynu Sisoko,1980,,R1;Asan Sisoko,1980,,R1" + stays,
			"1=b maybe_listed, 2=a maybe_listed, 3=c edition, a unsure, b unsure",
		},
		{
			"one year in a large case", "l", "Ali Xa,1980,,R1", "l", "Awa Xo,1980,,R1" + strings.Repeat(";Omar Zy,1970,,R1", maxSmallCase),
			"a unsure",
		},
		{"a brother", "l", "Amadou Xa,1980-03-04,,R1" + stays, "l", "Mamadou Xa,1983-07-02,,R1" + stays, "2=b edition, a absent"},
		{"a brother's near birth", "l", "Ali Xa,1980-03-04,,R1" + stays, "l", "Omar Xa,1982-03-04,,R1" + stays, "2=b edition, a absent"},
		{"a stranger's birthday", "l", "Ali Xa,1980-03-04,,R1" + stays, "l", "Awa Xo,1980-03-04,,R2" + stays, "2=b edition, a absent"},
		{
			"respelt, with a fuller birth", "l", "Ali Cissokho,1980,,R1" + stays, "l", "Ali Sissoko,1980-03-04,,R1" + stays,
			"1=a maybe_listed, 2=b edition, a unsure",
		},
		{"held", "l", "Ali Xa,1980-03-04", "l", "Ali Xa,1980-03-04,,,held", "1=a unwritten, a unsure"},
		{"a namesake is another", "l", "Ali Xa,1980-03-04" + stays, "l", "Ali Xa,1992-11-20" + stays, "2=b edition, a absent"},
		{"a reference used again", "l", "Ali Xa,1980-03-04,,R1" + stays, "l", "Awa Xo,1990-05-06,,R1" + stays, "2=b edition, a absent"},
		{"closed", "l", "Ali Xa,1980-03-04", "l", "Ali Xa,1980-03-04,,,closed", "1=a unwritten, a closed"},
		{"an unread row", "l", "Ali Xa,1980-03-04" + stays, "l", ",,,,rejected" + stays, "2=b edition, a unsure"},
		{"an unrelated bad row", "l", "Ali Xa,1980-03-04" + stays, "l", "Awa Xo,,,,rejected" + stays, "2=b edition, a absent"},
		{"his bad row", "l", "Ali Cissokho,1980,,R1" + stays, "l", "Ali Sissoko,,,,rejected" + stays, "2=b edition, a unsure"},
		{"his passport in a new row", "l", man + stays, "l", "Awa Xo,1990,A0123456" + stays, "2=b edition, a unsure"},
		{"name and case of another list", "k", "Ali Xa,1980-03-04,,R1", "l", "Ali Xa,1992-11-20,,R1", "1=a maybe_listed"},
		{"name and case, and no list", "", "Ali Xa,1980-03-04,,R1", "", "Ali Xa,1992-11-20,,R1", "1=a maybe_listed"},
		{
			"father and son", "l", "Ali Xa,1960-03-04,,R1", "l", "Ali Xa,1960-03-04,,R1;Ali Xa,1992-11-20,,R1",
			"1=a edition, 2=a namesake_in_case",
		},
		{"a few of an earlier import", "", four, "l #1", "Xa,1980,,1;Ya,1990,,5;Yb,1991,,6;Yc,1992,,7", "1=a listed"},
		{"half of an earlier import", "", four, "l #1", "Xa,1980,,1;Xb,1981,,2;Ya,1990,,5", "1=a edition, 2=b edition, c absent, d absent"},
		{"additions", "k #1", four, "l #1", "Xa,1980,,1;Xb,1981,,2;Xc,1982,,3", "1=a edition, 2=b edition, 3=c edition, d unsure"},
		{"the wrong file", "l", "Ali Xa,1980-03-04", "l", "Awa Xo,1990-05-06", "a unsure"},
		{"another list's", "k", "Ali Xa,1980-03-04" + stays, "l", "Ali Xa,1980-03-04", "1=a listed"},
		{"another case", "", "Ali Xa,1980-03-04,,R1", "", "Ali Xa,1980-03-04,,R2", "1=a other_case"},
		{"another list's warrant", "k", man + "R1", "l", man + "R2", "1=a other_warrant"},
		{"two warrants", "l", man + "R1;" + man + "R2", "l", man + "R2;" + man + "R1", "1=b edition, 2=a edition"},
		{"one of two is absent", "l", man + "R1;" + man + "R2", "l", man + "R2", "1=b edition, a absent"},
		{"one ends as another begins", "l", man + "R1", "l", man + "R2;" + man + "R1,closed", "2=a unwritten, a closed"},
		{"case corrected", "l", man + "R1", "l", man + "R2", "1=a edition"},
		{"a namesake of two warrants", "k", man + "R1;" + man + "R2", "l", "Ali Xa,1980-03-04,,R3", "1=a other_case"},
		{"no case, beside two warrants", "k", man + "R1;" + man + "R2", "", man, "1=a listed"},
		{"a register's day", "", "Ali Xa,1980-01-01,,R1", "", "Ali Xa,1980-01-01,,R2", ""},
		{
			"named later", "", "Ali Xa,1980-03-04" + stays + ";Awa Xo", "l", "Ali Xa,1980-03-04" + stays,
			"1=a edition, 2=b edition, c absent",
		},
		{
			"never named", "", "Xa,1980,,1;Xb,1981,,2;Xc,1982,,3;Xd,1983,,4", "", "Xa,1980,,1;Xb,1981,,2;Xc,1982,,3",
			"1=a edition, 2=b edition, 3=c edition, d absent",
		},
	} {
		var stored []*Stored
		for i, id := range parse(c.stored) {
			stored = append(stored, &Stored{Identity: id, ID: watchlist.EntryID(rune('a' + i)), Batch: "first"})
			if c.storedAs != "" {
				stored[i].Source = watchlist.Source{Format: watchlist.SourceOffice, ID: c.storedAs}
			}
		}
		matches, gone := Recognise(parse(c.file), stored, &takenoff.Index{}, c.name, false)
		var got []string
		for _, m := range matches {
			got = append(got, fmt.Sprintf("%d=%s %s", m.Line, m.Entry, m.Relation))
		}
		for _, g := range gone {
			got = append(got, string(g.ID)+" "+g.Reason)
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: %q, want %q", c.what, got, c.want)
		}
	}
}

func TestADefaultCaseAsksOnlyOfALikelyCorrection(t *testing.T) {
	stored := []*Stored{{Identity: parse("Ali Xa,1980-03-04,,R1")[0], ID: "a", Batch: "first"}}
	for birth, want := range map[string]string{"1981-03-04": listfile.MaybeListed, "1992-11-20": listfile.NamesakeInCase} {
		row := listfile.Identity{Line: 1, Name: "Ali Xa", Birth: birth, CaseReference: "R1"}
		if matches, _ := Recognise([]listfile.Identity{row}, stored, &takenoff.Index{}, "l #1", false); matches[0].Relation != want {
			t.Errorf("%s: %+v, want %s", birth, matches, want)
		}
	}
}

func TestProposeList(t *testing.T) {
	makePersons := func(from, to int, prefix string) (rows []string) {
		for i := from; i < to; i++ {
			rows = append(rows, fmt.Sprintf("Ali X%c%c,%d-03-04,,%s%d", 'a'+i/26, 'a'+i%26, 1900+i, prefix, i))
		}
		return rows
	}
	var stored []*Stored
	for _, id := range parse(strings.Join(makePersons(0, 10, "R"), ";")) {
		stored = append(stored, &Stored{Identity: id, Source: watchlist.Source{Format: watchlist.SourceOffice, ID: "mbour #1"}})
	}
	sizes := map[string]int{"mbour #1": len(stored)}
	for _, c := range []struct {
		what, stem string
		rows       []string
		want       string
	}{
		{"next month", "x", makePersons(2, 13, "R"), "mbour #1"},
		{"half are new", "x", makePersons(5, 15, "R"), "mbour #1"},
		{"much longer", "x", makePersons(0, 90, "R"), "mbour #1"},
		{"much shorter", "x", makePersons(7, 10, "R"), "mbour #1"},
		{"most are new, under the same name", "mbour", makePersons(6, 16, "R"), "mbour #1"},
		{"additions", "mbour", makePersons(10, 12, "R"), "mbour #2"},
		{"a few of the same persons", "joal", makePersons(6, 16, "R"), "joal #1"},
		{"a few of them, under the same name", "mbour", makePersons(7, 17, "R"), "mbour #2"},
		{"a long list with most of them", "joal", makePersons(4, 90, "R"), "joal #1"},
		{"the same persons in other cases", "joal", makePersons(0, 10, "J"), "joal #1"},
	} {
		if got := ProposeList(parse(strings.Join(c.rows, ";")), stored, sizes, c.stem); got.Name != c.want || got.Partial {
			t.Errorf("%s: %+v, want %s", c.what, got, c.want)
		}
	}
}

func TestTakenOffForOneCase(t *testing.T) {
	list := watchlist.Source{Format: watchlist.SourceOffice, ID: "l"}
	lifted := &watchlist.Entry{
		ID: "x", Status: watchlist.StatusWithdrawn, Names: []watchlist.Name{{Full: "Ali Xa"}}, CaseReference: "R1", Source: list,
	}
	index := takenoff.NewIndex(nil, lifted.Origin, list)
	index.Add(lifted.ID, takenoff.Digest(nil, lifted, nil, nil))
	stored := []*Stored{{Identity: parse("Omar Zy,1970-02-03,,S1")[0], ID: "a", Source: list}}
	for file, want := range map[string]string{
		"Ali Xa,,,R1": "withdrawn", "Ali Xa": "withdrawn",
		"Ali Xa,,,R2;Omar Zy,1970-02-03,,S1": "new_case", "Ali Xa,,,R2;Omar Zy,1970-02-03,,S2": "withdrawn",
	} {
		if matches, _ := Recognise(parse(file), stored, index, "l", false); matches[0].Relation != want {
			t.Errorf("%s: %+v, want %s", file, matches, want)
		}
	}
}

// timePlan reads a list and recognises its persons among as many entries, of which every tenth has another year of birth.
func timePlan(b *testing.B, rows int) time.Duration {
	var file strings.Builder
	var stored []*Stored
	file.WriteString("Nom;Prénom;Né le;Dossier;Observations\n")
	for i := range rows {
		surname := "X" + strings.Map(func(r rune) rune { return r - '0' + 'A' }, fmt.Sprint(i))
		fmt.Fprintf(&file, "%s;Omar;%d-05-14;D-%d;vu au quai %[3]d\n", surname, 1980+min(i%10, 1), i)
		id := listfile.Identity{Name: "Omar " + surname, Birth: "1981-05-14", CaseReference: fmt.Sprint("D-", i)}
		stored = append(stored, &Stored{Identity: id, Source: watchlist.Source{Format: watchlist.SourceOffice, ID: "l"}})
	}
	opt := listfile.Options{Source: "l", Set: map[string]string{
		"category": "smuggler", "action": "locate", "legal_basis": "warrant", "offence": "smuggling", "expires_at": "2029-12-31",
	}}
	opt.Today = time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	runtime.GC()
	begin := time.Now()
	list, err := listfile.ReadEntries([]byte(file.String()), opt)
	if err != nil {
		b.Fatal(err)
	}
	matches, _ := Recognise(list.Identities(), stored, &takenoff.Index{}, "l", false)
	if list.ApplyMatches(matches); len(matches) != rows {
		b.Fatalf("%d of %d persons were recognised", len(matches), rows)
	}
	return time.Since(begin)
}

func BenchmarkPlan(b *testing.B) {
	var small, large time.Duration
	for b.Loop() {
		// One short run is too noisy to divide by, so the long one stands amid ten of them.
		for i := range 10 {
			if small += timePlan(b, 10_000) / 10; i == 4 {
				large += timePlan(b, 100_000)
			}
		}
	}
	b.ReportMetric(float64(large)/float64(small), "100k/10k")
}
