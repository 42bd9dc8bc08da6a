package exportfile

import (
	"fmt"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

// The columns, in their order. A sheet that comes back needs those from colDecision on.
const (
	colName = iota
	colBirth
	colCase
	colDue
	colEnd
	colDecision
	colAssessment
	colNext
	colUntil
	colCode
	columns
)

var headers = map[string][columns]string{
	"fr": {
		"Nom", "Naissance", "Affaire", "À revoir avant", "Fin actuelle", "Décision (garder, levée, erreur, interpellé, expirée)",
		"Appréciation", "Prochaine révision (JJ/MM/AAAA, vide : dans un an)", "Nouvelle fin (JJ/MM/AAAA)", "Code Vigie (ne pas modifier)",
	},
	"en": {
		"Name", "Born", "Case", "Review due", "Present end", "Decision (keep, lifted, mistaken, arrested, expired)",
		"Assessment", "Next review (DD/MM/YYYY, empty: in a year)", "New end (DD/MM/YYYY)", "Vigie code (do not change)",
	},
	"pt": {
		"Nome", "Nascimento", "Processo", "A rever até", "Fim atual", "Decisão (manter, levantada, erro, detido, expirada)",
		"Avaliação", "Próxima revisão (DD/MM/AAAA, vazio: daqui a um ano)", "Novo fim (DD/MM/AAAA)", "Código Vigie (não alterar)",
	},
}

// listReviewColumns returns the columns with their headers in fr, en or pt.
func listReviewColumns(language string) (all []sheet.Column) {
	for _, header := range headers[language] {
		all = append(all, sheet.Column{Header: header, Width: packedWidth})
	}
	return all
}

// formatReviewRow returns the cells of an entry.
func formatReviewRow(e *watchlist.Entry) []any {
	formatDay := func(at int64) string { return time.UnixMilli(at).UTC().Format("02/01/2006") }
	row := make([]any, columns)
	if len(e.Names) > 0 {
		row[colName] = e.Names[0].Full
	}
	if len(e.Births) > 0 {
		row[colBirth] = e.Births[0].From.String()
	}
	row[colCase], row[colDue], row[colEnd] = e.CaseReference, formatDay(e.ReviewBy), formatDay(e.ExpiresAt)
	row[colCode] = fmt.Sprintf("%s/%d", e.ID, e.Revision)
	return row
}
