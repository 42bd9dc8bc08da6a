package models

import (
	"bytes"
	_ "embed"
)

// EarlierVersion is the version of dlib's calibration on official portraits alone. A cluster whose first decision names
// it was made by a release that shipped the files of EarlierCalibration.
const EarlierVersion = "cb8e25f7f1ac9"

var (
	//go:embed earlier/dlib.json
	earlierDlib []byte
	//go:embed earlier/reid-0095.json
	earlierComposite []byte
)

// EarlierCalibration gives the file that earlier releases shipped for a model, or nil if today's is the same. Their
// clusters compare by it until they adopt another.
func EarlierCalibration(model string) []byte {
	switch model {
	case DlibModel:
		return bytes.Clone(earlierDlib)
	case DlibModel + "+reid-0095/1":
		return bytes.Clone(earlierComposite)
	}
	return nil
}
