package request

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"github.com/getkin/kin-openapi/openapi3"

	"vigie/internal/wrap"
	"vigie/node/account"
	"vigie/watchlist"
)

// Operation is what the contract declares for one operation.
type Operation struct {
	ID         string
	Permission account.Permission
	// Audit is the kind of event, "" for none.
	Audit watchlist.AuditKind
	// MaxBody and MaxMultipart cap the body in bytes; 0: no body is taken.
	MaxBody, MaxMultipart int64
	// MaxValues caps the list items and members of a JSON body.
	maxValues int
	// Consumes lists the request's media types, produces those of a successful answer.
	Consumes, produces []string
	// ServesLockedScreen is true if a screen may still ask for it once its session is locked or idle.
	ServesLockedScreen bool
	// NeedsProof is true if a person must have proved who they are a moment ago.
	NeedsProof bool
	// query lists the query parameters that it knows.
	query []string
	// body is the schema of its JSON body, if any, and params are its parameters, both for the fast-path validator.
	body   *FastSchema
	params []parameter
}

// parameter is one parameter of an operation.
type parameter struct {
	in, name string
	required bool
	schema   *FastSchema
}

// formRoom is what a form may hold besides one photo of the largest size.
const formRoom = 1 << 20

// FitPhoto returns copies of operations whose forms have room for one photo of a size.
func FitPhoto(ops map[string]*Operation, size int64) map[string]*Operation {
	fitted := make(map[string]*Operation, len(ops))
	for key, shared := range ops {
		op := *shared
		if op.MaxMultipart > 0 {
			op.MaxMultipart = max(op.MaxMultipart, size+formRoom)
		}
		fitted[key] = &op
	}
	return fitted
}

// RouteKey returns "METHOD path", the key of an operation. path has echo's syntax for parameters.
func RouteKey(method, path string) string { return method + " " + path }

var pathParam = regexp.MustCompile(`\{([a-z_]+)\}`)

// ReadOperations reads what every operation declares, by route key. It fails if an operation has no operationId, no known
// permission or no known audit kind, or takes a body without a size limit.
func ReadOperations(doc *openapi3.T) (map[string]*Operation, error) {
	ops := make(map[string]*Operation)
	var errs []error
	for path, item := range doc.Paths.Map() {
		for method, op := range item.Operations() {
			o, err := readOperation(item, op)
			if err != nil {
				errs = append(errs, fmt.Errorf("%s %s: %w", method, path, err))
				continue
			}
			ops[RouteKey(method, pathParam.ReplaceAllString(path, ":$1"))] = o
		}
	}
	return ops, errors.Join(errs...)
}

func readOperation(item *openapi3.PathItem, op *openapi3.Operation) (*Operation, error) {
	o := &Operation{ID: op.OperationID, maxValues: MaxValues}
	if o.ID == "" {
		return nil, errors.New("no operationId")
	}
	var perm, kind string
	if err := readExtension(op, "x-permission", &perm); err != nil {
		return nil, err
	}
	o.Permission = account.Permission(perm)
	if !o.Permission.Known() {
		return nil, errors.New("x-permission is missing or unknown")
	}
	if err := readExtension(op, "x-audit", &kind); err != nil {
		return nil, err
	}
	if !slices.Contains(auditKinds, watchlist.AuditKind(kind)) && kind != "none" {
		return nil, errors.New("x-audit is missing or unknown")
	}
	if kind != "none" {
		o.Audit = watchlist.AuditKind(kind)
	}
	if err := errors.Join(readExtension(op, "x-max-body", &o.MaxBody), readExtension(op, "x-locked-screen", &o.ServesLockedScreen),
		readExtension(op, "x-fresh-proof", &o.NeedsProof),
		readExtension(op, "x-max-multipart", &o.MaxMultipart), readExtension(op, "x-max-values", &o.maxValues)); err != nil {
		return nil, err
	}
	if op.RequestBody != nil {
		for ct := range op.RequestBody.Value.Content {
			o.Consumes = append(o.Consumes, ct)
			if ct == MediaJSON {
				o.body = CompileFastSchema(op.RequestBody.Value.Content[ct].Schema)
			}
			if ct == MediaMultipart && o.MaxMultipart <= 0 || ct != MediaMultipart && o.MaxBody <= 0 {
				return nil, errors.New("a body without x-max-body")
			}
		}
	}
	for status, r := range op.Responses.Map() {
		for ct := range r.Value.Content {
			if status[0] == '2' {
				o.produces = watchlist.AppendMissing(o.produces, ct)
			}
		}
	}
	for _, p := range slices.Concat(item.Parameters, op.Parameters) {
		if p.Value.In == openapi3.ParameterInQuery {
			o.query = append(o.query, p.Value.Name)
		}
		o.params = append(o.params,
			parameter{in: p.Value.In, name: p.Value.Name, required: p.Value.Required, schema: CompileFastSchema(p.Value.Schema)})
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
	return wrap.Error(err, name)
}

// CheckRoutes fails unless the served routes are exactly the contract's operations.
func CheckRoutes(ops map[string]*Operation, routes []string) error {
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
