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
	// Dates reads the dates of births and documents that were retyped in an export.
	Dates cell.Dates
}

// Field says how one field is named, read and written.
type Field struct {
	Key string
	// Headers are as in watchlist.Detail.
	Headers string
	// Parse reads cells as people write them.
	Parse func(*Record, Cells)
	// Format writes the cell of an export, and Restore reads it back exactly. For a list, Restore adds to what the record has.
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
var Case = append(listDetailFields(watchlist.Details), []Field{
	termField("category", cell.Categories, func(r *Record) *watchlist.Category { return &r.Category },
		`catégorie, rôle, qualité, fonction, rôle dans le réseau, fonction dans le réseau, fonction/rôle, fonction/rôle dans le réseau,
		rôle dans l'affaire, rôle joué, implication, qualité dans la procédure | category, role, role in network, role in case,
		involvement, capacity | categoria, papel, função, papel na rede, função na rede, qualidade | categoría, rol, papel, función,
		papel en la red, función en la red, calidad |
		الصفة, الدور, الفئة, الدور في الشبكة`),
	termField("action", cell.Actions, func(r *Record) *watchlist.Action { return &r.Action },
		`mesure, consigne, conduite à tenir, cat, action, mesure à prendre, mesure demandée, action demandée, instructions,
		instructions du parquet, instructions particulières, mesure à appliquer, suite à donner, action à mener,
		conduite à tenir en cas de découverte | action, measure, action required, action to take, action to be taken, requested action,
		instructions, action if found, action on sight, action on encounter, alert type |
		medida, ação, acção, medida a tomar, instruções,
		ação a tomar, medida solicitada | medida, acción, medida a adoptar, instrucciones, actuación, interesa |
		الإجراء, الإجراء المطلوب, التعليمات`),
	termField("status", cell.Statuses, func(r *Record) *watchlist.Status { return &r.Status },
		`statut, état, situation, statut du mandat, état du mandat, situation du mandat, exécution du mandat, situation actuelle,
		statut actuel, situation judiciaire, situation pénale, position pénale, état des recherches, statut de la recherche,
		état du dossier, statut du dossier, suite donnée, état de la fiche, statut de la fiche |
		status, state, warrant status, case status, current status, custody status,
		wanted status | estado, situação, estatuto, estado do mandado, situação do mandado, situação atual, situação processual |
		estado, situación, situación actual, situación procesal, estado de la orden |
		الحالة, الوضعية, الوضع, الوضعية القانونية`),
	dayField("issued", dayStart, func(r *Record) *int64 { return &r.Issued }, func(r *Record) *string { return &r.IssuedText },
		`date du mandat, date de l'avis, date d'inscription, date de signalement, date de diffusion, inscrit le, recherché depuis,
		date du mandat d'arrêt, date d'émission du mandat, date de délivrance du mandat, décerné le | issued, warrant date,
		date listed, listed on, listing date, wanted since, warrant issued, date circulated | data do mandado, data de inscrição |
		fecha de la orden, fecha de alta, buscado desde |
		تاريخ المذكرة, تاريخ الإدراج, تاريخ التعميم`),
	dayField("review_by", dayStart, func(r *Record) *int64 { return &r.ReviewBy }, func(r *Record) *string { return &r.ReviewByText },
		`réexamen, date de réexamen, date de révision, à revoir le | review by, review date, review | revisão, data de revisão |
		fecha de revisión |
		تاريخ المراجعة`),
	dayField("expires_at", dayEnd, func(r *Record) *int64 { return &r.ExpiresAt }, func(r *Record) *string { return &r.ExpiresAtText },
		`fin du signalement, date de fin, échéance, date d'échéance, fin de la mesure, fin de recherche, validité du mandat,
		expiration du mandat | expires at, end date, listed until, warrant expiry | data de fim, fim da medida, prazo,
		validade do mandado | fecha de fin, fin de la medida |
		تاريخ انتهاء البحث`),
	codesColumn("releasable_to", func(r *Record) *[]watchlist.Country { return &r.ReleasableTo }, restoreCountries).readBy(
		parseReleasableTo,
		`communicable à, diffusable à, partagé avec | releasable to, shared with | partilhável com, comunicável a | comunicable a,
		compartido con |
		يشارك مع`),
	linesColumn("caveats", func(r *Record) *[]string { return &r.Caveats }).readBy(parseCaveats,
		`restriction, mise en garde | caveat, handling | ressalva, restrição | restricción, restricciones |
		القيود`),
	codesColumn("warnings", func(r *Record) *[]watchlist.SafetyWarning { return &r.Warnings }, restoreWarnings).readBy(parseWarnings,
		`danger, dangerosité, avertissement | warning, safety warning, danger, caution | perigo, aviso, perigosidade | peligro,
		peligrosidad, advertencia |
		تحذير, الخطورة`),
	{Key: "specimen", Headers: `spécimen | specimen | espécime`, Parse: parseSpecimen, Format: formatSpecimen, Restore: restoreSpecimen},
	objectField(watchlist.ObjectBoat,
		`pirogue, bateau, embarcation, navire, nom de la pirogue, nom du bateau, nom de l'embarcation, nom du navire, n° pirogue,
		immatriculation pirogue, immat pirogue, n° d'immatriculation de la pirogue, nom et immatriculation de la pirogue,
		immatriculation du bateau, immatriculation de l'embarcation, pirogue utilisée,
		pirogue ou véhicule, embarcation ou véhicule,
		embarcation utilisée | boat, canoe, vessel,
		boat name, canoe name, vessel name, boat no, boat registration, boat reg, boat reg no, vessel registration, boat used | piroga,
		canoa, barco, embarcação, nome da piroga, nome da canoa, nome da embarcação, matrícula da embarcação | cayuco, patera, barco,
		embarcación, nombre del cayuco, nombre de la embarcación, matrícula de la embarcación |
		القارب, الزورق, المركب, اسم القارب, اسم الزورق, رقم القارب, رقم الزورق`),
	objectField(watchlist.ObjectVehicle,
		`véhicule, voiture, moto, plaque, n° plaque, plaque d'immatriculation, immatriculation, immat, n° d'immatriculation,
		immatriculation du véhicule, immat véhicule, n° d'immatriculation du véhicule, matricule du véhicule, plaque du véhicule,
		n° véhicule, véhicule utilisé, moyen de transport | vehicle, car, plate, plate no, licence plate, license plate, vehicle no,
		vehicle plate, vehicle registration, vehicle registration no, vehicle reg, vehicle reg no, car reg, vehicle used | viatura,
		veículo, carro, matrícula, matrícula da viatura, matrícula do veículo | vehículo, coche, matrícula, placa,
		matrícula del vehículo |
		السيارة, المركبة, رقم السيارة, رقم اللوحة, لوحة السيارة`),
	objectField(watchlist.ObjectPhone,
		`téléphone, tél, tph, n° de téléphone, n° tél, portable, n° portable, téléphone portable, tél portable, mobile, cellulaire, gsm,
		whatsapp, n° whatsapp, contact téléphonique, n° d'appel, téléphone utilisé | phone, phone no, telephone, telephone no, tel,
		tel no, mobile, mobile no, mobile phone, cell phone, gsm, gsm no, whatsapp, msisdn, contact no |
		telefone, tel, telemóvel, n° de telefone,
		n° de telemóvel, celular, contacto telefónico | teléfono, tel, tfno, móvil, n° de teléfono, teléfono móvil, celular |
		الهاتف, هاتف, رقم الهاتف, الجوال, رقم الجوال, واتساب`),
}...)

// The keys of the columns that an exported table may lack.
const (
	ID         = "vigie_id"
	Revision   = "vigie_revision"
	EndKind    = "end_kind"
	MergedInto = "merged_into"
	Assessment = "extension_assessment"
	SamePerson = "same_person_as"
	Photos     = "photos"
	Objects    = "objects"
)

// Exported returns the columns of an exported table, from left to right.
func Exported(withPhotos bool) []Field {
	columns := []Field{
		namesColumn(),
		birthsColumn(),
		termColumn("sex", cell.Sexes, func(r *Record) *watchlist.Sex { return &r.Sex }),
		codesColumn("nationalities", func(r *Record) *[]watchlist.Country { return &r.Nationalities }, restoreCountries),
		textColumn("father", func(r *Record) *string { return &r.Parents.Father }),
		textColumn("mother", func(r *Record) *string { return &r.Parents.Mother }),
		documentsColumn(),
		find("status"), find("category"), find("action"), find("legal_basis"), find("offence"), find("case_reference"),
		find("issued"), find("review_by"), find("expires_at"),
		textColumn(Assessment, func(r *Record) *string { return &r.ExtensionAssessment }),
		find("facts"), find("assessments"), find("warnings"), find("contact"), find("caveats"), find("releasable_to"), find("specimen"),
		objectsColumn(),
		distinctionsColumn(),
		textColumn(SamePerson, func(r *Record) *watchlist.EntryID { return &r.Person }),
		textColumn("source_format", func(r *Record) *string { return &r.Source.Format }),
		textColumn("source_list", func(r *Record) *string { return &r.Source.List }),
		textColumn("source_id", func(r *Record) *string { return &r.Source.ID }),
		textColumn("withdrawn_reason", func(r *Record) *string { return &r.WithdrawnReason }),
		textColumn(EndKind, func(r *Record) *watchlist.EndKind { return &r.End.Kind }),
		textColumn(MergedInto, func(r *Record) *watchlist.EntryID { return &r.End.Into }),
		textColumn(ID, func(r *Record) *watchlist.EntryID { return &r.ID }),
		{Key: Revision, Format: func(r *Record) string { return strconv.FormatUint(r.Revision, 10) }, Restore: restoreRevision},
	}
	if withPhotos {
		columns = append(columns, linesColumn(Photos, func(r *Record) *[]string { return &r.Photos }))
	}
	return append(columns, listDetailFields(watchlist.DescriptionDetails)...)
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

func listDetailFields(details []watchlist.Detail) (fields []Field) {
	for _, d := range details {
		value := func(r *Record) *string { return d.Of(&r.Entry) }
		fields = append(fields, textColumn(d.Key, value).readBy(func(r *Record, c Cells) { *value(r) = c.ReadText() }, d.Headers))
	}
	return fields
}

func termField[T ~string](key string, terms cell.Terms[T], value func(*Record) *T, headers string) Field {
	return termColumn(key, terms, value).readBy(func(r *Record, c Cells) { *value(r) = ReadTerm(c, terms) }, headers)
}

// The times that a bare day may stand for.
const dayStart, dayEnd = "T00:00:00Z", "T23:59:59Z"

// dayField holds an instant. An export leaves out the time that the importer gives to a bare day.
func dayField(key, usualTime string, value func(*Record) *int64, text func(*Record) *string, headers string) Field {
	f := textColumn(key, text)
	f.Format = func(r *Record) string { return strings.TrimSuffix(*text(r), usualTime) }
	return f.readBy(func(r *Record, c Cells) { *value(r) = c.ReadInstant(usualTime == dayEnd) }, headers)
}
