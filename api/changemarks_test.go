package api

import (
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

func TestEveryWriteSaysHowAMistakeIsMet(t *testing.T) {
	contract, err := openapi3.NewLoader().LoadFromFile("openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	marks := map[string]string{}
	for _, item := range contract.Paths.Map() {
		for method, operation := range item.Operations() {
			if method != "GET" {
				marks[operation.OperationID], _ = operation.Extensions["x-change"].(string)
			}
		}
	}
	for id, mark := range marks {
		undo, isUndone := strings.CutPrefix(mark, "undone by ")
		switch {
		case isUndone && marks[undo] != "", mark == "harmless", mark == "previewed":
		default:
			t.Errorf("%s has x-change %q: say harmless, previewed, or undone by which operation", id, mark)
		}
	}
}
