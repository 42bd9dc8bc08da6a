package main

import (
	"fmt"

	"github.com/mmcloughlin/avo/attr"
	"github.com/mmcloughlin/avo/build"
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// asm adds to the library's context what the kernels share. Vector registers
// are chosen by number (so that AVX2 code stays within 16), general ones by the
// library.
type asm struct {
	*build.Context
}

const (
	avx2Width   = 32
	avx512Width = 64
	laneCount   = 32
	groupSize   = 4 * laneCount
)

func vector(spec reg.Spec, n int) reg.Register { return reg.Vector.Lookup(reg.Index(n), spec) }

func x(n int) reg.Register { return vector(reg.S128, n) }
func y(n int) reg.Register { return vector(reg.S256, n) }
func z(n int) reg.Register { return vector(reg.S512, n) }

func mem(base reg.Register, disp int) operand.Mem { return operand.Mem{Base: base, Disp: disp} }

func imm(n uint8) operand.Constant { return operand.U8(n) }

func label(format string, args ...any) operand.LabelRef {
	return operand.LabelRef(fmt.Sprintf(format, args...))
}

// function starts a function.
func (a *asm) function(name, signature string) {
	a.Function(name)
	a.Attributes(attr.NOSPLIT)
	a.SignatureExpr(signature)
}

func (a *asm) arg64(name string) reg.GPVirtual {
	r := a.GP64()
	a.Load(a.Param(name), r)
	return r
}

func (a *asm) arg32(name string) reg.GPVirtual {
	r := a.GP32()
	a.Load(a.Param(name), r)
	return r
}

func (a *asm) int32Const(v uint32) reg.GPVirtual {
	r := a.GP32()
	a.MOVL(operand.U32(v), r)
	return r
}

// data32 writes a read-only table of 32-bit numbers.
func (a *asm) data32(name string, v []uint32) operand.Mem {
	m := a.StaticGlobal(name)
	a.DataAttributes(attr.RODATA | attr.NOPTR)
	for i, n := range v {
		a.AddDatum(4*i, operand.U32(n))
	}
	return m
}

// same fills a vector of AVX2.
func same(v uint32) []uint32 { return []uint32{v, v, v, v, v, v, v, v} }

// The layout of kernel.Weights.
const (
	shiftsOf  = 64 // of the parts
	shiftBias = 80
)

// shiftAt is where the shifts of a plane's sums lie: that of its low nibbles, and of its bytes.
func shiftAt(plane int) (low, high int) { return shiftsOf + 8*plane, shiftsOf + 8*plane + 4 }

// planeGroups are the groups of the planes; the weights of a plane begin at
// planeWeights, those of low nibbles first.
var (
	planeGroups  = []int{5, 3}
	planeWeights = []int{0, 40}
)

func blockSize(plane int) int { return groupSize*planeGroups[plane] + 2*laneCount }

// weightsAt are where the weights of a group's low nibbles and of its bytes lie.
func weightsAt(plane, group int) (low, high int) {
	low = planeWeights[plane] + 4*group
	return low, low + 4*planeGroups[plane]
}
