package watchlist

import (
	"crypto/sha256"
	"slices"
)

// PictureOnly is the model of a Face that holds a picture for people to look at, and is never searched. It is also the code of the
// advice that says so.
const PictureOnly = "picture_only"

// NewPicture returns the Face for a picture that cannot be encoded. Earlier releases reject a face without a template, but keep one
// of an unknown model and never compare it. So the template holds the picture's digest, which also tells two pictures apart.
func NewPicture(id string, picture []byte) Face {
	values := make([]float32, FirstValues)
	for i, b := range sha256.Sum256(picture) {
		values[i] = float32(b)
	}
	return Face{ID: id, Model: PictureOnly, Template: EncodeTemplate(values)}
}

// IsPictureOnly reports whether the face is never searched.
func (f *Face) IsPictureOnly() bool { return f.Model == PictureOnly }

// CanRuleOut reports whether the photo is known to be good, so that another face speaks against its entry.
func (f *Face) CanRuleOut() bool {
	return f.Quality.FindUnifiedScore() >= LeastUnifiedScore && !slices.Contains(f.Quality.Flags, FlagLowQualityReference)
}

// Limitation returns the PhotoAdvice code that tells the owner what a face can still catch, or "" for a sound one.
func (f *Face) Limitation() string {
	switch {
	case f.IsPictureOnly():
		return PictureOnly
	case slices.Contains(f.Quality.Flags, FlagLowQualityReference):
		return FlagLowQualityReference
	}
	return ""
}

// CountEncodedFaces counts the faces that are more than a picture.
func (e *Entry) CountEncodedFaces() (n int) {
	for i := range e.Faces {
		if !e.Faces[i].IsPictureOnly() {
			n++
		}
	}
	return n
}
