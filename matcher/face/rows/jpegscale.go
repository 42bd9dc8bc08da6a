package rows

import "image"

// scaleJPEG returns the scale at which DecodeJPEG decodes, in eighths, and the size of its picture.
func scaleJPEG(size image.Point) (eighths int, scaled image.Point) {
	for _, eighths = range []int{4, 2} {
		if scaled = size.Mul(eighths).Add(image.Pt(7, 7)).Div(8); scaled.X*scaled.Y <= maxWhole {
			break
		}
	}
	return eighths, scaled
}

// JPEGBytes returns the memory that DecodeJPEG takes, its Canvas included. samples counts those of all components for
// one pixel: 3 without subsampling, 1.5 for 4:2:0.
func JPEGBytes(size image.Point, samples float64) int64 {
	eighths, scaled := scaleJPEG(size)
	blocks := int64(samples * float64(size.X*size.Y) / 64)
	return blocks*int64(8+2*eighths*eighths) + CanvasBytes(scaled.X, scaled.Y)
}
