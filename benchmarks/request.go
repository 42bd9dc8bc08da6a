package benchmarks

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"
)

// Request is one call of a node's API.
type Request struct {
	Method, URL, APIKey string
	IdempotencyKey      string // It is left out when empty.
	Body                []byte // It is JSON, or nil.
}

// Send gives the status and the body of the answer. No status is an error.
func (r Request) Send(ctx context.Context, client *http.Client) (int, []byte, error) {
	req, err := http.NewRequestWithContext(ctx, r.Method, r.URL, bytes.NewReader(r.Body))
	if err != nil {
		return 0, nil, fmt.Errorf("make a request: %w", err)
	}
	if r.Method == http.MethodPatch {
		req.Header.Set("Content-Type", "application/merge-patch+json")
	} else if r.Body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if r.IdempotencyKey != "" {
		req.Header.Set("Idempotency-Key", r.IdempotencyKey)
	}
	req.Header.Set("Authorization", "Bearer "+r.APIKey)
	res, err := client.Do(req)
	if err != nil {
		return 0, nil, fmt.Errorf("ask a node: %w", err)
	}
	defer res.Body.Close()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		return 0, nil, fmt.Errorf("read the answer of %s: %w", req.URL.Host, err)
	}
	return res.StatusCode, b, nil
}

// EncodeJSON gives the JSON of what can't fail to encode.
func EncodeJSON(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err) // The types are constant.
	}
	return b
}

// A made-up entry is reviewed and expires after so many years.
const ReviewAfter, ExpireAfter = 1, 3

// MakeEntry gives a made-up entry as the API takes it, marked as specimen, with a template when one is given.
func MakeEntry(name string, template []float32, model string) map[string]any {
	now := time.Now().UTC()
	e := map[string]any{
		"category": "smuggler", "action": "locate", "specimen": true,
		"names":       []map[string]any{{"kind": "primary", "full": name}},
		"legal_basis": "specimen", "offence": "specimen", "case_reference": "BENCH",
		"issued": now.Format(time.RFC3339), "review_by": now.AddDate(ReviewAfter, 0, 0).Format(time.RFC3339),
		"expires_at": now.AddDate(ExpireAfter, 0, 0).Format(time.RFC3339),
	}
	if template != nil {
		e["faces"] = []map[string]any{{"template": map[string]any{"values": template, "model": model}}}
	}
	return e
}

// Call sends in as JSON, unless it is nil, and decodes the answer into out, unless that is nil.
// A json.RawMessage is sent as it is. A *[]byte receives the answer as it is. Any status but 2xx is a *Refusal.
func (r Request) Call(ctx context.Context, client *http.Client, in, out any) (err error) {
	if raw, ok := in.(json.RawMessage); ok {
		r.Body = raw
	} else if in != nil {
		if r.Body, err = json.Marshal(in); err != nil {
			return fmt.Errorf("encode the request: %w", err)
		}
	}
	status, answer, err := r.Send(ctx, client)
	switch raw, isRaw := out.(*[]byte); {
	case err != nil:
		return err
	case status/100 != 2:
		var problem struct{ Code string }
		_ = json.Unmarshal(answer, &problem) // The status is enough.
		return &Refusal{fmt.Errorf("%s %s: %d: %.400s", r.Method, r.URL, status, answer), status, problem.Code}
	case isRaw:
		*raw = answer
		return nil
	case out == nil:
		return nil
	}
	return json.Unmarshal(answer, out)
}

// Refusal is an answer whose status is not 2xx.
type Refusal struct {
	error
	Status int
	Code   string
}

// HasStatus reports whether err is a refusal with one of the statuses.
func HasStatus(err error, statuses ...int) bool {
	refusal, ok := errors.AsType[*Refusal](err)
	return ok && slices.Contains(statuses, refusal.Status)
}

// ImportLines is the number of entries in one request of an import.
const ImportLines = 256

// EncodeImport returns the request of an import of n entries that begins at the entry first.
func EncodeImport(first, n int, entry func(i int) map[string]any) json.RawMessage {
	var lines []map[string]any
	for i := first; i < min(first+ImportLines, n); i++ {
		lines = append(lines, map[string]any{"line": i + 1, "entry": entry(i)})
	}
	return EncodeJSON(map[string]any{"label": "benchmark", "lines": lines})
}

// MakePassportNumber returns the number of the n-th made-up passport.
func MakePassportNumber(n int) string { return fmt.Sprintf("A%08d", 10_000_019+7*n) }
