package main

import (
	"github.com/mmcloughlin/avo/operand"
)

// Registers of the rotation: 0 to 9 are the sums of its 80 dimensions.
const (
	rSums  = 10
	rTerm  = 10 // and 11
	rPair  = 12
	rBy    = 13
	rValue = 14 // and 15
)

func rotates(a *asm) {
	a.largest()
	a.rotate()
	a.prefetchVectors()
}

// largest compares the bits of float32 values without their signs, which orders them by size.
func (a *asm) largest() {
	a.function("largestAVX2", "func(x *float32, dim int) uint32")
	xs, left := a.arg64("x"), a.arg64("dim")
	a.VMOVDQU(a.data32("sizes", same(0x7fff_ffff)), y(2))
	a.VPXOR(y(0), y(0), y(0))
	a.Label("eight")
	a.VPAND(mem(xs, 0), y(2), y(1))
	a.VPMAXSD(y(1), y(0), y(0))
	a.ADDQ(imm(avx2Width), xs)
	a.SUBQ(imm(8), left)
	a.JNZ(label("eight"))
	a.VEXTRACTI128(imm(1), y(0), x(1))
	a.VPMAXSD(x(1), x(0), x(0))
	for _, order := range []uint8{0x0e, 0x01} {
		a.VPSHUFD(imm(order), x(0), x(1))
		a.VPMAXSD(x(1), x(0), x(0))
	}
	bits := a.GP32()
	a.VMOVD(x(0), bits)
	a.Store(bits, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}

// rotate makes words of eight values at a time, and adds what each pair of them gives to
// all sums. It needs no more than AVX2.
func (a *asm) rotate() {
	a.function("rotateAVX2", "func(x *float32, dim int, pairs *int16, by, back float32, z *float32)")
	xs, left, pairs := a.arg64("x"), a.arg64("dim"), a.arg64("pairs")
	a.VBROADCASTSS(a.address("by"), y(rBy))
	for k := range rSums {
		a.VPXOR(y(k), y(k), y(k))
	}
	a.Label("eight")
	a.VMULPS(mem(xs, 0), y(rBy), y(rValue))
	a.VCVTPS2DQ(y(rValue), y(rValue))
	a.VEXTRACTI128(imm(1), y(rValue), x(rValue+1))
	a.VPACKSSDW(x(rValue+1), x(rValue), x(rValue))
	a.VINSERTI128(imm(1), x(rValue), y(rValue), y(rValue))
	for pair := range 4 {
		a.VPSHUFD(imm(uint8(0x55*pair)), y(rValue), y(rPair))
		for k := range rSums {
			a.VPMADDWD(mem(pairs, (pair*rSums+k)*avx2Width), y(rPair), y(rTerm+k%2))
			a.VPADDD(y(rTerm+k%2), y(k), y(k))
		}
	}
	a.ADDQ(imm(avx2Width), xs)
	a.ADDQ(operand.U32(4*rSums*avx2Width), pairs)
	a.SUBQ(imm(8), left)
	a.JNZ(label("eight"))

	out := a.arg64("z")
	a.VBROADCASTSS(a.address("back"), y(rBy))
	for k := range rSums {
		a.VCVTDQ2PS(y(k), y(k))
		a.VMULPS(y(rBy), y(k), y(k))
		a.VMOVUPS(y(k), mem(out, k*avx2Width))
	}
	a.VZEROUPPER()
	a.RET()
}

// address is where an argument lies.
func (a *asm) address(name string) operand.Mem {
	b, err := a.Param(name).Resolve()
	if err != nil {
		panic(err)
	}
	return b.Addr
}

func (a *asm) prefetchVectors() {
	a.function("prefetchVectors", "func(vectors *float32, stride int, ids *uint32, n int)")
	vectors, stride, ids, n := a.arg64("vectors"), a.arg64("stride"), a.arg64("ids"), a.arg64("n")
	at, end := a.GP64(), a.GP64()
	a.Label("vector")
	a.MOVL(mem(ids, 0), at.As32())
	a.IMULQ(stride, at)
	a.ADDQ(vectors, at)
	a.LEAQ(operand.Mem{Base: at, Index: stride, Scale: 1}, end)
	a.Label("line")
	a.ask(mem(at, 0))
	a.ADDQ(imm(64), at)
	a.CMPQ(at, end)
	a.JCS(label("line"))
	a.ADDQ(imm(4), ids)
	a.DECQ(n)
	a.JNZ(label("vector"))
	a.RET()
}
