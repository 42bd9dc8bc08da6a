package edition

import (
	"reflect"

	"vigie/watchlist"
)

// keyedList is a list as indexItems returns it.
type keyedList struct {
	keys  []string
	items map[string]reflect.Value
}

func (l keyedList) has(key string) bool { return l.items[key].IsValid() }

// findOverruled finds the items that a person and the sender have corrected in two ways. It returns the key of the sender's correction
// by that of the person's. Keeping both would list a number, a birth or a nationality beside the one that was to replace it.
func findOverruled(last, sent, stored keyedList) map[string]string {
	overruled := map[string]string{}
	usedSent, usedStored := map[string]bool{}, map[string]bool{}
	for _, key := range last.keys {
		if sent.has(key) || stored.has(key) {
			continue
		}
		senders, persons := sent.findCorrection(key, last, usedSent), stored.findCorrection(key, last, usedStored)
		usedSent[senders], usedStored[persons] = true, true
		if senders != "" && persons != "" && !stored.has(senders) && !sent.has(persons) {
			overruled[persons] = senders
		}
	}
	return overruled
}

// findCorrection returns the key of the new item that has most likely taken the place of one of last, or "".
func (l keyedList) findCorrection(gone string, last keyedList, used map[string]bool) (found string) {
	best := -1
	for _, key := range l.keys {
		if last.has(key) || used[key] {
			continue
		}
		if likeness := measureLikeness(last.items[gone].Interface(), l.items[key].Interface()); likeness > best {
			found, best = key, likeness
		}
	}
	return found
}

// measureLikeness is the higher the more an item looks like a correction of another, and -1 if it can't be one. Warnings and lines of
// text never are: each is a decision of its own.
func measureLikeness(was, now any) int {
	switch x := was.(type) {
	case watchlist.Document:
		if y := now.(watchlist.Document); x.Type == y.Type {
			return countSharedEnds(x.Number, y.Number)
		}
	case watchlist.Birth:
		return countSharedEnds(x.From.String(), now.(watchlist.Birth).From.String())
	case watchlist.Object:
		if y := now.(watchlist.Object); x.Kind == y.Kind {
			return measureRespelling(x.Value, y.Value)
		}
	case watchlist.Name:
		if y := now.(watchlist.Name); x.Kind != watchlist.NamePrimary && y.Kind != watchlist.NamePrimary {
			return measureRespelling(x.Full, y.Full)
		}
	case watchlist.Country:
		return 0
	}
	return -1
}

// measureRespelling is measureLikeness for aliases and objects, of which a person may have many. Half of the text must have stayed.
func measureRespelling(was, now string) int {
	if shared := countSharedEnds(was, now); 2*shared >= len(was) {
		return shared
	}
	return -1
}

// countSharedEnds counts the bytes that two texts have in common at their start and at their end.
func countSharedEnds(a, b string) int {
	size, start, end := min(len(a), len(b)), 0, 0
	for start < size && a[start] == b[start] {
		start++
	}
	for start+end < size && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	return start + end
}
