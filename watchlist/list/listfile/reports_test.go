package listfile

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
	"vigie/watchlist/roster"
)

var reportNow = time.Date(2026, 11, 23, 0, 0, 0, 0, time.UTC)

// outcome returns the good numbers and the problems of a file.
func outcome(t *testing.T, file string) (good, bad []string, broken error) {
	t.Helper()
	records := readReportTable([]byte(file), "")
	if strings.HasPrefix(file, "{") {
		records = ReportsJSONLines([]byte(file))
	}
	for r, err := range records {
		var list Problems
		switch {
		case errors.As(err, &list):
		case err != nil:
			return good, bad, err
		default:
			if list = r.Check(reportNow, reportNow.AddDate(10, 0, 0)); len(list) == 0 {
				good = append(good, fmt.Sprint(r.Line, " ", r.Document.Number, " ", time.UnixMilli(r.Document.KeepUntil).UTC().Year()))
			}
		}
		for _, p := range list {
			bad = append(bad, fmt.Sprint(p.Line, " ", p.Field))
		}
	}
	return good, bad, nil
}

func TestReportTable(t *testing.T) {
	good, bad, err := outcome(t, "\ufeffType,number,issuer,status,reported,reference,number_to,keep_until,releasable_to,specimen,expiry\n"+
		"passport,A1,SEN,lost,2026-01-02,PV 1,,2030-01-01,MLI GMB,true,2031\n"+
		"passport,A100,SEN,stolen_blank,2026,PV 2,A199,,,,\n"+
		"passport,A1,SEN,lost,2026-13-02,PV 3,,soon,,maybe,\n"+
		"passport,,SEN,gone,2026,PV 4,,2020-01-01,,,\n"+
		"passport,A5,QQQ,lost,2026,,,,,,\n"+
		"passport,A6,SEN,,2026,PV 5,,2020-01-01,,,\n"+
		"passport,A7,SEN,lost,2026,,,,,,\n"+
		"too,few\n")
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"2 A1 2030", "3 A100 2036"}, good); d != "" {
		t.Errorf("good (-want +got):\n%s", d)
	}
	if d := cmp.Diff([]string{
		"4 reported", "4 keep_until", "4 specimen", "5 ", "6 issuer", "7 /status", "7 /keep_until", "8 /reference", "9 ",
	}, bad); d != "" {
		t.Errorf("problems (-want +got):\n%s", d)
	}
	for name, file := range map[string]string{
		"empty":          "",
		"missing column": "type;number;issuer;status;reported\n",
		"a workbook":     "PK\x03\x04",
		"no headers":     "passport,A1,SEN,lost,2026,PV 1\n",
	} {
		if _, _, err := outcome(t, file); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

func TestReportsJSONLines(t *testing.T) {
	good, bad, err := outcome(t,
		`{"type":"visa","number":"V1","issuer":"D","status":"revoked","reported":"2026-03","reference":"PV","keep_until":"2030-01-01"}

{"type":"visa","number":"V2","issuer":"D","status":"revoked","reported":"2026","reference":"PV","holder":"x"}
{"type":"visa","number":7}
[]
{"type":"visa"} {}
`)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"1 V1 2030"}, good); d != "" {
		t.Errorf("good (-want +got):\n%s", d)
	}
	if len(bad) != 4 || !strings.HasPrefix(bad[0], "3 ") || !strings.HasPrefix(bad[3], "6 ") {
		t.Errorf("problems %q", bad)
	}
}

// TestReportProblemsHideContents: what is wrong with a line is said without what it
// holds, since the words reach terminals and logs of jobs.
func TestReportProblemsHideContents(t *testing.T) {
	const secret = "PLANTED77"
	fields := []string{"passport", "A1", "SEN", "lost", "2026", "PV 1", "A2", "2031", "2031-01-01", "MLI", "true"}
	for i, column := range reportColumns {
		cells := slices.Clone(fields)
		cells[i] = secret + strings.Repeat(secret, 100)
		csv := strings.Join(reportColumns, ",") + "\n" + strings.Join(cells, ",") + "\n"
		jsonl := fmt.Sprintf("{%q:%q}\n{%q:[%q]}\n{%q:%q", column, cells[i], column, cells[i], column, cells[i])
		for _, records := range []iter.Seq2[*Report, error]{readReportTable([]byte(csv), ""), ReportsJSONLines([]byte(jsonl))} {
			for r, err := range records {
				bad := Problems{}
				if r != nil {
					bad = r.Check(reportNow, reportNow.AddDate(10, 0, 0))
				}
				if err == nil && len(bad) == 0 {
					t.Errorf("%s: a line of rubbish is good", column)
				}
				if text := fmt.Sprint(err, bad.Error()); strings.Contains(text, secret) {
					t.Errorf("%s: %s", column, text)
				}
			}
		}
	}
}

func FuzzReports(f *testing.F) {
	f.Add([]byte(strings.Join(reportColumns, ";")+"\npassport;A1;SEN;lost;2026;PV 1;A2;2031;2031-01-01;MLI GMB;true\n"), false)
	f.Add([]byte(
		`{"type":"visa","number":"V1","issuer":"D","status":"revoked","reported":"2026-03","reference":"PV","keep_until":"2030-01-01"}`), true)
	f.Fuzz(func(t *testing.T, b []byte, lines bool) {
		records := readReportTable(b, "02/01/2006")
		if lines {
			records = ReportsJSONLines(b)
		}
		for r, err := range records {
			if (r == nil) == (err == nil) {
				t.Fatal("a line gives a report or a problem, never both or none")
			}
			if r == nil || len(r.Check(reportNow, reportNow.AddDate(10, 0, 0))) > 0 {
				continue
			}
			// What is good here, the node takes: it has an end and, once owned, all
			// that a report must have.
			d := r.Document
			d.ID, d.Origin = "SEN-0192f0c1-5555-7abc-8def-0123456789ab", watchlist.Origin{Country: "SEN", Authority: "DPAF"}
			if err := d.Validate(); err != nil || d.KeepUntil <= reportNow.UnixMilli() {
				t.Fatalf("a good line is refused: %v", err)
			}
		}
	})
}

// TestReportNeedsANumber checks that "inconnu" is refused: whoever typed it as a traveller's
// number would be told that the document is stolen.
func TestReportNeedsANumber(t *testing.T) {
	csv := "type;number;issuer;status;reported;reference\npassport;inconnu;SEN;stolen;2026;PV 1\npassport;PP " +
		"A0471902;SEN;stolen;2026;PV 2\n"
	var got []string
	for r, err := range readReportTable([]byte(csv), "") {
		if err != nil {
			got = append(got, err.Error())
		} else if bad := r.Check(now, now.AddDate(1, 0, 0)); len(bad) > 0 {
			t.Error(bad)
		}
	}
	if len(got) != 1 || !strings.HasPrefix(got[0], "line 2: the row has no name and no document number") {
		t.Errorf("problems %q", got)
	}
}

// reportColumns are the headers of a table of reports, as the manual gives them.
var reportColumns = []string{
	"type", "number", "issuer", "status", "reported", "reference", "number_to", "expiry", "keep_until", "releasable_to", "specimen",
}

// readReportTable yields the reports of a table before they are checked.
func readReportTable(file []byte, layout string) iter.Seq2[*Report, error] {
	opt := Options{Options: roster.Options{Kind: roster.Documents, Today: now, Order: OrderOf(layout)}}
	list := &List{}
	book, err := loadBook(file, &opt)
	if err == nil {
		err = list.readTable(book, &opt)
	}
	if err == nil {
		if reports := list.readReportRows(&opt); list.Question == nil {
			return reports
		}
		err = *list.Question
	}
	return func(yield func(*Report, error) bool) { yield(nil, err) }
}
