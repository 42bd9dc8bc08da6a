package client_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"testing"

	"vigie/api/client"
)

// connect returns a client with the API key of the environment. It trusts only the cluster's own certificate authority.
func connect() *client.Client {
	ca, err := os.ReadFile(os.Getenv("VIGIE_CA"))
	if err != nil {
		panic(err)
	}
	c, err := client.New(client.Config{Server: os.Getenv("VIGIE_SERVER"), CA: ca, Credential: os.Getenv("VIGIE_KEY")})
	if err != nil {
		panic(err)
	}
	return c
}

// Search by name and date of birth. Act on the outcome, and not on the number of candidates.
func Example() {
	probe := client.MatchRequest{
		Names: []client.ProbeName{{Full: "Mamadu Specimen"}}, Birth: client.ProbeBirth{Date: "1984-03-12"},
		Purpose: "test", Reason: "first call",
	}
	lead, err := client.Answer[client.Lead](connect().Match(context.Background(), probe))
	if err != nil {
		panic(err)
	}
	fmt.Println("by name:", lead.Outcome)
}

func ExampleClient_MatchPhotos() {
	photo, err := os.ReadFile(os.Getenv("PHOTO"))
	if err != nil {
		panic(err)
	}
	why := client.MatchRequest{Purpose: "test", Reason: "first photo"}
	lead, err := client.Answer[client.Lead](connect().MatchPhotos(context.Background(), why, client.Picture{Bytes: photo}))
	if err != nil {
		panic(err)
	}
	fmt.Println("by face:", lead.Outcome)
}

// A refusal has a stable code, and names each field that is wrong.
func ExampleError() {
	probe := client.MatchRequest{Birth: client.ProbeBirth{Date: "1984-13-45"}, Purpose: "test", Reason: "a wrong date"}
	_, err := client.Answer[client.Lead](connect().Match(context.Background(), probe))
	if refusal, ok := errors.AsType[*client.Error](err); ok {
		for _, field := range refusal.Errors {
			fmt.Println("refused:", refusal.Code, field.Pointer)
		}
	}
}

// TestExamplesAtANode prints what the examples print. TestE2EAPIGuide runs it beside a node, and reads that.
func TestExamplesAtANode(t *testing.T) {
	if os.Getenv("PHOTO") == "" {
		t.Skip("make test-e2e runs this")
	}
	Example()
	ExampleClient_MatchPhotos()
	ExampleError()
}
