package field

import (
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// Record is an entry as a row of a table holds it.
type Record struct {
	watchlist.Entry
	// An export's dates are kept as texts, because only the importer knows how to read one that somebody has retyped.
	IssuedText, ReviewByText, ExpiresAtText string
	ExtensionAssessment                     string
	Photos                                  []string
}

// Field says how one field is named, read and written.
type Field struct {
	Key string
	// Headers lists the field's headers in French, English and Portuguese, separated by bars; the lists are model-written.
	Headers string
	// Parse reads cells as people write them.
	Parse func(*Record, Cells)
	// Format writes the cell of an export, and Restore reads it back exactly.
	Format  func(*Record) string
	Restore func(*Record, string) error
	// Layout names the parts of each line of an export's cell, or is "" for a cell without parts.
	Layout string
}

// Header returns the field's header in an export.
func (f Field) Header() string {
	if f.Layout == "" {
		return f.Key
	}
	return f.Key + " (" + f.Layout + ")"
}

// Case lists the fields that describe the case. A person's identity spans several columns, which package roster puts together.
var Case = []Field{
	termField("category", cell.Categories, func(r *Record) *watchlist.Category { return &r.Category },
		`catégorie, rôle, qualité | category, role | categoria`),
	termField("action", cell.Actions, func(r *Record) *watchlist.Action { return &r.Action },
		`mesure, consigne, conduite à tenir, cat, action, mesure à prendre, mesure demandée, action demandée |
		action, measure, action required, action to take, action to be taken, requested action | medida, ação, acção, medida a tomar`),
	termField("status", cell.Statuses, func(r *Record) *watchlist.Status { return &r.Status },
		`statut, état, situation | status, state | estado, situação, estatuto`),
	textField("legal_basis", func(r *Record) *string { return &r.LegalBasis },
		`base légale, base juridique, fondement juridique, fondement légal, mandat, n° mandat, mandat d'arrêt, référence du mandat |
		legal basis, warrant, warrant no, arrest warrant | base legal, fundamento legal, mandado, n° do mandado, mandado de captura`),
	textField("offence", func(r *Record) *string { return &r.Offence },
		`motif, infraction, délit, motif de recherche, motif de la recherche, chef d'accusation, chef d'inculpation, qualification,
		nature de l'infraction, recherché pour | offence, offense, charge, crime, reason, wanted for | motivo, crime, infração,
		infracção, delito`),
	textField("case_reference", func(r *Record) *string { return &r.CaseReference },
		`dossier, n° dossier, référence, réf, n° réf, n° de référence, affaire, n° affaire, référence du dossier, réf dossier,
		n° pv, pv, procès-verbal, n° de procédure, n° fiche, référence pv |
		case, case no, case reference, case ref, case id, case file, reference, ref, ref no, reference no, file no, file ref, report no |
		processo, n° do processo, referência, n° do auto`),
	dayField("issued", dayStart, func(r *Record) *int64 { return &r.Issued }, func(r *Record) *string { return &r.IssuedText },
		`date du mandat, date de l'avis, date d'inscription, date de signalement, date de diffusion, inscrit le, recherché depuis |
		issued, warrant date, date listed, listed on, listing date, wanted since | data do mandado, data de inscrição`),
	dayField("review_by", dayStart, func(r *Record) *int64 { return &r.ReviewBy }, func(r *Record) *string { return &r.ReviewByText },
		`réexamen, date de réexamen, date de révision, à revoir le | review by, review date, review | revisão, data de revisão`),
	dayField("expires_at", dayEnd, func(r *Record) *int64 { return &r.ExpiresAt }, func(r *Record) *string { return &r.ExpiresAtText },
		`fin du signalement, date de fin, échéance, date d'échéance, fin de la mesure, fin de recherche |
		expires at, end date, listed until | data de fim, fim da medida, prazo`),
	codesColumn("releasable_to", func(r *Record) *[]watchlist.Country { return &r.ReleasableTo }).readBy(parseReleasableTo,
		`communicable à, diffusable à, partagé avec | releasable to, shared with | partilhável com, comunicável a`),
	textField("facts", func(r *Record) *string { return &r.Facts },
		`faits, résumé des faits, faits reprochés | facts, summary of facts | factos, fatos`),
	textField("assessments", func(r *Record) *string { return &r.Assessments },
		`appréciation, évaluation | assessment | avaliação, apreciação`),
	linesColumn("caveats", func(r *Record) *[]string { return &r.Caveats }).readBy(parseCaveats,
		`restriction, mise en garde | caveat, handling | ressalva, restrição`),
	codesColumn("warnings", func(r *Record) *[]watchlist.SafetyWarning { return &r.Warnings }).readBy(parseWarnings,
		`danger, dangerosité, avertissement | warning, safety warning, danger, caution | perigo, aviso, perigosidade`),
	// A column "Contact" often holds the wanted person's own number.
	textField("contact", func(r *Record) *string { return &r.Contact },
		`service à contacter, service à appeler, à contacter, à prévenir, qui appeler | whom to call | serviço a contactar,
		a quem ligar`),
	{Key: "specimen", Headers: `spécimen | specimen | espécime`, Parse: parseSpecimen, Format: formatSpecimen, Restore: restoreSpecimen},
}

// The keys of the columns that an exported table may lack.
const (
	ID         = "vigie_id"
	Revision   = "vigie_revision"
	Assessment = "extension_assessment"
	Photos     = "photos"
)

// Exported returns the columns of an exported table, from left to right.
func Exported(withPhotos bool) []Field {
	columns := []Field{
		namesColumn(),
		birthsColumn(),
		textColumn("sex", func(r *Record) *watchlist.Sex { return &r.Sex }),
		codesColumn("nationalities", func(r *Record) *[]watchlist.Country { return &r.Nationalities }),
		textColumn("father", func(r *Record) *string { return &r.Parents.Father }),
		textColumn("mother", func(r *Record) *string { return &r.Parents.Mother }),
		documentsColumn(),
		find("status"), find("category"), find("action"), find("legal_basis"), find("offence"), find("case_reference"),
		find("issued"), find("review_by"), find("expires_at"),
		textColumn(Assessment, func(r *Record) *string { return &r.ExtensionAssessment }),
		find("facts"), find("assessments"), find("warnings"), find("contact"), find("caveats"), find("releasable_to"), find("specimen"),
		distinctionsColumn(),
		textColumn("source_format", func(r *Record) *string { return &r.Source.Format }),
		textColumn("source_list", func(r *Record) *string { return &r.Source.List }),
		textColumn("source_id", func(r *Record) *string { return &r.Source.ID }),
		textColumn("withdrawn_reason", func(r *Record) *string { return &r.WithdrawnReason }),
		textColumn(ID, func(r *Record) *watchlist.EntryID { return &r.ID }),
		{Key: Revision, Format: func(r *Record) string { return strconv.FormatUint(r.Revision, 10) }, Restore: restoreRevision},
	}
	if withPhotos {
		columns = append(columns, linesColumn(Photos, func(r *Record) *[]string { return &r.Photos }))
	}
	return columns
}

// find returns the field of Case with a key.
func find(key string) Field {
	return Case[slices.IndexFunc(Case, func(f Field) bool { return f.Key == key })]
}

// readBy completes an export's column with how people write it.
func (f Field) readBy(parse func(*Record, Cells), headers string) Field {
	f.Parse, f.Headers = parse, headers
	return f
}

func textField(key string, value func(*Record) *string, headers string) Field {
	return textColumn(key, value).readBy(func(r *Record, c Cells) { *value(r) = c.ReadText() }, headers)
}

func termField[T ~string](key string, terms cell.Terms[T], value func(*Record) *T, headers string) Field {
	return textColumn(key, value).readBy(func(r *Record, c Cells) { *value(r) = ReadTerm(c, terms) }, headers)
}

// The times that a bare day may stand for.
const dayStart, dayEnd = "T00:00:00Z", "T23:59:59Z"

// dayField holds an instant. An export leaves out the time that the importer gives to a bare day.
func dayField(key, usualTime string, value func(*Record) *int64, text func(*Record) *string, headers string) Field {
	f := textColumn(key, text)
	f.Format = func(r *Record) string { return strings.TrimSuffix(*text(r), usualTime) }
	return f.readBy(func(r *Record, c Cells) { *value(r) = c.ReadInstant(usualTime == dayEnd) }, headers)
}
