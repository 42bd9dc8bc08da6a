package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// A rower holds the general registers of a loop over rows of float32. rows points to the next
// row; the loops move it on.
type rower struct {
	*asm
	x, rows, out, stride, stride3, chunks reg.GPVirtual
}

// write writes a function that takes rows many at a time, then one by one.
func (r rower) write(name string, many int, several, one func(rower)) {
	a := r.asm
	a.function(name, "func(x, rows, out *float32, dim, n int)")
	r.x, r.rows, r.out, r.chunks = a.arg64("x"), a.arg64("rows"), a.arg64("out"), a.arg64("dim")
	n := a.arg64("n")
	r.stride, r.stride3 = a.GP64(), a.GP64()
	a.MOVQ(r.chunks, r.stride)
	a.SHLQ(imm(2), r.stride)
	a.LEAQ(operand.Mem{Base: r.stride, Index: r.stride, Scale: 2}, r.stride3)
	a.SHRQ(imm(4), r.chunks)
	a.Label("many")
	a.CMPQ(n, imm(uint8(many)))
	a.JLT(label("single"))
	several(r)
	a.ADDQ(imm(uint8(4*many)), r.out)
	a.SUBQ(imm(uint8(many)), n)
	a.JMP(label("many"))
	a.Label("single")
	a.TESTQ(n, n)
	a.JZ(label("done"))
	one(r)
	a.ADDQ(imm(4), r.out)
	a.DECQ(n)
	a.JMP(label("single"))
	a.Label("done")
	a.VZEROUPPER()
	a.RET()
}

// foldRows adds the 16 lanes of each of registers 0 to 7 and stores the 8 sums.
func (a *asm) foldRows(order, out operand.Mem) {
	for k := range 8 {
		a.VEXTRACTF64X4(imm(1), z(k), y(8))
		a.VADDPS(y(8), y(k), y(k))
	}
	a.halves(0, 1)
	a.halves(2, 3)
	a.halves(4, 5)
	a.halves(6, 7)
	a.quarters(0, 2)
	a.quarters(4, 6)
	a.VSHUFPS(imm(0x88), y(4), y(0), y(8))
	a.VSHUFPS(imm(0xdd), y(4), y(0), y(9))
	a.VADDPS(y(9), y(8), y(8))
	a.VMOVUPS(order, y(9))
	a.VPERMPS(y(8), y(9), y(8))
	a.VMOVUPS(y(8), out)
}

// halves adds lanes l and l+4 of two rows and puts both into the first register.
func (c *asm) halves(a, b int) {
	c.VPERM2F128(imm(0x20), y(b), y(a), y(12))
	c.VPERM2F128(imm(0x31), y(b), y(a), y(13))
	c.VADDPS(y(13), y(12), y(a))
}

// quarters adds lanes l and l+2 of four rows and puts them into the first
// register: rows 0, 2, 1, 3 with two lanes each.
func (c *asm) quarters(a, b int) {
	c.VUNPCKLPD(y(b), y(a), y(12))
	c.VUNPCKHPD(y(b), y(a), y(13))
	c.VADDPS(y(13), y(12), y(a))
}

// foldFour adds the eight lanes of each of registers 0 to 3 and stores the sums.
func (a *asm) foldFour(out operand.Mem) {
	a.halves(0, 1)
	a.halves(2, 3)
	a.quarters(0, 2)
	a.VSHUFPS(imm(0x88), y(0), y(0), y(8))
	a.VSHUFPS(imm(0xdd), y(0), y(0), y(9))
	a.VADDPS(y(9), y(8), y(8))
	a.VEXTRACTF128(imm(1), y(8), x(9))
	a.VUNPCKLPS(x(9), x(8), x(8))
	a.VMOVUPS(x(8), out)
}

// foldEight adds the eight lanes of register s.
func (a *asm) foldEight(s, t int) {
	a.VEXTRACTF128(imm(1), y(s), x(t))
	a.VADDPS(x(t), x(s), x(s))
	a.VPERMILPS(imm(0x0e), x(s), x(t))
	a.VADDPS(x(t), x(s), x(s))
	a.VMOVSHDUP(x(s), x(t))
	a.VADDSS(x(t), x(s), x(s))
}
