package registry

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"os"
	"slices"
)

// The layout of a bbolt file, version 2, numbers in the machine's order, which is
// little-endian wherever vigie runs (go.etcd.io/bbolt/internal/common).
const (
	boltMagic      = 0xED0CDAED
	boltVersion    = 2
	boltMetaLen    = 64 // of the meta record behind the page header
	boltHeaderLen  = 16
	boltBranch     = 0x01
	boltLeaf       = 0x02
	boltMeta       = 0x04
	boltFreelist   = 0x10
	boltBucketLeaf = 0x01
	boltNoFreelist = ^uint64(0)
	boltMaxDepth   = 64
)

// ErrPages: the pages of a file make no whole tree.
var ErrPages = errors.New("damaged pages")

// boltFile walks the pages of a bbolt file without mapping it: bbolt itself trusts
// every number it reads, and a wrong one can end the process.
type boltFile struct {
	f        *os.File
	size     int64
	pageSize uint64
	high     uint64 // page ids are below it
	root     uint64
	free     uint64
	used     map[uint64]bool
	// buffers holds the page that is being read at each depth of the tree.
	buffers [boltMaxDepth + 1][]byte
	// badMetas counts head pages that are not sound; one is.
	badMetas int
}

// WalkPages checks that the pages of a bbolt file lie within it, are of the right
// kind, are referred to once, that what they hold lies within them and is in order, and that every
// page is either in the tree or free. It returns how many pages are in use, and how
// many of the two head pages are not sound. The error wraps ErrPages on damage.
func WalkPages(path string) (pages, badMetas int, err error) {
	f, err := os.Open(path)
	if err != nil {
		return 0, 0, fmt.Errorf("open database: %w", err)
	}
	// Nothing was written.
	defer func() { _ = f.Close() }()
	st, err := f.Stat()
	if err != nil {
		return 0, 0, fmt.Errorf("open database: %w", err)
	}
	b := &boltFile{f: f, size: st.Size(), used: map[uint64]bool{0: true, 1: true}}
	if err := b.meta(); err != nil {
		return 0, b.badMetas, err
	}
	if err := b.tree(b.root, 0, keyRange{}); err != nil {
		return len(b.used), b.badMetas, err
	}
	return len(b.used), b.badMetas, b.freelist()
}

// meta finds the newest sound head page.
func (b *boltFile) meta() error {
	var best uint64
	found := false
	// The second head lies at the page size, which is only known from a head.
	at := []int64{0}
	for size := int64(1 << 10); size <= 1<<16; size <<= 1 {
		at = append(at, size)
	}
	for _, off := range at {
		p := make([]byte, boltHeaderLen+boltMetaLen)
		if _, err := b.f.ReadAt(p, off); err != nil {
			continue
		}
		m := p[boltHeaderLen:]
		h := fnv.New64a()
		h.Write(m[:boltMetaLen-8])
		size := uint64(binary.LittleEndian.Uint32(m[8:]))
		if binary.LittleEndian.Uint32(m) != boltMagic || binary.LittleEndian.Uint32(m[4:]) != boltVersion ||
			h.Sum64() != binary.LittleEndian.Uint64(m[boltMetaLen-8:]) || off != 0 && uint64(off) != size {
			continue
		}
		if tx := binary.LittleEndian.Uint64(m[48:]); !found || tx > best {
			best = tx
			b.pageSize = size
			b.root = binary.LittleEndian.Uint64(m[16:])
			b.free = binary.LittleEndian.Uint64(m[32:])
			b.high = binary.LittleEndian.Uint64(m[40:])
		}
		if found {
			b.badMetas = 0
		} else {
			b.badMetas, found = 1, true
		}
	}
	switch {
	case !found:
		b.badMetas = 2
		return fmt.Errorf("no sound head page: %w", ErrPages)
	case b.pageSize < 1<<10 || b.pageSize > 1<<16 || b.high < 2 || b.high > uint64(b.size)/b.pageSize:
		return fmt.Errorf("the file has %d bytes, its head asks for %d pages of %d: %w", b.size, b.high, b.pageSize, ErrPages)
	}
	return nil
}

// page reads a page with its overflow and marks it as used. The next page of the same depth overwrites it.
func (b *boltFile) page(id uint64, depth int) ([]byte, error) {
	if id < 2 || id >= b.high {
		return nil, fmt.Errorf("page %d of %d: %w", id, b.high, ErrPages)
	}
	h := slices.Grow(b.buffers[depth][:0], int(b.pageSize))[:b.pageSize]
	if _, err := b.f.ReadAt(h, int64(id*b.pageSize)); err != nil {
		return nil, fmt.Errorf("page %d: %w", id, err)
	}
	over := uint64(binary.LittleEndian.Uint32(h[12:]))
	if binary.LittleEndian.Uint64(h) != id || over >= b.high-id {
		return nil, fmt.Errorf("page %d has another's head: %w", id, ErrPages)
	}
	for i := id; i <= id+over; i++ {
		if b.used[i] {
			return nil, fmt.Errorf("page %d is used twice: %w", i, ErrPages)
		}
		b.used[i] = true
	}
	p := append(h, make([]byte, over*b.pageSize)...)
	b.buffers[depth] = p
	if _, err := b.f.ReadAt(p[b.pageSize:], int64((id+1)*b.pageSize)); err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("page %d: %w", id, err)
	}
	return p, nil
}

// keyRange is what a page's parent says of it: its keys lie from first to before end. Each may be nil. A search for a key
// that breaks this goes to another page, and finds nothing.
type keyRange struct{ first, end []byte }

func (b *boltFile) tree(id uint64, depth int, keys keyRange) error {
	if depth > boltMaxDepth {
		return fmt.Errorf("page %d lies too deep: %w", id, ErrPages)
	}
	p, err := b.page(id, depth)
	if err != nil {
		return err
	}
	return b.content(p, id, depth, keys)
}

// content follows what a branch or leaf page refers to.
func (b *boltFile) content(p []byte, id uint64, depth int, keys keyRange) error {
	flags, count := binary.LittleEndian.Uint16(p[8:]), int(binary.LittleEndian.Uint16(p[10:]))
	if flags != boltBranch && flags != boltLeaf || boltHeaderLen+count*16 > len(p) {
		return fmt.Errorf("page %d is neither branch nor leaf: %w", id, ErrPages)
	}
	takeKey := func(i int, key []byte) error {
		isTooHigh := keys.end != nil && bytes.Compare(key, keys.end) >= 0
		if isTooHigh || bytes.Compare(key, keys.first) < 0 {
			return fmt.Errorf("page %d: key %d is out of order: %w", id, i, ErrPages)
		}
		keys.end = key
		return nil
	}
	for i := count - 1; i >= 0; i-- {
		at := boltHeaderLen + i*16
		e := p[at : at+16]
		if flags == boltBranch {
			if !within(p, at, binary.LittleEndian.Uint32(e), binary.LittleEndian.Uint32(e[4:]), 0) {
				return fmt.Errorf("page %d: a key lies outside: %w", id, ErrPages)
			}
			child := keyRange{p[at+int(binary.LittleEndian.Uint32(e)):][:binary.LittleEndian.Uint32(e[4:])], keys.end}
			if err := takeKey(i, child.first); err != nil {
				return err
			}
			if err := b.tree(binary.LittleEndian.Uint64(e[8:]), depth+1, child); err != nil {
				return err
			}
			continue
		}
		kind, pos := binary.LittleEndian.Uint32(e), binary.LittleEndian.Uint32(e[4:])
		klen, vlen := binary.LittleEndian.Uint32(e[8:]), binary.LittleEndian.Uint32(e[12:])
		if kind > boltBucketLeaf || !within(p, at, pos, klen, vlen) {
			return fmt.Errorf("page %d: a value lies outside: %w", id, ErrPages)
		}
		if err := takeKey(i, p[at+int(pos):][:klen]); err != nil {
			return err
		}
		if kind == boltBucketLeaf {
			v := at + int(pos) + int(klen)
			if err := b.bucket(p[v:v+int(vlen)], id, depth); err != nil {
				return err
			}
		}
	}
	return nil
}

func within(p []byte, at int, pos, klen, vlen uint32) bool {
	return uint64(at)+uint64(pos)+uint64(klen)+uint64(vlen) <= uint64(len(p))
}

// bucket follows a bucket's value: a root page elsewhere, or a small page inside.
func (b *boltFile) bucket(v []byte, id uint64, depth int) error {
	if len(v) < 16 {
		return fmt.Errorf("page %d: a bucket is cut short: %w", id, ErrPages)
	}
	if root := binary.LittleEndian.Uint64(v); root != 0 {
		return b.tree(root, depth+1, keyRange{})
	}
	if len(v) < 16+boltHeaderLen || depth > boltMaxDepth {
		return fmt.Errorf("page %d: a bucket is cut short: %w", id, ErrPages)
	}
	if binary.LittleEndian.Uint16(v[16+8:]) != boltLeaf {
		return fmt.Errorf("page %d: a bucket inside is no leaf: %w", id, ErrPages)
	}
	return b.content(v[16:], id, depth+1, keyRange{})
}

// freelist checks that the free pages are the ones that nothing uses.
func (b *boltFile) freelist() error {
	if b.free == boltNoFreelist {
		return nil
	}
	p, err := b.page(b.free, 0)
	if err != nil {
		return err
	}
	count, at := uint64(binary.LittleEndian.Uint16(p[10:])), boltHeaderLen
	if count == 0xFFFF {
		count, at = binary.LittleEndian.Uint64(p[boltHeaderLen:]), boltHeaderLen+8
	}
	if binary.LittleEndian.Uint16(p[8:]) != boltFreelist || count > uint64(len(p)-at)/8 {
		return fmt.Errorf("the list of free pages is damaged: %w", ErrPages)
	}
	free := uint64(len(b.used))
	for i := range count {
		id := binary.LittleEndian.Uint64(p[uint64(at)+8*i:])
		if id >= b.high || b.used[id] {
			return fmt.Errorf("page %d is free and in use: %w", id, ErrPages)
		}
		b.used[id] = true
		free++
	}
	if free != b.high {
		return fmt.Errorf("%d pages are neither free nor in use: %w", b.high-free, ErrPages)
	}
	return nil
}
