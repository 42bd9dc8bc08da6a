package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// blocksAhead is how many blocks ahead the codes of a plane are asked for: 17 kB of the
// first, which take as long to scan as a line takes to come when its page must be looked up.
const blocksAhead = 24

// ask has a line brought into the second-level cache. The first level can wait for a few
// lines only, and each that it waits for holds up the loads of the loop that asked
// (codes/DESIGN.md §8).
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
