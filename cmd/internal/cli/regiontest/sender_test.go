package regiontest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// sender is a list keeper who also sends files and a program's runs, as the console and a case system do.
type sender struct {
	*Account
	t    *testing.T
	runs *int
}

func newSender(t *testing.T, r *Region, service string) sender {
	return sender{r.AddAccount(r.Home, strings.ToLower(service), "keeper", "--service", service), t, new(int)}
}

// decodeAnswer returns a function that takes the results of a call, and fails the test unless it has succeeded.
func decodeAnswer[T any](t *testing.T) func(*http.Response, error) *T {
	return func(res *http.Response, err error) *T {
		t.Helper()
		answer, err := cli.Answer[T](res, err)
		must(t, err)
		return answer
	}
}

func (s sender) nameRun() string {
	*s.runs++
	return fmt.Sprint("run-", *s.runs)
}

var senderDay = time.Now().UTC().Truncate(24 * time.Hour)

func describeWarrant(name, caseReference string) client.EntryInput {
	return client.EntryInput{
		Names: []client.Name{{Kind: "primary", Full: name}}, Births: []client.Birth{{Date: "1980-03-14"}}, CaseReference: caseReference,
		Category: "smuggler", Action: "arrest", Offence: "smuggling", LegalBasis: "warrant",
		Issued: senderDay.AddDate(0, -1, 0), ReviewBy: senderDay.AddDate(0, 0, 10), ExpiresAt: senderDay.AddDate(0, 0, 20),
	}
}

func (s sender) sendLines(run string, lines ...client.ImportLine) []client.ImportResult {
	s.t.Helper()
	return decodeAnswer[client.ImportReport](s.t)(s.API.ImportEntries(s.t.Context(), run, nil, client.ImportRequest{Lines: lines})).Results
}

func (s sender) sendWarrant(reference string, e client.EntryInput) client.ImportResult {
	s.t.Helper()
	return s.sendLines(s.nameRun(), client.ImportLine{Line: 1, Reference: reference, Entry: e})[0]
}

func (s sender) endWarrant(run, reference string, kind client.EndKind) client.ImportResult {
	s.t.Helper()
	in := client.WithdrawalRequest{Reason: "court", Entries: []client.WithdrawnEntry{{Reference: reference, Kind: kind}}}
	return decodeAnswer[client.ImportReport](s.t)(s.API.WithdrawGone(s.t.Context(), run, in)).Results[0]
}

// sendFile has the node read a file of one row, and writes that.
func (s sender) sendFile(in client.ListRequest) client.ImportResult {
	s.t.Helper()
	read := decodeAnswer[client.ListReading](s.t)(s.API.ReadList(s.t.Context(), in))
	if len(read.Lines) != 1 {
		s.t.Fatalf("%s\n%+v %+v", in.File, read.Question, read.Problems)
	}
	l := read.Lines[0]
	if in.Kind == "documents" {
		lines := client.ReportImportRequest{Lines: []client.ReportImportLine{{Line: 1, Report: l.Report, Fields: l.Fields}}}
		return decodeAnswer[client.ImportReport](s.t)(s.API.ImportReports(s.t.Context(), s.nameRun(), nil, lines)).Results[0]
	}
	line := client.ImportLine{Line: 1, Id: l.Id, Revision: l.Revision, Entry: l.Entry, Review: l.Review, Source: l.Source, Update: l.Update}
	return s.sendLines(s.nameRun(), line)[0]
}

func (s sender) sendEdition(source, table string) client.ImportResult {
	s.t.Helper()
	set := map[string]string{
		"category": "smuggler", "action": "arrest", "offence": "smuggling", "legal_basis": "warrant",
		"expires_at": senderDay.AddDate(2, 0, 0).Format(time.DateOnly),
	}
	return s.sendFile(client.ListRequest{Kind: "entries", File: []byte(table), Source: source, Set: set})
}

func (s sender) exportTable(language string, ids ...string) string {
	s.t.Helper()
	res, err := s.API.ExportList(s.t.Context(), client.ListExport{Format: "csv", Reason: "review", ReviewSheet: language, Entries: &ids})
	must(s.t, err)
	defer res.Body.Close()
	table, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		s.t.Fatalf("%s: %v", table, err)
	}
	return string(table)
}

func (s sender) readEntry(id string) *client.Entry {
	s.t.Helper()
	return decodeAnswer[client.Entry](s.t)(s.API.GetEntry(s.t.Context(), id, nil))
}

// expect fails unless a line's result holds some words.
func (s sender) expect(result client.ImportResult, words ...string) client.ImportResult {
	s.t.Helper()
	s.Has(encodeJSON(result), words...)
	return result
}

func encodeJSON(value any) string {
	text, _ := json.Marshal(value) // The API's types are all plain data.
	return string(text)
}
