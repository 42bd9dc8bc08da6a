package models

import (
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
)

// The numbers of the fields of onnx.proto that are read, each named by its message and field.
const (
	modelGraph                                           = 7
	graphNode, graphInitializer, graphInput, graphOutput = 1, 5, 11, 12
	nodeInput, nodeOutput, nodeOperator                  = 1, 2, 4
	initializerName                                      = 8
	valueName, valueType                                 = 1, 2
	typeTensor                                           = 1
	tensorElement, tensorShape                           = 1, 2
	shapeDimension                                       = 1
	dimensionValue                                       = 1
)

// float32Element is ONNX's number for that type.
const float32Element = 1

// graphMessage is an encoded protocol buffer. Reading stops at the first damaged field.
type graphMessage []byte

// all returns the values of a field, without the length of those that have one.
func (m graphMessage) all(field protowire.Number) (values []graphMessage) {
	for len(m) > 0 {
		number, kind, size := protowire.ConsumeField(m)
		if size < 0 {
			break
		}
		if number == field {
			_, _, tag := protowire.ConsumeTag(m)
			value := m[tag:size]
			if kind == protowire.BytesType {
				value, _ = protowire.ConsumeBytes(value)
			}
			values = append(values, value)
		}
		m = m[size:]
	}
	return values
}

func (m graphMessage) first(field protowire.Number) graphMessage {
	if values := m.all(field); len(values) > 0 {
		return values[0]
	}
	return nil
}

func (m graphMessage) number(field protowire.Number) int {
	n, _ := protowire.ConsumeVarint(m.first(field))
	return int(n)
}

// Tensor is an input or an output of a graph. A dimension that the file leaves open is 0.
type Tensor struct {
	Name      string
	IsFloat32 bool
	Shape     []int
}

// ListTensors returns what a model takes and gives. Both are empty if it is no ONNX file.
func ListTensors(model []byte) (inputs, outputs []Tensor) {
	graph := graphMessage(model).first(modelGraph)
	return listTensors(graph, graphInput), listTensors(graph, graphOutput)
}

// listTensors returns a graph's inputs or outputs. Older files list their weights among the inputs, and those are left out.
func listTensors(graph graphMessage, field protowire.Number) (tensors []Tensor) {
	weights := map[string]bool{}
	for _, w := range graph.all(graphInitializer) {
		weights[string(w.first(initializerName))] = true
	}
	for _, value := range graph.all(field) {
		kind := value.first(valueType).first(typeTensor)
		t := Tensor{Name: string(value.first(valueName)), IsFloat32: kind.number(tensorElement) == float32Element}
		for _, dimension := range kind.first(tensorShape).all(shapeDimension) {
			t.Shape = append(t.Shape, max(dimension.number(dimensionValue), 0))
		}
		if !weights[t.Name] {
			tensors = append(tensors, t)
		}
	}
	return tensors
}

// ScalesItsInput reports whether the first thing that a graph computes from its input is a shift or a factor.
func ScalesItsInput(model []byte, input string) bool {
	for _, node := range graphMessage(model).first(modelGraph).all(graphNode) {
		if !slices.ContainsFunc(node.all(nodeInput), func(name graphMessage) bool { return string(name) == input }) {
			continue
		}
		switch string(node.first(nodeOperator)) {
		case "Identity", "Transpose", "Cast":
			input = string(node.first(nodeOutput))
		case "Sub", "Add", "Mul", "Div":
			return true
		default:
			return false
		}
	}
	return false
}
