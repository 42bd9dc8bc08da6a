package api

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"
	"github.com/getkin/kin-openapi/routers/gorillamux"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist"
)

const (
	mediaPatch = "application/merge-patch+json"
	mediaJPEG  = "image/jpeg"
)

// sharedContract is parsed once for all rigs; parsing takes longer than most tests.
var sharedContract = sync.OnceValue(ReadContract)

// sharedRoutes finds the operation of a request in the contract.
var sharedRoutes = sync.OnceValues(func() (routers.Router, error) {
	doc, err := loadContract(requests)
	if err != nil {
		return nil, err
	}
	return gorillamux.NewRouter(doc)
})

// syncBuffer is a log that may be read while it is written.
type syncBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (s *syncBuffer) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.Write(p)
}

func (s *syncBuffer) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.String()
}

func (r *rig) newHasher() *account.Hasher {
	r.Helper()
	h, err := account.NewHasher(account.PasswordCost(), 1)
	if err != nil {
		r.Fatal(err)
	}
	return h
}

// ask is one request; the zero value of a field leaves it out.
type ask struct {
	method, path string
	role         watchlist.Role
	token        string
	body         any // string and []byte as they are, anything else as JSON
	kind         string
	header       map[string]string
	remote       string
}

func (r *rig) request(a ask) *http.Request {
	r.Helper()
	var body io.Reader
	switch b := a.body.(type) {
	case nil:
	case string:
		body = strings.NewReader(b)
	case []byte:
		body = bytes.NewReader(b)
	default:
		j, err := json.Marshal(b)
		if err != nil {
			r.Fatal(err)
		}
		body = bytes.NewReader(j)
	}
	req := httptest.NewRequestWithContext(context.Background(), a.method, a.path, body)
	req.RemoteAddr = "192.0.2.7:4711"
	if a.remote != "" {
		req.RemoteAddr = a.remote
	}
	if a.role != "" {
		a.token = r.tokens[a.role]
	}
	if a.token != "" {
		req.Header.Set("Authorization", "Bearer "+a.token)
	}
	if a.body != nil {
		req.Header.Set("Content-Type", request.MediaJSON)
	}
	if a.kind != "" {
		req.Header.Set("Content-Type", a.kind)
	}
	for k, v := range a.header {
		req.Header.Set(k, v)
	}
	return req
}

// do serves one request and checks the answer against the contract.
func (r *rig) do(a ask) *httptest.ResponseRecorder {
	r.Helper()
	rec := httptest.NewRecorder()
	req := r.request(a)
	r.s.Handler().ServeHTTP(rec, req)
	r.conforms(req, rec)
	return rec
}

// conforms checks an answer against the contract, if its address is in it.
func (r *rig) conforms(req *http.Request, rec *httptest.ResponseRecorder) {
	r.Helper()
	routes, err := sharedRoutes()
	if err != nil {
		r.Fatal(err)
	}
	route, params, err := routes.FindRoute(req)
	if err != nil {
		return
	}
	if (rec.Code == 422 || rec.Code == 429) && route.Operation.Responses.Status(rec.Code) == nil {
		r.Errorf("%s does not declare %d, so generated clients have no type for it", route.Operation.OperationID, rec.Code)
	}
	err = openapi3filter.ValidateResponse(context.Background(), &openapi3filter.ResponseValidationInput{
		RequestValidationInput: &openapi3filter.RequestValidationInput{Request: req, PathParams: params, Route: route},
		Status:                 rec.Code, Header: rec.Header(), Body: io.NopCloser(bytes.NewReader(rec.Body.Bytes())),
		Options: &openapi3filter.Options{IncludeResponseStatus: true, AuthenticationFunc: openapi3filter.NoopAuthenticationFunc},
	})
	if err != nil {
		r.Errorf("%s %s: the answer %d doesn't fit the contract: %v", req.Method, req.URL.Path, rec.Code, err)
	}
}

// want does a request and checks its status.
func (r *rig) want(status int, a ask) *httptest.ResponseRecorder {
	r.Helper()
	rec := r.do(a)
	if rec.Code != status {
		r.Fatalf("%s %s: status %d, want %d: %s", a.method, a.path, rec.Code, status, rec.Body)
	}
	return rec
}

// problem does a request and checks that it is refused with a code; the answer
// must be a whole problem.
func (r *rig) problem(code string, a ask) client.Problem {
	r.Helper()
	rec := r.do(a)
	p := decode[client.Problem](r, rec)
	k := request.Fail(code)
	if p.Code != code {
		r.Fatalf("%s %s: %d %q, want %q: %s", a.method, a.path, rec.Code, p.Code, code, rec.Body)
	}
	if rec.Code != k.Status() || p.Status != k.Status() || p.Type != "urn:vigie:problem:"+code || p.Title != k.Title() || p.TraceId == "" ||
		p.TraceId != rec.Header().Get("X-Trace-Id") || rec.Header().Get("Content-Type") != request.MediaProblem {
		r.Fatalf("%s %s: not a whole problem: %d %v %s", a.method, a.path, rec.Code, rec.Header(), rec.Body)
	}
	return p
}

func decode[T any](t testing.TB, rec *httptest.ResponseRecorder) T {
	t.Helper()
	var v T
	if err := json.Unmarshal(rec.Body.Bytes(), &v); err != nil {
		t.Fatalf("decode %d %s: %v", rec.Code, rec.Body, err)
	}
	return v
}

// lastEvent gives the newest audit event.
func (r *rig) lastEvent() watchlist.AuditEvent {
	r.Helper()
	r.tap.mu.Lock()
	defer r.tap.mu.Unlock()
	if len(r.tap.events) == 0 {
		r.Fatal("no audit event")
	}
	return r.tap.events[len(r.tap.events)-1]
}

func (r *rig) eventCount() int {
	r.tap.mu.Lock()
	defer r.tap.mu.Unlock()
	return len(r.tap.events)
}

// withPassport gives an entryInput a document, which no second entry may have.
var withPassport = map[string]any{"documents": []any{map[string]any{"type": "passport", "number": "O00012345", "issuer": "GIN"}}}

// withTemplate gives an entryInput the face that replayAsk looks for.
var withTemplate = map[string]any{"faces": []any{map[string]any{"template": map[string]any{"model": testModel, "values": ramp(128)}}}}

func entryInput(change ...map[string]any) map[string]any {
	m := map[string]any{
		"category": "smuggler", "action": "locate",
		"names":       []any{map[string]any{"kind": "primary", "full": "Mamadou DIALLO"}},
		"births":      []any{map[string]any{"date": "1984-05-17", "place": "Labé"}},
		"sex":         "M",
		"legal_basis": "warrant 12/2026", "offence": "smuggling of migrants", "case_reference": "DKR-1",
		"issued": "2026-11-01T00:00:00Z", "review_by": "2027-11-01T00:00:00Z", "expires_at": "2028-11-01T00:00:00Z",
	}
	for _, c := range change {
		maps.Copy(m, c)
	}
	return m
}

func probeInput(change ...map[string]any) map[string]any {
	m := map[string]any{
		"names": []any{map[string]any{"full": "Mamadu Djallo"}}, "purpose": "border_check", "reason": "lane 3",
	}
	for _, c := range change {
		maps.Copy(m, c)
	}
	return m
}

func searchInput(change ...map[string]any) map[string]any {
	m := map[string]any{"q": "diallo", "purpose": "investigation", "reason": "case review"}
	for _, c := range change {
		maps.Copy(m, c)
	}
	return m
}

// enrolled creates an entry and gives its id.
func (r *rig) enrolled(change ...map[string]any) string {
	r.Helper()
	rec := r.want(http.StatusCreated, ask{method: "POST", path: "/v1/entries", role: watchlist.RoleAdministrator, body: entryInput(change...)})
	return decode[client.EntryWritten](r, rec).Id
}

// jsonText gives a value's JSON.
func jsonText(t testing.TB, v any) string {
	t.Helper()
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func newRecorder() *httptest.ResponseRecorder { return httptest.NewRecorder() }
