package docnum

import "strings"

// Likeness says how alike two document numbers are. A higher value is more alike.
type Likeness int

// The degrees of likeness.
const (
	// Different numbers have nothing to do with each other.
	Different Likeness = iota
	// Near numbers are one edit apart.
	Near
	// Confusable numbers differ by characters that readers confuse, by zeros after the letters
	// of a series, or by first letters that may be a label.
	Confusable
	// Padded numbers are digits alone and differ by leading zeros, which spreadsheets drop.
	// They are the same number if they have the same issuer.
	Padded
	// Same numbers are equal, as written or without their labels and remarks.
	Same
)

// MinNear is the shortest number for which one edit means anything: too many shorter ones are
// one edit apart by chance.
const MinNear = 6

// Compare says how alike two numbers are. Its result does not depend on their order.
func Compare(a, b Number) Likeness {
	switch {
	case a.Bare == "" || b.Bare == "":
		return Different
	case a.Bare == b.Bare || a.Written == b.Written:
		return Same
	}
	if digits := strings.TrimLeft(a.Bare, "0"); digits == strings.TrimLeft(b.Bare, "0") && allDigits(digits) && Identifies(digits) {
		return Padded
	}
	fa, fb := Fold(a.Bare), Fold(b.Bare)
	if key := a.Key(); fa == fb || key != "" && key == b.Key() {
		return Confusable
	}
	if min(len(fa), len(fb)) >= MinNear && OneEdit(fa, fb) {
		return Near
	}
	return Different
}

// Key is what numbers share that differ by zeros or by a doubtful label: the folded Serial
// without the zeros before its digits. It is "" when too little is left to name one document.
func (n Number) Key() string {
	digits := strings.TrimLeftFunc(n.Serial, func(r rune) bool { return r > '9' })
	series := n.Serial[:len(n.Serial)-len(digits)]
	if digits = strings.TrimLeft(digits, "0"); !Identifies(series + digits) {
		return ""
	}
	return strings.TrimLeft(Fold(series+digits), "0")
}

// Pad writes a number of digits alone with as many leading zeros as make it length long. It
// returns false for any other number, and for one that is too long or names no single document.
func (n Number) Pad(length int) (string, bool) {
	digits := strings.TrimLeft(n.Bare, "0")
	if len(digits) > length || !allDigits(digits) || !Identifies(digits) {
		return "", false
	}
	return strings.Repeat("0", length-len(digits)) + digits, true
}

func allDigits(normal string) bool {
	return !strings.ContainsFunc(normal, func(r rune) bool { return r > '9' })
}
