package heif

import "slices"

// maxListed bounds each list of the container. A picture of 200 megapixels has 768 tiles of 512 px.
const maxListed = 8192

// item is a coded picture, a grid of them, or metadata (ISO/IEC 14496-12, 8.11).
type item struct {
	kind string
	// extents are the pieces of the item's data. There are none if one lies outside the file.
	extents    [][]byte
	properties []box
	// tiles are the items that a grid is made of, and auxiliaries those that add a channel to this one.
	tiles, auxiliaries []*item
}

// findProperty returns the content of the first property of a kind, or nil.
func (it *item) findProperty(kind string) []byte {
	if i := slices.IndexFunc(it.properties, func(p box) bool { return p.kind == kind }); i >= 0 {
		return it.properties[i].content
	}
	return nil
}

// countBytes returns the length of the item's data.
func (it *item) countBytes() (n int) {
	for _, e := range it.extents {
		n += len(e)
	}
	return n
}

// items holds the items of a file by their ids.
type items map[int]*item

// readPrimary returns the item that a viewer shows, or nil if the container is damaged.
func readPrimary(file []byte) *item {
	meta, _, _ := openFullBox(findBox(file, "meta"))
	all := readKinds(findBox(meta.rest, "iinf"))
	if !all.readLocations(findBox(meta.rest, "iloc"), file, findBox(meta.rest, "idat")) ||
		!all.readProperties(findBox(meta.rest, "iprp")) || !all.readReferences(findBox(meta.rest, "iref")) {
		return nil
	}
	f, version, _ := openFullBox(findBox(meta.rest, "pitm"))
	return all[f.readEither(version > 0)]
}

func readKinds(iinf []byte) items {
	all := items{}
	list, version, _ := openFullBox(iinf)
	list.readEither(version > 0) // the count
	for entry := range listBoxes(list.rest) {
		f, version, _ := openFullBox(entry.content)
		id := f.readEither(version > 2)
		f.readBytes(2) // the protection
		if entry.kind == "infe" && version >= 2 && len(all) < maxListed {
			all[id] = &item{kind: string(f.readBytes(4))}
		}
	}
	return all
}

// readLocations finds each item's data, in the file or in the box idat.
func (all items) readLocations(iloc, file, idat []byte) (ok bool) {
	f, version, _ := openFullBox(iloc)
	sizes := int(f.readNumber(2))
	offsetSize, lengthSize, baseSize, indexSize := sizes>>12, sizes>>8&15, sizes>>4&15, sizes&15
	if version == 0 {
		indexSize = 0
	}
	listed := 0
	for n := f.readEither(version >= 2); n > 0 && !f.short; n-- {
		it, from := all[f.readEither(version >= 2)], file
		if version > 0 && f.readNumber(2)&15 != 0 {
			from = idat
		}
		inside := f.readNumber(2) == 0 // Other data references name other files.
		base, count := f.readNumber(baseSize), int(f.readNumber(2))
		if listed += count; listed > maxListed {
			return false
		}
		var extents [][]byte
		for range count {
			f.readBytes(indexSize)
			offset, length, size := base+f.readNumber(offsetSize), f.readNumber(lengthSize), uint64(len(from))
			if inside = inside && offset <= size && length <= size-offset; !inside {
				continue
			}
			if length == 0 {
				length = size - offset
			}
			extents = append(extents, from[offset:offset+length])
		}
		if it != nil && inside {
			it.extents = extents
		}
	}
	return !f.short
}

func (all items) readProperties(iprp []byte) (ok bool) {
	const maxOfItem = 32
	var properties []box
	for p := range listBoxes(findBox(iprp, "ipco")) {
		if properties = append(properties, p); len(properties) > maxListed {
			return false
		}
	}
	for b := range listBoxes(iprp) {
		if b.kind != "ipma" {
			continue
		}
		f, version, flags := openFullBox(b.content)
		size := 1 + int(flags&1)
		for n := f.readNumber(4); n > 0 && !f.short; n-- {
			it := all[f.readEither(version > 0)]
			for range f.readNumber(1) {
				index := int(f.readNumber(size)) & (1<<(8*size-1) - 1) // The first bit marks it as essential.
				if it == nil || index == 0 {
					continue
				}
				if index > len(properties) || len(it.properties) == maxOfItem {
					return false
				}
				it.properties = append(it.properties, properties[index-1])
			}
		}
		if f.short {
			return false
		}
	}
	return true
}

func (all items) readReferences(iref []byte) (ok bool) {
	list, version, _ := openFullBox(iref)
	listed := 0
	for b := range listBoxes(list.rest) {
		if b.kind != "dimg" && b.kind != "auxl" {
			continue
		}
		f := &fields{rest: b.content}
		from := all[f.readEither(version > 0)]
		for range f.readNumber(2) {
			to := all[f.readEither(version > 0)]
			if listed++; from == nil || to == nil || f.short || listed > maxListed {
				return false
			}
			if b.kind == "dimg" {
				from.tiles = append(from.tiles, to)
			} else {
				to.auxiliaries = append(to.auxiliaries, from)
			}
		}
	}
	return true
}
