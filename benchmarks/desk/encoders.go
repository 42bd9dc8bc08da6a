package desk

import (
	"vigie/models"
	"vigie/models/calibrate"
)

// encoders says how a node compares faces.
type encoders struct {
	// model names the node's templates, which are the first dim values of those of Options.Faces.
	model string
	dim   int
	// parts and modelsDir are empty for dlib alone. Such a node takes templates without running the face engine.
	parts     []calibrate.Part
	modelsDir string
}

// dlibAlone returns the encoders of a node without a second one.
func dlibAlone() encoders { return encoders{model: models.DlibModel, dim: models.DlibDim} }

// isPair reports whether there is a second encoder.
func (e encoders) isPair() bool { return len(e.parts) > 0 }

// template returns a template as the API takes it.
func (e encoders) template(values []float32) object {
	return object{"values": values[:e.dim], "model": e.model}
}
