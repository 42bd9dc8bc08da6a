package stopview

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Warning is something that whoever deals with a stop must know. It brings its own words, so a surface needs no code for a kind.
type Warning struct {
	Kind string           `json:"kind"`
	Text watchlist.Advice `json:"text"`
}

// rule finds the warnings of one kind on a lead. leads are all those of the stop.
type rule struct {
	kind string
	find func(l *Lead, leads []Lead) []watchlist.Advice
}

// rules are in the order in which the warnings are shown.
var rules = []rule{
	{"specimen", warnOfSpecimen},
	makeSafetyRule(watchlist.WarningArmed, "Peut être armé", "May be armed", "Pode estar armado"),
	makeSafetyRule(watchlist.WarningViolent, "Peut être violent", "May be violent", "Pode ser violento"),
	makeSafetyRule(watchlist.WarningEscapeRisk, "Risque de fuite", "Risk of escape", "Risco de fuga"),
	{"minor", warnOfMinor},
	{"stolen_document", warnOfStolenDocument},
	{"reported_document", warnOfReportedDocument},
	{"caveat", warnOfCaveats},
	{"already_arrested", warnOfArrest},
	{"cleared_document", warnOfClearedDocument},
	{"action_changed", warnOfChangedAction},
	{"awaits_review", warnOfUnreviewed},
	{"own_national", warnOfNational},
	{"overdue", warnOfDelay},
	{"history_gap", warnOfGap},
}

func listWarnings(leads []Lead) (warnings []Warning) {
	for _, r := range rules {
		for i := range leads {
			for _, text := range r.find(&leads[i], leads) {
				if w := (Warning{r.kind, text}); !slices.Contains(warnings, w) {
					warnings = append(warnings, w)
				}
			}
		}
	}
	return warnings
}

func say(french, english, portuguese string) []watchlist.Advice {
	return []watchlist.Advice{makeText(french, english, portuguese)}
}

// mayBeListed reports whether what a lead's entry says may be true of the traveller.
func (l *Lead) mayBeListed() bool {
	a := &l.Record
	isRuledOut := a.Status == watchlist.VerdictNotSamePerson || lifecycle.StateOf(a) == lifecycle.Dismissed
	return l.Entry != nil && !isRuledOut && a.EndKind != watchlist.EndMistaken && a.EndKind != watchlist.EndLifted
}

func (l *Lead) isReal() bool {
	return !l.Record.Specimen && (l.Entry == nil || !l.Entry.Specimen) && (l.Report == nil || !l.Report.Specimen)
}

// warnOfSpecimen never calls a whole stop an exercise while one of its leads is real.
func warnOfSpecimen(l *Lead, leads []Lead) []watchlist.Advice {
	switch {
	case l.isReal():
		return nil
	case slices.ContainsFunc(leads, func(other Lead) bool { return other.isReal() }):
		return say("Une piste est un SPÉCIMEN, une autre est réelle", "One lead is a SPECIMEN, another is real",
			"Uma pista é um ESPÉCIME, outra é real")
	}
	return say("SPÉCIMEN", "SPECIMEN", "ESPÉCIME")
}

func makeSafetyRule(danger watchlist.SafetyWarning, french, english, portuguese string) rule {
	return rule{string(danger), func(l *Lead, _ []Lead) []watchlist.Advice {
		if !l.mayBeListed() || !slices.Contains(l.Entry.Warnings, danger) {
			return nil
		}
		return say(french, english, portuguese)
	}}
}

func warnOfMinor(l *Lead, _ []Lead) []watchlist.Advice {
	if !l.IsMinor {
		return nil
	}
	if l.MayBeAdult {
		return say("L’âge de la fiche est incertain : vérifiez sur les papiers si la personne est mineure",
			"The entry’s age is uncertain: check on the papers whether the person is a minor",
			"A idade da ficha é incerta: verifique nos documentos se a pessoa é menor")
	}
	return say("La personne fichée est mineure", "The listed person is a minor", "A pessoa listada é menor")
}

// warnOfStolenDocument is about a document of the entry. A record does not say which of them the traveller showed.
func warnOfStolenDocument(l *Lead, _ []Lead) []watchlist.Advice {
	if l.Entry == nil || !slices.Contains(l.Record.Encounter.Kinds(), watchlist.EvidenceDocument) {
		return nil
	}
	var numbers []string
	for _, d := range l.Entry.Documents {
		if d.Status == watchlist.DocumentLost || d.Status == watchlist.DocumentStolen {
			numbers = append(numbers, "…"+shortenNumber(d.Number))
		}
	}
	if len(numbers) == 0 {
		return nil
	}
	which := ""
	if len(numbers) < len(l.Entry.Documents) {
		which = " (" + strings.Join(numbers, ", ") + ")"
	}
	return say("Document perdu ou volé selon la fiche"+which, "Lost or stolen document, says the entry"+which,
		"Documento perdido ou roubado, segundo a ficha"+which)
}

// shortenNumber returns enough of a document's number to tell it from the entry's others.
func shortenNumber(number string) string {
	characters := []rune(number)
	return string(characters[max(0, len(characters)-4):])
}

var reportWords = map[watchlist.ReportStatus]watchlist.Advice{
	"lost":          makeText("perdu", "lost", "perdido"),
	"stolen":        makeText("volé", "stolen", "roubado"),
	"stolen_blank":  makeText("volé vierge", "stolen blank", "roubado em branco"),
	"revoked":       makeText("invalidé", "revoked", "anulado"),
	"forged_series": makeText("d'une série de faux", "of a forged series", "de uma série falsa"),
}

// warnOfReportedDocument calls a document stolen only once somebody has confirmed that it is the reported one.
func warnOfReportedDocument(l *Lead, _ []Lead) []watchlist.Advice {
	if l.Report == nil || lifecycle.StateOf(&l.Record) == lifecycle.Dismissed {
		return nil
	}
	pattern := makeText("Document non vérifié (numéro signalé : %s)", "Document not verified (number reported: %s)",
		"Documento não verificado (número assinalado: %s)")
	if l.Record.Status == watchlist.VerdictConfirmed {
		pattern = makeText("Document %s", "Document %s", "Documento %s")
	}
	return []watchlist.Advice{fillText(pattern, reportWords[l.Report.Status])}
}

func warnOfCaveats(l *Lead, _ []Lead) (texts []watchlist.Advice) {
	if l.Entry == nil {
		return nil
	}
	for _, caveat := range l.Entry.Caveats {
		texts = append(texts, say(caveat, caveat, caveat)...)
	}
	return texts
}

// warnOfArrest tells of the last arrest in another stop. Once the traveller is free, a later one says nothing of this stop.
func warnOfArrest(l *Lead, leads []Lead) []watchlist.Advice {
	a := &l.Record
	var last *watchlist.Arrest
	for _, x := range l.Arrests {
		isOwn := x.Record == a.ID || slices.Contains(a.Siblings, x.Record)
		isLater := lifecycle.IsFinished(a) && x.At > a.ChangedAt
		// The arrest of another traveller who is held at the same time must not read as this one's. The evidence tells of it.
		isOthers := len(a.OthersHeld) > 0 && x.At > a.ReferredAt()-watchlist.WatchHit
		if !isOwn && !isLater && !isOthers && (last == nil || x.At > last.At) {
			last = &x
		}
	}
	if last == nil || !l.mayBeListed() {
		return nil
	}
	// An arrest on two warrants gives one warning, also if only one of them is still in force.
	isInForce := slices.ContainsFunc(leads, func(other Lead) bool {
		return other.Record.Ended == "" && slices.ContainsFunc(other.Arrests, func(x watchlist.Arrest) bool { return x.At == last.At })
	})
	return []watchlist.Advice{lifecycle.AdviseOnArrest(*last, isInForce)}
}

func warnOfClearedDocument(l *Lead, _ []Lead) []watchlist.Advice {
	if c := l.Record.Encounter.Cleared; c != nil && l.Entry != nil {
		return []watchlist.Advice{lifecycle.DescribeDoubtedClearance(c)}
	}
	return nil
}

// actionWords lack the discreet check, which no paper names.
var actionWords = map[watchlist.Action]watchlist.Advice{
	watchlist.ActionArrest:        makeText("interpeller", "arrest", "deter"),
	watchlist.ActionRefuse:        makeText("refuser l'entrée", "refuse entry", "recusar a entrada"),
	watchlist.ActionLocate:        makeText("localiser", "locate", "localizar"),
	watchlist.ActionInquiryCheck:  makeText("contrôle d'investigation", "inquiry check", "controlo de verificação"),
	watchlist.ActionSpecificCheck: makeText("contrôle spécifique", "specific check", "controlo específico"),
	watchlist.ActionSeizeDocument: makeText("saisir le document", "seize the document", "apreender o documento"),
}

// warnOfChangedAction follows up a paper's action, which is the one on which the post has acted.
func warnOfChangedAction(l *Lead, _ []Lead) []watchlist.Advice {
	action, at := lifecycle.FindActionSince(&l.Record)
	if !l.IsOnPaper || l.Entry == nil || action == "" {
		return nil
	}
	pattern := makeText("La mesure demandée a changé depuis le contrôle : %s", "The action requested has changed since the check: %s",
		"A medida pedida mudou desde o controlo: %s")
	words := []watchlist.Advice{cmp.Or(actionWords[action], makeText("aucune contrainte", "no coercion", "nenhuma coação"))}
	if at != 0 {
		day := time.UnixMilli(at).UTC().Format("02/01/2006 15:04 UTC")
		words = append(words, makeText("depuis le "+day, "since "+day, "desde "+day))
	}
	return []watchlist.Advice{fillText(pattern, words...)}
}

func warnOfUnreviewed(l *Lead, _ []Lead) []watchlist.Advice {
	if !l.Record.NeedsReview() {
		return nil
	}
	return say("Une suite reste à contrôler par un superviseur", "A measure awaits a supervisor's review",
		"Uma medida aguarda a revisão de um supervisor")
}

// warnOfNational points out that a partner wants one of this country's own, by its entry or by the traveller's papers.
func warnOfNational(l *Lead, _ []Lead) []watchlist.Advice {
	own := l.Record.ID.Origin()
	if !l.mayBeListed() || !lifecycle.IsForeign(&l.Record) || (l.shownNationality != own && !slices.Contains(l.Entry.Nationalities, own)) {
		return nil
	}
	return say("Ressortissant de notre pays, sur une fiche étrangère", "A national of our country, on a foreign alert",
		"Nacional do nosso país, numa ficha estrangeira")
}

func warnOfDelay(l *Lead, _ []Lead) []watchlist.Advice {
	if !l.IsOverdue {
		return nil
	}
	return say("Au poste au-delà du délai fixé", "At the post for longer than the set time", "No posto para além do prazo fixado")
}

// warnOfGap says on paper what the instruction's notice says on a screen.
func warnOfGap(l *Lead, _ []Lead) []watchlist.Advice {
	if !l.IsOnPaper || l.Record.Gap.Until == 0 {
		return nil
	}
	return []watchlist.Advice{lifecycle.DescribeGap(l.Record.Gap)}
}

// ListWarningsWith returns the view's warnings, with those that follow from an attachment, which may be nil.
func (v View) ListWarningsWith(a *watchlist.Attachment) []Warning {
	if a == nil {
		return v.Warnings
	}
	leads := slices.Clone(v.compared[:len(v.Records)])
	for i := range leads {
		leads[i].shownNationality = a.Current().Nationality
	}
	return listWarnings(leads)
}
