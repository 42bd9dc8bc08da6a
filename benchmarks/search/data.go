package search

import (
	"errors"
	"fmt"
	"iter"
	"math"
	"slices"
	"strconv"

	"vigie/index/face"
	"vigie/index/face/mem"
	"vigie/matcher/eval"
	"vigie/watchlist"
)

// photosPerPerson is how many photos the drawn galleries hold of everybody.
const photosPerPerson = 2

// rawSpace compares the templates themselves.
type rawSpace struct{ model string }

func (s rawSpace) Project(t []float32) ([]float32, error) {
	return append([]float32(nil), t...), nil
}

func (s rawSpace) Model() string { return s.model }

func (s rawSpace) Agreement() float64 { return math.Inf(1) }

// apart is a space in which every photo is a row of its own: what is measured is
// the search among rows, and the brute force beside it knows no means.
type apart struct{ face.Space }

func (apart) Agreement() float64 { return math.Inf(1) }

// paddedSpace compares the first dim values of the templates.
type paddedSpace struct {
	rawSpace
	dim int
}

func (s paddedSpace) Project(t []float32) ([]float32, error) {
	if len(t) < s.dim {
		return nil, fmt.Errorf("a template of %d values is shorter than %d", len(t), s.dim)
	}
	return s.rawSpace.Project(t[:s.dim])
}

// padTemplates gives templates that are projected already the length of an encoder's, since a gallery takes no other.
func (d *data) padTemplates(length int) {
	d.space = paddedSpace{rawSpace{d.space.Model()}, d.dim}
	d.padding = make([]float32, length-d.dim)
	for i, template := range d.queries.templates {
		d.queries.templates[i] = slices.Concat(template, d.padding)
	}
}

// data is one gallery: templates as they are enrolled and as they are compared,
// and the queries. Rows of one person stand together. Whoever keeps slices of
// them must keep the data reachable too.
type data struct {
	space  face.Space
	label  string // of the rows of the report: "raw", "calibrated", …
	n, dim int
	owner  []int32 // of each row: a person's number, rising
	// templates and rows are n x dim; the latter are projected, and the same
	// memory in the raw space.
	templates, rows []float32
	hold            [2]*mem.Region // keeps the two mapped while data is reachable
	queries         queries
	// padding follows every template that is given to a gallery.
	padding []float32
}

// queries are photos of persons who are not enrolled, as most travellers are.
type queries struct {
	templates, rows [][]float32
}

// draw makes a gallery of n templates, two of each person of the crowd, and so many queries.
func draw(space face.Space, label string, p *eval.Population, seed uint64, n, ask int) (*data, error) {
	if _, raw := space.(rawSpace); !raw {
		space = apart{space}
	}
	d := &data{space: space, label: label, n: n, dim: p.Dim(), owner: make([]int32, n)}
	for i := range d.owner {
		d.owner[i] = int32(i / photosPerPerson)
	}
	d.hold[0] = mem.New(n * d.dim * 4)
	d.templates = d.hold[0].Float32s()
	crowd := p.Crowd(seed)
	if err := crowd.Enrol(0, photosPerPerson, d.templates); err != nil {
		return nil, fmt.Errorf("draw a gallery of %d: %w", n, err)
	}
	people := n / photosPerPerson
	strangers := make([]int, ask)
	for i := range strangers {
		strangers[i] = (people/4096+2)*4096 + i
	}
	return d, errors.Join(d.ask(crowd.Another(strangers, 0)), d.projectAll())
}

// ask sets the queries and projects them.
func (d *data) ask(templates [][]float32) error {
	d.queries = queries{templates: templates}
	for _, t := range templates {
		z, err := d.space.Project(t)
		if err != nil {
			return fmt.Errorf("project a query: %w", err)
		}
		d.queries.rows = append(d.queries.rows, z)
	}
	return nil
}

// projectAll fills rows, on all cores.
func (d *data) projectAll() error {
	if _, same := d.space.(rawSpace); same {
		d.rows, d.hold[1] = d.templates, d.hold[0]
		return nil
	}
	d.hold[1] = mem.New(d.n * d.dim * 4)
	d.rows = d.hold[1].Float32s()
	return eval.RunOnAllCores(d.n, func(i int) error {
		z, err := d.space.Project(d.template(i))
		if err != nil {
			return fmt.Errorf("project template %d: %w", i, err)
		}
		copy(d.rows[i*d.dim:], z)
		return nil
	})
}

func (d *data) template(i int) []float32 { return d.templates[i*d.dim : (i+1)*d.dim] }
func (d *data) row(i int) []float32      { return d.rows[i*d.dim : (i+1)*d.dim] }

// entries gives each person as an entry with their photos.
func (d *data) entries() iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		for i := 0; i < d.n; {
			e := &watchlist.Entry{ID: entryID(int(d.owner[i])), Status: watchlist.StatusActive}
			for who := d.owner[i]; i < d.n && d.owner[i] == who; i++ {
				e.Faces = append(e.Faces, watchlist.Face{
					ID: faceID(len(e.Faces)), Model: d.space.Model(), Template: watchlist.EncodeTemplate(append(slices.Clip(d.template(i)), d.padding...)),
				})
			}
			if !yield(e, nil) {
				return
			}
		}
	}
}

// photo tells which of its person's photos a row is, from 0.
func (d *data) photo(row int) int {
	n := 0
	for row > n && d.owner[row-n-1] == d.owner[row] {
		n++
	}
	return n
}

func entryID(person int) watchlist.EntryID {
	hex := strconv.FormatInt(int64(person)|1<<47, 16) // 12 digits
	return watchlist.EntryID("UTO-00000000-0000-7000-8000-" + hex)
}

func faceID(photo int) string { return strconv.Itoa(photo + 1) }
