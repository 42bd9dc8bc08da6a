// Package recipe drafts the recipe of a face encoder from its ONNX file. What the file does not say is taken from the ArcFace
// convention, and listed as assumed.
//
// The code in graph.go and weights.go reads the structure of an ONNX file without the runtime.
package recipe
