package cell

import (
	"slices"
	"strings"
	"sync"

	"vigie/watchlist"
)

// Terms is a closed set of values with the phrases that people write for each.
type Terms[T ~string] struct {
	// loadPhrases returns the value of each phrase. It folds the phrases at its first call.
	loadPhrases func() map[string]T
	unknown     *Error
	// readWording reads a text that is none of the phrases, or is nil. It returns "" unless it is sure.
	readWording func(text string, byPhrase map[string]T) T
}

// newTerms takes the phrases of each value, separated by commas. The value itself is one of its phrases.
func newTerms[T ~string](code, what string, phrases map[T]string) Terms[T] {
	t := Terms[T]{loadPhrases: sync.OnceValue(func() map[string]T {
		byPhrase := map[string]T{}
		for value, list := range phrases {
			for phrase := range makeSet(string(value) + "," + list) {
				byPhrase[phrase] = value
			}
		}
		return byPhrase
	})}
	var values []string
	for value := range phrases {
		values = append(values, string(value))
	}
	slices.Sort(values)
	t.unknown = &Error{code, "this is not known as " + what + ": write one of " + strings.Join(values, ", ")}
	return t
}

// Read returns the value that a text names, or "" for an empty text.
func (t Terms[T]) Read(text string) (T, *Error) {
	if value, ok := t.loadPhrases()[key(text)]; ok || Empty(text) {
		return value, nil
	}
	if t.readWording != nil {
		if value := t.readWording(text, t.loadPhrases()); value != "" {
			return value, nil
		}
	}
	return "", t.unknown
}

func (t Terms[T]) withWording(read func(string, map[string]T) T) Terms[T] {
	t.readWording = read
	return t
}

// The terms of the watchlist.
var (
	Sexes = newTerms("sex_unknown", "a sex", map[watchlist.Sex]string{
		watchlist.SexMale: "h, homme, masculin, masc, mâle, garçon, male, man, masculino, homem, mr, monsieur, 1, m/m, " +
			"hombre, varón, v, ذكر",
		watchlist.SexFemale: "femme, féminin, féminine, fém, fille, female, woman, w, feminino, mulher, mme, madame, mrs, ms, 2, " +
			"f/f, mujer, femenino, أنثى",
		watchlist.SexUnspecified: "unspecified, non spécifié",
	})
	DocumentTypes = newTerms("document_type_unknown", "a type of document", map[string]string{
		"passport": `p, pp, pt, pass, ppt, psp, passp, passeport, passeports, passaporte, passeport ordinaire, passeport diplomatique,
			passeport de service, passeport cedeao, ordinary passport, diplomatic passport, national passport,
			pasaporte, جواز, جواز السفر, جواز سفر`,
		"identity_card": `i, id, ci, cni, cin, cnib, cnie, nin, nina, nni, nic, nid, bi, dni, c.n.i., c.i.n., b.i., carte d'identité,
			carte nationale d'identité, carte d'identité nationale, carte nationale, carte cedeao, cni cedeao, carte d'identité cedeao,
			id card, national id, national id card, national identity card, ecowas card, bilhete de identidade, cartão de cidadão,
			cartão de identidade, d.n.i., الرقم الوطني, بطاقة التعريف, بطاقة الهوية`,
		"residence_permit": "titre de séjour, carte de séjour, carte de résident, residence card, autorização de residência, " +
			"título de residência, nie, permiso de residencia",
		"visa":            "v, visto, visado",
		"driving_licence": "permis, permis de conduire, driving license, driver's licence, driver's license, carta de condução",
		"other": `autre, outro, laissez-passer, sauf-conduit, carte consulaire, livret de marin, livret maritime, seaman's book,
			seaman book,
			seamans book, sid, emergency travel certificate, etc, extrait de naissance, acte de naissance, birth certificate,
			carte d'électeur,
			voter card, voter's card, cédula, cartão de eleitor`,
	})
	Categories = newTerms("category_unknown", "a category (migrants, "+
		"victims and witnesses are never listed)", map[watchlist.Category]string{
		watchlist.CategorySmuggler: `passeur, passeuse, passeurs, trafic de migrants, trafic illicite de migrants, trafiquant de migrants,
			migrant smuggler, migrant smuggling, people smuggler, smuggling, passador, passadora, tráfico de migrantes,
			convoyeur, convoyeuse, convoyeurs, organisateur, organisatrice, organisateurs, capitaine, capitaine de pirogue, passeur présumé,
			chef de réseau, smugglers, smuggling of migrants, organiser, organizer, boat captain, organizador, auxílio à imigração ilegal,
			pasador, patrón, patrón de cayuco, tráfico ilícito de migrantes, favorecimiento de la inmigración irregular,
			مهرب, تهريب المهاجرين`,
		watchlist.CategoryTrafficker: `traite, traite des personnes, traite des êtres humains, trafiquant d'êtres humains, human trafficker,
			human trafficking, trafficking in persons, tráfico de pessoas, tráfico de seres humanos, traite de personnes, traite d'enfants,
			traffickers, child trafficking, tráfico de crianças, trata de seres humanos, trata de personas, tratante, الاتجار بالبشر`,
		watchlist.CategoryDocumentFraud: `fraude documentaire, faussaire, faux documents, faux et usage de faux, forger, forgery,
			fraude documental, falsificador, falsification de documents, falsificação de documentos, falsedad documental, تزوير الوثائق`,
		watchlist.CategoryFacilitator: `facilitateur, facilitatrice, complice, rabatteur, accomplice, facilitador, cúmplice, rabatteuse,
			recruteur, recruteuse, logeur, logeuse, hébergeur, intermédiaire, coxeur, recruiter, middleman, recrutador, angariador,
			 captador`,
	})
	Actions = newTerms("action_unknown", "an action", map[watchlist.Action]string{
		watchlist.ActionArrest: "arrêter, arrestation, à arrêter, interpeller, interpellation, à interpeller, detain, deter, detenção, " +
			"prender, appréhender, apprehend, capturar, captura, detener, detención, " +
			"busca y captura, búsqueda detención, توقيف, اعتقال, إلقاء القبض",
		watchlist.ActionRefuse: `refuser, refus, refus d'entrée, refuser l'entrée, refouler, refoulement, non-admission, refuse entry,
			deny entry, recusar, recusa de entrada, recusar a entrada, interdiction d'entrée, denegar la entrada,
			prohibición de entrada, منع الدخول`,
		watchlist.ActionLocate: "localiser, localisation, à localiser, localizar, localização, trace, localización, " +
			"averiguación de paradero, تحديد المكان",
		watchlist.ActionDiscreetCheck: "contrôle discret, surveillance discrète, controlo discreto, vigilância discreta, " +
			"surveiller, surveillance, monitor, observe, vigiar, vigilar, control discreto, مراقبة",
		watchlist.ActionInquiryCheck: "contrôle d'investigation, interroger, audition, question, controlo de verificação, interrogar, " +
			"auditionner, interview, stop and report, stop and question",
		watchlist.ActionSpecificCheck: "contrôle spécifique, fouille, fouiller, controlo específico, stop and search, revistar",
		watchlist.ActionSeizeDocument: "saisir le document, saisie, saisie du document, seize, apreender, apreender o documento",
	}).withWording(readActionWording)
	Statuses = newTerms("status_unknown", "the status of an entry", map[watchlist.Status]string{
		watchlist.StatusActive: "actif, en vigueur, en cours, recherché, recherchée, en fuite, wanted, at large, ativo, ativa, " +
			"activo, procurado, em fuga, still at large, toujours recherché, vigente, en vigor, buscado, en busca y captura, مطلوب",
		watchlist.StatusDraft:     "brouillon, rascunho",
		watchlist.StatusSuspended: "suspendu, suspendue, suspenso, suspensa",
	})
	DocumentStatuses = newTerms("status_unknown", "the status of a document", map[watchlist.DocumentStatus]string{
		watchlist.DocumentValid:     "valide, valable, válido",
		watchlist.DocumentLost:      lostWords,
		watchlist.DocumentStolen:    stolenWords,
		watchlist.DocumentCancelled: revokedWords,
		watchlist.DocumentForged:    forgedWords,
		watchlist.DocumentUnknown:   "unknown",
	})
	ReportStatuses = newTerms("status_unknown", "the reason for a report", map[watchlist.ReportStatus]string{
		watchlist.ReportLost:   lostWords,
		watchlist.ReportStolen: stolenWords,
		watchlist.ReportStolenBlank: "volé vierge, volée vierge, vierge volé, vol de vierges, blank stolen, roubado em branco, " +
			"furtado em branco",
		watchlist.ReportRevoked: revokedWords,
		watchlist.ReportForged:  "série de faux," + forgedWords,
	})
	SafetyWarnings = newTerms("warning_unknown", "a safety warning", map[watchlist.SafetyWarning]string{
		watchlist.WarningArmed:      "armé, armée, arme, peut être armé, armado, armada",
		watchlist.WarningViolent:    "violente, violence, violento, violenta",
		watchlist.WarningEscapeRisk: "évasion, risque d'évasion, risque de fuite, fuite, flight risk, fuga, risco de fuga",
	})
)

const (
	lostWords    = "perdu, perdue, perte, égaré, égarée, déclaré perdu, loss, perdido, perdida, extraviado, extraviada, perda"
	stolenWords  = "volé, volée, vol, déclaré volé, theft, roubado, roubada, furtado, furtada, roubo, furto"
	revokedWords = "revoked, cancelled, canceled, annulé, annulée, révoqué, révoquée, invalidé, anulado, cancelado, revogado"
	forgedWords  = "forged, faux, fausse, falsifié, falsifiée, contrefait, contrefaçon, fake, counterfeit, falso, falsificado"
)

// FindDocumentType returns the type of document that a label or header names among other words, or "".
func FindDocumentType(text string) string {
	words := Words(text)
	for length := min(len(words), 4); length > 0; length-- {
		for from := range len(words) - length + 1 {
			phrase := strings.Join(words[from:from+length], " ")
			if kind, ok := DocumentTypes.loadPhrases()[phrase]; ok && len(phrase) > 1 {
				return kind
			}
		}
	}
	return ""
}

// Split cuts a cell that lists several values at commas, semicolons, bars and line breaks.
func Split(text string) []string {
	var parts []string
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(",;|\n", r) }) {
		if part = strings.TrimSpace(part); !Empty(part) {
			parts = append(parts, part)
		}
	}
	return parts
}
