package registry

import (
	"hash/maphash"
	"math"
	"sync"
	"unicode/utf8"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	cborMap = 5 << 5
	// cborKindBits are the bits of a first byte that give the kind of a value.
	cborKindBits = 7 << 5
)

// entryDecoder gives what command.Unmarshal gives, without its reflection: a search for a common name reads a thousand entries.
// It reads the usual fields itself, by the keys of watchlist.Entry, and hands all others to command.Unmarshal.
// A new field therefore needs no change here.
type entryDecoder struct {
	cborReader
	// texts holds recent strings by their hash, since entries repeat most of them.
	texts [256]string
	seed  maphash.Seed
}

func newEntryDecoder() *entryDecoder { return &entryDecoder{seed: maphash.MakeSeed()} }

// entryDecoders holds idle decoders.
var entryDecoders = sync.Pool{New: func() any { return newEntryDecoder() }}

// fieldReader reads the value of a key into an entry, or reads nothing and returns false.
type fieldReader func(d *entryDecoder, e *watchlist.Entry, key uint64) bool

// openEntry opens a stored entry, and decodes it with an idle decoder.
func (v *View) openEntry(key, sealed []byte, readField fieldReader) (*watchlist.Entry, error) {
	r, err := v.open(bucketEntries, key, sealed)
	if err != nil {
		return nil, err
	}
	return decodeEntry(r, readField)
}

func decodeEntry(r Record, readField fieldReader) (*watchlist.Entry, error) {
	d := entryDecoders.Get().(*entryDecoder)
	defer entryDecoders.Put(d)
	e, err := d.decodeFields(r.Value, readField)
	if err != nil {
		return nil, corrupt(bucketEntries, err)
	}
	return e, nil
}

func (d *entryDecoder) decode(record []byte) (*watchlist.Entry, error) {
	return d.decodeFields(record, (*entryDecoder).readUsualField)
}

func (d *entryDecoder) decodeFields(record []byte, readField fieldReader) (*watchlist.Entry, error) {
	d.cborReader = cborReader{rest: record}
	e := &watchlist.Entry{}
	var others []byte
	var otherCount uint64
	d.readFields(func(key uint64) {
		if !readField(d, e, key) {
			others = appendHead(others, cborUnsigned, key)
			others = append(others, d.skipValue()...)
			otherCount++
		}
	})
	if d.failed || len(d.rest) > 0 {
		*e = watchlist.Entry{}
		return e, command.Unmarshal(record, e)
	}
	if otherCount == 0 {
		return e, nil
	}
	return e, command.Unmarshal(append(appendHead(nil, cborMap, otherCount), others...), e)
}

// readUsualField reads the value of a key into an entry. It reads nothing and returns false for a field that few entries have.
func (d *entryDecoder) readUsualField(e *watchlist.Entry, key uint64) bool {
	switch key {
	case 1:
		d.readValue((*string)(&e.ID))
	case 2:
		d.readStruct((*string)(&e.Origin.Country), &e.Origin.Authority)
	case 3:
		d.readValue((*string)(&e.Category))
	case 4:
		d.readValue((*string)(&e.Action))
	case 5:
		d.readValue((*string)(&e.Status))
	case 6:
		e.Revision = d.readHead(cborUnsigned)
	case 7:
		e.Names = readList(d, func(n *watchlist.Name) {
			d.readStruct((*string)(&n.Kind), (*string)(&n.Script), &n.Full, &n.Surname, &n.Given, &n.Truncated)
		})
	case 8:
		e.Births = readList(d, func(b *watchlist.Birth) { d.readStruct(&b.From, &b.To, &b.Place) })
	case 9:
		d.readValue((*string)(&e.Sex))
	case 10:
		e.Nationalities = readList(d, func(c *watchlist.Country) { d.readValue((*string)(c)) })
	case 11:
		e.Documents = readList(d, func(x *watchlist.Document) {
			d.readStruct(&x.Type, &x.Number, (*string)(&x.Issuer), &x.Expiry, (*string)(&x.Status))
		})
	case 13:
		d.readValue(&e.Facts)
	case 15:
		d.readValue(&e.LegalBasis)
	case 16:
		d.readValue(&e.Offence)
	case 17:
		d.readValue(&e.CaseReference)
	case 18:
		d.readValue(&e.Issued)
	case 19:
		d.readValue(&e.ReviewBy)
	case 20:
		d.readValue(&e.ExpiresAt)
	case 21:
		e.ReleasableTo = readList(d, func(c *watchlist.Country) { d.readValue((*string)(c)) })
	case 23:
		d.readValue(&e.Specimen)
	case 24:
		d.readValue(&e.CreatedAt)
	case 25:
		d.readValue(&e.UpdatedAt)
	case 29:
		e.Creation = &watchlist.Creation{}
		d.readStruct(&e.Creation.Op, &e.Creation.By, &e.Creation.Reason, (*string)(&e.Creation.Batch))
	case 30:
		d.readStruct(&e.Parents.Father, &e.Parents.Mother)
	case 34:
		d.readStruct(&e.Source.Format, &e.Source.List, &e.Source.ID)
	case 39:
		d.readStruct(&e.Corrected.From, &e.Corrected.Revision, &e.Corrected.Spared)
	default:
		return false
	}
	return true
}

// readFields reads a map whose keys are positive and rising. readField must read the value of each key.
func (d *entryDecoder) readFields(readField func(key uint64)) {
	var last uint64
	for range d.readHead(cborMap) {
		key := d.readHead(cborUnsigned)
		if d.failed || key <= last {
			d.failed = true
			return
		}
		readField(key)
		last = key
	}
}

// readStruct reads a map with the keys 1, 2, 3 and so on into the given fields.
func (d *entryDecoder) readStruct(fields ...any) {
	d.readFields(func(key uint64) {
		if key > uint64(len(fields)) {
			d.failed = true
			return
		}
		d.readValue(fields[key-1])
	})
}

func readList[T any](d *entryDecoder, readItem func(*T)) []T {
	list := make([]T, d.readAtMost(cborArray, uint64(len(d.rest))))
	for i := range list {
		readItem(&list[i])
	}
	return list
}

func (d *entryDecoder) readValue(field any) {
	switch field := field.(type) {
	case *string:
		*field = d.readText()
	case *int:
		*field = int(d.readAtMost(cborUnsigned, math.MaxInt))
	case *int64:
		*field = int64(d.readAtMost(cborUnsigned, math.MaxInt64))
	case *uint64:
		*field = d.readHead(cborUnsigned)
	case *bool:
		// A field that is false is not stored.
		*field = string(d.take(1)) == string([]byte{cborSimple | cborTrue})
		d.failed = d.failed || !*field
	case *watchlist.PartialDate:
		d.readStruct(&field.Year, &field.Month, &field.Day)
	default:
		d.failed = true
	}
}

func (d *entryDecoder) readAtMost(kind byte, most uint64) uint64 {
	n := d.readHead(kind)
	if n > most {
		d.failed = true
		return 0
	}
	return n
}

func (d *entryDecoder) readText() string {
	text := d.take(d.readHead(cborText))
	recent := &d.texts[uint8(maphash.Bytes(d.seed, text))]
	switch {
	case *recent == string(text):
	case utf8.Valid(text):
		*recent = string(text)
	default:
		d.failed = true
	}
	return *recent
}

// skipValue passes over a value of any kind, and returns its bytes.
func (d *entryDecoder) skipValue() []byte {
	start := d.rest
	for left := uint64(1); left > 0; left-- {
		if d.failed || len(d.rest) == 0 {
			d.failed = true
			return nil
		}
		switch kind := d.rest[0] & cborKindBits; kind {
		case cborBytes, cborText:
			d.take(d.readHead(kind))
		case cborArray:
			left += d.readAtMost(kind, uint64(len(d.rest)))
		case cborMap:
			left += 2 * d.readAtMost(kind, uint64(len(d.rest)))
		default:
			d.readHead(kind)
		}
	}
	return start[:len(start)-len(d.rest)]
}
