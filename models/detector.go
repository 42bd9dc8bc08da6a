package models

// DetectorName names the face detector that runs beside a second encoder.
const DetectorName = "yunet"

// DetectorURL is the address of the folder in which the detector's makers publish it.
const DetectorURL = "https://raw.githubusercontent.com/ShiqiYu/libfacedetection.train/0047ac24afb1a50a0c6105001c89d1b5b805dbf1/onnx/"

// Detector returns the model file of that detector.
func Detector() File {
	return File{
		Name:    "yunet_n_dynamic.onnx",
		Size:    322906,
		SHA256:  "104ee26c71d5c270ce79a6b3dced91c91013260d29a6bf18f9296c5b8c4c2b12",
		Licence: "Apache-2.0, by its makers' repository",
		Source:  "YuNet-n, from ShiqiYu/libfacedetection.train at 0047ac24a",
		Card:    yunetCard,
	}
}

const yunetCard = `What: a small convolutional face detector that also gives the eyes, the tip of the nose and the corners of
the mouth. It tells where a face is, not whose it is.
Trained on: WIDER FACE, photos gathered from the web. The licence covers the weights, not those photos.
Known limits: it guesses the landmarks that a veil or sunglasses hide, and finds profiles, which Vigie refuses.`

// InstallDetector reads the detector from a source, checks it, and writes it into dir.
func InstallDetector(from Source, dir string) error {
	return installFromSource(Detector(), from, dir)
}
