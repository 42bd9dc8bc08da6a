// Package models knows the biometric models that Vigie runs: which files they
// are (manifest, digests, licences, model cards), where they are found, and the
// calibration that turns a raw template into a comparable one and a comparison
// score into evidence. It holds no domain type and runs no model itself.
//
// The code in openvinoconvert.go, openvinograph.go and openvinoonnx.go converts a network in OpenVINO's intermediate representation (an XML
// graph and a file of weights) to ONNX, so that the ONNX Runtime can run an encoder that is published in no other form. Call
// ConvertOpenVINO.
//
// It knows the layers of MobileNet-like networks with FP16 weights, and refuses all others. It does no arithmetic on
// the weights, so the same files give the same bytes on every machine and a recipe can name the result by its digest.
//
// The code in recipe*.go drafts the recipe of a face encoder from its ONNX file. What the file does not say is taken from the ArcFace
// convention, and listed as assumed.
//
// The code in recipegraph.go and recipeweights.go reads the structure of an ONNX file without the runtime.
package models
