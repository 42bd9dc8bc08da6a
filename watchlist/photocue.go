package watchlist

import "slices"

// The codes of the cues for a photo that was searched, but is too poor to rule anybody out.
const (
	CuePhotoEyesCovered  = "photo_eyes_covered"
	CuePhotoMouthCovered = "photo_mouth_covered"
	CuePhotoTooDark      = "photo_too_dark"
	CuePhotoBacklit      = "photo_backlit"
	CuePhotoBlurred      = "photo_blurred"
	CuePhotoStretched    = "photo_stretched"
	CuePhotoBystander    = "photo_bystander"
	// CuePhotoPoor stands for every other cause, such as a tiny or turned face.
	CuePhotoPoor = "photo_poor"
)

// cueOfFlag gives the cue that carries a flag's advice.
var cueOfFlag = map[string]string{
	FlagEyesCovered:     CuePhotoEyesCovered,
	FlagMouthCovered:    CuePhotoMouthCovered,
	FlagTooDark:         CuePhotoTooDark,
	FlagBacklit:         CuePhotoBacklit,
	FlagBlurred:         CuePhotoBlurred,
	FlagStretched:       CuePhotoStretched,
	FlagBystander:       CuePhotoBystander,
	FlagLowQualityProbe: CuePhotoPoor,
}

// Cue returns the code of the one cue that helps a poor probe photo most, and "" for any other photo.
func (q *FaceQuality) Cue() string {
	if !slices.Contains(q.Flags, FlagLowQualityProbe) {
		return ""
	}
	if code, found := cueOfFlag[q.Flags[0]]; found {
		return code
	}
	return CuePhotoPoor
}

// CueAdvice returns the instruction of a CuePhoto* code. ok is false for other cues.
func CueAdvice(code string) (a Advice, ok bool) {
	for flag, cue := range cueOfFlag {
		if cue == code {
			return PhotoAdvice(flag)
		}
	}
	return Advice{}, false
}
