package models

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
)

func encodeField(number protowire.Number, value string) string {
	return string(protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), value))
}

func TestAModelThatScalesItsInputIsRecognised(t *testing.T) {
	for operators, want := range map[string]bool{"Sub Mul Conv": true, "Identity Mul": true, "Conv Mul": false, "Transpose Conv Add": false} {
		graph := ""
		for i, operator := range strings.Fields(operators) {
			node := encodeField(nodeInput, fmt.Sprint(i)) + encodeField(nodeOutput, fmt.Sprint(i+1)) + encodeField(nodeOperator, operator)
			graph += encodeField(graphNode, node)
		}
		if ScalesItsInput([]byte(encodeField(modelGraph, graph)), "0") != want {
			t.Errorf("%s: want %t", operators, want)
		}
	}
}

func TestExternalWeightsAreFoundWhereverATensorLies(t *testing.T) {
	for place, path := range map[string][]protowire.Number{
		"an initializer": {7, 5}, "a sparse one": {7, 15, 1}, "a constant": {7, 1, 5, 5}, "a branch": {7, 1, 5, 6, 5},
		"a function": {25, 7, 5, 5},
	} {
		for field, want := range map[protowire.Number]error{tensorExternalData: ErrExternalWeights, initializerName: nil} {
			model := encodeField(field, "weights.data")
			for _, number := range slices.Backward(path) {
				model = encodeField(number, model)
			}
			if err := CheckWeights([]byte(model)); err != want {
				t.Errorf("%s with field %d: %v", place, field, err)
			}
		}
	}
}
