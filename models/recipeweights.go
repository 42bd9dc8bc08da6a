package models

import (
	"errors"

	"google.golang.org/protobuf/encoding/protowire"
)

// ErrExternalWeights means that the runtime would read a part of a model from other files, which its digest does not cover.
var ErrExternalWeights = errors.New("its weights are in another file, which the digest does not cover: " +
	"save the model as one file, in PyTorch with external_data=False")

// nestings lists, for each message of onnx.proto that can hold a tensor, the fields that lead there.
var nestings = map[string]map[protowire.Number]string{
	"model":     {modelGraph: "graph", 20: "training", 25: "function"},
	"training":  {1: "graph", 2: "graph"},
	"function":  {7: "node", 11: "attribute"},
	"graph":     {graphNode: "node", graphInitializer: "tensor", 15: "sparse"},
	"node":      {5: "attribute"},
	"attribute": {5: "tensor", 6: "graph", 10: "tensor", 11: "graph", 22: "sparse", 23: "sparse"},
	"sparse":    {1: "tensor", 2: "tensor"},
}

// tensorExternalData is the field in which a tensor names its file.
const tensorExternalData = 13

// CheckWeights fails with ErrExternalWeights unless all of a model's tensors lie within it.
func CheckWeights(model []byte) error {
	type part struct {
		kind    string
		content graphMessage
	}
	for queue := []part{{"model", model}}; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		if p.kind == "tensor" && len(p.content.all(tensorExternalData)) > 0 {
			return ErrExternalWeights
		}
		for field, kind := range nestings[p.kind] {
			for _, content := range p.content.all(field) {
				queue = append(queue, part{kind, content})
			}
		}
	}
	return nil
}
