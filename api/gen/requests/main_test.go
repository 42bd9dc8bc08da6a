package main

import (
	"bytes"
	"os"
	"testing"
)

func TestRequestsAreTheContracts(t *testing.T) {
	t.Parallel()
	contract, err := os.ReadFile("../../openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	want, err := requests(contract)
	if err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile("../requests.json")
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Error("api/gen/requests.json is not what openapi.yaml says: run `make generate`")
	}
}
