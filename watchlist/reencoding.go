package watchlist

import "strings"

// FirstValues is how many values the first encoder has. Every composite template begins with them.
const FirstValues = 128

// FirstModel returns the model of the first encoder's values in a template of the given model.
func FirstModel(model string) string {
	first, _, _ := strings.Cut(model, ModelJoin)
	return first
}

// FirstPart returns the first encoder's values of a face, still encoded, or nil if the template does not begin with
// FirstValues of them. The caller may append to the result.
func (f *Face) FirstPart() []byte {
	const size = 4 * FirstValues
	if len(f.Template) < size || len(f.Template) > size && !IsComposite(f.Model) {
		return nil
	}
	return f.Template[:size:size]
}

// ReencodingState says whether a node is re-encoding stored photos and, if some are left, why not.
type ReencodingState string

// The states of re-encoding.
const (
	ReencodingWorking ReencodingState = "working"
	ReencodingDone    ReencodingState = "done"
	// ReencodingOnRequest: the encoder is for evaluation, and rewrites the list only when an administrator asks.
	ReencodingOnRequest ReencodingState = "on_request"
	// ReencodingUpgrading: a member still runs a release that can't apply the command.
	ReencodingUpgrading ReencodingState = "upgrading"
	// ReencodingSwitchedOff: face search is switched off.
	ReencodingSwitchedOff ReencodingState = "face_search_off"
	// ReencodingBlocked: the node can't write at present.
	ReencodingBlocked ReencodingState = "blocked"
)

// Reencoding is one node's count of the faces in its country's entries that have not ended. Each face is in one count.
type Reencoding struct {
	// State is "" on a node that re-encodes nothing: an edge post, or one without a second encoder.
	State ReencodingState
	// Done have a template of this node's encoders, and Pending are still to get one.
	Done, Pending int
	// The rest keep their templates: those enrolled without a photo, those whose photo no node has, those that
	// have another PhotoProblem, and those of another second encoder.
	NoPhoto, Missing, Failed, OtherEncoder int
}

// Total returns the number of faces counted.
func (r Reencoding) Total() int {
	return r.Done + r.Pending + r.NoPhoto + r.Missing + r.Failed + r.OtherEncoder
}

// PhotoProblem says why a stored photo does not give the template that is stored with it.
type PhotoProblem string

// The problems of stored photos.
const (
	// PhotoUpsideDown: the photo is not upright, and the template was made of it as it lies. It can be repaired.
	PhotoUpsideDown PhotoProblem = "upside_down"
	// PhotoUpsideDownGroup is the same for a photo that shows several faces when upright: a person must pick one.
	PhotoUpsideDownGroup PhotoProblem = "upside_down_group"
	// PhotoMissing: no node that answers has the photo.
	PhotoMissing PhotoProblem = "missing"
	// PhotoRefused: the face engine would not enrol the photo as it is stored.
	PhotoRefused PhotoProblem = "refused"
	// PhotoOtherFace: no face on the photo gives the stored template.
	PhotoOtherFace PhotoProblem = "other_face"
)

// PhotoFinding is what the face engine makes of a stored photo today.
type PhotoFinding struct {
	// Problem is "" if the photo gives its template again.
	Problem PhotoProblem
	// Sample is the enrolled face, upright. It is set without a problem, and for PhotoUpsideDown.
	// For PhotoOtherFace it may be the face that was found instead.
	Sample FaceSample
	// Upright is the JPEG to keep in place of a photo that is PhotoUpsideDown.
	Upright []byte
}
