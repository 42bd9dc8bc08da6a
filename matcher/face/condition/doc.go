// Package condition tells from an aligned face whether its eyes or mouth are covered, and whether it is blurred or photocopied.
// Each answer is a logistic regression. benchmarks/cmd/photocues fits the weights, which must be done again when a feature changes.
//
// The code in classifier.go holds the logistic regression that the face engine applies and benchmarks/cmd/photocues fits.
package condition
