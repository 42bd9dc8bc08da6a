package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// Registers of refineWideVNNI. Codes of a row are taken as two: its trailing codes in
// low nibbles with the whole ones, and those in high nibbles.
const (
	wWeights = 16 // and 17: of these
	wMask    = 18 // and 19
	wShift   = 20 // and 21
	wFactor  = 22
	wUp      = 23
	wThr     = 24
	wAt      = 10 // ids of four rows
)

// refineWide is level 2 for rows of a cache line, four at a time: a row is one vector,
// and what follows its codes is worked out for four rows together.
func (a *asm) refineWide() {
	a.function("refineWideVNNI", "func(rows *byte, t *byte, thr int32, ids *uint32, sums *int32, fours int) int")
	rows, t := a.arg64("rows"), a.arg64("t")
	ids, sums, fours := a.arg64("ids"), a.arg64("sums"), a.arg64("fours")
	a.VPBROADCASTD(a.arg32("thr"), x(wThr))
	codes, nibbles := make([]uint32, 16), make([]uint32, 16)
	for i := range codes {
		codes[i] = 0xffffffff
		if i < 5 {
			codes[i], nibbles[i] = 0x0f0f0f0f, 0x0f0f0f0f
		}
	}
	a.VMOVDQU32(a.data32("trailingAndWhole", codes), z(wMask))
	a.VMOVDQU32(a.data32("trailingHigh", nibbles), z(wMask+1))
	// Where one of two tables has a value, the other is 0.
	for _, v := range []struct{ to, one, other, last int }{{wWeights, lowWeights, firstWeights, lastWeights}, {wShift, shiftsAt, shiftsAt + 2*halfRow, shiftsAt + 3*halfRow}} {
		a.VMOVDQU(mem(t, v.one), y(0))
		a.VPOR(mem(t, v.other), y(0), y(0))
		a.VINSERTI64X4(imm(1), mem(t, v.last), z(0), z(v.to))
	}
	a.VMOVDQU(mem(t, highWeights), y(0))
	a.VMOVDQA64(z(0), z(wWeights+1))
	a.VMOVDQU(mem(t, shiftsAt+halfRow), y(0))
	a.VMOVDQA64(z(0), z(wShift+1))
	a.VPBROADCASTD(mem(t, factor), x(wFactor))
	a.VPBROADCASTD(mem(t, shiftRowBias), x(wUp))

	last, from, kept := a.GP64(), a.GP64(), a.GP64()
	a.LEAQ(operand.Mem{Base: fours, Index: fours, Scale: 1}, last)
	a.LEAQ(operand.Mem{Base: last, Index: last, Scale: 1, Disp: -4}, last)
	a.XORQ(from, from)
	a.XORQ(kept, kept)
	a.Label("four")
	ahead := a.GP64()
	a.LEAQ(mem(from, refineAhead), ahead)
	a.CMPQ(ahead, last)
	a.CMOVQGT(last, ahead)
	for k := range 4 {
		at := a.GP64()
		a.MOVL(operand.Mem{Base: ids, Index: ahead, Scale: 4, Disp: 4 * k}, at.As32())
		a.SHLQ(imm(6), at)
		a.ask(operand.Mem{Base: rows, Index: at, Scale: 1})
		a.MOVL(operand.Mem{Base: ids, Index: from, Scale: 4, Disp: 4 * k}, at.As32())
		a.SHLQ(imm(6), at)
		row, line := z(4), operand.Mem{Base: rows, Index: at, Scale: 1}
		a.VPANDD(line, z(wMask), row)
		a.VPXOR(y(k), y(k), y(k))
		a.dpbusd(z(wWeights), row, z(k))
		a.VPSLLVD(z(wShift), z(k), z(k))
		a.VEXTRACTI64X4(imm(1), z(k), y(4))
		a.VPADDD(y(4), y(k), y(k))
		// High nibbles are in the first half only.
		a.VPSRLW(imm(4), line, y(5))
		a.VPANDD(y(wMask+1), y(5), y(5))
		a.VPXOR(y(6), y(6), y(6))
		a.dpbusd(y(wWeights+1), y(5), y(6))
		a.VPSLLVD(y(wShift+1), y(6), y(6))
		a.VPADDD(y(6), y(k), y(k))
		end := operand.Mem{Base: rows, Index: at, Scale: 1, Disp: 64 - trailer}
		if k == 0 {
			a.VMOVD(end, x(7))
		} else {
			a.VPINSRD(imm(uint8(k)), end, x(7), x(7))
		}
	}
	a.keepOfFour(ids, sums, from, kept)
	a.ADDQ(imm(4), from)
	a.DECQ(fours)
	a.JNZ(label("four"))
	a.Store(kept, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}

// keepOfFour finishes the totals of four rows, whose codes make the sums in registers 0
// to 3 and whose last words are in 7, and keeps those that reach the threshold.
func (a *asm) keepOfFour(ids, sums, from, kept reg.GPVirtual) {
	for _, k := range []int{0, 2} {
		a.VPUNPCKHDQ(y(k+1), y(k), y(4))
		a.VPUNPCKLDQ(y(k+1), y(k), y(k))
		a.VPADDD(y(4), y(k), y(k))
	}
	a.VPUNPCKHQDQ(y(2), y(0), y(4))
	a.VPUNPCKLQDQ(y(2), y(0), y(0))
	a.VPADDD(y(4), y(0), y(0))
	a.VEXTRACTI128(imm(1), y(0), x(1))
	a.VPADDD(x(1), x(0), x(0))
	// The rows' biases and error bytes.
	a.VPSRAD(imm(8), x(7), x(8))
	a.VPSLLVD(x(wUp), x(8), x(8))
	a.VPSLLD(imm(24), x(7), x(7))
	a.VPSRLD(imm(24), x(7), x(7))
	a.VPMULLD(x(wFactor), x(7), x(7))
	a.VPADDD(x(8), x(0), x(0))
	a.VPADDD(x(7), x(0), x(0))
	a.VPADDD(operand.Mem{Base: sums, Index: from, Scale: 4}, x(0), x(0))
	notLess, count := imm(5), a.GP32()
	a.VPCMPD(notLess, x(wThr), x(0), reg.K1)
	a.KORTESTW(reg.K1, reg.K1) // one row in hundreds passes
	a.JZ(label("none"))
	a.VMOVDQU(operand.Mem{Base: ids, Index: from, Scale: 4}, x(wAt))
	a.VPCOMPRESSD_Z(x(0), reg.K1, x(0))
	a.VPCOMPRESSD_Z(x(wAt), reg.K1, x(wAt))
	a.VMOVDQU(x(0), operand.Mem{Base: sums, Index: kept, Scale: 4})
	a.VMOVDQU(x(wAt), operand.Mem{Base: ids, Index: kept, Scale: 4})
	a.KMOVW(reg.K1, count)
	a.POPCNTL(count, count)
	a.ADDQ(count.As64(), kept)
	a.Label("none")
}
