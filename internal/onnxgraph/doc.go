// Package onnxgraph reads the structure of an ONNX file without the runtime.
package onnxgraph
