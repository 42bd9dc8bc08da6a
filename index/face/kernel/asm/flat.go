package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

func flats(a *asm) {
	order := a.data32("order", []uint32{0, 4, 1, 5, 2, 6, 3, 7})
	r := rower{asm: a}
	r.write("distancesAVX512", 8, func(r rower) {
		for k := range 8 {
			r.squares(label("row%d", k), z, k, k)
		}
		r.foldRows(order, mem(r.out, 0))
	}, func(r rower) {
		r.squares("row", z, 0, 0)
		r.VEXTRACTF64X4(imm(1), z(0), y(1))
		r.VADDPS(y(1), y(0), y(0))
		r.foldEight(0, 1)
		r.VMOVSS(x(0), mem(r.out, 0))
	})
	r.write("distancesAVX2", 4, func(r rower) {
		for k := range 4 {
			r.squares(label("row%d", k), y, k, 4+k)
			r.VADDPS(y(4+k), y(k), y(k))
		}
		r.foldFour(mem(r.out, 0))
	}, func(r rower) {
		r.squares("row", y, 0, 4)
		r.VADDPS(y(4), y(0), y(0))
		r.foldEight(0, 1)
		r.VMOVSS(x(0), mem(r.out, 0))
	})
	a.stream("streamAVX512", true)
	a.stream("streamAVX2", false)
}

// squares sums the squared differences of x and one row and moves on to the
// next. Rows are read one after the other, as memory likes it: eight side by side
// took twice the time. sum and sum2 take turns; they may be the same register.
func (r rower) squares(name operand.LabelRef, v func(int) reg.Register, sum, sum2 int) {
	left, xs := r.GP64(), r.GP64()
	r.MOVQ(r.chunks, left)
	r.MOVQ(r.x, xs)
	zero := func(n int) { r.VXORPS(y(n), y(n), y(n)) } // clears the whole register
	zero(sum)
	if sum2 != sum {
		zero(sum2)
	}
	r.Label(string(name))
	sums := []int{sum, sum2}
	width := int(v(0).Size())
	for at := 0; at < 64; at += width {
		t := v(14 + at/width)
		r.VMOVUPS(mem(r.rows, at), t)
		r.VSUBPS(mem(xs, at), t, t)
		r.VFMADD231PS(t, t, v(sums[at/width%2]))
	}
	r.ADDQ(imm(64), r.rows)
	r.ADDQ(imm(64), xs)
	r.DECQ(left)
	r.JNZ(name)
}

// stream sums the words of whole kilobytes, at least one.
func (a *asm) stream(name string, wide bool) {
	a.function(name, "func(b *byte, kilobytes int) uint64")
	b, n := a.arg64("b"), a.arg64("kilobytes")
	v, width := y, avx2Width
	xor := func(s, d reg.Register) { a.VPXOR(s, d, d) }
	if wide {
		v, width = z, avx512Width
		xor = func(s, d reg.Register) { a.VPXORQ(s, d, d) }
	}
	const sums = 8
	for k := range sums {
		xor(v(k), v(k))
	}
	a.Label("kilobyte")
	for k := range 1024 / width {
		a.VPADDQ(mem(b, k*width), v(k%sums), v(k%sums))
	}
	a.ADDQ(operand.U32(1024), b)
	a.DECQ(n)
	a.JNZ(label("kilobyte"))
	for half := sums / 2; half > 0; half /= 2 {
		for k := range half {
			a.VPADDQ(v(k+half), v(k), v(k))
		}
	}
	if wide {
		a.VEXTRACTI64X4(imm(1), z(0), y(1))
		a.VPADDQ(y(1), y(0), y(0))
	}
	a.VEXTRACTI128(imm(1), y(0), x(1))
	a.VPADDQ(x(1), x(0), x(0))
	a.VPSRLDQ(imm(8), x(0), x(1))
	a.VPADDQ(x(1), x(0), x(0))
	sum := a.GP64()
	a.VMOVQ(x(0), sum)
	a.Store(sum, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}
