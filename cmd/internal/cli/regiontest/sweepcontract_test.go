package regiontest

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"vigie/internal/testkit"

	"github.com/getkin/kin-openapi/openapi3"
)

// operation is what the sweeps need of an operation of the contract.
type operation struct {
	id, method, path string
	// media lists the media types of the body, with multipart last.
	media []string
	// needsSample is true if the operation takes a body or requires a query parameter.
	needsSample, takesIfMatch bool
	isOnStops, isHarmless     bool
}

var loadContract = sync.OnceValues(func() (*openapi3.T, error) {
	return openapi3.NewLoader().LoadFromFile("../../../../api/openapi.yaml")
})

// listOperations returns all operations of the contract, with those of sweptLast at the end.
func listOperations(t *testing.T) []operation {
	contract, err := loadContract()
	must(t, err)
	var all []operation
	for path, item := range contract.Paths.Map() {
		for method, declared := range item.Operations() {
			all = append(all, readOperation(method, path, item, declared))
		}
	}
	slices.SortFunc(all, func(a, b operation) int {
		return cmp.Or(slices.Index(sweptLast, a.id)-slices.Index(sweptLast, b.id), strings.Compare(a.id, b.id))
	})
	return all
}

func readOperation(method, path string, item *openapi3.PathItem, declared *openapi3.Operation) operation {
	permission, _ := declared.Extensions["x-permission"].(string)
	op := operation{
		id: declared.OperationID, method: method, path: path,
		isOnStops:  strings.HasPrefix(permission, "verdicts."),
		isHarmless: method == "GET" || declared.Extensions["x-change"] == "harmless",
	}
	if declared.RequestBody != nil {
		op.media = slices.Sorted(maps.Keys(declared.RequestBody.Value.Content))
		op.needsSample = true
	}
	for _, parameter := range slices.Concat(item.Parameters, declared.Parameters) {
		if parameter.Value.In == openapi3.ParameterInQuery && parameter.Value.Required {
			op.needsSample = true
		}
		if parameter.Value.Name == "If-Match" {
			op.takesIfMatch = true
		}
	}
	return op
}

func findOperation(t *testing.T, id string) operation {
	t.Helper()
	all := listOperations(t)
	i := slices.IndexFunc(all, func(op operation) bool { return op.id == id })
	if i < 0 {
		t.Fatalf("the contract has no operation %s", id)
	}
	return all[i]
}

var must = testkit.Must
