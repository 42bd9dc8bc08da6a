package audit

import (
	"crypto/sha256"
	"encoding/binary"

	"vigie/watchlist"
)

const (
	// offsetStride is how many events lie between two whose places a run remembers.
	offsetStride = 64
	runBuckets   = 128
	// A filter has minFilterLen bytes and one more for each event. It admits about one absent term in thirty.
	minFilterLen = 1024
	bitsPerTerm  = 4
	// longList is the number of entries from which an event that repeats another is not indexed again.
	longList = 16
	// termRepeats lists such events by three values each: the event, the one that it repeats, and its time.
	termRepeats Term = 0
)

// run is the index of consecutive events of one segment. It does not change once it is shared.
type run struct {
	First uint64 `cbor:"1,keyasint"`
	Last  uint64 `cbor:"2,keyasint"`
	// Prev is the chain hash before First, and Head that of Last.
	Prev []byte `cbor:"3,keyasint"`
	Head []byte `cbor:"4,keyasint"`
	// Offsets holds the place in the segment of every offsetStride-th event.
	Offsets []uint32 `cbor:"5,keyasint"`
	// Buckets holds where each bucket begins in the postings, and where the last one ends.
	Buckets []uint32 `cbor:"6,keyasint"`
	// SealedPage is the length of a page of postings in the file.
	SealedPage int `cbor:"7,keyasint"`
	// Filter is a Bloom filter of the terms. It spares most lookups the file.
	Filter []byte `cbor:"8,keyasint"`
	// HasGap tells that some of the events were lost. Such a run is made again after each start, whereby the gap is met again.
	HasGap bool `cbor:"9,keyasint,omitempty"`

	// postings is nil once they are in a file, from the byte pagesAt on.
	postings []byte
	pagesAt  int64
}

func (r *run) mayHave(term Term) bool {
	for _, bit := range r.listFilterBits(term) {
		if r.Filter[bit/8]&(1<<(bit%8)) == 0 {
			return false
		}
	}
	return true
}

func (r *run) listFilterBits(term Term) (bits [bitsPerTerm]uint64) {
	step := uint64(term >> 32)
	for i := range bits {
		bits[i] = (uint64(term) + uint64(i)*step) % uint64(8*len(r.Filter))
	}
	return bits
}

// findBookmark returns the nearest known place at or before an event of the run's segment.
func (r *run) findBookmark(seq uint64) bookmark {
	i := (min(seq, r.Last) - r.First) / offsetStride
	return bookmark{seq: r.First + i*offsetStride, offset: int64(r.Offsets[i])}
}

// runBuilder gathers a run. Its lists count events from the run's first, as varints.
type runBuilder struct {
	run
	lists     map[Term][]byte
	posts     map[string]Term
	originals map[[sha256.Size]byte]uint64
	terms     []Term
}

// buildRun reads events of one segment, checks their chain and indexes them in memory.
func (l *Log) buildRun(first, last uint64) (*run, error) {
	b := runBuilder{
		run: run{First: first, Last: last}, lists: map[Term][]byte{}, posts: map[string]Term{}, originals: map[[sha256.Size]byte]uint64{},
	}
	if err := l.scan(first, last, nil, b.addEvent); err != nil {
		return nil, err
	}
	b.Filter = make([]byte, minFilterLen+last+1-first)
	var buckets [runBuckets][]byte
	for term, list := range b.lists {
		for _, bit := range b.listFilterBits(term) {
			b.Filter[bit/8] |= 1 << (bit % 8)
		}
		bucket := binary.LittleEndian.AppendUint64(buckets[term%runBuckets], uint64(term))
		bucket = binary.AppendUvarint(bucket, uint64(len(list)))
		buckets[term%runBuckets] = append(bucket, list...)
	}
	r := b.run
	r.Buckets = []uint32{0}
	for _, bucket := range buckets {
		r.postings = append(r.postings, bucket...)
		r.Buckets = append(r.Buckets, uint32(len(r.postings)))
	}
	return &r, nil
}

func (b *runBuilder) addEvent(at bookmark, plain []byte) error {
	e, err := decodeEvent(at.seq, plain)
	if err != nil {
		return err
	}
	nth := at.seq - b.First
	if nth == 0 {
		b.Prev = e.Prev
	} else if !continuesChain(b.Head, plain) {
		return errUnchained
	}
	b.Head = chain(e.Prev, plain)
	b.HasGap = b.HasGap || IsLost(&e)
	if nth%offsetStride == 0 {
		b.Offsets = append(b.Offsets, uint32(at.offset))
	}
	if len(e.Entries) >= longList && b.noteRepeat(e, nth) {
		return nil
	}
	if _, isKnown := b.posts[e.Post]; !isKnown {
		b.posts[e.Post] = ByPost(e.Post)
	}
	b.terms = appendTerms(append(b.terms[:0], b.posts[e.Post]), &e)
	for _, term := range b.terms {
		b.addValues(term, nth)
	}
	return nil
}

// noteRepeat reports whether an event says what an earlier one did. Screens of earlier releases logged thousands of entries a minute.
func (b *runBuilder) noteRepeat(e watchlist.AuditEvent, nth uint64) bool {
	at := e.Time
	e.Seq, e.Prev, e.Time, e.Index, e.StateHash = 0, nil, 0, 0, ""
	content, err := Canonical(e)
	if err != nil {
		return false
	}
	digest := sha256.Sum256(content)
	original, isRepeat := b.originals[digest]
	if isRepeat {
		b.addValues(termRepeats, nth, original, uint64(at))
	} else {
		b.originals[digest] = nth
	}
	return isRepeat
}

func (b *runBuilder) addValues(term Term, values ...uint64) {
	for _, v := range values {
		b.lists[term] = binary.AppendUvarint(b.lists[term], v)
	}
}

// findValues returns a term's list from its bucket, which buildRun has made.
func findValues(bucket []byte, term Term) (values []uint64) {
	for len(bucket) > 0 {
		isWanted := Term(binary.LittleEndian.Uint64(bucket)) == term
		size, width := binary.Uvarint(bucket[8:])
		list := bucket[8+width:][:size]
		bucket = bucket[8+width+len(list):]
		for isWanted && len(list) > 0 {
			v, width := binary.Uvarint(list)
			values = append(values, v)
			list = list[width:]
		}
	}
	return values
}
