package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// deep is the number of the second plane.
const deep = 1

// deepenAVX2 writes the function that adds the second plane to the sums of single rows. It writes every row out and
// advances only past those that pass, so no branch can be mispredicted.
//
// Vector registers: 0 and 1 are sums, 2 and 3 codes, 4 the mask, 5 and 6 weights, 7 and 8 shifts.
func (a *asm) deepenAVX2(t tables) {
	a.function("deepenAVX2", "func(second *byte, w *byte, thr int32, ids *uint32, sums *int32, n int) int")
	second, w, thr := a.arg64("second"), a.arg64("w"), a.arg32("thr")
	ids, sums, n := a.arg64("ids"), a.arg64("sums"), a.arg64("n")
	from, kept := a.GP64(), a.GP64()
	a.XORQ(from, from)
	a.XORQ(kept, kept)
	a.VMOVD(a.int32Const(0x0f0f0f0f), x(4))
	a.VPBROADCASTD(x(4), x(4))
	low, high := weightsAt(deep, 0)
	// The fourth word of the weights meets codes of 0.
	a.VMOVDQU(mem(w, low), x(5))
	a.VMOVDQU(mem(w, high), x(6))
	low, high = shiftAt(deep)
	a.VMOVD(mem(w, low), x(7))
	a.VMOVD(mem(w, high), x(8))
	a.MOVL(mem(w, shiftBias), reg.ECX)

	a.Label("row")
	id, lane, at := a.GP32(), a.GP64(), a.GP64()
	a.MOVL(operand.Mem{Base: ids, Index: from, Scale: 4}, id)
	a.laneOf(second, id, lane, at)
	a.VMOVD(operand.Mem{Base: at, Index: lane, Scale: 4}, x(2))
	for g := 1; g < planeGroups[deep]; g++ {
		a.VPINSRD(imm(uint8(g)), operand.Mem{Base: at, Index: lane, Scale: 4, Disp: g * groupSize}, x(2), x(2))
	}
	a.VPAND(x(4), x(2), x(3))
	a.VPMADDUBSW(x(5), x(3), x(0))
	a.VPMADDUBSW(x(6), x(2), x(1))
	a.VPMADDWD(t.ones, x(0), x(0))
	a.VPMADDWD(t.ones, x(1), x(1))
	a.VPSLLD(x(7), x(0), x(0))
	a.VPSLLD(x(8), x(1), x(1))
	a.VPADDD(x(1), x(0), x(0))
	for _, order := range []uint8{0x0e, 0x01} {
		a.VPSHUFD(imm(order), x(0), x(1))
		a.VPADDD(x(1), x(0), x(0))
	}
	bias, sum, pass := a.GP32(), a.GP32(), a.GP64()
	a.MOVWLSX(operand.Mem{Base: at, Index: lane, Scale: 2, Disp: planeGroups[deep] * groupSize}, bias)
	a.SHLL(reg.CL, bias)
	a.VMOVD(x(0), sum)
	a.ADDL(bias, sum)
	a.ADDL(operand.Mem{Base: sums, Index: from, Scale: 4}, sum)
	a.MOVL(id, operand.Mem{Base: ids, Index: kept, Scale: 4})
	a.MOVL(sum, operand.Mem{Base: sums, Index: kept, Scale: 4})
	a.XORL(pass.As32(), pass.As32())
	a.CMPL(sum, thr)
	a.SETGE(pass.As8L())
	a.ADDQ(pass, kept)
	a.INCQ(from)
	a.CMPQ(from, n)
	a.JLT(label("row"))
	a.Store(kept, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}

// laneOf gives a row's lane and the address of its block.
func (a *asm) laneOf(second, id, lane, at reg.GPVirtual) {
	a.MOVL(id.As32(), lane.As32())
	a.MOVL(id.As32(), at.As32())
	a.ANDL(imm(laneCount-1), lane.As32())
	a.SHRL(imm(5), at.As32())
	a.IMUL3Q(operand.U32(uint32(blockSize(deep))), at, at)
	a.ADDQ(second, at)
}

// prefetchLanes asks for the lines with the codes and the bias of each of n >= 1
// rows.
func (a *asm) prefetchLanes() {
	a.function("prefetchLanesOf", "func(second *byte, ids *uint32, n int)")
	second, ids, n := a.arg64("second"), a.arg64("ids"), a.arg64("n")
	id, lane, at := a.GP64(), a.GP64(), a.GP64()
	a.Label("row")
	a.MOVL(mem(ids, 0), id.As32())
	a.laneOf(second, id, lane, at)
	for g := range planeGroups[deep] {
		a.ask(operand.Mem{Base: at, Index: lane, Scale: 4, Disp: g * groupSize})
	}
	a.ask(mem(at, planeGroups[deep]*groupSize))
	a.ADDQ(imm(4), ids)
	a.DECQ(n)
	a.JNZ(label("row"))
	a.RET()
}
