package dossier

import "time"

// Letter is the answer to a person who asked about their own data. Without Disclosed, every recipient gets the same
// text.
type Letter struct {
	Office, Name, Contact, Request string
	ReceivedAt, At                 time.Time
	// Disclosed is what the person is told in addition, in French.
	Disclosed string
}

// LetterPage renders the letter as printable HTML.
func LetterPage(l *Letter) ([]byte, error) {
	return render("letter.tmpl", l, func(s string) string { return s })
}
