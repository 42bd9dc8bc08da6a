package manifest

import (
	"fmt"
	"slices"

	"vigie/watchlist"
)

// Warning is something that the officer should know about a person or a file.
type Warning struct {
	// Code is one of the Code constants, or the table reader's code for a sheet or a column.
	Code string
	// Field is one of the Field constants, or "" when the warning is not about one value.
	Field string
	// Line is the line of the file, from 1, or 0 when the warning is about no line.
	Line   int
	Advice watchlist.Advice
}

// The codes of warnings.
const (
	CodeUnreadableValue   = "unreadable_value"
	CodeUnreadableSegment = "unreadable_segment"
	CodeDoubtfulValue     = "doubtful_value"
	CodeDoubtfulRow       = "doubtful_row"
	CodeDateOrder         = "date_order"
	CodeLinesSkipped      = "lines_skipped"
	CodeDamagedName       = "damaged_name"
	CodeNoName            = "no_name"
	CodeNothingToSearch   = "nothing_to_search"
	CodeTooManyDocuments  = "too_many_documents"
	CodePersonCount       = "person_count"
	CodeSegmentCount      = "segment_count"
	CodeCutShort          = "cut_short"
	CodePartsMissing      = "parts_missing"
	CodeColumnUnread      = "column_unread"
)

// The fields that a warning can be about.
const (
	FieldName         = "name"
	FieldBirth        = "birth"
	FieldBirthPlace   = "birth_place"
	FieldSex          = "sex"
	FieldNationality  = "nationality"
	FieldDocument     = "document"
	FieldDocumentType = "document_type"
	FieldIssuer       = "issuer"
	FieldExpiry       = "expiry"
)

// fieldLabels names the fields in each language. It is only read.
var fieldLabels = map[string]watchlist.Advice{
	FieldName:         {French: "Nom", English: "Name", Portuguese: "Nome"},
	FieldBirth:        {French: "Date de naissance", English: "Date of birth", Portuguese: "Data de nascimento"},
	FieldBirthPlace:   {French: "Lieu de naissance", English: "Place of birth", Portuguese: "Local de nascimento"},
	FieldSex:          {French: "Sexe", English: "Sex", Portuguese: "Sexo"},
	FieldNationality:  {French: "Nationalité", English: "Nationality", Portuguese: "Nacionalidade"},
	FieldDocument:     {French: "Numéro du document", English: "Document number", Portuguese: "Número do documento"},
	FieldDocumentType: {French: "Type de document", English: "Document type", Portuguese: "Tipo de documento"},
	FieldIssuer:       {French: "Pays de délivrance", English: "Issuing country", Portuguese: "País emissor"},
	FieldExpiry:       {French: "Date d’expiration", English: "Expiry date", Portuguese: "Data de validade"},
}

// mayHideLead reports whether a person's warning is about a loss that can keep a listed person from being found.
func (w Warning) mayHideLead() bool {
	switch w.Code {
	case CodeUnreadableValue, CodeDateOrder:
		return w.Field == FieldName || w.Field == FieldBirth || w.Field == FieldDocument
	case CodeColumnUnread, CodeUnreadableSegment, CodeCutShort, CodeDoubtfulRow, CodeDamagedName, CodeNoName, CodeTooManyDocuments:
		return true
	}
	return false
}

// appendWarning adds a warning unless the list has it already or is full.
func appendWarning(list []Warning, w Warning) []Warning {
	if len(list) >= MaxWarnings || slices.Contains(list, w) {
		return list
	}
	return append(list, w)
}

// formatAdvice fills the same values into a text in French, English and Portuguese.
func formatAdvice(french, english, portuguese string, values ...any) watchlist.Advice {
	return watchlist.Advice{
		French:     fmt.Sprintf(french, values...),
		English:    fmt.Sprintf(english, values...),
		Portuguese: fmt.Sprintf(portuguese, values...),
	}
}

// warnOfField returns a warning whose advice begins with the name of a field.
func warnOfField(code, field string, line int, french, english, portuguese string) Warning {
	label := fieldLabels[field]
	return Warning{code, field, line, watchlist.Advice{
		French:     label.French + " : " + french,
		English:    label.English + ": " + english,
		Portuguese: label.Portuguese + ": " + portuguese,
	}}
}

func warnUnreadable(field string, line int) Warning {
	return warnOfField(CodeUnreadableValue, field, line,
		"valeur illisible, laissée hors de la recherche. Vérifiez-la sur le document.",
		"unreadable, and left out of the search. Check it on the document.",
		"valor ilegível, excluído da pesquisa. Verifique-o no documento.")
}

func warnDoubtful(field string, line int) Warning {
	return warnOfField(CodeDoubtfulValue, field, line,
		"valeur douteuse ou incomplète. Vérifiez-la sur le document.",
		"doubtful or incomplete. Check it on the document.",
		"valor duvidoso ou incompleto. Verifique-o no documento.")
}

func warnControls(field string, line int) Warning {
	return warnOfField(CodeDoubtfulValue, field, line,
		"des caractères de contrôle invisibles ont été écartés. Vérifiez la valeur sur le document.",
		"invisible control characters were left out. Check the value on the document.",
		"foram retirados caracteres de controlo invisíveis. Verifique o valor no documento.")
}

func warnDateOrder(field string, line int) Warning {
	return warnOfField(CodeDateOrder, field, line,
		"laissée hors de la recherche, car le jour et le mois peuvent être inversés. Indiquez l’ordre des dates et recommencez.",
		"left out of the search, because day and month could be either way round. Give the date order and screen the file again.",
		"excluída da pesquisa, porque o dia e o mês podem estar trocados. Indique a ordem das datas e repita o controlo.")
}

func warnColumnUnread(field, column string, line int) Warning {
	a := formatAdvice(
		"la colonne « %s » semble contenir cette donnée et n’a pas été lue. Corrigez son titre, ou contrôlez ce voyageur au guichet.",
		"the column “%s” seems to hold some of it and was not read. Correct its header, or check this traveller at the desk.",
		"a coluna «%s» parece conter este dado e não foi lida. Corrija o cabeçalho ou controle este viajante no balcão.", column)
	return warnOfField(CodeColumnUnread, field, line, a.French, a.English, a.Portuguese)
}

func warnUnreadableZone(line int) Warning {
	return warnOfField(CodeUnreadableValue, FieldName, line,
		"il contient une zone de lecture (MRZ) incomplète ou mal lue. Contrôlez ce voyageur au guichet.",
		"it holds an incomplete or misread machine-readable zone. Check this traveller at the desk.",
		"contém uma zona de leitura (MRZ) incompleta ou mal lida. Controle este viajante no balcão.")
}

func warnDamagedSegment(line int) Warning {
	return Warning{CodeUnreadableSegment, "", line, formatAdvice(
		"Les données de ce voyageur sont abîmées à la ligne %d. Contrôlez-le au guichet, ou redemandez le fichier au transporteur.",
		"This traveller’s data is damaged at line %d. Check the traveller at the desk, or ask the carrier for the file again.",
		"Os dados deste viajante estão danificados na linha %d. Controle-o no balcão ou peça de novo o ficheiro à transportadora.", line)}
}

func warnDoubtfulRow(line int) Warning {
	return Warning{CodeDoubtfulRow, "", line, formatAdvice(
		"Cette ligne est incomplète ou décalée, et n’a été lue qu’en partie. Vérifiez-la dans le fichier.",
		"This row is incomplete or its cells have shifted, so it was only partly read. Check it in the file.",
		"Esta linha está incompleta ou deslocada e só foi lida em parte. Verifique-a no ficheiro.")}
}

func warnSeveralPersons(line int) Warning {
	return Warning{CodeDoubtfulRow, "", line, formatAdvice(
		"Cette ligne peut désigner plusieurs personnes. Chaque nom a été recherché sans date de naissance. Contrôlez-les au guichet.",
		"This row may name several persons. Each name was searched without a date of birth. Check them at the desk.",
		"Esta linha pode indicar várias pessoas. Cada nome foi pesquisado sem data de nascimento. Controle-as no balcão.")}
}

func warnReplaced(line int) Warning {
	return Warning{CodeDoubtfulRow, "", line, formatAdvice(
		"Une remarque désigne un remplaçant ou une autre personne. Contrôlez au guichet la personne qui voyage.",
		"A remark names a replacement or another person. Check whoever travels at the desk.",
		"Uma observação indica um substituto ou outra pessoa. Controle no balcão quem viaja.")}
}

func warnStruck(line int) Warning {
	return Warning{CodeDoubtfulRow, "", line, formatAdvice(
		"Du texte est barré sur cette ligne. Si ce voyageur est à bord, contrôlez-le au guichet.",
		"Text is struck through in this row. If the traveller is on board, check them at the desk.",
		"Há texto riscado nesta linha. Se o viajante estiver a bordo, controle-o no balcão.")}
}

func warnHalfName(line int) Warning {
	return warnOfField(CodeNoName, FieldName, line,
		"le fichier n’en donne qu’une partie. Contrôlez ce voyageur au guichet.",
		"the file gives only a part of it. Check this traveller at the desk.",
		"o ficheiro só dá uma parte. Controle este viajante no balcão.")
}

func warnLinesSkipped(lines string) Warning {
	return Warning{CodeLinesSkipped, "", 0, formatAdvice(
		"Lignes prises pour des titres ou des notes, et non recherchées : %s.",
		"Lines taken for titles or notes, and not searched: %s.",
		"Linhas consideradas títulos ou notas, e não pesquisadas: %s.", lines)}
}

// WarnUnusableName is the warning for a name that was read, and that the matcher can't compare.
func WarnUnusableName(line int) Warning {
	return Warning{CodeUnreadableValue, FieldName, line, formatAdvice(
		"Nom : cette écriture ne peut pas être comparée. Contrôlez le voyageur au guichet, avec son nom en lettres latines.",
		"Name: this script can’t be compared. Check the traveller at the desk, with the name in Latin letters.",
		"Nome: esta escrita não pode ser comparada. Controle o viajante no balcão, com o nome em letras latinas.")}
}

// WarnNothingToSearch is the warning for a person who has neither a name nor a document.
func WarnNothingToSearch(line int) Warning {
	return Warning{CodeNothingToSearch, "", line, formatAdvice(
		"Ni nom ni numéro de document lisible : aucune recherche n’a été faite. Contrôlez ce voyageur au guichet.",
		"No readable name or document number: nothing was searched. Check this traveller at the desk.",
		"Sem nome nem número de documento legível: não foi feita nenhuma pesquisa. Controle este viajante no balcão.")}
}

func warnNoName(line int) Warning {
	return Warning{CodeNoName, FieldName, line, formatAdvice(
		"Le nom manque : seul le document a été recherché. Contrôlez ce voyageur au guichet.",
		"The name is missing: only the document was searched. Check this traveller at the desk.",
		"Falta o nome: só o documento foi pesquisado. Controle este viajante no balcão.")}
}

func warnDamagedName(line int) Warning {
	return Warning{CodeDamagedName, FieldName, line, formatAdvice(
		"Des lettres du nom sont abîmées, ce qui peut cacher une piste. Vérifiez le nom sur le document.",
		"Some letters of the name are damaged, which may hide a lead. Check the name on the document.",
		"Algumas letras do nome estão danificadas, o que pode ocultar uma pista. Verifique o nome no documento.")}
}

func warnTooManyDocuments(line int) Warning {
	return Warning{CodeTooManyDocuments, FieldDocument, line, formatAdvice(
		"Seuls les %d premiers documents ont été recherchés. Contrôlez les autres au guichet.",
		"Only the first %d documents were searched. Check the others at the desk.",
		"Só os primeiros %d documentos foram pesquisados. Controle os outros no balcão.", MaxDocuments)}
}

func warnUnreadableSegment(line int) Warning {
	return Warning{CodeUnreadableSegment, "", line, formatAdvice(
		"Une partie du message est illisible à la ligne %d et peut cacher un voyageur. Redemandez le fichier au transporteur.",
		"Part of the message is unreadable at line %d and may hide a traveller. Ask the carrier for the file again.",
		"Parte da mensagem está ilegível na linha %d e pode ocultar um viajante. Peça de novo o ficheiro à transportadora.", line)}
}

func warnPersonCount(declared, found, line int) Warning {
	return Warning{CodePersonCount, "", line, formatAdvice(
		"Nombre de personnes : le message en annonce %d et en contient %d. Demandez au transporteur si la liste est complète.",
		"Number of persons: the message declares %d and holds %d. Ask the carrier whether the list is complete.",
		"Número de pessoas: a mensagem declara %d e contém %d. Pergunte à transportadora se a lista está completa.", declared, found)}
}

func warnSegmentCount(declared, found, line int) Warning {
	return Warning{CodeSegmentCount, "", line, formatAdvice(
		"Nombre de segments : le message en annonce %d et en contient %d. Il a pu être modifié en route.",
		"Number of segments: the message declares %d and holds %d. It may have been changed on its way.",
		"Número de segmentos: a mensagem declara %d e contém %d. Pode ter sido alterada pelo caminho.", declared, found)}
}

func warnCutShort(line int) Warning {
	return Warning{CodeCutShort, "", line, formatAdvice(
		"Le message s’arrête avant sa fin : il peut manquer des voyageurs. Redemandez le fichier au transporteur.",
		"The message stops before its end: travellers may be missing. Ask the carrier for the file again.",
		"A mensagem termina antes do fim: podem faltar viajantes. Peça de novo o ficheiro à transportadora.")}
}

func warnPartsMissing() Warning {
	return Warning{CodePartsMissing, "", 0, formatAdvice(
		"La liste a été envoyée en plusieurs parties, et ce fichier ne les contient pas toutes. Contrôlez aussi les autres.",
		"The list was sent in several parts, and this file does not hold them all. Screen the other parts too.",
		"A lista foi enviada em várias partes e este ficheiro não as contém todas. Controle também as outras.")}
}
