package backend

import (
	"context"
	"iter"

	"vigie/index/listing"
	"vigie/watchlist"
)

// EntryReader reads this node's copy of the registry. Entries are shared: they are not changed.
type EntryReader interface {
	// Entry returns watchlist.ErrNotFound for an unknown id.
	Entry(id watchlist.EntryID) (*watchlist.Entry, error)
	// Entries returns at most limit entries after the given id, in the order of ids, that keep accepts (nil: all), and the id to go
	// on after, "" at the end.
	Entries(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) ([]*watchlist.Entry, watchlist.EntryID, error)
	// EntryChanges lists what its owner changed of an entry, the first change first.
	EntryChanges(id watchlist.EntryID) ([]watchlist.EntryChange, error)
	// CountEntryWrites says how often entries were written.
	CountEntryWrites() uint64
	// Position returns the raft index that the entries stand at.
	Position() (index, term uint64, stateHash string)
	// ListWritten returns the entries that were written or removed after a raft index. ok is false if this node cannot tell.
	ListWritten(since uint64) (ids []watchlist.EntryID, ok bool)
	// FindLastWrite returns the last raft index, up to the given one, at which an entry was written, or 0 if that is not known.
	FindLastWrite(until uint64) (uint64, error)
	// ReportsTo iterates over the hit reports on a country's entries by their Index, the newest first.
	ReportsTo(owner watchlist.Country) iter.Seq2[watchlist.HitReport, error]
	Erased(id string) (bool, error)
	ErasedOwner(id watchlist.EntryID) (string, error)
	AlertEnd(id watchlist.EntryID) (watchlist.AlertEnd, error)
}

// NameSearcher finds entries by name.
type NameSearcher interface {
	Search(ctx context.Context, q watchlist.NameQuery) ([]watchlist.NameMatch, error)
	// Alike lists the entries with a name that scores at least least against one of the given names. cut is true if there were too
	// many to list.
	Alike(ctx context.Context, list []watchlist.Name, least float64) (found []watchlist.NameMatch, cut bool, err error)
}

// EntryFinder finds entries by what is kept of them in memory.
type EntryFinder interface {
	// Find returns the first limit ids after the given one, in order, of the entries that keep accepts. keep sees only id,
	// status, category and the dates of review and end.
	Find(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) []watchlist.EntryID
	// ListRows returns all rows in an order. The slice is shared.
	ListRows(order listing.Order) []*listing.Row
	// FindRow returns nil for an unknown id.
	FindRow(id watchlist.EntryID) *listing.Row
}

// WarrantIndex finds the linked entries of a person.
type WarrantIndex interface {
	// ListWarrants returns a new slice with the entries of any status that have a watchlist.Entry.PersonID.
	ListWarrants(person watchlist.EntryID) []watchlist.EntryID
}

// TextSearcher finds entries of any status by what is written in them. Both methods fail with watchlist.ErrTextBuilding while the
// index can't answer.
type TextSearcher interface {
	// Wait returns once searches include a raft index.
	Wait(ctx context.Context, index uint64) error
	// Search also fails with a watchlist.FieldError with the pointer /text.
	Search(ctx context.Context, q watchlist.TextQuery) (watchlist.TextResult, error)
}

// Enroller makes a face sample out of a photo for enrolment, and gives the photo to keep (JPEG, upright, without metadata). It also
// judges photos without making anything of them. Errors are *watchlist.FaceError.
type Enroller interface {
	Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error)
	// Judge says whether Enrol, or Extract for a probe, would take the photo. The sample has no template; it holds what was measured
	// also when the photo is refused.
	Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error)
	// Model names the templates that this node makes, and takes in place of photos.
	Model() string
	// Detector says which face detector is in use.
	Detector() string
}

// Blobs keeps photos by hash.
type Blobs interface {
	// Put returns once a majority has the photo, or the calibration file. It fails with watchlist.ErrNotReplicated when too few
	// nodes can be reached.
	Put(ctx context.Context, photo []byte) (watchlist.BlobID, error)
	// Get reads it here or from a peer; watchlist.ErrNotFound when nobody has it.
	Get(ctx context.Context, id watchlist.BlobID) ([]byte, error)
	// Photo is Get for a photo of an entry, which may be a partner country's: then it is asked for there too.
	Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error)
	// ReadSmallCopy returns the small copy of a photo that an edge post holds, or nil.
	ReadSmallCopy(e watchlist.EntryID, id watchlist.BlobID) []byte
}

// StoredPhotos runs enrolled photos through the face engine again.
type StoredPhotos interface {
	// Examine says what the engine makes of the photo of f today. An error says nothing about the photo.
	Examine(ctx context.Context, f watchlist.Face) (watchlist.PhotoFinding, error)
	// Reencoding returns this node's progress from memory.
	Reencoding() watchlist.Reencoding
	// RequestReencoding has this node try every photo that lacks its second encoder's values.
	RequestReencoding()
}

// FaceComparer holds an entry's faces against each other. It is safe for concurrent use.
type FaceComparer interface {
	// Apart lists the places of faces that look like none of the others.
	Apart(faces []watchlist.Face) []int
}

// Distinctness judges whether an entry says enough to raise a lead at a border check. It is cheap enough for every write.
type Distinctness interface {
	// ToAdd names what would make an indistinct entry alert, and returns nil for any other entry.
	ToAdd(e *watchlist.Entry) []watchlist.Settle
}

// AlertForecaster says when entries alert.
type AlertForecaster interface {
	// ForecastAlerts returns a function for one goroutine that judges whole entries on the present list.
	ForecastAlerts() func(e *watchlist.Entry) watchlist.AlertForecast
	// ForecastAlertsUnder says when entries would alert under other search rules.
	ForecastAlertsUnder(watchlist.SearchRules) func(*watchlist.Entry) watchlist.AlertForecast
}

// Provisional are the entries that this node took while it had no quorum.
type Provisional interface {
	// All lists them, those whose time is over among them; they are not modified.
	All() []watchlist.ProvisionalEntry
	// Add makes one durable on this node alone.
	Add(p watchlist.ProvisionalEntry) error
	// Remove drops one; watchlist.ErrNotFound when there is none.
	Remove(id watchlist.EntryID) error
	// KeepPhoto keeps a photo on this node alone.
	KeepPhoto(ctx context.Context, photo []byte) (watchlist.BlobID, error)
}

// Eraser deletes records for good.
type Eraser interface {
	// EraseEnded erases all records whose end lies back as far as they are kept.
	EraseEnded(ctx context.Context, actor, reason string) (int, error)
	// Erasures returns the notes of what was erased, page by page.
	Erasures(after string, limit int) (list []watchlist.Erasure, next string, err error)
}

// ReportReader reads this node's copy of the reported documents. Reports are shared: they are not changed.
type ReportReader interface {
	// Report returns watchlist.ErrNotFound for an unknown id.
	Report(id watchlist.ReportID) (*watchlist.ReportedDocument, error)
	// Reports lists as EntryReader.Entries does.
	Reports(
		after watchlist.ReportID, limit int, keep func(*watchlist.ReportedDocument) bool,
	) ([]*watchlist.ReportedDocument, watchlist.ReportID, error)
	// FindReports returns the reports that may be about a document, withdrawn ones too.
	FindReports(ctx context.Context, d watchlist.Document) ([]watchlist.ReportID, error)
	// ListCorrectedReports returns the reports that were once about another document.
	ListCorrectedReports() []watchlist.ReportID
}

// DocumentHolders finds entries by the numbers of their documents.
type DocumentHolders interface {
	// DocumentHolders returns the ids of a country's own entries that may hold a normalised number.
	DocumentHolders(country watchlist.Country, number string) []watchlist.EntryID
}
