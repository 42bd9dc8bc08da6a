package manifest

import (
	"time"

	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// dropImpossibleBirths takes the births that nobody has, and the one that a program has given to all, for unknown. Nobody can correct
// a carrier's file, so these travellers are searched without a birth, and a search that finds nothing does not clear them.
func (m *Manifest) dropImpossibleBirths(today time.Time) {
	births := map[string]watchlist.Birth{}
	for _, p := range m.Persons {
		if len(p.Names) > 0 {
			births[p.Names[0].Full] = p.Birth
		}
	}
	shared := cell.FindSharedBirth(births)
	for i := range m.Persons {
		p := &m.Persons[i]
		isShared := !shared.IsZero() && p.Birth.From == shared
		if isShared || cell.CheckBirth(p.Birth, today) != nil {
			p.Birth = watchlist.Birth{}
			p.warn(warnPlaceholderBirth(p.Line))
		}
	}
}

func warnPlaceholderBirth(line int) Warning {
	return warnOfField(CodeUnreadableValue, FieldBirth, line, texts.Get("manifest.placeholder_birth"))
}

func warnBirthHour(line int) Warning {
	return warnOfField(CodeUnreadableValue, FieldBirth, line, texts.Get("manifest.birth_hour"))
}
