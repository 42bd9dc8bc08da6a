package watchlist

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
)

// The bounds of an attachment.
const (
	// KeepAttachment is how long an undecided referral keeps its attachment, in milliseconds.
	KeepAttachment int64 = 72 * 3600 * 1000
	// MaxAttachedPhotos is the most photos of one attachment, and MaxAttachedPhoto the most bytes of each.
	MaxAttachedPhotos = 2
	MaxAttachedPhoto  = 1 << 20
	// MaxAttachment is the most bytes of an encoded attachment.
	MaxAttachment = MaxAttachedPhotos*MaxAttachedPhoto + 1<<16
)

// ErrReferralClosed means that a referral takes no attachment any more: it is decided or too old, or its entry is gone.
var ErrReferralClosed = errors.New("the referral takes no attachment any more")

// Attachment is what an officer sends to the second line with a referral. It is the only record of a traveller that
// reaches a disk, and it never enters a command, an audit event, a feed or a backup.
type Attachment struct {
	// Record is the adjudication that the referral opened.
	Record AdjudicationID `cbor:"1,keyasint"`
	// By is the account that searched, as Encounter.By names it.
	By string `cbor:"2,keyasint"`
	// At is when the first node took the attachment, in Unix milliseconds.
	At        int64     `cbor:"3,keyasint"`
	Traveller Traveller `cbor:"4,keyasint"`
	// Correction is the second line's last version of the traveller, or nil. Traveller stays as the officer sent it.
	Correction *Correction `cbor:"5,keyasint,omitempty"`
}

// Correction holds a traveller's data as the second line has established them, and the photos that it took.
type Correction struct {
	// By is the account, and At the time in Unix milliseconds.
	By        string    `cbor:"1,keyasint"`
	At        int64     `cbor:"2,keyasint"`
	Traveller Traveller `cbor:"3,keyasint"`
	// Undo holds what it takes to undo the last corrections, the oldest first. It is empty before feature level 13.
	Undo []CorrectionUndo `cbor:"6,keyasint,omitempty"`
	// ErrorsUntil is when a correction was last undone. Nothing is taken over from the versions before that time.
	ErrorsUntil int64 `cbor:"4,keyasint,omitempty"`
	// SetsAside names a search whose officer has attached somebody else. That traveller stays stored, and is shown to nobody.
	SetsAside QueryID `cbor:"5,keyasint,omitempty"`
}

// CorrectionUndo describes one correction: its time, the kinds of photo that it added, and the data and SetsAside that it replaced.
type CorrectionUndo struct {
	At        int64         `cbor:"1,keyasint"`
	Added     []PhotoSource `cbor:"2,keyasint,omitempty"`
	Data      Traveller     `cbor:"3,keyasint"`
	SetsAside QueryID       `cbor:"4,keyasint,omitempty"`
}

// MarksError reports whether the correction takes something back, which needs feature level 13.
func (c *Correction) MarksError() bool { return c.ErrorsUntil != 0 || c.SetsAside != "" }

// Validate is Traveller.Validate, except that a correction which marks an error needs no traveller.
func (c *Correction) Validate() ValidationError {
	if c.MarksError() && c.Traveller.IsZero() {
		return nil
	}
	return c.Traveller.Validate()
}

// Current returns the traveller as corrected. For each source of photos, the second line's photo takes the place of the officer's.
func (a *Attachment) Current() Traveller {
	if a.Correction == nil {
		return a.Traveller
	}
	return a.Correction.Traveller.CompletedBy(&a.Traveller)
}

// CompletedBy returns t with the photos of an earlier version whose source t lacks. If t has nothing but photos, the earlier
// data stay too.
func (t *Traveller) CompletedBy(earlier *Traveller) Traveller {
	out := *t
	if !t.hasData() {
		out = *earlier
	}
	out.Photos = slices.Clone(t.Photos)
	for _, old := range earlier.Photos {
		isReplaced := slices.ContainsFunc(t.Photos, func(p TravellerPhoto) bool { return p.Source == old.Source })
		if !isReplaced && len(out.Photos) < MaxAttachedPhotos {
			out.Photos = append(out.Photos, old)
		}
	}
	return out
}

// IsZero reports whether nothing is known of the traveller.
func (t *Traveller) IsZero() bool { return !t.hasData() && len(t.Photos) == 0 }

func (t *Traveller) hasData() bool {
	return len(t.Names)+len(t.Documents) > 0 || t.Birth != "" || t.BirthPlace != "" || t.Sex != "" || t.Nationality != "" ||
		t.Parents != Parents{}
}

// Traveller is what was read or typed about a referred traveller. Nothing in it is verified, indexed or searched.
type Traveller struct {
	Names       []string            `cbor:"1,keyasint,omitempty"`
	Birth       string              `cbor:"2,keyasint,omitempty"`
	BirthPlace  string              `cbor:"3,keyasint,omitempty"`
	Sex         Sex                 `cbor:"4,keyasint,omitempty"`
	Nationality Country             `cbor:"5,keyasint,omitempty"`
	Parents     Parents             `cbor:"6,keyasint,omitzero"`
	Documents   []TravellerDocument `cbor:"7,keyasint,omitempty"`
	Photos      []TravellerPhoto    `cbor:"8,keyasint,omitempty"`
	// FromDocument is as in Probe.
	FromDocument []EvidenceKind `cbor:"9,keyasint,omitempty"`
}

// TravellerDocument is a document that a referred traveller showed.
type TravellerDocument struct {
	Number string  `cbor:"1,keyasint"`
	Issuer Country `cbor:"2,keyasint,omitempty"`
}

// TravellerPhoto is a photo of a referred traveller. One that is Attachable is kept as it was sent, and no node decodes it.
type TravellerPhoto struct {
	Image  []byte      `cbor:"1,keyasint"`
	Source PhotoSource `cbor:"2,keyasint"`
}

// Validate lists what is wrong with a traveller's photos, or that nothing is given at all. The pointers lead into the
// API's request. The API's contract bounds the texts.
func (t *Traveller) Validate() ValidationError {
	k := &checker{}
	if len(t.Names)+len(t.Documents)+len(t.Photos) == 0 {
		k.add("/traveller", "required", "give a name, a document or a photo")
	}
	k.count("/traveller/photos", len(t.Photos), MaxAttachedPhotos)
	for i, p := range t.Photos {
		at := fmt.Sprintf("/traveller/photos/%d/image", i)
		if len(p.Image) > MaxAttachedPhoto {
			k.add(at, "too_long", "at most 1 MiB: send a smaller photo")
		}
		if !isPicture(p.Image) {
			k.add(at, "malformed", "not a picture that this node reads: send JPEG, PNG or WebP")
		}
	}
	return k.errs
}

// Attachable reports whether the photo can be attached as it is: it is small enough, and every browser shows it.
func (p TravellerPhoto) Attachable() bool {
	return len(p.Image) <= MaxAttachedPhoto && isPicture(p.Image)
}

// isPicture reports whether a file begins as JPEG, PNG or WebP files do.
func isPicture(b []byte) bool {
	isWebP := len(b) >= 12 && string(b[:4]) == "RIFF" && string(b[8:12]) == "WEBP"
	return isWebP || bytes.HasPrefix(b, []byte("\xff\xd8\xff")) || bytes.HasPrefix(b, []byte("\x89PNG\r\n\x1a\n"))
}

// AttachmentUntil returns when the record's attachment must be erased, in Unix milliseconds, or 0 if a decision has
// already ended it. Opening a record again does not bring back what a decision erased, but the traveller can be
// entered again. That starts another KeepAttachment, and so does a change that voids a hit, unless a measure was taken.
func (a *Adjudication) AttachmentUntil() int64 {
	ends := func(s VerdictStep) bool {
		return !s.Late && !s.Void && (s.Verdict == VerdictNotSamePerson || s.Verdict == VerdictInconclusive)
	}
	steps := a.Steps
	if a.Reversible {
		steps = steps[a.Round:]
	}
	switch {
	case a.Encounter.Object != "":
		return a.KeepUntil()
	case a.OverruledBy != "": // The reviewer must see who was let go.
		return a.DecidedAt + KeepAttachment
	case slices.ContainsFunc(steps, ends):
		return 0
	case a.Status == VerdictInconclusive && !a.HadCustody():
		if a.NeedsReview() { // The supervisor must see who was let go.
			return a.ReferredAt() + KeepAttachment
		}
		return 0
	case a.Status == VerdictConfirmed, a.HadCustody(), (a.VoidedAt != 0 || a.Conflict != "") && len(a.FollowUps) > 0:
		return a.KeepUntil()
	case a.Round > 0:
		return max(a.Steps[a.Round].At, a.VoidedAt) + KeepAttachment
	}
	return max(a.ReferredAt(), a.VoidedAt) + KeepAttachment
}

// ReferredAt returns the time from which a referral's age is counted: that of the search, unless the post's clock was
// ahead of the cluster's.
func (a *Adjudication) ReferredAt() int64 { return min(a.Encounter.At, a.OpenedAt) }

// AttachmentState says whether a referral's attachment can be shown, or why not.
type AttachmentState string

// The states of an attachment.
const (
	AttachmentPresent AttachmentState = "present"
	// AttachmentAbsent: no node has one. None was sent, or it is still on its way.
	AttachmentAbsent AttachmentState = "absent"
	// AttachmentUnreachable: a node that may have one does not answer.
	AttachmentUnreachable AttachmentState = "unreachable"
	// AttachmentLost: the record had one, and no node has it any more.
	AttachmentLost AttachmentState = "lost"
	// AttachmentErased: the record keeps none any more.
	AttachmentErased AttachmentState = "erased"
)
