package main

import (
	"github.com/mmcloughlin/avo/attr"
	"github.com/mmcloughlin/avo/ir"
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// packRows is how many rows' sums a packing scan keeps before it takes the survivors
// out of them: they stay in the first-level cache.
const packRows = 1024

// packRoom is room for these sums, 4 bytes each, and behind them for the numbers of those
// that pass and of a block more, 2 bytes each.
const packRoom = 4*packRows + 2*(packRows+laneCount)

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
	a.function(name, []string{scanSignature, scanBothSignature}[planes-1])
	a.Attributes(attr.Attribute(0)) // the stack may have to grow for the room
	room := a.GP64()
	a.LEAQ(a.AllocLocal(packRoom+line).Offset(line), room)
	a.ANDQ(operand.I8(-line), room)
	b := a.beginBlocks(planes)
	left, base := a.AllocLocal(8), a.AllocLocal(8) // registers are scarce
	a.MOVQ(a.arg64("blocks"), left)
	a.MOVL(a.arg32("base"), base)
	out, sums, n := a.arg64("out"), a.arg64("sums"), a.GP64()
	a.XORQ(n, n)
	lanes, at, end, count := a.GP64(), a.GP64(), a.GP64(), a.GP32()
	steps := b.finish(func() {
		a.KUNPCKWD(reg.K1, reg.K2, reg.K1)
		for h := range 2 {
			a.VMOVDQU32(z(zTotal+h), operand.Mem{Base: room, Index: at, Scale: 1, Disp: line * h})
		}
	}, func() {
		a.compressWords(z(zIds), reg.K1, z(zSpare))
		a.KMOVD(reg.K1, count)
	}, func() {
		a.VMOVDQU32(z(zSpare), mem(lanes, 0))
		a.POPCNTL(count, count)
		a.LEAQ(operand.Mem{Base: lanes, Index: count.As64(), Scale: 2}, lanes)
		a.VPADDW(block, z(zIds), z(zIds))
	})
	b.multiply()
	a.DECQ(left)

	a.Label("run")
	a.VMOVDQU32(numbers, z(zIds))
	a.LEAQ(mem(room, 4*packRows), lanes)
	a.XORQ(at, at)
	a.MOVQ(operand.U32(packRows/laneCount), end)
	a.CMPQ(end, left)
	a.CMOVQGT(left, end)
	a.SUBQ(end, left)
	a.SHLQ(imm(7), end) // bytes of sums
	a.JZ(label("looped"))
	b.loops(func(b blocks512, _ string) {
		b.multiply(steps...)
		a.ADDQ(operand.U32(4*laneCount), at)
		a.CMPQ(at, end)
	})
	a.CMPQ(end, operand.U32(4*packRows))
	a.JEQ(label("take"))
	do(steps) // a run that isn't full has room for the last block
	a.Label("take")
	a.takeOut(room, lanes, base, out, sums, n)
	a.ADDL(operand.U32(packRows), base)
	a.CMPQ(end, operand.U32(4*packRows))
	a.JEQ(label("run"))
	a.Store(n, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}

// takeOut writes ids and sums of the lanes whose numbers end at lanes, 16 at a time.
// It reads zeros beyond them, which it puts there: places in room all the same.
func (a *asm) takeOut(room, lanes reg.GPVirtual, base operand.Mem, out, sums, n reg.GPVirtual) {
	from, to := a.GP64(), a.GP64()
	a.LEAQ(mem(room, 4*packRows), from)
	a.VPXOR(y(zCodes), y(zCodes), y(zCodes))
	a.VMOVDQU(y(zCodes), mem(lanes, 0))
	a.SUBQ(from, lanes)
	a.SHRQ(imm(1), lanes)
	a.LEAQ(operand.Mem{Base: n, Index: lanes, Scale: 1}, to)
	a.VPBROADCASTD(base, z(zSpare))
	a.Label("sixteen")
	a.CMPQ(n, to)
	a.JGE(label("taken"))
	a.VPMOVZXWD(mem(from, 0), z(zCodes))
	a.KXNORW(reg.K1, reg.K1, reg.K1)
	a.VPXORD(z(zCodes+1), z(zCodes+1), z(zCodes+1))
	a.VPGATHERDD(operand.Mem{Base: room, Index: z(zCodes), Scale: 4}, reg.K1, z(zCodes+1))
	a.VPADDD(z(zSpare), z(zCodes), z(zCodes))
	a.VMOVDQU32(z(zCodes), operand.Mem{Base: out, Index: n, Scale: 4})
	a.VMOVDQU32(z(zCodes+1), operand.Mem{Base: sums, Index: n, Scale: 4})
	a.ADDQ(imm(32), from)
	a.ADDQ(imm(16), n)
	a.JMP(label("sixteen"))
	a.Label("taken")
	a.MOVQ(to, n)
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
