package manifest

import (
	"vigie/internal/texts"
	"vigie/watchlist"
)

// Error says why a file is refused and what to do about it.
type Error struct {
	// Code names the cause, such as "no_persons".
	Code string
	// TooLarge reports that the file exceeds a limit.
	TooLarge bool
	Advice   watchlist.Advice
}

// Error implements error.
func (e *Error) Error() string { return e.Advice.English }

func errTooManyBytes() error {
	return &Error{"too_many_bytes", true, texts.Get("manifest.too_many_bytes", MaxBytes>>20)}
}

func errTooManyPersons() error {
	return &Error{"too_many_persons", true, texts.Get("manifest.too_many_persons", MaxPersons)}
}

func errNobody() error {
	return &Error{"no_persons", false, texts.Get("manifest.nobody")}
}

func errOtherMessage() error {
	return &Error{"not_paxlst", false, texts.Get("manifest.other_message")}
}
