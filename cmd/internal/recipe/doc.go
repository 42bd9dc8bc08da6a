// Package recipe drafts the recipe of a face encoder from its ONNX file. What the file does not say is taken from the ArcFace
// convention, and listed as assumed.
package recipe
