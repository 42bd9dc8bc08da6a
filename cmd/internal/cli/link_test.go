package cli

import (
	"net/http"
	"testing"

	"vigie/api/client"
)

func TestProblemsAreToldWithFieldsAndHints(t *testing.T) {
	err := withProblemHint(&ProblemError{client.Problem{Status: 422, Title: "A rule is broken", Code: "invalid", Errors: []client.FieldProblem{
		{Pointer: "/names/0/full", Code: "no_letters", Detail: "a name has at least one letter"}, {Parameter: "limit", Code: "out_of_range"},
	}}})
	want := "the node says 422 A rule is broken\n  /names/0/full: a name has at least one letter\n  limit: out_of_range"
	if err.Error() != want {
		t.Errorf("got\n%s\nwant\n%s", err, want)
	}
	if ProblemCode(err) != "invalid" {
		t.Errorf("code %q", ProblemCode(err))
	}
	if _, err := Answer[struct{}](nil, http.ErrHandlerTimeout); err == nil {
		t.Error("a failed call gave an answer")
	}
}
