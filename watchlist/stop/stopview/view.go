package stopview

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Lead is a refreshed record of a stop, with what the reader may know of its subject.
type Lead struct {
	Record watchlist.Adjudication
	// Entry is nil for a reported document, and if the reader may see nothing of the entry.
	Entry *watchlist.Entry
	// Report is the reported document of such a record while the report counts.
	Report *watchlist.ReportedDocument
	// Arrests are all that are known on the entry.
	Arrests []watchlist.Arrest
	// Surroundings is zero for a reader who may not know them.
	Surroundings Surroundings
	// IsSamePerson tells that the entry describes the listed person of the first lead.
	IsSamePerson bool
	// Person is the same for all leads on one listed person.
	Person watchlist.EntryID
	// IsCorrected tells that the listed identity or the traveller's was corrected after the search.
	IsCorrected bool
	// IsMinor tells that the listed person was a minor at the search. A reader who may not see the birth is told that too.
	// MayBeAdult tells that the entry's dates of birth allow an adult as well.
	IsMinor, MayBeAdult bool
	// IsOverdue tells that the record has kept its traveller for longer than the country's limit.
	IsOverdue bool
	// IsOnPaper tells that the lead is printed, without the instruction that a screen shows beside it.
	IsOnPaper bool

	shownNationality watchlist.Country
}

// View is a stop as seen from one of its records. The traveller's own data is not in it, because each look at that is audited.
type View struct {
	// Warrants has one lead for each alert, the record's own first.
	Warrants []Lead
	Warnings []Warning
	// Photos are those of the listed person in all his warrants, portraits first.
	Photos  []Photo
	Custody Custody
	// Records are all that the view rests on, the record itself first.
	Records []*watchlist.Adjudication

	// Check is the search by which a person stopped the traveller. It is set only on paper, and may be nil.
	Check *watchlist.Encounter

	// compared are the leads that Weigh goes by.
	compared []Lead
}

// Photo is a listed photo.
type Photo struct {
	Entry watchlist.EntryID
	Face  watchlist.Face
}

// Assemble returns the view from the first of a stop's leads. Of the leads in evidenceOnly it shows nothing but how they compare.
func Assemble(leads []Lead, evidenceOnly ...Lead) View {
	v := View{Warrants: listWarrants(leads), Warnings: listWarnings(leads), Custody: mergeMeasures(leads)}
	v.compared = slices.Concat(leads, evidenceOnly)
	v.Photos = listPhotos(v.Warrants)
	for i := range leads {
		v.Records = append(v.Records, &leads[i].Record)
	}
	return v
}

// listWarrants keeps one record of each alert, since a second search gives a second one.
func listWarrants(leads []Lead) []Lead {
	warrants := []Lead{leads[0]}
	for _, l := range leads[1:] {
		if !lifecycle.IsWarrantOfStop(&l.Record) {
			continue
		}
		i := slices.IndexFunc(warrants, func(w Lead) bool { return w.Record.EntryID() == l.Record.EntryID() })
		if i < 0 {
			warrants = append(warrants, l)
		} else if i > 0 && l.Record.Status == watchlist.VerdictConfirmed {
			warrants[i] = l
		}
	}
	return warrants
}

func listPhotos(warrants []Lead) []Photo {
	var portraits, pictures []Photo
	for _, w := range warrants {
		if w.Entry == nil || !w.IsSamePerson {
			continue
		}
		for _, face := range slices.Backward(w.Entry.Faces) {
			switch {
			case face.Photo == "":
			case face.IsPictureOnly():
				pictures = append(pictures, Photo{w.Entry.ID, face})
			default:
				portraits = append(portraits, Photo{w.Entry.ID, face})
			}
		}
	}
	return append(portraits, pictures...)
}
