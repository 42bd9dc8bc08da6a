// Package condition tells from an aligned face whether its eyes or mouth are covered, and whether it is blurred or photocopied.
// Each answer is a logistic regression. The benchmarks' area "cues" fits the weights, which must be done again when a feature changes.
//
// The code in classifier.go holds the logistic regression that the face engine applies and that area fits.
package condition
