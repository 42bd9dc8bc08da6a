package manifest

import (
	"time"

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
	return warnOfField(CodeUnreadableValue, FieldBirth, line,
		"valeur impossible, ou mise par défaut par un logiciel, laissée hors de la recherche. Vérifiez-la sur le document.",
		"impossible, or filled in by a program, and left out of the search. Check it on the document.",
		"valor impossível, ou preenchido por um programa, excluído da pesquisa. Verifique-o no documento.")
}

func warnBirthHour(line int) Warning {
	return warnOfField(CodeUnreadableValue, FieldBirth, line,
		"son heure tardive peut désigner le lendemain. Vérifiez le jour sur le document, ou demandez un fichier sans heures.",
		"its late hour may stand for the next day. Check the day on the document, or ask for a file without hours.",
		"a hora tardia pode indicar o dia seguinte. Verifique o dia no documento ou peça um ficheiro sem horas.")
}
