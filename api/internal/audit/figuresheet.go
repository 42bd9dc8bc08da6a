package audit

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/internal/texts"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/sheet"
)

// writeFigures answers with a sheet. Each post has a row for each of its services and then their sum, and so have all posts together.
func writeFigures(
	st *client.Statistics, format exportfile.Format, language string, now time.Time,
) (gen.GetStatisticsResponseObject, error) {
	var columns []sheet.Column
	for _, key := range []string{"year", "month", "post", "service", "searches", "referred", "cleared", "hits", "arrests"} {
		column := sheet.Column{Header: texts.Find("figures", key).In(language)}
		if key == "year" || key == "post" || key == "service" {
			column.Width = 30 // The first column holds the notes too.
		}
		columns = append(columns, column)
	}
	var rows [][]any
	parts := st.ByService // They are in the order of the sums.
	for _, sum := range st.Rows {
		for len(parts) > 0 && parts[0].Period == sum.Period && parts[0].Post == sum.Post && parts[0].AllPosts == sum.AllPosts {
			rows = append(rows, formatFigures(&parts[0], cmp.Or(parts[0].Service, texts.Get("figures.unrecorded").In(language)), language))
			parts = parts[1:]
		}
		rows = append(rows, formatFigures(&sum, texts.Get("figures.all_services").In(language), language))
	}
	rows = append(rows, make([]any, len(columns)))
	for _, note := range listFigureNotes(st, now) {
		rows = append(rows, append([]any{note.In(language)}, make([]any, len(columns)-1)...))
	}
	var file bytes.Buffer
	table, err := exportfile.NewTableWriter(&file, format, language, columns)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		if err := table.WriteRow(row); err != nil {
			return nil, err
		}
	}
	err = table.Close()
	return gen.GetStatistics200ApplicationoctetStreamResponse{Body: &file, ContentLength: int64(file.Len())}, err
}

// formatFigures returns the cells of a row. Those of travellers are empty where they are not known.
func formatFigures(r *client.StatisticsRow, service, language string) []any {
	cells := []any{nil, nil, cmp.Or(r.Post, texts.Get("figures.unrecorded").In(language)), service, r.Searches, nil, nil, nil, nil}
	for i, digits := range strings.SplitN(r.Period, "-", 2) {
		cells[i], _ = strconv.ParseInt(digits, 10, 64) // A period is a year, or a year and a month.
	}
	if r.AllPosts {
		cells[2] = texts.Get("figures.all_posts").In(language)
	}
	if n := r.Travellers; !r.TravellersUnknown {
		copy(cells[5:], []any{n.Referred, n.Cleared, n.Hits, n.Arrests})
	}
	return cells
}

// listFigureNotes says whether the counts are rounded, and what they lack.
func listFigureNotes(st *client.Statistics, now time.Time) []texts.Text {
	notes := []texts.Text{texts.Get("figures.made", now.Format("02/01/2006 15:04")), texts.Get("figures.exact")}
	if st.RoundedTo > 1 {
		notes[1] = texts.Get("figures.rounded", st.RoundedTo)
	}
	if slices.ContainsFunc(st.Rows, func(r client.StatisticsRow) bool { return r.Running }) {
		notes = append(notes, texts.Get("figures.running"))
	}
	for _, node := range st.Nodes {
		if !node.Complete {
			notes = append(notes, texts.Get("figures.late", node.Name))
		}
	}
	return notes
}
