package main

import (
	"math"

	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// The layout of kernel.Coder, and the runs of dimensions.
const (
	coderScale  = 0
	coderOffset = 320
	coderSquare = 640
	coderShared = 960
)

var runEnds = []int{40, 64, 80}

// Registers of the coding: 0 to 3 are the sums of a run.
const (
	cT      = 4
	cCode   = 5
	cFour   = 6
	cTerm   = 7
	cSquare = 8
	cEight  = 9
	cFirst  = 10 // constants
)

// codes writes the coding, which needs no more than AVX2: eight dimensions a turn,
// written out one after the other.
func codes(a *asm) {
	var constants [6]reg.Register // 8, ½ and 128 as float32; the leading bits, 255 and 0
	a.function("codeAVX2", "func(c *byte, z *float32, codes *byte, sums *float32)")
	c, zs, out, sums := a.arg64("c"), a.arg64("z"), a.arg64("codes"), a.arg64("sums")
	for i, v := range []uint32{0x41000000, 0x3f000000, 0x43000000, 0xf0, 0xff, 0} {
		constants[i] = y(cFirst + i)
		a.VMOVD(a.int32Const(v), x(cFirst+i))
		a.VPBROADCASTD(x(cFirst+i), constants[i])
	}
	from, leading := 0, leadingBits{a.AllocLocal(4 * 64), a.data32("sixteenth", same(0x3d800000))}
	// Anchors are 69/64 of 4-bit points, less 10.
	anchor := [2]operand.Mem{a.data32("outward", same(math.Float32bits(69.0/64))), a.data32("ten", same(math.Float32bits(10)))}
	for run, to := range runEnds {
		for k := range 4 {
			a.VXORPS(y(k), y(k), y(k))
		}
		for ; from < to; from += 8 {
			a.codeEight(c, zs, out, from, constants, leading, anchor)
		}
		a.VHADDPS(y(1), y(0), y(0))
		a.VHADDPS(y(3), y(2), y(2))
		a.VHADDPS(y(2), y(0), y(0))
		a.VEXTRACTF128(imm(1), y(0), x(1))
		a.VADDPS(x(1), x(0), x(0))
		a.VMOVUPS(x(0), mem(sums, 16*run))
	}
	a.VZEROUPPER()
	a.RET()
}

// leadingBits keeps, as float32, the leading four bits of the codes so far, less 7½.
type leadingBits struct{ of, sixteenth operand.Mem }

// partner is the dimension in the low nibble of the byte of dimension d, or any that is
// coded already when there is none.
func partner(d int) int {
	if d < runEnds[0] {
		return max(0, d-runEnds[0]/2)
	}
	return d - (runEnds[1]-runEnds[0])/2
}

// codeEight codes eight dimensions and adds the terms.
func (a *asm) codeEight(c, zs, out reg.Register, at int, k [6]reg.Register, l leadingBits, anchor [2]operand.Mem) {
	eight, half, centre, leading, most, zero := k[0], k[1], k[2], k[3], k[4], k[5]
	t, code, four, eighth := y(cT), y(cCode), y(cFour), y(cEight)
	a.VMOVUPS(mem(zs, 4*at), t)
	a.VMULPS(mem(c, coderScale+4*at), t, t)
	a.VADDPS(mem(c, coderOffset+4*at), t, t)
	// Bytes are the codes of dimensions 20 to 39, and with two planes of 52 to 63.
	shift, shared := y(cTerm), at >= 16 && at < 40 || at >= 48 && at < 64
	if shared {
		a.VMOVUPS(l.of.Offset(4*partner(at)), x(cTerm))
		a.VINSERTF128(imm(1), l.of.Offset(4*partner(at+4)), shift, shift)
		a.VMULPS(mem(c, coderShared+4*at), shift, shift)
		a.VSUBPS(shift, t, code)
		a.VCVTTPS2DQ(code, code)
	} else {
		a.VCVTTPS2DQ(t, code)
	}
	a.VPMAXSD(zero, code, code)
	a.VPMINSD(most, code, code)
	a.VPAND(leading, code, four)
	a.VCVTDQ2PS(four, four)
	a.VADDPS(eight, four, four)
	a.VCVTDQ2PS(code, eighth)
	a.VADDPS(half, eighth, eighth)
	if at < 56 { // the last partner is 51
		a.VSUBPS(centre, four, y(cSquare))
		a.VMULPS(l.sixteenth, y(cSquare), y(cSquare))
		a.VMOVUPS(y(cSquare), l.of.Offset(4*at))
	}
	if shared {
		a.VADDPS(shift, four, four)
		a.VADDPS(shift, eighth, eighth)
	}
	a.VMOVUPS(mem(c, coderSquare+4*at), y(cSquare))
	a.VMULPS(anchor[0], four, y(cTerm))
	a.VSUBPS(anchor[1], y(cTerm), y(cTerm))
	for i, of := range [][2]reg.Register{{t, y(cTerm)}, {t, eighth}, {four, centre}, {eighth, centre}} {
		a.VSUBPS(of[1], of[0], y(cTerm))
		a.VMULPS(y(cTerm), y(cTerm), y(cTerm))
		a.VMULPS(y(cSquare), y(cTerm), y(cTerm))
		a.VADDPS(y(cTerm), y(i), y(i))
	}
	a.VPACKUSDW(code, code, code)
	a.VPACKUSWB(code, code, code)
	a.VMOVD(x(cCode), operand.Mem{Base: out, Disp: at})
	a.VEXTRACTI128(imm(1), code, x(cCode))
	a.VMOVD(x(cCode), operand.Mem{Base: out, Disp: at + 4})
}
