package listfile

import (
	"encoding/json"
	"slices"

	"vigie/watchlist"
)

// Unfinished is what an import has left to decide. It holds no cell of the file and no name, so an erasure has nothing to remove from it.
type Unfinished struct {
	// Batch and At, in Unix milliseconds, are set by the node that stores it.
	Batch string `json:"batch"`
	At    int64  `json:"at"`
	// File is a digest of the file's name.
	File     string      `json:"file"`
	ListSize int         `json:"list_size"`
	Gone     []Departure `json:"gone,omitempty"`
	Rows     []OpenRow   `json:"rows,omitempty"`
	// MoreGone and MoreRows count those for whom the list's settings have no room.
	MoreGone int `json:"more_gone,omitempty"`
	MoreRows int `json:"more_rows,omitempty"`
}

// OpenRow is a row that waits for an answer or a correction. It is the contract's OpenRow.
type OpenRow struct {
	// Code is that of the question or of the Problem, and Field the column.
	Code    string `json:"code,omitempty"`
	Field   string `json:"field,omitempty"`
	Pending bool   `json:"pending,omitempty"`
	Row     int    `json:"row"`
}

// CountGone counts the persons who have left the list and are still wanted.
func (u *Unfinished) CountGone() int { return len(u.Gone) + u.MoreGone }

// CountRows counts the rows that are neither written nor left out.
func (u *Unfinished) CountRows() int { return len(u.Rows) + u.MoreRows }

// ReadUnfinished reads SourceSettings.Unfinished, the newest import first.
func ReadUnfinished(text string) (all []Unfinished, err error) {
	if text != "" {
		err = json.Unmarshal([]byte(text), &all)
	}
	return all, err
}

// DropFinished removes the imports that have nothing left to decide.
func DropFinished(all []Unfinished) []Unfinished {
	return slices.DeleteFunc(all, func(u Unfinished) bool { return u.CountGone()+u.CountRows() == 0 })
}

// FormatUnfinished returns SourceSettings.Unfinished.
func FormatUnfinished(all []Unfinished) string {
	if all = DropFinished(all); len(all) == 0 {
		return ""
	}
	text, _ := json.Marshal(all) // It is plain data.
	return string(text)
}

// Conclude returns what the list is to remember once the edition is written, with all that is left to decide, or nil if it keeps what
// it has. refused are the lines that the node has rejected.
func (e *Edition) Conclude(gone []Departure, listSize int, refused []int) *SourceSettings {
	if e.Question != nil {
		return nil
	}
	own := Unfinished{File: digestTexts([]string{e.options.FileName})[:8], ListSize: listSize, Gone: gone, Rows: e.listOpenRows(refused)}
	earlier := e.listStillOpen(&own)
	own.Gone = slices.DeleteFunc(slices.Clone(gone), func(d Departure) bool { return d.IsWithdrawn })
	all := append([]Unfinished{own}, earlier...)
	settings := e.MakeSettings()
	if settings == nil {
		if e.remembered.Unfinished == "" && own.CountGone()+own.CountRows() == 0 {
			return nil
		}
		settings = new(e.remembered)
	}
	settings.Unfinished = ""
	others, _ := json.Marshal(settings) // It is plain data.
	fitUnfinished(all, maxSettingsBytes-len(others))
	settings.Unfinished = FormatUnfinished(all)
	return settings
}

func (l *List) listOpenRows(refused []int) (rows []OpenRow) {
	refused = slices.Sorted(slices.Values(refused))
	problems := map[int]Problem{}
	for _, p := range slices.Backward(l.Problems) {
		problems[p.Line] = p
	}
	for _, s := range l.Plan {
		_, isRefused := slices.BinarySearch(refused, s.Line)
		switch p := problems[s.Line]; {
		case len(s.Holds) > 0:
			rows = append(rows, OpenRow{Row: RowOf(s.Line), Code: s.Holds[0].Code, Pending: true})
		case isRefused || s.state == stateFaulty:
			rows = append(rows, OpenRow{Row: RowOf(s.Line), Code: p.Code, Field: cutShort(p.Field)})
		}
	}
	return rows
}

// listStillOpen returns what earlier imports have left and this one does not settle. It settles the persons of whom it speaks. It settles
// all rows if it is the same file or a whole edition, and those that it corrects if it is a file of rejected rows.
func (e *Edition) listStillOpen(own *Unfinished) []Unfinished {
	earlier, _ := ReadUnfinished(e.remembered.Unfinished) // The node has checked it.
	isSettled := watchlist.NewSetBy(e.Records, func(r *Record) watchlist.EntryID { return r.Entry.ID })
	for _, d := range own.Gone {
		isSettled[d.Entry] = true
	}
	_, corrected := e.readOrigins()
	isWhole := e.Name != ListOfIDs && !e.IsExcerpt() && own.ListSize > 0 && 2*len(own.Gone) <= own.ListSize
	for i := range earlier {
		u := &earlier[i]
		u.Gone = slices.DeleteFunc(u.Gone, func(d Departure) bool { return isSettled[d.Entry] })
		u.Rows = slices.DeleteFunc(u.Rows, func(r OpenRow) bool { return !r.Pending && corrected[r.Row] })
		if isWhole || u.File == own.File {
			u.Rows, u.MoreRows = nil, 0
		}
		if !e.IsExcerpt() {
			u.MoreGone = 0
		}
	}
	return earlier
}

// The room for a list's settings in one command, and the most that the parts of Unfinished take of it.
const (
	maxSettingsBytes = 62 << 10
	importBytes      = 300
	departureBytes   = 110
	rowBytes         = 70
)

// fitUnfinished only counts the persons and rows for which there is no room.
func fitUnfinished(all []Unfinished, room int) {
	room -= len(all) * importBytes
	for i := range all {
		u := &all[i]
		kept := min(len(u.Gone), max(room, 0)/departureBytes)
		u.Gone, u.MoreGone, room = u.Gone[:kept], u.CountGone()-kept, room-kept*departureBytes
		kept = slices.IndexFunc(u.Rows, func(r OpenRow) bool {
			room -= rowBytes + len(r.Code) + 2*len(r.Field)
			return room < 0
		})
		if kept >= 0 {
			u.Rows, u.MoreRows = u.Rows[:kept], u.CountRows()-kept
		}
	}
}
