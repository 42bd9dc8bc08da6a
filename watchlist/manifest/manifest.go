package manifest

import (
	"slices"
	"time"

	"vigie/watchlist"
)

// The limits of a manifest.
const (
	// MaxBytes is the size of the largest file.
	MaxBytes = 8 << 20
	// MaxPersons is the most persons in one file.
	MaxPersons = 5000
	// MaxDocuments is the most documents that are searched for one person.
	MaxDocuments = 10
	// MaxWarnings is the most warnings that are listed for one person, and for the file as a whole.
	MaxWarnings = 20
)

// Format is the kind of file.
type Format string

// The formats.
const (
	FormatPAXLST Format = "paxlst"
	FormatTable  Format = "table"
)

// Role tells passengers from crew. It is "" when the file does not say.
type Role string

// The roles.
const (
	RolePassenger Role = "passenger"
	RoleCrew      Role = "crew"
)

// Options tell Read what the file does not.
type Options struct {
	// Today gives two-digit years their century. It is required.
	Today time.Time
	// DateOrder is "dmy" or "mdy" for a table whose dates could be read both ways, and otherwise "".
	DateOrder string
	// Done, when it is closed, ends the reading of a table with context.Canceled.
	Done <-chan struct{}
}

// Manifest is the content of a file.
type Manifest struct {
	Format Format
	// Transport lists the flights, vessels or vehicles that a PAXLST message names.
	Transport []string
	// Columns says how the columns of a table were read.
	Columns []Column
	// Persons are in the order of the file. Those of its titles and notes come last.
	Persons []Person
	// Warnings are about the file as a whole.
	Warnings []Warning
}

// Column is the header of a table's column and the Field constant that it was read as, or "" if it was not used.
type Column struct{ Header, Field string }

// Person is what could be read of one traveller.
type Person struct {
	// Sheet is the person's sheet if a workbook has travellers on several, and otherwise "".
	Sheet string
	// Line is the line or row of the file where the person begins, from 1.
	Line        int
	Role        Role
	Names       []watchlist.Name
	Birth       watchlist.Birth
	Sex         watchlist.Sex
	Nationality watchlist.Country
	Documents   []watchlist.Document
	Warnings    []Warning
}

// Searchable reports whether the person has a name or a document. The other values alone find nobody.
func (p *Person) Searchable() bool { return len(p.Names)+len(p.Documents) > 0 }

// PartlyRead reports whether the file says something about the person's name, birth or documents that could not be read. A
// search that finds nothing then does not clear the person. The warnings give the reason.
func (p *Person) PartlyRead() bool { return slices.ContainsFunc(p.Warnings, Warning.mayHideLead) }

// Read reads a manifest. The error is an *Error, or context.Canceled. Read is safe for concurrent use.
func Read(file []byte, opt Options) (*Manifest, error) {
	if len(file) > MaxBytes {
		return nil, errTooManyBytes()
	}
	m, err := readByContent(file, opt)
	if err != nil {
		return nil, err
	}
	if len(m.Persons) == 0 {
		return nil, errNobody()
	}
	m.dropImpossibleBirths(opt.Today)
	for i := range m.Persons {
		m.Persons[i].addBareNumbers()
	}
	return m, nil
}

func readByContent(file []byte, opt Options) (*Manifest, error) {
	if text, start, ok := findInterchange(file); ok {
		return readPAXLST(text, start, opt.Today.Year())
	}
	return readTable(file, opt)
}
