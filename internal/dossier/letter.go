package dossier

import "time"

// Letter answers a person who asked about their own data. Without Disclosed it says the
// same to everybody, but for who they are.
type Letter struct {
	Office, Name, Contact, Request string
	ReceivedAt, At                 time.Time
	// Disclosed is what they are told beyond that, in French.
	Disclosed string
}

// LetterPage writes the letter, to be printed.
func LetterPage(l *Letter) ([]byte, error) {
	return render("letter.tmpl", l, func(s string) string { return s })
}
