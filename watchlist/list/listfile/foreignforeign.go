package listfile

import (
	"bytes"
	"slices"
	"time"

	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// The formats, which also begin the Source of an entry.
const (
	UN             = "un"
	FollowTheMoney = "ftm"
	NIST           = "nist"
)

// ForeignOptions says how to read a file.
type ForeignOptions struct {
	// Today settles which births lie in the future.
	Today time.Time
	// MaxPersons is the most persons of a file.
	MaxPersons int
	// Fields maps the numbers of an ANSI/NIST-ITL Type-2 record to what they hold, as in "2.018" → "name", where a service
	// does not number them as INTERPOL does.
	Fields map[string]string
	// Done, when it is closed, ends the reading with context.Canceled.
	Done <-chan struct{}
}

// ForeignFile is what a source says.
type ForeignFile struct {
	Format  string
	Persons []*ForeignPerson
	// Others counts the records that are no persons, such as companies and ships.
	Others int
	// Lists names the lists that the file holds whole: whoever came from one of them and is not in the file has left it.
	Lists []string
	// Deleted are the ids that a delta removes.
	Deleted []string
}

// ReadForeign reads a file. It returns nil and no error for a file of none of the formats. The error is a sheet.Error or a
// sheet.TooLargeError.
func ReadForeign(file []byte, opt ForeignOptions) (*ForeignFile, error) {
	if bytes.HasPrefix(file, []byte("1.001:")) || bytes.HasPrefix(file, []byte("1.01:")) {
		return readNIST(file, &opt)
	}
	start := sheet.Peek(file, 1<<16)
	has := func(words ...string) bool {
		return !slices.ContainsFunc(words, func(w string) bool { return !bytes.Contains(start, []byte(w)) })
	}
	var read func([]byte, *ForeignOptions) (*ForeignFile, error)
	switch isXML := bytes.HasPrefix(start, []byte("<")); {
	case isXML && has("<CONSOLIDATED_LIST"):
		read = readUN
	case isXML && has("NISTBiometricInformationExchangePackage"):
		read = readInterpolXML
	case bytes.HasPrefix(start, []byte("{")) && (has(`"schema"`, `"properties"`) || has(`"op"`, `"entity"`)):
		read = readFollowTheMoney
	case !bytes.HasPrefix(start, []byte("{")) && isOFAC(start, len(opt.Fields) > 0):
		return nil, errOFAC
	default:
		return nil, nil
	}
	text, err := sheet.Text(file)
	if err != nil {
		return nil, err
	}
	return read(text, &opt)
}

// newPerson adds a person to the file.
func (f *ForeignFile) newPerson(line int, id string, opt *ForeignOptions) (*ForeignPerson, error) {
	if len(f.Persons) == opt.MaxPersons {
		return nil, sheet.TooLargeError{Detail: "the file has more persons than one import takes: split it"}
	}
	if err := sheet.CheckCancelled(opt.Done); err != nil {
		return nil, err
	}
	p := &ForeignPerson{Line: line, ID: tidy(id), dates: cell.Dates{Today: opt.Today}}
	// Lines tell the records of an import apart, and XML may be written without line breaks.
	if n := len(f.Persons); n > 0 {
		p.Line = max(line, f.Persons[n-1].Line+1)
	}
	f.Persons = append(f.Persons, p)
	return p, nil
}
