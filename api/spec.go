package api

import (
	_ "embed" // the contract
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"

	"vigie/api/auth"
	"vigie/api/quick"
	"vigie/watchlist"
)

//go:generate sh -c "cd gen && go tool -modfile=../../tools/go.mod oapi-codegen -config server.yaml ../openapi.yaml"
//go:generate sh -c "cd gen && go tool -modfile=../../tools/go.mod oapi-codegen -config client.yaml ../openapi.yaml"
//go:generate go run -C gen/requests .

// contract is for whoever asks for it, requests the part that requests are checked against.
var (
	//go:embed openapi.yaml
	contract []byte
	//go:embed gen/requests.json
	requests []byte
)

// operation is what the contract declares for one operation.
type operation struct {
	id         string
	permission auth.Permission
	// audit is the kind of event, "" for none.
	audit watchlist.AuditKind
	// maxBody and maxMultipart cap the body in bytes; 0: no body is taken.
	maxBody, maxMultipart int64
	// maxValues caps the list items and members of a JSON body.
	maxValues int
	// consumes lists the request's media types, produces the answer's.
	consumes, produces []string
	// query lists the query parameters that it knows.
	query []string
	// body is the schema of its JSON body, if any, and params are its parameters, both
	// for the quick check.
	body   *quick.Schema
	params []parameter
}

// parameter is one parameter of an operation.
type parameter struct {
	in, name string
	required bool
	schema   *quick.Schema
}

// smallBody is the declared size up to which a body isn't counted among the
// uploads in flight.
const smallBody = 64 << 10

// weighBody returns what a body counts for among the uploads in flight: its declared length, the operation's limit if it declares
// none (-1), or 0 if it is small.
func (o *operation) weighBody(length int64, form bool) int64 {
	limit := o.maxBody
	if form {
		limit = o.maxMultipart
	}
	if length < 0 {
		length = limit
	}
	if length <= smallBody {
		return 0
	}
	return min(length, limit)
}

// formRoom is what a form may hold besides one photo of the largest size.
const formRoom = 1 << 20

// fitPhoto raises the limit of the operation's form, if it has one, so that one photo of a size fits.
func (o *operation) fitPhoto(size int64) {
	if o.maxMultipart > 0 {
		o.maxMultipart = max(o.maxMultipart, size+formRoom)
	}
}

// routeKey returns "METHOD path", the key of an operation. path has echo's syntax for parameters.
func routeKey(method, path string) string { return method + " " + path }

var pathParam = regexp.MustCompile(`\{([a-z_]+)\}`)

// Contract is the API's contract on its way from its text. Servers may share one.
type Contract struct {
	wait func() (*openapi3.T, error)
}

// ReadContract begins to read the contract, as far as requests are concerned, which a
// program need not wait for before it calls New.
func ReadContract() *Contract {
	c := &Contract{sync.OnceValues(loadRequests)}
	go c.wait()
	return c
}

// loadRequests parses the contract of requests and removes its security requirements: the guard
// checks them, and the validator would read whole bodies for their sake.
func loadRequests() (*openapi3.T, error) {
	doc, err := loadContract(requests)
	if err != nil {
		return nil, err
	}
	doc.Security = nil
	for _, item := range doc.Paths.Map() {
		for _, op := range item.Operations() {
			op.Security = nil
		}
	}
	return doc, nil
}

// loadContract parses a contract. Tests alone check that it is a sound one: that takes as
// long as a third of the reading.
func loadContract(text []byte) (*openapi3.T, error) {
	doc, err := openapi3.NewLoader().LoadFromData(text)
	if err != nil {
		return nil, fmt.Errorf("read the API contract: %w", err)
	}
	return doc, nil
}

// readOperations reads what every operation declares, by route key. It fails if an operation has no operationId, no known
// permission or no known audit kind, or takes a body without a size limit.
func readOperations(doc *openapi3.T) (map[string]*operation, error) {
	ops := make(map[string]*operation)
	var errs []error
	for path, item := range doc.Paths.Map() {
		for method, op := range item.Operations() {
			o, err := readOperation(item, op)
			if err != nil {
				errs = append(errs, fmt.Errorf("%s %s: %w", method, path, err))
				continue
			}
			ops[routeKey(method, pathParam.ReplaceAllString(path, ":$1"))] = o
		}
	}
	return ops, errors.Join(errs...)
}

func readOperation(item *openapi3.PathItem, op *openapi3.Operation) (*operation, error) {
	o := &operation{id: op.OperationID, maxValues: maxValues}
	if o.id == "" {
		return nil, errors.New("no operationId")
	}
	var perm, kind string
	if err := readExtension(op, "x-permission", &perm); err != nil {
		return nil, err
	}
	o.permission = auth.Permission(perm)
	if !o.permission.Known() {
		return nil, errors.New("x-permission is missing or unknown")
	}
	if err := readExtension(op, "x-audit", &kind); err != nil {
		return nil, err
	}
	if !slices.Contains(auditKinds, watchlist.AuditKind(kind)) && kind != "none" {
		return nil, errors.New("x-audit is missing or unknown")
	}
	if kind != "none" {
		o.audit = watchlist.AuditKind(kind)
	}
	if err := errors.Join(readExtension(op, "x-max-body", &o.maxBody), readExtension(op, "x-max-multipart", &o.maxMultipart), readExtension(op, "x-max-values", &o.maxValues)); err != nil {
		return nil, err
	}
	if op.RequestBody != nil {
		for ct := range op.RequestBody.Value.Content {
			o.consumes = append(o.consumes, ct)
			if ct == mediaJSON {
				o.body = quick.Compile(op.RequestBody.Value.Content[ct].Schema)
			}
			if ct == mediaMultipart && o.maxMultipart <= 0 || ct != mediaMultipart && o.maxBody <= 0 {
				return nil, errors.New("a body without x-max-body")
			}
		}
	}
	for _, r := range op.Responses.Map() {
		for ct := range r.Value.Content {
			if !slices.Contains(o.produces, ct) {
				o.produces = append(o.produces, ct)
			}
		}
	}
	for _, list := range []openapi3.Parameters{item.Parameters, op.Parameters} {
		for _, p := range list {
			if p.Value.In == openapi3.ParameterInQuery {
				o.query = append(o.query, p.Value.Name)
			}
			o.params = append(o.params, parameter{in: p.Value.In, name: p.Value.Name, required: p.Value.Required, schema: quick.Compile(p.Value.Schema)})
		}
	}
	return o, nil
}

// auditKinds are the kinds of event that an operation may declare. It is only read.
var auditKinds = []watchlist.AuditKind{
	watchlist.AuditSearch, watchlist.AuditRead, watchlist.AuditWrite, watchlist.AuditLogin,
	watchlist.AuditLogout, watchlist.AuditPolicy, watchlist.AuditExport, watchlist.AuditCluster,
}

// readExtension reads an x- field into dst; an absent one leaves dst alone.
func readExtension(op *openapi3.Operation, name string, dst any) error {
	v, ok := op.Extensions[name]
	if !ok {
		return nil
	}
	b, err := json.Marshal(v)
	if err == nil {
		err = json.Unmarshal(b, dst)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// checkRoutes fails unless the served routes are exactly the contract's operations.
func checkRoutes(ops map[string]*operation, routes []string) error {
	var errs []error
	for k := range ops {
		if !slices.Contains(routes, k) {
			errs = append(errs, fmt.Errorf("operation %s is not served", k))
		}
	}
	for _, r := range routes {
		if ops[r] == nil {
			errs = append(errs, fmt.Errorf("route %s is not in the contract", r))
		}
	}
	return errors.Join(errs...)
}

// contractHandler serves the whole contract as JSON, which the first who asks waits for.
func contractHandler() http.HandlerFunc {
	encoded := sync.OnceValues(func() ([]byte, error) {
		doc, err := loadContract(contract)
		if err != nil {
			return nil, err
		}
		return json.Marshal(doc)
	})
	return func(w http.ResponseWriter, _ *http.Request) {
		b, err := encoded()
		if err != nil { // tests would have told
			http.Error(w, "the contract can't be read", http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", mediaJSON)
		// A client that went away can't be told.
		_, _ = w.Write(b)
	}
}
