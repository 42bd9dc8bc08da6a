package api

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"

	"vigie/api/internal/request"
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
		w.Header().Set("Content-Type", request.MediaJSON)
		// A client that went away can't be told.
		_, _ = w.Write(b)
	}
}
