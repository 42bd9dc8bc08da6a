package codes

// The layout of the codes in memory.
//
// Dimensions are principal directions in the order of their spread, except that 0 to 19, and 20 to 39, are mixed among
// themselves until all have the same (mix). There are one or two planes, in blocks of 32 lanes:
//
//	plane   bytes of a block            content
//	first   g·128 + 4·lane + j, g < 5   leading bits of dimension 4g+j (low nibble) and 20+4g+j (high, shifted: DESIGN.md §3)
//	        640 + 2·lane                bias, int16, little-endian
//	second  g·128 + 4·lane + j, g < 3   leading bits of dimension 40+4g+j (low nibble) and 52+4g+j (high, likewise)
//	        384 + 2·lane                bias for both planes, less that of the first
//
// A row for level 2 has 64 bytes beside one plane (D = 40 dimensions), a cache line, or 52 beside two (D = 64):
//
//	bytes           content
//	0 to D/2        trailing bits of the same two dimensions, those of the second plane after those of the first
//	D/2 to 80−D/2   whole codes of dimensions D to 79
//	the last 4      little-endian: the error byte, and 24 signed bits of the row's bias
//
// The writer touches no byte of another row, and no row is touched again. Readers use what their Mark covers, which its
// owner publishes by an atomic store, so there is nothing to lock. A vector load of a plane may read bytes of later rows;
// they are ignored.
