package main

import (
	"github.com/mmcloughlin/avo/ir"
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// packRows is how many rows' sums a packing scan keeps before it takes the survivors
// out of them, as the package knows it: they stay in the first-level cache.
const packRows = 1024

// packs are the scans for many survivors. The others pack ids and sums of each half of
// a block, four times a block; these pack the numbers of a block's lanes at once, as
// 16-bit words, and gather the few sums that are wanted afterwards.
func (a *asm) packs() {
	numbers := a.words("numbers", func(i int) uint32 { return uint32(2*i) | uint32(2*i+1)<<16 })
	block := a.words("blockOfWords", func(int) uint32 { return laneCount | laneCount<<16 })
	a.pack("packVNNI", 1, numbers, block)
	a.pack("packBothVNNI", 2, numbers, block)
	a.sumAll(numbers, block)
	a.takeAll()
}

func (a *asm) pack(name string, planes int, numbers, block operand.Mem) {
	a.function(name, []string{packSignature, packBothSignature}[planes-1])
	plane := []reg.GPVirtual{a.arg64("first")}
	if planes == 2 {
		plane = append(plane, a.arg64("second"))
	}
	w, room := a.arg64("w"), a.arg64("room")
	thr, left, base := a.AllocLocal(8), a.AllocLocal(8), a.AllocLocal(8) // registers are scarce
	a.MOVL(a.arg32("thr"), thr)
	a.MOVQ(a.arg64("blocks"), left)
	a.MOVL(a.arg32("base"), base)
	out, sums, n := a.arg64("out"), a.arg64("sums"), a.GP64()
	a.XORQ(n, n)
	a.VPBROADCASTD(a.int32Const(0x0f0f0f0f), z(zMask))
	a.MOVL(mem(w, shiftBias), reg.ECX)
	up := a.int32Const(1)
	a.SHLL(reg.CL, up)
	a.VPBROADCASTD(up, z(zUp))
	weights := a.broadcastWeights(w, planes)

	a.Label("run")
	a.VMOVDQU32(numbers, z(zIds))
	lanes, at, end := a.GP64(), a.GP64(), a.GP64()
	a.LEAQ(mem(room, 4*packRows), lanes)
	a.XORQ(at, at)
	a.MOVQ(left, end)
	most := a.GP64()
	a.MOVQ(operand.U32(packRows/laneCount), most)
	a.CMPQ(end, most)
	a.CMOVQGT(most, end)
	a.SUBQ(end, left)
	a.SHLQ(imm(7), end) // bytes of sums

	a.Label("block")
	a.blockAVX512(plane, w, weights)
	for p, at := range plane {
		a.ADDQ(operand.U32(uint32(blockSize(p))), at)
	}
	notLess, count := imm(5), a.GP32()
	a.VMOVDQU32(z(zTotal), operand.Mem{Base: room, Index: at, Scale: 1})
	a.VMOVDQU32(z(zTotal+1), operand.Mem{Base: room, Index: at, Scale: 1, Disp: 64})
	a.VPCMPD_BCST(notLess, thr, z(zTotal), reg.K1)
	a.VPCMPD_BCST(notLess, thr, z(zTotal+1), reg.K2)
	a.KUNPCKWD(reg.K1, reg.K2, reg.K1)
	a.compressWords(z(zIds), reg.K1, z(zCodes))
	a.VMOVDQU32(z(zCodes), mem(lanes, 0))
	a.KMOVD(reg.K1, count)
	a.POPCNTL(count, count)
	a.LEAQ(operand.Mem{Base: lanes, Index: count.As64(), Scale: 2}, lanes)
	a.VPADDW(block, z(zIds), z(zIds))
	a.ADDQ(imm(4*laneCount), at)
	a.CMPQ(at, end)
	a.JNE(label("block"))

	a.takeOut(room, lanes, base, out, sums, n)
	a.ADDL(operand.U32(packRows), base)
	a.CMPQ(left, imm(0))
	a.JNE(label("run"))
	a.Store(n, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}

// takeOut writes ids and sums of the lanes whose numbers end at lanes, 16 at a time.
// What it reads beyond are numbers of earlier runs or 0: places in room all the same.
func (a *asm) takeOut(room, lanes reg.GPVirtual, base operand.Mem, out, sums, n reg.GPVirtual) {
	from, to := a.GP64(), a.GP64()
	a.LEAQ(mem(room, 4*packRows), from)
	a.SUBQ(from, lanes)
	a.SHRQ(imm(1), lanes)
	a.LEAQ(operand.Mem{Base: n, Index: lanes, Scale: 1}, to)
	a.VPBROADCASTD(base, z(zBias))
	a.Label("sixteen")
	a.CMPQ(n, to)
	a.JGE(label("taken"))
	a.VPMOVZXWD(mem(from, 0), z(zCodes))
	a.KXNORW(reg.K1, reg.K1, reg.K1)
	a.VPXORD(z(zCodes+1), z(zCodes+1), z(zCodes+1))
	a.VPGATHERDD(operand.Mem{Base: room, Index: z(zCodes), Scale: 4}, reg.K1, z(zCodes+1))
	a.VPADDD(z(zBias), z(zCodes), z(zCodes))
	a.VMOVDQU32(z(zCodes), operand.Mem{Base: out, Index: n, Scale: 4})
	a.VMOVDQU32(z(zCodes+1), operand.Mem{Base: sums, Index: n, Scale: 4})
	a.ADDQ(imm(32), from)
	a.ADDQ(imm(16), n)
	a.JMP(label("sixteen"))
	a.Label("taken")
	a.MOVQ(to, n)
}

// broadcastWeights gives the registers of the weights by where they lie, and of the
// shifts where a second plane leaves room for them.
func (a *asm) broadcastWeights(w reg.Register, planes int) map[int]reg.Register {
	weights := map[int]reg.Register{}
	for p := range planes {
		for g := range 2 * planeGroups[p] {
			at := planeWeights[p] + 4*g
			weights[at] = z(zWeights + at/4)
			a.VPBROADCASTD(mem(w, at), weights[at])
		}
	}
	for part := 0; planes == 1 && part < 2; part++ {
		at := shiftsOf + 4*part
		weights[at] = z(zWeights + len(weights))
		a.VPBROADCASTD(mem(w, at), weights[at])
	}
	return weights
}

// words writes a table of a vector of 16-bit words, in pairs.
func (a *asm) words(name string, pair func(i int) uint32) operand.Mem {
	v := make([]uint32, laneCount/2)
	for i := range v {
		v[i] = pair(i)
	}
	return a.data32(name, v)
}

// compressWords packs the words that the mask chooses, an instruction that the library
// does not know yet.
func (a *asm) compressWords(from reg.Register, mask, to reg.Register) {
	a.Instruction(&ir.Instruction{
		Opcode:   "VPCOMPRESSW",
		Suffixes: []string{"Z"},
		Operands: []operand.Op{from, mask, to},
		Inputs:   []operand.Op{from, mask},
		Outputs:  []operand.Op{to},
		ISA:      []string{"AVX512_VBMI2"},
	})
}
