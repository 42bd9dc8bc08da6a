package listfile

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"path"
	"regexp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// CodeChoosePersons is the code of the Question about which persons of a public list are meant.
const CodeChoosePersons = "persons_unchosen"

// readForeign reads another service's file. It returns nil for any other file.
func readForeign(file []byte, opt *Options) (*ForeignFile, error) {
	fields := map[string]string{}
	for tag, field := range opt.Columns {
		fields[tag] = string(field)
	}
	f, err := ReadForeign(file, ForeignOptions{
		Today: opt.Today, MaxPersons: cmp.Or(opt.MaxRows, roster.DefaultMaxRows), Fields: fields, Done: opt.Done,
	})
	if bad := new(sheet.Error); errors.As(err, bad) {
		return nil, fromSheet(*bad)
	}
	return f, err
}

// newSelection returns the test of Options.Only. Each pattern is a shell pattern or a regular expression for the whole id.
func newSelection(opt *Options) func(id string) bool {
	var expressions []*regexp.Regexp
	for _, pattern := range opt.Only {
		if !strings.HasPrefix(pattern, "^") {
			pattern = "^(?:" + pattern + ")$"
		}
		if re, err := regexp.Compile(pattern); err == nil {
			expressions = append(expressions, re)
		}
	}
	return func(id string) bool {
		return len(opt.Only) == 0 || slices.ContainsFunc(expressions, func(re *regexp.Regexp) bool { return re.MatchString(id) }) ||
			slices.ContainsFunc(opt.Only, func(pattern string) bool {
				fits, _ := path.Match(pattern, id)
				return fits
			})
	}
}

// choosePersons makes a record of each chosen person of another service's file, or sets the Question.
func (l *List) choosePersons(f *ForeignFile, opt *Options) iter.Seq2[*Record, error] {
	l.Format, l.foreign, l.isChosen = f.Format, f, newSelection(opt)
	if f.Format != NIST {
		opt.Source = "" // The ids find the entries, so a name only stands for the remembered settings.
	}
	chosen := slices.DeleteFunc(slices.Clone(f.Persons), func(p *ForeignPerson) bool {
		return !l.isChosen(p.ID) && !slices.ContainsFunc(p.FormerIDs, l.isChosen)
	})
	l.Unchosen, l.NoPersons = len(f.Persons)-len(chosen), f.Others
	// A transaction of ANSI/NIST-ITL is about one person, so choosing the file is the choice.
	if len(opt.Only) == 0 && !opt.All && f.Format != NIST && len(f.Persons) > 0 {
		l.Question = &Problem{Code: CodeChoosePersons, Detail: fmt.Sprintf(
			"a public list holds many people who are no smugglers: choose among its %d persons by their ids, or take all", len(f.Persons))}
		return nil
	}
	if len(chosen) == 0 && len(f.Persons) > 0 {
		l.Warnings = append(l.Warnings, Problem{Code: "nobody_chosen", Detail: "no id fits the pattern; * stands for any characters"})
	}
	var lacking []string
	lacks := func(field string, is func(*watchlist.Entry) bool) {
		if slices.ContainsFunc(chosen, func(p *ForeignPerson) bool { return p.Refusal == nil && is(&p.Entry) }) {
			lacking = append(lacking, field)
		}
	}
	lacks("category", func(e *watchlist.Entry) bool { return e.Category == "" })
	lacks("action", func(*watchlist.Entry) bool { return true })
	lacks("legal_basis", func(*watchlist.Entry) bool { return true })
	lacks("offence", func(e *watchlist.Entry) bool { return e.Offence == "" })
	lacks("expires_at", func(e *watchlist.Entry) bool { return e.ExpiresAt == 0 })
	l.requireFields(opt, lacking...)
	return func(yield func(*Record, error) bool) {
		for _, p := range chosen {
			if !yield(l.makeRecord(p, opt)) {
				return
			}
		}
	}
}

func (l *List) makeRecord(p *ForeignPerson, opt *Options) (*Record, error) {
	s := l.StepAt(p.Line)
	if s.Person, s.Cells = &p.Entry, []string{p.ID}; p.Refusal != nil {
		if p.Refusal.Code == errNeverListed.Code {
			s.setState(stateClosed)
		}
		return nil, Problems{{Line: p.Line, Code: p.Refusal.Code, Detail: p.Refusal.Detail}}
	}
	r := &Record{Line: p.Line, Entry: p.Entry, Pictures: p.Pictures, FormerIDs: p.FormerIDs}
	e := &r.Entry
	if p.ID != "" {
		e.Source = watchlist.Source{Format: l.Format, List: p.List, ID: p.ID}
	}
	if opt.Set["case_reference"] == "" {
		e.CaseReference = cmp.Or(e.CaseReference, p.ID)
	}
	if opt.Set["status"] == "" {
		e.Status = watchlist.StatusDraft
	}
	if opt.Set["expires_at"] != "" && e.ExpiresAt <= opt.Today.UnixMilli() {
		e.ExpiresAt = 0 // the sender's own record has ended
	}
	if s.Person = e; p.Partial {
		r.Update = &PartialUpdate{AddDocuments: true}
	}
	for _, doubt := range p.Doubts {
		l.askOfPerson(s, doubt.Code, doubt.Detail, doubt.Code == "dead" || doubt.Code == "listing_ended")
		s.quote(doubt.Code, p.Quote(doubt))
	}
	for _, w := range p.Warnings {
		l.Warnings = append(l.Warnings, Problem{Line: p.Line, Code: w.Code, Detail: w.Detail})
	}
	return r, nil
}

// Imported is an entry that came from another service's file and is not withdrawn. A merged entry has one for each part.
type Imported struct {
	Entry  watchlist.EntryID `json:"entry"`
	Source watchlist.Source  `json:"source"`
	// IsShared is set by Link for a merged entry that is gone from this list, while another may still want the person.
	IsShared bool `json:"shared,omitempty"`
}

// Reason returns the contract's GoneEntry.reason for an entry that Link has returned.
func (e Imported) Reason() string {
	if e.IsShared {
		return GoneUnsure
	}
	return ""
}

// SourceFormat returns the format whose earlier imports Link needs, or "" for an office's own list.
func (l *List) SourceFormat() string {
	if l.foreign == nil {
		return ""
	}
	return l.foreign.Format
}

// Link gives each record that was imported before the id of its entry, so that writing it updates that entry. It
// returns the entries whose persons the file has removed or closed, for an administrator to withdraw.
func (l *List) Link(earlier []Imported) (gone []Imported) {
	entries := map[string]watchlist.EntryID{}
	for _, e := range earlier {
		if l.hasFormatOf(e) {
			entries[e.Source.ID] = e.Entry
		}
	}
	linked := map[string]bool{}
	for _, r := range l.Records {
		for _, id := range append([]string{r.Entry.Source.ID}, r.FormerIDs...) {
			if entry := entries[id]; r.Entry.ID == "" && entry != "" && !linked[id] {
				r.Entry.ID, linked[id] = entry, true
				s := l.StepAt(r.Line)
				s.setState(stateUpdate)
				s.staysOnList = true
			}
		}
	}
	l.linkPartialRecords()
	present, closed := map[string]bool{}, map[int]bool{}
	for _, s := range l.Plan {
		closed[s.Line] = s.state.isClosed()
	}
	for _, p := range l.foreign.Persons {
		for _, id := range append([]string{p.ID}, p.FormerIDs...) {
			present[id] = !closed[p.Line]
		}
	}
	isKept, isShared := map[watchlist.EntryID]bool{}, map[watchlist.EntryID]bool{}
	for _, e := range earlier {
		isWanted, isInFile := present[e.Source.ID]
		left := isInFile || slices.Contains(l.foreign.Lists, e.Source.List) || slices.Contains(l.foreign.Deleted, e.Source.ID)
		switch {
		case !l.hasFormatOf(e) || !left || !l.isChosen(e.Source.ID):
			isShared[e.Entry] = true
		case isWanted:
			isKept[e.Entry] = true
		default:
			gone = append(gone, e)
		}
	}
	for i := range gone {
		gone[i].IsShared = isShared[gone[i].Entry]
	}
	seen := map[watchlist.EntryID]bool{}
	return slices.DeleteFunc(gone, func(e Imported) bool {
		isRepeat := seen[e.Entry]
		seen[e.Entry] = true
		return isRepeat || isKept[e.Entry]
	})
}

// hasFormatOf is false for a part of a merged entry that came from elsewhere.
func (l *List) hasFormatOf(e Imported) bool {
	return e.Source.ID != "" && cmp.Or(e.Source.Format, l.foreign.Format) == l.foreign.Format
}

// linkPartialRecords makes a delta's records change only what they give of a person, and skips a document without its holder.
func (l *List) linkPartialRecords() {
	for _, r := range l.Records {
		switch {
		case r.Update == nil:
		case r.Entry.ID != "":
			r.Update.Fields = listDeltaFields(l.StepAt(r.Line))
		case len(r.Entry.Names) == 0:
			l.StepAt(r.Line).setState(stateSkipped)
			l.Warnings = append(l.Warnings, Problem{Line: r.Line, Code: "holder_missing", Detail: "the delta changes a document of " +
				"a person who is not listed: import the whole list, if the person is wanted"})
		default:
			r.Update = nil
		}
	}
	l.settlePlan()
}
