package wanted

import (
	"strings"
	"sync"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// The classes of the words about an ending. They occur only in loadEndings.
const (
	saysExecuted class = iota + 100
	saysLifted
	saysMistaken
	saysExpired
)

var endKinds = map[class]watchlist.EndKind{
	saysExecuted: watchlist.EndExecuted, saysLifted: watchlist.EndLifted,
	saysMistaken: watchlist.EndMistaken, saysExpired: watchlist.EndExpired,
}

var loadEndings = sync.OnceValue(func() phrases {
	p := phrases{}
	// Offices also write "retiré" or "cancelled" after an arrest, so these words tell no kind.
	p.add(filler, `le, la, les, de, du, des, et, en, par, est, été, il, elle, déjà, depuis, the, of, on, in, by, and, is, was, has, been,
		he, she, already, since, do, da, em, por, pelo, pela, foi, já, el, del, fue, ha, sido, nº, تم, في, date, data, fecha, تاريخ,
		mandat/s, mandat/s d'arrêt, avis, avis de recherche, mesure/s, fiche/s, signalement/s, alerte/s, warrant/s, arrest warrant/s,
		alert/a/s, notice, mandado/s, mandado/s de captura, mandado/s de detenção, medida, orden, personne/s, individu/s, person/s/as,
		pessoa/s, liste, list/a, tribunal, cour, court, juge, judge, juiz, juez, jugement, ordonnance, décision, parquet, police, polícia,
		gendarmerie, inscrit/e, listed, retiré/e/s/es, radié/e/s/es, annulé/e/s/es, clos/e, clôturé/e, withdrawn, removed, closed,
		cancelled, canceled, retirad/o/a, cancelad/o/a, anulad/o/a, encerrad/o/a, janvier, février, mars, avril, mai, juin, juillet, août,
		septembre, octobre, novembre, décembre, january, february, march, april, june, july, august, september, october, november,
		december, janeiro, fevereiro, março, abril, maio, junho, julho, agosto, setembro, outubro, novembro, dezembro`)
	p.add(saysExecuted, `arrêté/e/s/es, arrestation, interpellé/e/s/es, interpelé/e/s/es, appréhendé/e/s/es, capturé/e/s/es, détenu/e/s/es,
		écroué/e/s/es, déféré/e/s/es, incarcéré/e/s/es, emprisonné/e/s/es, extradé/e/s/es, exécuté/e/s/es, mandat de dépôt,
		sous mandat de dépôt, sous md, garde à vue, gardé/e à vue, en prison, en détention, arrested, apprehended, captured, detained,
		remanded, jailed, imprisoned, incarcerated, extradited, executed, in custody, in prison, on remand, date of arrest, arrest date,
		detid/o/a/os/as, preso/s, presa/s, capturad/o/a/os/as, extraditad/o/a, cumprido/s, prisão preventiva, detenid/o/a/os/as,
		arrestad/o/a/os/as, encarcelad/o/a, en prisión, موقوف/ة/ين/ون, معتقل/ة/ين/ون, اعتقل/ت, مسجون/ة, سجين, اعتقاله/ا, توقيفه/ا,
		قبض عليه/ا, ألقي القبض عليه/ا`)
	p.add(saysLifted, `levé/e/s/es, mainlevée/s, main levée, recherche/s levée/s, levée/s de/s recherche/s, acquitté/e/s/es, acquittement,
		relaxé/e/s/es, innocenté/e/s/es, disculpé/e/s, amnistié/e/s, non lieu, hors de cause, mis/e hors de cause, mandat annulé,
		mandat rapporté, mandat révoqué, lifted, revoked, rescinded, quashed, acquitted, exonerated, charges dropped, nolle prosequi,
		levantad/o/a/os/as, revogad/o/a/os/as, absolvid/o/a/os/as, ilibad/o/a, absuelt/o/a, sobreseíd/o/a, براءة`)
	p.add(saysMistaken, `erreur, erreur d'identité, erreur sur la personne, homonyme, homonymie, error, mistake/n, mistaken identity,
		namesake, wrong person, wrong man, erro, erro de identidade, engano, homónim/o/a, خطأ, تشابه أسماء`)
	p.add(saysExpired, `expiré/e/s/es, caduc/s, caduque/s, périmé/e, expired, lapsed, expirad/o/a, caducad/o/a, vencid/o/a, منتهي/ة`)
	// These are made of the words above, and mean something else.
	p.add(mayBeOver, `erreur de date, erreur de fiche, erreur de liste, erreur de mandat, date error, error in date, erro de data,
		error de fecha, retiré/e par erreur, radié/e par erreur, annulé/e par erreur, clos/e par erreur, clôturé/e par erreur,
		withdrawn in error, removed in error, closed in error, cancelled in error, withdrawn by mistake, removed by mistake,
		closed by mistake, cancelled by mistake, retirad/o/a por erro/r, retirad/o/a por engano, arrêté n, arrêté nº, arrêté du`)
	return p
})

var (
	arrestPlace = lazyregexp.New(`\s(?:à|au|en|de|at|in|em|no|na) \p{Lu}\p{Ll}[\p{L}-]+`)
	courtPlace  = lazyregexp.New(`\b(?i:tribunal|parquet|court) (?:de|of) \p{Lu}\p{Ll}[\p{L}-]+`)
	// reservation matches folded text that doubts an ending or only asks for it, as the misspelt "à levé" does.
	reservation = lazyregexp.New(`[?؟]|confirm|verifi|\btort\b|^a (leve|arrete|execute)|\b(mandat|mesure|fiche) a (leve|execute)`)
)

// ReadEnding returns the kind of ending that all of a row's texts agree on, or "". A wrong kind can free a prisoner, so it reads by
// allow-list: one word that it does not know, such as a negation, leaves the kind open.
func ReadEnding(texts ...string) (kind watchlist.EndKind) {
	for _, text := range texts {
		if reservation.MatchString(cell.Fold(text)) {
			return ""
		}
		text = dropPlaces(text, courtPlace)
		if hasAny(loadEndings().classify(text), saysExecuted) {
			text = dropPlaces(text, arrestPlace)
		}
		for _, c := range loadEndings().classify(text) {
			switch said := endKinds[c]; {
			case c == filler:
			case said == "", kind != "" && kind != said:
				return ""
			default:
				kind = said
			}
		}
	}
	return kind
}

func dropPlaces(text string, place *lazyregexp.Regexp) string {
	return place.ReplaceAllStringFunc(text, func(found string) string {
		if BearsOnEnding(found) {
			return found
		}
		return " "
	})
}

// BearsOnEnding reports whether free text says anything for or against the end of a search.
func BearsOnEnding(text string) bool {
	return hasAny(loadPhrases().classify(text), over, mayBeOver, sought, inForce) ||
		hasAny(loadEndings().classify(text), saysExecuted, saysLifted, saysMistaken, saysExpired) || strings.Contains(text, "?")
}
