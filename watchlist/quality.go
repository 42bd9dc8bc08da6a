package watchlist

// FaceQuality says how good a face sample is. It is measured when the photo is
// taken in. A stored photo without a unified score gets one later.
type FaceQuality struct {
	// InterEye is the distance between the eye centres, in pixels of the photo as
	// sent.
	InterEye float64 `json:"inter_eye_px" cbor:"1,keyasint"`
	// Sharpness says how much of the face's contrast is fine detail, without unit:
	// see DESIGN.md of matcher/face. Faces enrolled before Measures was recorded
	// hold the variance of the Laplacian instead.
	Sharpness float64 `json:"sharpness" cbor:"2,keyasint"`
	// Dark and Bright are the shares of the face's luminance that are clipped.
	Dark   float64 `json:"dark" cbor:"3,keyasint"`
	Bright float64 `json:"bright" cbor:"4,keyasint"`
	// Flags lists what is wrong with the photo without making it useless, by the
	// Flag* codes, what to mend first before all.
	Flags []string `json:"flags,omitempty" cbor:"5,keyasint,omitempty"`
	// Measures names the formulas that Components were made by; "" when none were
	// recorded.
	Measures string `json:"measures,omitempty" cbor:"6,keyasint,omitempty"`
	// Components are the quality components of ISO/IEC 29794-5 that were measured.
	Components []QualityComponent `json:"components,omitempty" cbor:"7,keyasint,omitempty"`
}

// QualityComponent is one component of ISO/IEC 29794-5.
type QualityComponent struct {
	// Name is one of the Component* names.
	Name string `json:"name" cbor:"1,keyasint"`
	// Value is the native measure, in the unit that its name's comment gives.
	Value float64 `json:"value" cbor:"2,keyasint"`
	// Score is the component's quality score, 0 (worst) to 100.
	Score int `json:"score" cbor:"3,keyasint"`
}

// The components, by the names of ISO/IEC 29794-5 and its reference
// implementation.
const (
	// ComponentInterEye: pixels, corrected for the yaw.
	ComponentInterEye = "inter_eye_distance"
	// ComponentSharpness: see FaceQuality.Sharpness.
	ComponentSharpness = "sharpness"
	// ComponentYaw and ComponentRoll: degrees.
	ComponentYaw  = "head_pose_yaw"
	ComponentRoll = "head_pose_roll"
	// ComponentHeadSize: length from eyes to chin over the photo's height.
	ComponentHeadSize = "head_size"
	// ComponentLeftMargin and ComponentRightMargin: distances between the eyes.
	ComponentLeftMargin  = "leftward_crop"
	ComponentRightMargin = "rightward_crop"
	// ComponentUpMargin (room above the eyes) and ComponentDownMargin (below):
	// lengths from eyes to chin.
	ComponentUpMargin   = "margin_above"
	ComponentDownMargin = "margin_below"
	// ComponentUnderExposure and ComponentOverExposure: shares of the face.
	ComponentUnderExposure = "under_exposure_prevention"
	ComponentOverExposure  = "over_exposure_prevention"
	// ComponentUniformity: overlap of the cheeks' luminance histograms, 0 to 1.
	ComponentUniformity = "illumination_uniformity"
	// ComponentDynamicRange: entropy of the face's luminance, bits.
	ComponentDynamicRange = "dynamic_range"
	// ComponentLuminanceMean and ComponentLuminanceVariance: shares of full
	// luminance. The mean follows the skin as much as the light: it is shown and
	// decides nothing.
	ComponentLuminanceMean     = "luminance_mean"
	ComponentLuminanceVariance = "luminance_variance"
)

// The components that tell the conditions at a border. They are Vigie's own.
const (
	// ComponentEyesCover and ComponentMouthCover: how sure it is that they are hidden, 0 to 1.
	ComponentEyesCover  = "eyes_cover"
	ComponentMouthCover = "mouth_cover"
	// ComponentSceneLight: the highlights of the face and its surroundings, as a share of full luminance.
	ComponentSceneLight = "scene_light"
	// ComponentFaceContrast: the span from the face's shadows to its highlights, as a share of ComponentSceneLight.
	ComponentFaceContrast = "face_contrast"
	// ComponentBlur: how sure it is that the face is shaken or out of focus, 0 to 1.
	ComponentBlur = "blur"
	// ComponentPhotocopy: how sure it is that the photo went through a copier, 0 to 1.
	ComponentPhotocopy = "photocopy"
	// ComponentProportions: the face's width over its height.
	ComponentProportions = "face_proportions"
	// ComponentBystander: the side of the largest other face that was passed over, as a share of this one's.
	ComponentBystander = "bystander_size"
)

// ComponentUnified is the unified quality score of ISO/IEC 29794-5: how well the face can be recognised, from 1 to 100.
const ComponentUnified = "unified_quality_score"

// LeastUnifiedScore is the score from which a face may speak against an entry.
const LeastUnifiedScore = 50

// MakeRatedQuality returns the quality of a face of which only the unified score is known. A score of 0 stands for none.
func MakeRatedQuality(score int) FaceQuality {
	if score == 0 {
		return FaceQuality{}
	}
	return FaceQuality{Components: []QualityComponent{{Name: ComponentUnified, Score: score}}}
}

// FindUnifiedScore returns the unified score, or 0 if it was never measured.
func (q *FaceQuality) FindUnifiedScore() int {
	c, _ := q.Component(ComponentUnified)
	return c.Score
}

// IsRated reports whether the face has a unified score.
func (q *FaceQuality) IsRated() bool { return q.FindUnifiedScore() > 0 }

// IsHardToRecognise reports whether the face has a unified score, and it is too low.
func (q *FaceQuality) IsHardToRecognise() bool {
	return q.IsRated() && q.FindUnifiedScore() < LeastUnifiedScore
}

// Component gives a component by name; ok tells whether it was measured.
func (q *FaceQuality) Component(name string) (c QualityComponent, ok bool) {
	return Find(q.Components, func(c QualityComponent) bool { return c.Name == name })
}

// The codes of FaceQuality.Flags, beside FlagLowQualityReference.
const (
	// FlagLowResolution: the eyes are closer together than the bar asks.
	FlagLowResolution = "low_resolution"
	// FlagBlurred: too little fine detail.
	FlagBlurred = "blurred"
	// FlagDark and FlagBright: a large share of the face has no detail left. They
	// look at lost detail, never at the tone of the skin.
	FlagDark   = "clipped_dark"
	FlagBright = "clipped_bright"
	// FlagSideLit: one cheek has much less light than the other.
	FlagSideLit = "side_lit"
	// FlagTurned: the face is turned to a side.
	FlagTurned = "turned"
	// FlagTilted: the line of the eyes leans more than the bar allows.
	FlagTilted = "tilted"
	// FlagCropped: the face is too near to an edge of the photo.
	FlagCropped = "cropped"
	// FlagEyesCovered and FlagMouthCovered: something hides them, such as sunglasses or a cloth.
	FlagEyesCovered  = "eyes_covered"
	FlagMouthCovered = "mouth_covered"
	// FlagTooDark: neither the face nor its surroundings have light.
	FlagTooDark = "too_dark"
	// FlagBacklit: the surroundings have light, and the face has none.
	FlagBacklit = "backlit"
	// FlagPhotocopied: the face has no colour, and the hard tones of a copier.
	FlagPhotocopied = "photocopied"
	// FlagStretched: no face has such proportions, so the picture was squeezed or stretched.
	FlagStretched = "stretched"
	// FlagBystander: another face, about as large, was passed over.
	FlagBystander = "bystander"
	// FlagHardToRecognise: the unified score is too low, for whatever reason.
	FlagHardToRecognise = "hard_to_recognise"
	// FlagLowQualityProbe: the photo may find somebody, but rules nobody out. See FaceQuality.Cue.
	FlagLowQualityProbe = "low_quality_probe"
)

// FaceMeasure is what a photo was refused for: a component, its value and the
// limit that it missed.
type FaceMeasure struct {
	Component    string
	Value, Limit float64
}
