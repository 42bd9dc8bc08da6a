package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// Registers of refineAVX2: 0 to 3 hold the sums of four rows, 4 to 6 are scratch.
const (
	fLast   = 7 // weights of the last half of a row, without their signs
	fFlip   = 8 // what it is changed by
	fLow    = 9 // weights of the low nibbles of the first half, and of the high ones
	fHigh   = 10
	fMask   = 11
	fThr    = 12
	fFactor = 13
	fUp     = 14
	fEnds   = 15 // the last words of the rows
)

// A fourfold writes refineAVX2.
type fourfold struct {
	a              *asm
	t, first, last reg.GPVirtual // the query, the first row, and where its last half begins
}

// refineAVX2 is level 2 for four rows at a time; what follows their codes is worked out
// together. Products of 8 bits by 8 don't fit int16 when two are added. So whole codes in the
// first half are taken as two of four bits, as their neighbours are; those in the last half
// become signed, and weights lose their signs to them (kernel.Targets). Sums of two are
// multiplied as the shift of their part has it.
func (a *asm) refineAVX2() {
	a.function("refineAVX2", "func(rows *byte, size int, t *byte, thr int32, ids *uint32, sums *int32, n int) int")
	f := fourfold{a, a.GP64(), a.GP64(), a.GP64()}
	a.Load(a.Param("rows"), f.first)
	a.Load(a.Param("t"), f.t)
	size, ids, sums, n := a.arg64("size"), a.arg64("ids"), a.arg64("sums"), a.arg64("n")
	a.LEAQ(operand.Mem{Base: f.first, Index: size, Scale: 1, Disp: -halfRow}, f.last)
	a.VMOVD(a.arg32("thr"), x(fThr))
	a.VPBROADCASTD(x(fThr), x(fThr))
	a.VMOVD(a.int32Const(0x0f0f0f0f), x(fMask))
	a.VPBROADCASTD(x(fMask), y(fMask))
	// Where one of two tables has a weight, the other has 0.
	a.VMOVDQU(mem(f.t, firstWeights), y(fHigh))
	a.VPOR(mem(f.t, lowWeights), y(fHigh), y(fLow))
	a.VPOR(mem(f.t, highWeights), y(fHigh), y(fHigh))
	a.VMOVDQU(mem(f.t, sizesAt), y(fLast))
	a.VMOVDQU(mem(f.t, flipAt), y(fFlip))
	a.VPBROADCASTD(mem(f.t, factor), x(fFactor))
	a.VPBROADCASTD(mem(f.t, shiftRowBias), x(fUp))
	shuffles := a.data32("keptOfFour", keptOfFour())
	keep := a.GP64()
	a.LEAQ(shuffles, keep)

	last, from, kept := a.GP64(), a.GP64(), a.GP64()
	a.LEAQ(mem(n, -1), last)
	a.ANDQ(operand.I8(-4), last) // where the last four begin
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
		a.IMULQ(size, at)
		a.ask(operand.Mem{Base: f.first, Index: at, Scale: 1})
		a.ask(operand.Mem{Base: f.last, Index: at, Scale: 1, Disp: halfRow - 1})
		a.MOVL(operand.Mem{Base: ids, Index: from, Scale: 4, Disp: 4 * k}, at.As32())
		a.IMULQ(size, at)
		f.row(at, k)
	}
	f.totals(operand.Mem{Base: sums, Index: from, Scale: 4})
	set := a.GP32()
	a.VPCMPGTD(x(0), x(fThr), x(1))
	a.VMOVMSKPS(x(1), set)
	a.CMPL(set, imm(15))
	a.JNE(label("some")) // of a hundred, one passes
	a.Label("next")
	a.ADDQ(imm(4), from)
	a.CMPQ(from, n)
	a.JLT(label("four"))
	a.Store(kept, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()

	a.Label("some")
	left, most, count := a.GP64(), a.GP64(), a.GP32()
	a.XORL(imm(15), set)
	a.MOVQ(n, left)
	a.SUBQ(from, left)
	a.MOVQ(operand.U32(4), most)
	a.CMPQ(left, most)
	a.CMOVQGT(most, left)          // BZHI looks at a byte of it
	a.BZHIL(left.As32(), set, set) // of the last four there may be fewer
	a.POPCNTL(set, count)
	a.SHLL(imm(4), set)
	a.VMOVDQU(operand.Mem{Base: keep, Index: set.As64(), Scale: 1}, x(1))
	a.VPERMILPS(x(1), x(0), x(0))
	a.VMOVDQU(operand.Mem{Base: ids, Index: from, Scale: 4}, x(2))
	a.VPERMILPS(x(1), x(2), x(2))
	a.VMOVDQU(x(0), operand.Mem{Base: sums, Index: kept, Scale: 4})
	a.VMOVDQU(x(2), operand.Mem{Base: ids, Index: kept, Scale: 4})
	a.ADDQ(count.As64(), kept)
	a.JMP(label("next"))
}

// row leaves in register k eight sums of what the row at a place adds by its codes, and its
// last word in place k of fEnds.
func (f *fourfold) row(at reg.Register, k int) {
	a := f.a
	last := operand.Mem{Base: f.last, Index: at, Scale: 1}
	a.VMOVDQU(operand.Mem{Base: f.first, Index: at, Scale: 1}, y(k))
	if end := last.Offset(halfRow - trailer); k == 0 {
		a.VMOVD(end, x(fEnds))
	} else {
		a.VPINSRD(imm(uint8(k)), end, x(fEnds), x(fEnds))
	}
	a.VPXOR(last, y(fFlip), y(6))
	a.VPSRLW(imm(4), y(k), y(5))
	a.VPAND(y(fMask), y(k), y(k))
	a.VPAND(y(fMask), y(5), y(5))
	a.VPMADDUBSW(y(6), y(fLast), y(6))
	a.VPMADDUBSW(y(fLow), y(k), y(k))
	a.VPMADDUBSW(y(fHigh), y(5), y(5))
	for i, v := range []int{k, 5, 6} {
		a.VPMADDWD(mem(f.t, timesAt+halfRow*i), y(v), y(v))
	}
	a.VPADDD(y(5), y(k), y(k))
	a.VPADDD(y(6), y(k), y(k))
}

// totals makes the totals of four rows of their eight sums each, their last words and what
// level 1 gave.
func (f *fourfold) totals(before operand.Mem) {
	a := f.a
	a.VPHADDD(y(1), y(0), y(0))
	a.VPHADDD(y(3), y(2), y(2))
	a.VPHADDD(y(2), y(0), y(0))
	a.VEXTRACTI128(imm(1), y(0), x(1))
	a.VPADDD(x(1), x(0), x(0))
	a.VPSRAD(imm(8), x(fEnds), x(1))
	a.VPSLLVD(x(fUp), x(1), x(1))
	a.VPSLLD(imm(24), x(fEnds), x(2))
	a.VPSRLD(imm(24), x(2), x(2))
	a.VPMULLD(x(fFactor), x(2), x(2))
	a.VPADDD(before, x(1), x(1))
	a.VPADDD(x(1), x(2), x(2))
	a.VPADDD(mem(f.t, middleAt), x(2), x(2))
	a.VPADDD(x(2), x(0), x(0))
}

// keptOfFour lists, for each set of four places, first those in it.
func keptOfFour() []uint32 {
	var v []uint32
	for set := range 16 {
		var in, out []uint32
		for k := range uint32(4) {
			if set>>k&1 == 1 {
				in = append(in, k)
			} else {
				out = append(out, k)
			}
		}
		v = append(append(v, in...), out...)
	}
	return v
}
