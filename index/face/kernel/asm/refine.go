package main

import (
	"github.com/mmcloughlin/avo/operand"
)

// The layout of kernel.Targets.
const (
	lowWeights   = 0
	highWeights  = 32
	firstWeights = 64
	shiftRowBias = 256
	factor       = 260
	timesAt      = 272 // for AVX2, as what follows
	sizesAt      = timesAt + 3*halfRow
	flipAt       = sizesAt + halfRow
	middleAt     = flipAt + halfRow
)

const (
	trailer = 4
	halfRow = 32
	// refineAhead is how many survivors ahead rows are asked for, as the package
	// knows it.
	refineAhead = 64
)

func refines(a *asm) {
	a.refineAVX2()
	a.prefetchRows()
	a.prefetchLanes()
}

// prefetchRows asks for the lines of each of n >= 1 rows, which span two at most.
func (a *asm) prefetchRows() {
	a.function("prefetchRowsOf", "func(rows *byte, size int, ids *uint32, n int)")
	rows, size, ids, n := a.arg64("rows"), a.arg64("size"), a.arg64("ids"), a.arg64("n")
	at := a.GP64()
	a.Label("row")
	a.MOVL(mem(ids, 0), at.As32())
	a.IMULQ(size, at)
	a.ADDQ(rows, at)
	a.ask(mem(at, 0))
	a.ask(operand.Mem{Base: at, Index: size, Scale: 1, Disp: -1})
	a.ADDQ(imm(4), ids)
	a.DECQ(n)
	a.JNZ(label("row"))
	a.RET()
}
