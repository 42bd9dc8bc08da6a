package api

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/labstack/echo/v4"

	"vigie/api/internal/request"
	"vigie/internal/wrap"
)

//go:generate sh -c "cd gen && go tool -modfile=../../tools/go.mod oapi-codegen -config server.yaml ../openapi.yaml"
//go:generate sh -c "cd gen && go tool -modfile=../../tools/go.mod oapi-codegen -config client.yaml ../openapi.yaml"
//go:generate go run -C gen/requests .

// contract is the whole contract, which is served. requests is the part that requests are checked against.
var (
	//go:embed openapi.yaml
	contract []byte
	//go:embed gen/requests.json
	requests []byte
)

// Contract is the API's contract, parsed in the background. Servers may share one.
type Contract struct {
	wait func() (*requestRules, error)
	// encode returns the whole contract as JSON. The first client who asks for that waits for it.
	encode func() ([]byte, error)
}

// requestRules is what requests are checked against. It is only read.
type requestRules struct {
	operations map[string]*request.Operation
	validator  *request.Validator
}

// ReadContract begins to read the contract, as far as requests are concerned, which a program need not wait for before it calls New.
func ReadContract() *Contract {
	c := &Contract{wait: sync.OnceValues(loadRequests), encode: sync.OnceValues(encodeContract)}
	go c.wait()
	return c
}

// loadRequests parses the contract of requests and removes its security requirements: the guard checks them, and the validator would
// read whole bodies for their sake.
func loadRequests() (*requestRules, error) {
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
	ops, err := request.ReadOperations(doc)
	if err != nil {
		return nil, fmt.Errorf("the API contract is incomplete: %w", err)
	}
	return &requestRules{ops, request.NewValidator(doc)}, nil
}

// loadContract parses a contract. Tests alone check that it is a sound one: that takes as long as a third of the reading.
func loadContract(text []byte) (*openapi3.T, error) {
	doc, err := openapi3.NewLoader().LoadFromData(text)
	return doc, wrap.Error(err, "read the API contract")
}

func encodeContract() ([]byte, error) {
	doc, err := loadContract(contract)
	if err != nil {
		return nil, err
	}
	return json.Marshal(doc)
}

// serve answers with the whole contract.
func (c *Contract) serve(ec echo.Context) error {
	b, err := c.encode()
	if err != nil {
		return err
	}
	_ = ec.Blob(http.StatusOK, request.MediaJSON, b) // A client that went away can't be told.
	return nil
}
