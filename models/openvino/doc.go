// Package openvino converts a network in OpenVINO's intermediate representation (an XML graph and a file of weights) to
// ONNX, so that the ONNX Runtime can run an encoder that is published in no other form. Call Convert.
//
// It knows the layers of MobileNet-like networks with FP16 weights, and refuses all others. It does no arithmetic on
// the weights, so the same files give the same bytes on every machine and a recipe can name the result by its digest.
package openvino
