package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// tables512 are constants: how lanes are numbered, and how many half a block and a
// whole one have.
type tables512 struct{ lanes, half, block operand.Mem }

func scansAVX512(a *asm) {
	t := tables512{
		lanes: a.data32("lanes", ascending(16)),
		half:  a.data32("half", []uint32{laneCount / 2}), block: a.data32("whole", []uint32{laneCount}),
	}
	a.scanAVX512("scanVNNI", 1, t)
	a.scanAVX512("scanBothVNNI", 2, t)
	a.packs()
	a.deepenVNNI()
}

func (a *asm) scanAVX512(name string, planes int, t tables512) {
	a.function(name, []string{scanSignature, scanBothSignature}[planes-1])
	b := a.beginBlocks(planes)
	blocks := a.arg64("blocks")
	e := emitter{a, t, b.hints, a.arg64("out"), a.arg64("sums"), a.GP64()}
	a.XORQ(e.n, e.n)
	a.VPBROADCASTD(a.arg32("base"), z(zIds))
	a.VPADDD(t.lanes, z(zIds), z(zIds))

	b.multiply()
	a.DECQ(blocks)
	a.JZ(label("looped"))
	b.loops(func(b blocks512, name string) {
		b.multiply(b.finish(func() {}, func() { e.emit(name) })...) // the comparison takes its time
		a.DECQ(blocks)
	})
	do(b.finish(func() { e.emit("last") }))
	a.Store(e.n, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}

// An emitter writes what passes of a block behind the n ids and sums so far.
type emitter struct {
	*asm
	tables512
	hints        operand.Mem
	out, sums, n reg.GPVirtual
}

// emit writes the lanes that reach the threshold, and goes on to the next ids. Unless many
// are expected, it first looks whether there is such a lane.
func (e emitter) emit(name string) {
	write, none := label("write_%s", name), label("none_%s", name)
	e.TESTL(operand.U32(hintMany), e.hints)
	e.JNZ(write)
	e.KORTESTW(reg.K1, reg.K2)
	e.JZ(none)
	e.Label(string(write))
	e.VPADDD_BCST(e.half, z(zIds), z(zCodes+1))
	for h, k := range []reg.Register{reg.K1, reg.K2} {
		ids := []reg.Register{z(zIds), z(zCodes + 1)}[h]
		e.VPCOMPRESSD(ids, k, z(zCodes+h))
		e.VPCOMPRESSD(z(zTotal+h), k, z(zTotal+h))
		e.VMOVDQU32(z(zCodes+h), operand.Mem{Base: e.out, Index: e.n, Scale: 4})
		e.VMOVDQU32(z(zTotal+h), operand.Mem{Base: e.sums, Index: e.n, Scale: 4})
		count := e.GP32()
		e.KMOVW(k, count)
		e.POPCNTL(count, count)
		e.ADDQ(count.As64(), e.n)
	}
	e.Label(string(none))
	e.VPADDD_BCST(e.block, z(zIds), z(zIds))
}
