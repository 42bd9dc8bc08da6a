package watchlist

import "vigie/internal/lazyregexp"

var (
	postPhoneRE = lazyregexp.New(`^[0-9+(][0-9 +().,/-]{2,63}$`)
	// reportedWordRE matches what is safe in a terminal and in a metric's label.
	reportedWordRE = lazyregexp.New(`^[ -~]{0,96}$`)
)

// ValidPostPhone reports whether a text may be stored as the phone numbers of a post. It may be empty.
func ValidPostPhone(text string) bool { return text == "" || postPhoneRE.MatchString(text) }

// PostContact is what a home knows of an edge post from its last request. Times are the home's, in Unix milliseconds.
type PostContact struct {
	Feed string `cbor:"1,keyasint"`
	At   int64  `cbor:"2,keyasint"`
	// The post knows of Size leaves of Epoch, and has applied the first Held. Lacks counts the records that it cannot find.
	Epoch uint64 `cbor:"3,keyasint,omitempty"`
	Size  uint64 `cbor:"4,keyasint,omitempty"`
	Held  uint64 `cbor:"5,keyasint,omitempty"`
	Lacks uint64 `cbor:"6,keyasint,omitempty"`
	// CurrentAt is when the post last had the whole list, or 0.
	CurrentAt int64 `cbor:"7,keyasint,omitempty"`
	// RefusesFeed tells that the post has put the feed in quarantine, or follows another history.
	RefusesFeed  bool `cbor:"8,keyasint,omitempty"`
	ClockInDoubt bool `cbor:"9,keyasint,omitempty"`
	// StateMark is the post's checksum of State. It is 0 if the post reports no state, and so are the fields below.
	StateMark uint32    `cbor:"10,keyasint,omitempty"`
	State     PostState `cbor:"11,keyasint,omitzero"`
	// ClockAhead is by how many seconds the post's clock is ahead of the home's.
	ClockAhead int64 `cbor:"12,keyasint,omitempty"`
	// UnsentSince is since when the post has had unsent findings at every request, or 0.
	UnsentSince int64 `cbor:"13,keyasint,omitempty"`
	// HomeAddresses holds the digests of the addresses at which the post looks for its home, or "" if it has not said.
	// It needs feature level 14.
	HomeAddresses string `cbor:"14,keyasint,omitempty"`
	// BrokenAt is when the connection broke on which the post waited for news, or 0. It needs feature level 15.
	BrokenAt int64 `cbor:"15,keyasint,omitempty"`
}

// HasState reports whether the post has described its machine.
func (c PostContact) HasState() bool { return c.StateMark != 0 }

// Supersedes reports whether c is the later of two contacts. One that a wrong clock has dated well after now supersedes none.
func (c PostContact) Supersedes(other PostContact, now int64) bool {
	const skewMillis = 60_000
	if c.At == 0 || c.At > now+skewMillis {
		return false
	}
	return c.At > other.At || other.At > now+skewMillis
}

// PostState is what an edge post says of its machine. Its home shows it, and grants nothing on it.
type PostState struct {
	Release string `cbor:"1,keyasint,omitempty"`
	// Model and SecondModel are the face encoders, and Calibration is the one in use for Model.
	Model       string `cbor:"2,keyasint,omitempty"`
	SecondModel string `cbor:"3,keyasint,omitempty"`
	Calibration string `cbor:"4,keyasint,omitempty"`
	// ModelsBehind tells that a calibration in force is not in use, or that listed faces were encoded by a model that the post lacks.
	ModelsBehind bool `cbor:"5,keyasint,omitempty"`
	// Disk is the state of the disk, as in a node's status.
	Disk            string `cbor:"6,keyasint,omitempty"`
	DiskFreePercent uint8  `cbor:"7,keyasint,omitempty"`
	// Unsent counts the verdicts, measures and alerts that wait for the home, and Provisional the entries that only the post has.
	Unsent      uint32 `cbor:"8,keyasint,omitempty"`
	Provisional uint32 `cbor:"9,keyasint,omitempty"`
	// Setup needs feature level 12.
	Setup PostSetup `cbor:"10,keyasint,omitzero"`
}

// PostSetup is the rest of what a home needs to tell whether a post checks as it does.
type PostSetup struct {
	// Reported is false for a post of an older release.
	Reported bool `cbor:"1,keyasint,omitempty"`
	// Detector is "" if the face engine is off. SecondCalibration is the one in use for SecondModel.
	Detector          string `cbor:"2,keyasint,omitempty"`
	SecondCalibration string `cbor:"3,keyasint,omitempty"`
	HasPasskeys       bool   `cbor:"4,keyasint,omitempty"`
	// LacksAddress tells that the machine lacks an IP address that the node listens at.
	LacksAddress bool `cbor:"5,keyasint,omitempty"`
}

// Valid reports whether the state is within its bounds.
func (s PostState) Valid() bool {
	for _, word := range []string{s.Release, s.Model, s.SecondModel, s.Calibration, s.Disk, s.Setup.Detector, s.Setup.SecondCalibration} {
		if !reportedWordRE.MatchString(word) {
			return false
		}
	}
	return s.DiskFreePercent <= 100
}
