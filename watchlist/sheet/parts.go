package sheet

import (
	"archive/zip"
	"cmp"
	"io"
	"path"
	"strings"
)

// parts reads the files within an office document. It keeps the first error, after which it reads nothing.
type parts struct {
	limits   Limits
	files    map[string]*zip.File
	pictures map[pictureView][]byte
	// room is how many more bytes may be unpacked. It stops a file that refers to one part again and again.
	room          int64
	croppedPixels int
	err           error
}

func newParts(archive *zip.Reader, limits Limits) *parts {
	p := &parts{limits: limits, files: map[string]*zip.File{}, pictures: map[pictureView][]byte{}}
	for _, f := range archive.File {
		p.files[strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/"))] = f
		p.room += 2 * int64(f.UncompressedSize64)
	}
	return p
}

// read calls use with the content of a part, if the document has it.
func (p *parts) read(name string, use func(io.Reader) error) {
	f := p.files[strings.ToLower(name)]
	if f == nil || p.err != nil {
		return
	}
	if p.room -= int64(f.UncompressedSize64); p.room < 0 {
		p.err = errDamaged
		return
	}
	content, err := f.Open()
	if err != nil {
		p.err = errDamaged
		return
	}
	defer content.Close()
	err = use(content)
	p.err = cmp.Or(p.err, err)
}

// visit is visitNodes for a part.
func (p *parts) visit(name string, visit func(*node) error, names ...string) {
	p.read(name, func(content io.Reader) error { return visitNodes(newTokens(content, p.limits), visit, names...) })
}

// parse returns the root of a part, or nil.
func (p *parts) parse(name string) (root *node) {
	p.visit(name, func(n *node) error { root = n; return nil })
	return root
}

// links has the names of the parts that a part refers to.
type links struct {
	byID   map[string]string
	byType map[string][]string
}

func (p *parts) readLinks(name string) links {
	l := links{map[string]string{}, map[string][]string{}}
	folder, file := path.Split(name)
	for _, link := range p.parse(folder + "_rels/" + file + ".rels").findAll("Relationship") {
		target, absolute := strings.CutPrefix(strings.ReplaceAll(link.get("Target"), `\`, "/"), "/")
		if !absolute {
			target = path.Join(folder, target)
		}
		kind := path.Base(link.get("Type"))
		l.byID[link.get("Id")], l.byType[kind] = target, append(l.byType[kind], target)
	}
	return l
}
