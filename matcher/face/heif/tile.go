package heif

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// writeTile returns a file whose only item is the layer's n-th tile, with the properties that decoding needs.
func (l *layer) writeTile(n int) []byte {
	tile := l.tiles[n]
	var properties [][]byte
	for _, kind := range []string{"hvcC", "av1C", "ispe"} {
		if content := tile.findProperty(kind); content != nil {
			properties = append(properties, writeBox(kind, content))
		}
	}
	// The matrix and range of the colours are stated for the tile or for the whole grid.
	all := slices.Concat(tile.properties, l.owner.properties)
	if i := slices.IndexFunc(all, func(p box) bool { return p.kind == "colr" && bytes.HasPrefix(p.content, []byte("nclx")) }); i >= 0 {
		properties = append(properties, writeBox("colr", all[i].content))
	}
	associations := []byte{byte(len(properties))}
	for i := range properties {
		associations = append(associations, byte(i+1))
	}
	brand := "heic"
	if tile.kind == "av01" {
		brand = "avif"
	}
	// The data come first, so that their offset does not depend on the size of the box that states it.
	file := writeBox("ftyp", []byte(brand+"\x00\x00\x00\x00mif1"+brand))
	extent := binary.BigEndian.AppendUint32(nil, uint32(len(file)+8))
	extent = binary.BigEndian.AppendUint32(extent, uint32(tile.countBytes()))
	zero, one := make([]byte, 4), []byte{0, 1} // zero serves as version and flags, one as the item's id and as a count
	return slices.Concat(file, writeBox("mdat", tile.extents...), writeBox("meta", zero,
		writeBox("hdlr", zero, zero, []byte("pict"), make([]byte, 13)),
		writeBox("pitm", zero, one),
		writeBox("iinf", zero, one, writeBox("infe", []byte{2, 0, 0, 0}, one, zero[:2], []byte(tile.kind+"\x00"))),
		writeBox("iloc", zero, []byte{0x44, 0}, one, one, zero[:2], one, extent),
		writeBox("iprp", writeBox("ipco", properties...), writeBox("ipma", zero, zero[:2], one, one, associations)),
	))
}
