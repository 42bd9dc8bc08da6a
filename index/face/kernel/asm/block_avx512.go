package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// Registers of the AVX-512 scans. Sums come in twos, one for each half of a block.
const (
	zLow     = 0 // sums of low nibbles
	zHigh    = 2 // of bytes
	zTotal   = 4 // those of low nibbles of the plane before, shifted; then all of its sums
	zRest    = 6 // those of its bytes, shifted
	zMask    = 8
	zIds     = 9
	zCodes   = 10 // to 13: bytes, and their low nibbles
	zSpare   = 14
	zUp      = 15 // what biases are multiplied by
	zWeights = 16 // to 31: up to 64 weights
)

// The bits of kernel.Hints.
const hintMany, hintCached = 1, 2

// blocks512 writes what the AVX-512 scans share.
//
// What follows the multiplications of a block is a chain of operations, each of which waits
// for the one before; right behind them, it fills the processor's queues and the multipliers
// stand idle. So it is cut into steps, which go between the groups of the next block.
type blocks512 struct {
	*asm
	plane      []reg.GPVirtual // the next block of each
	w          reg.Register
	thr, hints operand.Mem
	weights    map[int]reg.Register // by where they lie in w, and shifts if there is room
	cached     bool                 // what is written now is for planes in a cache
}

// beginBlocks loads the arguments that all these scans have.
func (a *asm) beginBlocks(planes int) blocks512 {
	b := blocks512{asm: a, weights: map[int]reg.Register{}}
	for _, name := range []string{"first", "second"}[:planes] {
		b.plane = append(b.plane, a.arg64(name))
	}
	b.w, b.thr, b.hints = a.arg64("w"), a.AllocLocal(8), a.AllocLocal(8) // registers are scarce
	a.MOVL(a.arg32("thr"), b.thr)
	a.MOVL(a.arg32("hints"), b.hints)
	a.VPBROADCASTD(a.int32Const(0x0f0f0f0f), z(zMask))
	a.MOVL(mem(b.w, shiftBias), reg.ECX)
	up := a.int32Const(1)
	a.SHLL(reg.CL, up)
	a.VPBROADCASTD(up, z(zUp))
	hold := func(at int) {
		b.weights[at] = z(zWeights + len(b.weights))
		a.VPBROADCASTD(mem(b.w, at), b.weights[at])
	}
	for p := range planes {
		for g := range 2 * planeGroups[p] {
			hold(planeWeights[p] + 4*g)
		}
	}
	if planes == 1 {
		hold(shiftsOf)
		hold(shiftsOf + 4)
	}
	return b
}

// loops writes a loop twice, for planes in memory and in a cache. body ends with a comparison
// that is equal when the loop is to end.
func (b blocks512) loops(body func(b blocks512, name string)) {
	b.TESTL(operand.U32(hintCached), b.hints)
	b.JNZ(label("cached"))
	for _, name := range []string{"streamed", "cached"} {
		b.cached = name == "cached"
		b.Label(name)
		body(b, name)
		b.JNE(label("%s", name))
		if !b.cached {
			b.JMP(label("looped"))
		}
	}
	b.Label("looped")
}

// multiply takes the next block, and between its groups the steps of the block before.
func (b blocks512) multiply(steps ...func()) {
	b.multiplyPlane(0, steps)
	if len(b.plane) == 2 {
		b.multiplyPlane(1, b.sumUp(0))
	}
}

// multiplyPlane leaves a plane's shifted sums for sumUp. Steps beyond the groups come last.
func (b blocks512) multiplyPlane(p int, steps []func()) {
	at := b.plane[p]
	for v := range 4 {
		b.VPXOR(x(zLow+v), x(zLow+v), x(zLow+v))
	}
	for g := range planeGroups[p] {
		lowAt, highAt := weightsAt(p, g)
		for h := range 2 {
			b.load(p, 2*g+h, z(zCodes+2*h), z(zCodes+2*h+1))
		}
		for h := range 2 {
			b.dpbusd(b.weights[highAt], z(zCodes+2*h), z(zHigh+h))
			b.dpbusd(b.weights[lowAt], z(zCodes+2*h+1), z(zLow+h))
		}
		if len(steps) > 0 {
			steps[0]()
			steps = steps[1:]
		}
	}
	do(steps)
	lowAt, highAt := shiftAt(p)
	for h := range 2 {
		b.shift(highAt, z(zHigh+h), z(zRest+h))
		if p == 0 {
			b.shift(lowAt, z(zLow+h), z(zTotal+h))
		} else {
			b.shift(lowAt, z(zLow+h), z(zLow+h))
			b.VPADDD(z(zLow+h), z(zTotal+h), z(zTotal+h))
		}
	}
	b.ADDQ(operand.U32(uint32(blockSize(p))), at)
}

// load reads a line of a plane's block. From memory a scan is quickest that asks for lines
// ahead and loads each twice; from a cache, one that does neither (codes/DESIGN.md §8).
func (b blocks512) load(p, n int, bytes, nibbles reg.Register) {
	from := mem(b.plane[p], line*n)
	if b.cached {
		b.VMOVDQU32(from, bytes)
		b.VPANDD(bytes, z(zMask), nibbles)
		return
	}
	b.askAhead(b.plane[p], p, n)
	b.VMOVDQU32(from, bytes)
	b.VPANDD(from, z(zMask), nibbles)
}

func do(steps []func()) {
	for _, step := range steps {
		step()
	}
}

// shift shifts sums up by what lies at a place of the weights.
func (b blocks512) shift(at int, from, to reg.Register) {
	if by, held := b.weights[at]; held {
		b.VPSLLVD(by, from, to)
		return
	}
	b.VPSLLVD_BCST(mem(b.w, at), from, to)
}

// sumUp are the steps that add biases and sums of the plane that was multiplied last.
func (b blocks512) sumUp(p int) []func() {
	return []func(){func() {
		for h := range 2 { // biases fill the lower halves of words whose upper ones are 0
			b.VPMOVZXWD(mem(b.plane[p], laneCount*(h-2)), z(zSpare))
			b.dpwssd(z(zUp), z(zSpare), z(zRest+h))
		}
	}, func() {
		for h := range 2 {
			b.VPADDD(z(zRest+h), z(zTotal+h), z(zTotal+h))
		}
	}}
}

// finish are all steps of a block: they leave its sums in zTotal and those that reach the
// threshold in K1 and K2 for the steps given.
func (b blocks512) finish(then ...func()) []func() {
	return append(append(b.sumUp(len(b.plane)-1), func() {
		notLess := imm(5)
		b.VPCMPD_BCST(notLess, b.thr, z(zTotal), reg.K1)
		b.VPCMPD_BCST(notLess, b.thr, z(zTotal+1), reg.K2)
	}), then...)
}
