package watchlist

import (
	"iter"
	"reflect"
	"slices"

	"vigie/watchlist/frozen"
)

// Description holds the details that entries have from feature level 15 on. Whatever holds an entry's own form embeds it.
type Description struct {
	// Marks are scars, tattoos and the like. People compare them, and the matcher does not.
	Marks string `json:"marks,omitempty" cbor:"40,keyasint,omitempty"`
}

// Detail describes a field of an entry that holds free text.
type Detail struct {
	// Key names the field in the API, in lists and exports, and in feeds. Name is its name in Go structs.
	Key, Name string
	// Of returns an entry's field.
	Of func(*Entry) *string
	// Limit is the most characters.
	Limit      int
	IsRequired bool
	// IsLine marks a text that stands within a line: it is trimmed, and has no invisible characters.
	IsLine bool
	// Group is the group of package sharing that it is sent with: "core", "identity" or "case". Without one it is never sent.
	Group string
	Merge MergeRule
	// SearchedAs names it in a search by text, and Weight says how much a word counts there. Without a name it is not searched.
	SearchedAs string
	Weight     int
	// Headers lists its headers in French, English, Portuguese, Spanish and Arabic, separated by bars. The lists are model-written.
	Headers string
}

// MergeRule says what becomes of a detail when two entries of one person are merged.
type MergeRule uint8

// The rules of merging.
const (
	// KeepOwn keeps the value of the entry that stays.
	KeepOwn MergeRule = iota
	// FillEmpty takes the duplicate's value if that entry has none.
	FillEmpty
	// AddLines keeps the lines of both.
	AddLines
)

// Details lists all details.
var Details = slices.Concat(FixedDetails, DescriptionDetails)

// DescriptionDetails lists the fields of Description. They need no other code than their row.
var DescriptionDetails = []Detail{
	{
		Key: "marks", Name: "Marks", Of: func(e *Entry) *string { return &e.Marks }, Limit: 500,
		Group: "identity", Merge: AddLines, SearchedAs: "marks", Weight: 1,
		Headers: `signes particuliers, signes distinctifs, marques particulières, marques distinctives, particularités physiques,
			signalement physique, description physique, cicatrices, tatouages, cicatrices et tatouages, tatouages et cicatrices | marks,
			distinguishing marks, distinguishing features, distinctive marks, identifying marks, identification marks, special marks,
			special peculiarities, physical description, scars, tattoos, scars and marks, marks and scars, scars and tattoos,
			scars/marks/tattoos | sinais particulares, sinais distintivos, marcas particulares, marcas distintivas, descrição física,
			cicatrizes, tatuagens, cicatrizes e tatuagens | señas particulares, marcas distintivas, descripción física, cicatrices,
			tatuajes |
			العلامات المميزة, علامات مميزة, العلامات الفارقة, علامات فارقة, علامات خاصة`,
	},
}

// FixedDetails lists the details that released feeds and exports have in places of their own.
var FixedDetails = []Detail{
	{
		Key: "facts", Name: "Facts", Of: func(e *Entry) *string { return &e.Facts }, Limit: MaxText,
		Group: "case", Merge: AddLines, SearchedAs: "facts", Weight: 1,
		Headers: `faits, résumé des faits, faits reprochés, exposé des faits, mode opératoire | facts, summary of facts, brief facts,
			modus operandi | factos, fatos, resumo dos factos | hechos, resumen de los hechos |
			الوقائع, ملخص الوقائع`,
	},
	{
		Key: "assessments", Name: "Assessments", Of: func(e *Entry) *string { return &e.Assessments }, Limit: MaxText,
		Group: "case", Merge: AddLines, SearchedAs: "assessment", Weight: 1,
		Headers: `appréciation, évaluation | assessment | avaliação, apreciação | valoración, evaluación |
			التقييم`,
	},
	{
		Key: "legal_basis", Name: "LegalBasis", Of: func(e *Entry) *string { return &e.LegalBasis }, Limit: MaxText, IsRequired: true,
		Group: "case", SearchedAs: "basis", Weight: 2,
		Headers: `base légale, base juridique, fondement juridique, fondement légal, mandat, n° mandat, mandat d'arrêt,
			référence du mandat, type de mandat, nature du mandat, n° mandat d'arrêt, mandat d'amener, titre de recherche,
			texte applicable, textes visés, articles visés | legal basis, warrant, warrant no, arrest warrant, warrant type, warrant ref,
			section of law, statute | base legal, fundamento legal, mandado, n° do mandado, mandado de captura, tipo de mandado,
			mandado de detenção | base legal, fundamento jurídico, orden de detención, orden judicial, requisitoria |
			السند القانوني, الأساس القانوني, مذكرة التوقيف, أمر القبض, رقم المذكرة`,
	},
	{
		Key: "offence", Name: "Offence", Of: func(e *Entry) *string { return &e.Offence }, Limit: MaxText, IsRequired: true,
		Group: "case", SearchedAs: "offence", Weight: 2,
		Headers: `motif, infraction, délit, motif de recherche, motif de la recherche, chef d'accusation, chef d'inculpation,
			qualification, nature de l'infraction, recherché pour, inculpation, prévention, chef de poursuite, chef de prévention,
			infraction reprochée, qualification des faits, qualification pénale, poursuivi pour, motif de la mesure, motif d'inscription,
			motif du signalement, lib infraction, libellé de l'infraction | offence, offense, charge, crime, reason, wanted for,
			nature of offence, offence committed, reason wanted, reason for listing, allegation | motivo, crime, infração, infracção,
			delito, tipo de crime, acusação | delito, motivo, infracción, tipo de delito, buscado por |
			التهمة, التهم, الجريمة, سبب البحث`,
	},
	{
		Key: "case_reference", Name: "CaseReference", Of: func(e *Entry) *string { return &e.CaseReference }, Limit: MaxShort,
		IsRequired: true, Group: "case", SearchedAs: "case", Weight: 4,
		Headers: `dossier, n° dossier, référence, réf, n° réf, n° de référence, affaire, n° affaire, référence du dossier, réf dossier,
			n° pv, pv, procès-verbal, n° de procédure, n° fiche, référence pv, n° parquet, réf parquet, registre du parquet, rp, r.p.,
			n° rp, n° r.p., ri, n° ri, n° d'instruction, n° rg, procédure, réf procédure, n° procès-verbal, n° avis de recherche, réf pv,
			référence de l'affaire | case, case no, case reference, case ref, case id, case file, reference, ref, ref no, reference no,
			file no, file ref, report no, cr no, c.r. no, cr, crime no, crime ref, crime report no, ob no, docket no, case file no,
			police ref, court ref | processo, n° do processo, referência, n° do auto, n° do inquérito, n° proc, nuipc | expediente,
			n° de expediente, referencia, diligencias, n° de diligencias, diligencias previas, atestado, n° de atestado, n° de causa |
			رقم الملف, الملف, رقم القضية, القضية, رقم المحضر, المرجع`,
	},
	{
		Key: "contact", Name: "Contact", Of: func(e *Entry) *string { return &e.Contact }, Limit: MaxShort, IsLine: true,
		Group: "core", Merge: FillEmpty, SearchedAs: "contact", Weight: 1,
		// A column "Contact" often holds the wanted person's own number.
		Headers: `service à contacter, service à appeler, à contacter, à prévenir, qui appeler, service à aviser, unité à aviser,
			service à prévenir | whom to call, unit to notify, unit to contact | serviço a contactar, a quem ligar | unidad a contactar,
			a quién llamar |
			الجهة الواجب إبلاغها`,
	},
}

// IsDescribed reports whether the entry has a detail of Description.
func (e *Entry) IsDescribed() bool { return e.Description != Description{} }

// checkDetails checks the details of the case, or all others.
func (e *Entry) checkDetails(c *checker, ofCase bool) {
	for i := range Details {
		d := &Details[i]
		if text := *d.Of(e); (d.Group == "case") == ofCase && (text != "" || d.IsRequired) {
			c.text("/"+d.Key, text, d.Limit, d.IsRequired)
			if d.IsLine {
				c.visible("/"+d.Key, text)
			}
		}
	}
}

// The functions below reach the details of other structs, such as the API's, by their names. Each takes pointers. A struct may lack
// a detail, and may hold it as a *string, whose nil says nothing.

// Field returns the detail's field in a struct, or the zero Value.
func (d *Detail) Field(in any) reflect.Value { return FindField(in, d.Name) }

// Set writes the detail into a struct that has it.
func (d *Detail) Set(into any, text string) {
	switch field := d.Field(into); field.Kind() {
	case reflect.Pointer:
		field.Set(reflect.ValueOf(&text))
	case reflect.String:
		field.SetString(text)
	}
}

// ListDetails yields those of some details that a struct states, with their texts.
func ListDetails(details []Detail, from any) iter.Seq2[*Detail, string] {
	return func(yield func(*Detail, string) bool) {
		for i := range details {
			if field := reflect.Indirect(details[i].Field(from)); field.IsValid() && !yield(&details[i], field.String()) {
				return
			}
		}
	}
}

// WithDetails returns a struct with those details of an entry that it has a field for.
func WithDetails[T any](into T, e *Entry) T {
	for i := range Details {
		if text := *Details[i].Of(e); text != "" {
			Details[i].Set(&into, text)
		}
	}
	return into
}

// StateDescription makes an input clear the details of Description of which it says nothing.
func StateDescription(input any) {
	for _, d := range DescriptionDetails {
		if d.Field(input).IsNil() {
			d.Set(input, "")
		}
	}
}

// TakeDetails sets the details that a struct states.
func (e *Entry) TakeDetails(from any) {
	for d, text := range ListDetails(Details, from) {
		if d.IsLine {
			text = frozen.TrimSpace(text)
		}
		*d.Of(e) = text
	}
}
