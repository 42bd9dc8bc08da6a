package evalnames

import (
	"context"
	"math"
	"strings"
	"testing"
)

func TestRun(t *testing.T) {
	targets := "# id name birth\na\tMamadou Diallo\t1984\na\tMomodou Jallow\t\nb\tAwa Ndiaye\t1990-01-01\r\nc\tCheikh Tidiane Gassama\t\n"
	queries := "Mamadu Djaló\ta\nNdeye Awa N'Diaye\tb\nZoltan Kowalczyk\t\nAwa Njie\t\n\nCheick Tidjane Cassama\tc\n"
	pairs := "name1,name2,is_match\nAwa Diop,Awa Jobe,true\nAwa Diop,Awa Diop,1\nAwa Diop,Issa Fall,false\n"
	done := 0
	r, err := Run(context.Background(), Options{
		Targets: strings.NewReader(targets), Queries: strings.NewReader(queries), Pairs: strings.NewReader(pairs),
		Progress: func(d, _ int) { done = d },
	})
	if err != nil {
		t.Fatal(err)
	}
	if r.Targets != 3 || r.Names != 4 || r.Queries != 5 || r.Mated != 3 || r.NonMated != 2 || r.Pairs != 3 || done != 3 {
		t.Errorf("counts: %+v", r)
	}
	if r.RecallAt1 != 1 || r.RecallAt10 != 1 || r.CandidateRecallAt200 != 1 || r.FalseAlertRate != 0.5 || r.BestF1 != 1 || r.QPS <= 0 {
		t.Errorf("results: %+v", r)
	}
}

func TestRunRefusesBadFiles(t *testing.T) {
	const goodT, goodQ = "a\tAwa Diop\t\n", "Awa Diop\ta\n"
	for _, c := range []struct{ name, targets, queries, pairs, want string }{
		{"missing tab", "a Awa Diop\n", goodQ, "", "targets line 1"},
		{"no id", "a\tAwa Diop\t1984\n\tAwa Diop\t\n", goodQ, "", "targets line 2"},
		{"unknown ids alone", goodT, "Awa\tz\nIssa Fall\t\n", "", "no id of the queries"},
		{"empty pairs", goodT, goodQ, "\n", "pairs: "},
		{"no such column", goodT, goodQ, "a,b\n", "no column name1"},
		{"bad label", goodT, goodQ, "name1,name2,is_match\nx,y,maybe\n", "pairs line 2"},
		{"another encoding", goodT + "b\tAwa Kant\x8e\t\n", goodQ, "", "targets line 2: the letters come out garbled"},
		{"ids behind commas", goodT, "Awa Diop,a1\nIssa Fall,\n", "", "queries: names and ids are separated by tabs"},
		{"a comma in a name", goodT, goodQ, "name1,name2,is_match\nDiop, Awa,Awa Diop,true\n", "pairs line 2: 4 columns"},
		{"targets alone", goodT, "-", "", "give targets and queries"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := Options{Targets: strings.NewReader(c.targets), Queries: strings.NewReader(c.queries)}
			if c.queries == "-" {
				o.Queries = nil
			}
			if c.pairs != "" {
				o.Pairs = strings.NewReader(c.pairs)
			}
			_, err := Run(context.Background(), o)
			if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "Awa") {
				t.Errorf("error %v, want %q and no name", err, c.want)
			}
		})
	}
}

// TestRunTakesFilesAsTheyCome: headers, byte order marks, ids with #, tabs in names,
// dates in words, ids of nobody, very long names.
func TestRunTakesFilesAsTheyCome(t *testing.T) {
	targets := "\ufeffid\tname\tbirth\r\n#1\tMamadou\tDiallo\tabout 1984\r\nb\tAwa Ndiaye\r\nc\t" + strings.Repeat("Ba ", 700_000) + "\t\n"
	queries := "name\tid\nMamadu\tDjaló\t#1\nAwa Njie\tb\nIssa Fall\tnobody\nZoltan Kowalczyk\n" + strings.Repeat("x", 2_000_000) + "\t\n"
	r, err := Run(context.Background(), Options{Targets: strings.NewReader(targets), Queries: strings.NewReader(queries)})
	if err != nil {
		t.Fatal(err)
	}
	if r.Targets != 3 || r.Queries != 4 || r.Mated != 2 || r.RecallAt1 != 1 || r.NonMated != 2 || r.UnknownIDs != 1 || r.UnreadBirths != 1 {
		t.Errorf("%+v", r)
	}
	r, err = Run(context.Background(), Options{Targets: strings.NewReader(""), Queries: strings.NewReader("")})
	if err != nil || r.Targets != 0 || r.Queries != 0 {
		t.Errorf("empty files: %+v %v", r, err)
	}
}

// TestRunReadsSpreadsheets: the same three files as spreadsheets save them.
func TestRunReadsSpreadsheets(t *testing.T) {
	for name, c := range map[string]struct{ targets, queries, pairs string }{
		"French CSV":      {"id;name;birth\r\na;Mamadou Diallo;1984\r\nb;Awa Ndiaye;\r\n", "Name;ID;\r\nMamadu Djaló;a;\r\nZoltan Kowalczyk;;\r\n", "name1;name2;is_match\r\nAwa Diop;Awa Jobe;VRAI\r\nAwa Diop;Issa Fall;FAUX\r\n;;\r\n"},
		"other columns":   {"A list\n\nname\tremark\tid\nMamadou Diallo\tx\ta\nAwa Ndiaye\t\tb\n", "id\tname\na\tMamadu Djaló\n\tZoltan Kowalczyk\n", "is_match\tname2\tname1\ntrue\tAwa Diop\tAwa Jobe\nfalse\tAwa Diop\tIssa Fall\n"},
		"quoted, in tabs": {"\"a\"\t\"Diallo, Mamadou\"\t\"1984\"\nb\tAwa Ndiaye\t\n", "\"Djaló, Mamadu\"\t\"a\"\nZoltan Kowalczyk\t\n", "\"name1\", \"name2\", \"is_match\"\n\"Diop, Awa\", \"Awa Jobe\", \"1\"\nAwa Diop, Issa Fall, 0\n"},
	} {
		r, err := Run(context.Background(), Options{Targets: strings.NewReader(c.targets), Queries: strings.NewReader(c.queries), Pairs: strings.NewReader(c.pairs)})
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if r.Targets != 2 || r.Names != 2 || r.Mated != 1 || r.NonMated != 1 || r.RecallAt1 != 1 || r.Pairs != 2 || r.BestF1 != 1 {
			t.Errorf("%s: %+v", name, r)
		}
	}
}

func TestBestF1(t *testing.T) {
	list := []labelled{{0.9, true}, {0.8, true}, {0.8, false}, {0.5, false}, {0.3, true}}
	f1, threshold, precision, recall := bestF1(list, 3)
	if threshold != 0.3 || math.Abs(f1-0.75) > 1e-9 || math.Abs(precision-0.6) > 1e-9 || recall != 1 {
		t.Errorf("F1 %.3f at %.2f, precision %.3f, recall %.3f", f1, threshold, precision, recall)
	}
	if f1, _, _, _ := bestF1(nil, 3); f1 != 0 {
		t.Errorf("F1 of nothing is %v", f1)
	}
}
