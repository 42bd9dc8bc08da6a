package object

import (
	"fmt"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
)

// form is one normalised way to name an object.
type form struct {
	text  string
	scope scope
	// isPart tells that the text leaves something out, which may differ. Two such forms never name the same object.
	isPart bool
}

// scope tells apart objects with the same text: by a phone's country code, or by the numbers beside a boat's name. Only numbers of
// one kind are compared, and an empty one fits every other.
type scope [numberKinds]string

// The kinds of number in a scope.
const (
	countryCode = iota
	imoNumber
	mmsiNumber
	callSign
	nationalNumber
	numberKinds
)

func (f form) matches(other form) bool {
	for kind, number := range f.scope {
		if number != "" && other.scope[kind] != "" && number != other.scope[kind] {
			return false
		}
	}
	return f.text == other.text && (!f.isPart || !other.isPart)
}

func listForms(o watchlist.Object) []form {
	if cell.EmptyName(o.Value) {
		return nil
	}
	switch text := fold(o.Value); o.Kind {
	case watchlist.ObjectPhone:
		return listPhoneForms(text)
	case watchlist.ObjectVehicle:
		return normaliseNumbers(listPlateForms(text))
	case watchlist.ObjectBoat:
		return normaliseNumbers(listBoatForms(text))
	}
	return nil
}

var dashes = strings.NewReplacer("–", "-", "—", "-", "‑", "-", "‐", "-")

func fold(text string) string { return cell.Fold(dashes.Replace(docnum.Digits(spellNumerals(text)))) }

func joinWords(text string) string { return strings.Join(cell.Words(text), "") }

// Keys returns the texts to file and look up an object under. Objects that are the Same share a key.
func Keys(o watchlist.Object) (keys []string) {
	keys = watchlist.Map(listForms(o), func(f form) string { return f.text })
	slices.Sort(keys)
	return slices.Compact(keys)
}

// Same reports whether two objects are one, however each is written.
func Same(a, b watchlist.Object) bool {
	if a.Kind != b.Kind {
		return false
	}
	others := listForms(b)
	return slices.ContainsFunc(listForms(a), func(f form) bool { return slices.ContainsFunc(others, f.matches) })
}

var remedies = map[watchlist.ObjectKind]string{
	watchlist.ObjectBoat:    "give the name or the registration of the boat",
	watchlist.ObjectVehicle: "give the number plate, with its letters and digits",
	watchlist.ObjectPhone:   "give one whole phone number, with or without its country code",
}

// Check lists the objects that no search could find, with pointers below /objects. Those that are stored already pass, so that
// their entry can still be changed.
func Check(objects []watchlist.Object, stored ...watchlist.Object) (errs watchlist.ValidationError) {
	for i, o := range objects {
		at := fmt.Sprintf("/objects/%d", i)
		if remedy, known := remedies[o.Kind]; !known {
			errs = append(errs, watchlist.FieldError{Pointer: at + "/kind", Code: "unknown_value", Detail: "use boat, vehicle or phone"})
		} else if len(listForms(o)) == 0 && !slices.Contains(stored, o) {
			errs = append(errs, watchlist.FieldError{Pointer: at + "/value", Code: "malformed", Detail: remedy})
		}
	}
	return errs
}
