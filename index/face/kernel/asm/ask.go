package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// blocksAhead is how many blocks ahead the codes of a plane are asked for, 17 kB of the
// first. From 16 to 40 made little difference; 8 were too few.
const blocksAhead = 24

// ask has a line brought into the second-level cache: searches took up to a half longer
// when it was the first (codes/DESIGN.md §8).
func (a *asm) ask(line operand.Mem) { a.PREFETCHT1(line) }

// askAhead asks for a line of a block that comes later, and with the last line for those
// that are left: many at once hold the others up.
func (a *asm) askAhead(plane reg.Register, p, line int) {
	to := line + 1
	if to == 2*planeGroups[p] {
		to = blockSize(p) / 64
	}
	for ; line < to; line++ {
		a.ask(mem(plane, blocksAhead*blockSize(p)+64*line))
	}
}
