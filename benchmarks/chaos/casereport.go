package chaos

import "fmt"

// CaseCounts counts things by their kind.
type CaseCounts map[string]int

func (c *CaseCounts) add(kind string, n int) {
	if *c == nil {
		*c = CaseCounts{}
	}
	(*c)[kind] += n
}

func (c *CaseCounts) addAll(other CaseCounts) {
	for kind, n := range other {
		c.add(kind, n)
	}
}

func (c *CaseCounts) sum() (total int) {
	for _, n := range *c {
		total += n
	}
	return total
}

// Work counts what each side has completed before the faults were over.
type Work struct {
	Voters CaseCounts `json:"voters"`
	Post   CaseCounts `json:"post"`
}

var sideNames = []sideName{atVoters, atPost}

func (w *Work) of(s sideName) *CaseCounts {
	if s == atPost {
		return &w.Post
	}
	return &w.Voters
}

// CaseReport is what was done and found. The zero value is an empty report.
type CaseReport struct {
	Cases Work `json:"cases"`
	// Writes counts the acknowledged writes, and Kept those of them that went through an outbox.
	Writes Work `json:"writes"`
	Kept   Work `json:"kept"`
	// Orders counts the stops by their final order, and CourtFiles the hits. Both include the cases that ended after the faults.
	Orders     CaseCounts `json:"orders"`
	CourtFiles int        `json:"court_files"`
	// Findings counts by Kind. What several machines have lost counts for each.
	Findings CaseCounts `json:"findings"`
}

// Add counts another report with this one.
func (r *CaseReport) Add(other *CaseReport) {
	for _, s := range sideNames {
		r.Cases.of(s).addAll(*other.Cases.of(s))
		r.Writes.of(s).addAll(*other.Writes.of(s))
		r.Kept.of(s).addAll(*other.Kept.of(s))
	}
	r.Orders.addAll(other.Orders)
	r.CourtFiles += other.CourtFiles
	r.Findings.addAll(other.Findings)
}

func (r *CaseReport) listMissing() (missing []string) {
	for _, s := range sideNames {
		if (*r.Writes.of(s))[writePapers] == 0 { // No story waits for this write.
			missing = append(missing, fmt.Sprintf("%s %s", writePapers, s))
		}
		for _, story := range stories {
			if (*r.Cases.of(s))[story.name] == 0 {
				missing = append(missing, fmt.Sprintf("%s %s", story.name, s))
			}
		}
	}
	return missing
}

// Row is a line of the table of results. Parts may be nil.
type Row struct {
	Name  string
	Total int
	Parts CaseCounts
}

// ListRows returns the report as a table.
func (r *CaseReport) ListRows() (rows []Row) {
	for _, s := range sideNames {
		cases, writes := r.Cases.of(s), r.Writes.of(s)
		rows = append(rows,
			Row{"cases " + string(s), cases.sum(), *cases},
			Row{"acts acknowledged " + string(s), writes.sum(), *writes},
			Row{"of them through an outbox", r.Kept.of(s).sum(), nil},
		)
	}
	rows = append(rows, Row{"stops checked, by final order", r.Orders.sum(), r.Orders}, Row{"court files checked", r.CourtFiles, nil})
	for _, kind := range kinds {
		rows = append(rows, Row{string(kind), r.Findings[string(kind)], nil})
	}
	return rows
}
