package takenoff

import (
	"slices"
	"strconv"

	"vigie/watchlist"
)

// A refusal is recognised more strictly than a person who was taken off. An item that is recognised raises no lead until somebody
// decides, so a namesake with another birth must never be.

// DigestRefused returns the digests by which a refusal recognises an entry's person, joined with those that it has.
func DigestRefused(key []byte, e *watchlist.Entry, known []uint64) []uint64 {
	if len(known) >= maxDigests {
		return known
	}
	return digestPerson(key, e, "listed", "sought", known)
}

// DigestSought returns the digests of which a refusal has one if it may be about an entry's person.
func DigestSought(key []byte, e *watchlist.Entry) []uint64 {
	return digestPerson(key, e, "sought", "listed", nil)
}

// digestPerson digests the marks of one side. A mark that begins with a side says what that side lacks, so the other side always has it.
func digestPerson(key []byte, e *watchlist.Entry, own, other string, known []uint64) []uint64 {
	marks := []string{idMark + string(e.ID), idMark + string(e.PersonID())}
	for _, d := range e.Documents {
		marks = append(marks, markDocument(d.Number)...)
	}
	for _, f := range e.Faces {
		if len(f.Template) > 0 {
			marks = append(marks, "template|"+string(f.Template))
		}
	}
	for _, n := range e.Names {
		if n.Kind != watchlist.NameWeak {
			marks = append(marks, markBirths(reduceName(n.Full), e.Births, own, other)...)
		}
	}
	digests := slices.Clone(known)
	for _, mark := range marks[:min(len(marks), maxDigests)] {
		digests = append(digests, digestMark(key, watchlist.Origin{Country: e.ID.Origin()}, "refused", mark))
	}
	slices.Sort(digests)
	return slices.Compact(digests)
}

// markBirths combines two words of a name with a whole date, and the whole name with what is left if either side lacks the day or the year.
func markBirths(words []string, births []watchlist.Birth, own, other string) []string {
	marks := []string{markName(other+"|undated", words)}
	isDated := false
	for _, b := range births {
		if b.From.IsZero() || !b.To.IsZero() {
			continue
		}
		isDated = true
		year := "|year|" + strconv.Itoa(b.From.Year)
		marks = append(marks, markName(other+year, words))
		isPlaceholder := (b.From.Month == 1 && b.From.Day == 1) || (b.From.Month == 12 && b.From.Day == 31)
		if b.From.Day == 0 || isPlaceholder {
			marks = append(marks, markName(own+year, words))
			continue
		}
		day := "born|" + b.From.String()
		marks = append(marks, markName(day, words))
		for i, word := range words {
			for _, next := range words[i+1:] {
				marks = append(marks, markName(day, []string{word, next}))
			}
		}
	}
	if !isDated {
		marks = append(marks, markName(own+"|undated", words))
	}
	return marks
}

// DigestLink returns the digest that a refusal has if it is about an entry which its owner has linked with this one.
func DigestLink(key []byte, e *watchlist.Entry) uint64 {
	return digestMark(key, watchlist.Origin{Country: e.ID.Origin()}, "refused", idMark+string(e.PersonID()))
}
