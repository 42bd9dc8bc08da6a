package text

import (
	"errors"
	"fmt"

	"github.com/blevesearch/bleve/v2"
	"github.com/blevesearch/bleve/v2/document"
	"github.com/blevesearch/bleve/v2/index/scorch"
	index "github.com/blevesearch/bleve_index_api"

	"vigie/watchlist"
)

// errBleve marks a failure, or a panic, inside bleve. What bleve says is left out:
// it may hold a word.
var errBleve = errors.New("text index: bleve failed")

// guard turns a panic of bleve into an error, so that one bad query or entry never
// takes the node down. The panic's value is left out for the same reason.
func guard(err *error) {
	if r := recover(); r != nil {
		*err = fmt.Errorf("%w: panic", errBleve)
	}
}

// analysedField is a field whose words are counted already. Nothing changes it any more, so documents can share it.
type analysedField struct{ *document.TextField }

// Analyze implements document.Field.
func (analysedField) Analyze() {}

// Size implements document.Field. Bleve wants it only for statistics that nobody reads, and would go through all words again.
func (analysedField) Size() int { return 0 }

// sharedFields holds the fields of one batch by their name and text. Most fields are the same in most entries of a list.
type sharedFields map[[2]string]document.Field

// makeDocument gives contents to bleve: words and their places, nothing stored. Each word is indexed once, in its own field. Bleve's
// field of all others would double the work and the memory.
func (shared sharedFields) makeDocument(id watchlist.EntryID, c contents) *document.Document {
	doc := document.NewDocument(string(id))
	doc.Fields = make([]document.Field, 0, len(c)+1) // Bleve adds the id.
	for name, text := range c {
		field := shared[[2]string{name, text}]
		if field == nil {
			made := document.NewTextFieldCustom(name, nil, []byte(text), index.IndexField|index.IncludeTermVectors, tokenizer{})
			made.Analyze()
			field = analysedField{made}
			shared[[2]string{name, text}] = field
		}
		doc.AddField(field)
	}
	return doc
}

// newBleve makes an empty index in memory: scorch with no path writes no file.
func newBleve() (ix bleve.Index, err error) {
	defer guard(&err)
	if ix, err = bleve.NewUsing("", bleve.NewIndexMapping(), scorch.Name, scorch.Name, nil); err != nil {
		return nil, errBleve
	}
	return ix, nil
}

// write puts documents into an index and takes others out, all at once.
func write(ix bleve.Index, put map[watchlist.EntryID]contents, remove []watchlist.EntryID) (err error) {
	defer guard(&err)
	if len(put)+len(remove) == 0 {
		return nil
	}
	b, shared := ix.NewBatch(), sharedFields{}
	for id, c := range put {
		if err := b.IndexAdvanced(shared.makeDocument(id, c)); err != nil {
			return errBleve
		}
	}
	for _, id := range remove {
		b.Delete(string(id))
	}
	if ix.Batch(b) != nil {
		return errBleve
	}
	return nil
}

// count gives the number of documents, 0 when bleve fails.
func count(ix bleve.Index) int {
	n, err := ix.DocCount()
	if err != nil {
		return 0
	}
	return int(n)
}
