package models

import (
	"encoding/binary"
	"encoding/xml"
	"errors"
	"fmt"
	"slices"
	"strconv"
)

// tensor is the output of a layer. values is nil unless it is a constant.
type tensor struct {
	name   string
	shape  []int64
	values []byte
}

// converter gathers the ONNX model, layer by layer.
type converter struct {
	weights          []byte
	nodes, constants []message
	input, output    message
}

// inputCounts holds the number of inputs of every type of layer that can be converted.
var inputCounts = map[string]int{
	"Parameter": 0, "Const": 0, "Convert": 1, "Result": 1, "Sigmoid": 1, "AvgPool": 1,
	"Add": 2, "Multiply": 2, "PReLU": 2, "Convolution": 2, "GroupConvolution": 2,
}

// ConvertOpenVINO returns the ONNX model of a network with one input and one output, from the content of its two files. The
// output is flattened to 1 x N values. An error names the layer that can't be converted.
func ConvertOpenVINO(graphXML, weights []byte) ([]byte, error) {
	var g graph
	if err := xml.Unmarshal(graphXML, &g); err != nil {
		return nil, fmt.Errorf("read the graph: %w", err)
	}
	sources := map[[2]int]int{} // sources maps a layer and an input port to the layer that feeds it.
	for _, e := range g.Edges {
		sources[[2]int{e.To, e.ToPort}] = e.From
	}
	c, outputs := converter{weights: weights}, map[int]tensor{}
	for _, l := range g.Layers {
		count, known := inputCounts[l.Type]
		if !known {
			return nil, fmt.Errorf("layer %d: the type %q can't be converted", l.ID, l.Type)
		}
		inputs := make([]tensor, count)
		for port := range inputs {
			from, connected := sources[[2]int{l.ID, port}]
			if inputs[port] = outputs[from]; !connected || inputs[port].name == "" {
				return nil, fmt.Errorf("layer %d (%s): no earlier layer feeds input %d", l.ID, l.Type, port)
			}
		}
		out, err := c.convertLayer(l, inputs)
		if err != nil {
			return nil, fmt.Errorf("layer %d (%s): %w", l.ID, l.Type, err)
		}
		outputs[l.ID] = out
	}
	if c.input == nil || c.output == nil {
		return nil, errors.New("the graph has no input or no output")
	}
	return encodeModel(c.nodes, c.constants, c.input, c.output), nil
}

// convertLayer adds a layer to the model and returns its output.
func (c *converter) convertLayer(l layer, in []tensor) (out tensor, err error) {
	out = tensor{name: "layer" + strconv.Itoa(l.ID), shape: l.Shape}
	switch l.Type {
	case "Parameter":
		if c.input != nil {
			return out, errors.New("the graph has a second input")
		}
		c.input = encodeValueInfo(out.name, l.Shape)
	case "Result":
		if c.output != nil || len(in[0].shape) < 2 {
			return out, errors.New("the graph must have one output, with a dimension for the batch")
		}
		count := int64(1)
		for _, n := range in[0].shape[1:] {
			count *= n
		}
		c.addNode("Flatten", out, in)
		c.output = encodeValueInfo(out.name, []int64{in[0].shape[0], count})
	case "Const":
		out.values, err = l.readWeights(c.weights)
	case "Convert":
		if out.values = in[0].values; out.values == nil { // The constant was widened to float32 when it was read.
			return out, errors.New("only constants may change their type")
		}
	case "Add", "Sigmoid":
		c.addNode(l.Type, out, in)
	case "Multiply":
		c.addNode("Mul", out, in)
	case "PReLU":
		// The runtime fuses a LeakyRelu with the convolution before it, which it can't do with a PRelu.
		if len(in[1].values) != 4 {
			return out, errors.New("the slope must be one constant")
		}
		c.addNode("LeakyRelu", out, in[:1], encodeFloat("alpha", binary.LittleEndian.Uint32(in[1].values)))
	case "AvgPool":
		if len(in[0].shape) != 4 || !slices.Equal(l.Data.Kernel, in[0].shape[2:]) || !slices.Equal(l.pads(), []int64{0, 0, 0, 0}) {
			return out, errors.New("the pooling must cover the whole picture, without padding")
		}
		c.addNode("GlobalAveragePool", out, in)
	default:
		err = c.addConvolution(l, out, in[0], in[1])
	}
	return out, err
}

// pads returns the padding in ONNX's order: before each axis, then after each.
func (l layer) pads() []int64 { return slices.Concat(l.Data.PadsBegin, l.Data.PadsEnd) }

// addConvolution adds a convolution. OpenVINO gives the groups of a grouped one a dimension of their own in the
// kernel, whereas ONNX counts them among the output channels.
func (c *converter) addConvolution(l layer, out, picture, kernel tensor) error {
	groups := int64(1)
	if s := kernel.shape; l.Type == "GroupConvolution" && len(s) == 5 {
		groups, kernel.shape = s[0], []int64{s[0] * s[1], s[2], s[3], s[4]}
	}
	if kernel.values == nil || len(kernel.shape) != 4 || l.Data.AutoPad != "explicit" {
		return errors.New("the kernel must be a constant of two dimensions, with explicit padding")
	}
	c.addNode("Conv", out, []tensor{picture, kernel},
		encodeInt("group", groups),
		encodeInts("kernel_shape", kernel.shape[2:]),
		encodeInts("strides", l.Data.Strides),
		encodeInts("dilations", l.Data.Dilations),
		encodeInts("pads", l.pads()))
	return nil
}

// addNode adds an operator, and a copy of each constant among its inputs.
func (c *converter) addNode(operator string, out tensor, in []tensor, attributes ...message) {
	names := make([]string, len(in))
	for port, t := range in {
		names[port] = t.name
		if t.values != nil {
			names[port] = out.name + "_" + strconv.Itoa(port)
			c.constants = append(c.constants, encodeConstant(names[port], t.shape, t.values))
		}
	}
	c.nodes = append(c.nodes, encodeNode(operator, out.name, names, attributes...))
}
