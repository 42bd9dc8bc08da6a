package models

import "google.golang.org/protobuf/encoding/protowire"

// The versions of the ONNX file format and of its operators, and its codes for types.
const (
	irVersion, opsetVersion = 8, 13

	tensorFloat                                 = 1
	attributeFloat, attributeInt, attributeInts = 1, 2, 7
)

// message is an encoded protocol buffer. The field numbers in this file are those of onnx.proto.
type message []byte

func (m message) addNumber(field protowire.Number, v int64) message {
	return protowire.AppendVarint(protowire.AppendTag(m, field, protowire.VarintType), uint64(v))
}

func (m message) addBytes(field protowire.Number, b []byte) message {
	return protowire.AppendBytes(protowire.AppendTag(m, field, protowire.BytesType), b)
}

func (m message) addText(field protowire.Number, s string) message {
	return m.addBytes(field, []byte(s))
}

// encodeModel encodes a ModelProto of encoded nodes, constants, input and output.
func encodeModel(nodes, constants []message, input, output message) []byte {
	var g message
	for _, n := range nodes {
		g = g.addBytes(1, n)
	}
	g = g.addText(2, "converted from OpenVINO")
	for _, c := range constants {
		g = g.addBytes(5, c)
	}
	g = g.addBytes(11, input).addBytes(12, output)
	return message{}.addNumber(1, irVersion).addBytes(7, g).addBytes(8, message{}.addNumber(2, opsetVersion))
}

// encodeNode encodes a NodeProto.
func encodeNode(operator, output string, inputs []string, attributes ...message) message {
	var m message
	for _, in := range inputs {
		m = m.addText(1, in)
	}
	m = m.addText(2, output).addText(3, output).addText(4, operator)
	for _, a := range attributes {
		m = m.addBytes(5, a)
	}
	return m
}

// encodeConstant encodes a TensorProto of little-endian float32 values.
func encodeConstant(name string, shape []int64, values []byte) message {
	var m message
	for _, n := range shape {
		m = m.addNumber(1, n)
	}
	return m.addNumber(2, tensorFloat).addText(8, name).addBytes(9, values)
}

// encodeValueInfo encodes the ValueInfoProto of a float32 tensor.
func encodeValueInfo(name string, shape []int64) message {
	var dims message
	for _, n := range shape {
		dims = dims.addBytes(1, message{}.addNumber(1, n))
	}
	tensor := message{}.addNumber(1, tensorFloat).addBytes(2, dims)
	return message{}.addText(1, name).addBytes(2, message{}.addBytes(1, tensor))
}

// encodeInts encodes an AttributeProto that lists whole numbers.
func encodeInts(name string, values []int64) message {
	m := message{}.addText(1, name)
	for _, v := range values {
		m = m.addNumber(8, v)
	}
	return m.addNumber(20, attributeInts)
}

// encodeInt encodes an AttributeProto of one whole number.
func encodeInt(name string, v int64) message {
	return message{}.addText(1, name).addNumber(3, v).addNumber(20, attributeInt)
}

// encodeFloat encodes an AttributeProto of one float32, given by its bits.
func encodeFloat(name string, bits uint32) message {
	m := protowire.AppendFixed32(protowire.AppendTag(message{}.addText(1, name), 2, protowire.Fixed32Type), bits)
	return message(m).addNumber(20, attributeFloat)
}
