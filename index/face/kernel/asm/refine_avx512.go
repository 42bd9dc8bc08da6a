package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// Registers of refineVNNI. A vector holds the first or the last 32 bytes of two rows, the
// kth and the (k+4)th of eight. Threes are for the low nibbles and whole codes of the first
// bytes, for their high nibbles, and for the last bytes.
const (
	wSums    = 0  // to 3
	wLast    = 4  // to 7: last bytes
	wCodes   = 8  // and 9
	wPart    = 10 // and 11: sums
	wWeights = 16 // to 18
	wShift   = 19 // to 21
	wMask    = 22 // and 23
	wFactor  = 24
	wUp      = 25
	wThr     = 26
	eight    = 8
)

// A refiner writes refineVNNI: level 2 of eight rows a turn. Adding up the sums of a row is
// a long chain of operations, which they share.
type refiner struct {
	*asm
	rows, size, ids, sums reg.GPVirtual
	from, n, kept         reg.GPVirtual
}

func (a *asm) refineVNNI() {
	a.function("refineVNNI", "func(rows *byte, size int, t *byte, thr int32, ids *uint32, sums *int32, n int) int")
	r := refiner{a, a.arg64("rows"), a.arg64("size"), a.arg64("ids"), a.arg64("sums"), a.GP64(), a.arg64("n"), a.GP64()}
	r.load(a.arg64("t"))
	padded, ends, ids := a.AllocLocal(4*eight), a.GP64(), a.GP64()
	a.LEAQ(operand.Mem{Base: r.rows, Index: r.size, Scale: 1, Disp: -halfRow}, ends)
	a.XORQ(r.from, r.from)
	a.XORQ(r.kept, r.kept)
	a.KXNORW(reg.K2, reg.K2, reg.K2) // which of the eight there are

	a.Label("eight")
	r.askAhead(ends)
	a.LEAQ(r.at(r.ids, r.from), ids)
	left := a.GP64()
	a.MOVQ(r.n, left)
	a.SUBQ(r.from, left)
	a.CMPQ(left, imm(eight))
	a.JGE(label("whole"))
	r.first(left.As32(), reg.K2)
	a.VMOVDQU32_Z(mem(ids, 0), reg.K2, y(wCodes)) // row 0 stands in for the others
	a.VMOVDQU(y(wCodes), padded)
	a.LEAQ(padded, ids)
	a.Label("whole")
	for k := range eight / 2 {
		r.sumTwo(ids, ends, k)
	}
	r.fold()
	r.keep(ids)
	a.ADDQ(imm(eight), r.from)
	a.CMPQ(r.from, r.n)
	a.JLT(label("eight"))
	a.Store(r.kept, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}

func (refiner) at(list, i reg.Register) operand.Mem {
	return operand.Mem{Base: list, Index: i, Scale: 4}
}

// first sets the first n bits of a mask, eight at most.
func (r refiner) first(n, mask reg.Register) {
	bits := r.int32Const(0xff)
	r.BZHIL(n, bits, bits)
	r.KMOVW(bits, mask)
}

// load takes the query into registers.
func (r refiner) load(t reg.Register) {
	for _, v := range []struct{ to, at int }{{wWeights, lowWeights}, {wShift, shiftsAt}} {
		// Tables are in the order low, high, first, last; where low has a value, first is 0.
		r.VBROADCASTI64X4(mem(t, v.at), z(v.to))
		r.VBROADCASTI64X4(mem(t, v.at+2*halfRow), z(0))
		r.VPORD(z(0), z(v.to), z(v.to))
		r.VBROADCASTI64X4(mem(t, v.at+halfRow), z(v.to+1))
		r.VBROADCASTI64X4(mem(t, v.at+3*halfRow), z(v.to+2))
	}
	r.VBROADCASTI64X4(mem(t, masksAt), z(wMask))
	r.VPBROADCASTD(r.int32Const(0x0f0f0f0f), z(wMask+1))
	r.VPBROADCASTD(mem(t, factor), y(wFactor))
	r.VPBROADCASTD(mem(t, shiftRowBias), y(wUp))
	r.VPBROADCASTD(r.arg32("thr"), y(wThr))
}

// askAhead asks for eight rows that come later, if there are any; for both ends of those
// that are no cache lines.
func (r refiner) askAhead(ends reg.Register) {
	ahead, last := r.GP64(), r.GP64()
	r.LEAQ(mem(r.from, refineAhead), ahead)
	r.CMPQ(ahead, r.n)
	r.JGE(label("asked"))
	r.LEAQ(mem(r.n, -eight), last)
	r.CMPQ(ahead, last)
	r.CMOVQGT(last, ahead)
	r.CMPQ(r.size, imm(line))
	r.JEQ(label("lines"))
	for _, both := range []bool{true, false} {
		for k := range eight {
			at := r.offset(r.at(r.ids, ahead).Offset(4 * k))
			r.ask(operand.Mem{Base: r.rows, Index: at, Scale: 1})
			if both {
				r.ask(operand.Mem{Base: ends, Index: at, Scale: 1, Disp: halfRow - 1})
			}
		}
		if both {
			r.JMP(label("asked"))
			r.Label("lines")
		}
	}
	r.Label("asked")
}

// offset is where the row of an id begins.
func (r refiner) offset(id operand.Mem) reg.GPVirtual {
	at := r.GP64()
	r.MOVL(id, at.As32())
	r.IMULQ(r.size, at)
	return at
}

// sumTwo leaves eight sums of each of two rows, and their last bytes.
func (r refiner) sumTwo(ids, ends reg.Register, k int) {
	one, other := r.offset(mem(ids, 4*k)), r.offset(mem(ids, 4*(k+eight/2)))
	for i, to := range []int{wCodes, wLast + k} {
		base := []reg.Register{r.rows, ends}[i]
		r.VMOVDQU(operand.Mem{Base: base, Index: one, Scale: 1}, y(to))
		r.VINSERTI64X4(imm(1), operand.Mem{Base: base, Index: other, Scale: 1}, z(to), z(to))
	}
	r.VPSRLW(imm(4), z(wCodes), z(wCodes+1))
	r.VPANDD(z(wMask), z(wCodes), z(wCodes))
	r.VPANDD(z(wMask+1), z(wCodes+1), z(wCodes+1))
	for i, codes := range []int{wCodes, wCodes + 1, wLast + k} {
		sum := []int{wSums + k, wPart, wPart + 1}[i]
		r.VPXOR(x(sum), x(sum), x(sum))
		r.dpbusd(z(wWeights+i), z(codes), z(sum))
		r.VPSLLVD(z(wShift+i), z(sum), z(sum))
	}
	r.VPADDD(z(wPart), z(wPart+1), z(wPart))
	r.VPADDD(z(wPart), z(wSums+k), z(wSums+k))
}

// fold leaves the totals of the eight rows in register 0.
func (r refiner) fold() {
	const evenLanes, oddLanes = 0b10_00, 0b11_01
	// The last words of the rows hold their biases and error bytes.
	r.VPUNPCKHDQ(z(wLast+1), z(wLast), z(wLast))
	r.VPUNPCKHDQ(z(wLast+3), z(wLast+2), z(wLast+2))
	r.VPUNPCKHQDQ(z(wLast+2), z(wLast), z(wLast))
	r.VSHUFI32X4(imm(oddLanes), z(wLast), z(wLast), z(wLast))
	bias, e := y(wLast+1), y(wLast)
	r.VPSRAD(imm(8), e, bias)
	r.VPSLLVD(y(wUp), bias, bias)
	r.VPSLLD(imm(24), e, e)
	r.VPSRLD(imm(24), e, e)
	r.VPMULLD(y(wFactor), e, e)
	r.VPADDD_Z(r.at(r.sums, r.from), bias, reg.K2, bias)
	for _, k := range []int{0, 2} {
		r.VPUNPCKHDQ(z(k+1), z(k), z(wPart))
		r.VPUNPCKLDQ(z(k+1), z(k), z(k))
		r.VPADDD(z(wPart), z(k), z(k))
	}
	r.VPADDD(bias, e, e)
	r.VPUNPCKHQDQ(z(2), z(0), z(wPart))
	r.VPUNPCKLQDQ(z(2), z(0), z(0))
	r.VPADDD(z(wPart), z(0), z(0))
	r.VSHUFI32X4(imm(oddLanes), z(0), z(0), z(1))
	r.VSHUFI32X4(imm(evenLanes), z(0), z(0), z(0))
	r.VPADDD(e, y(1), y(1))
	r.VPADDD(y(1), y(0), y(0))
}

// keep moves the rows that reach the threshold behind those kept so far.
func (r refiner) keep(ids reg.Register) {
	notLess, count := imm(5), r.GP32()
	r.VPCMPD(notLess, y(wThr), y(0), reg.K2, reg.K1)
	r.KORTESTW(reg.K1, reg.K1) // one row in hundreds passes
	r.JZ(label("none"))
	r.VMOVDQU(mem(ids, 0), y(1))
	r.KMOVW(reg.K1, count)
	r.POPCNTL(count, count)
	r.first(count, reg.K3)
	for v, list := range []reg.Register{r.sums, r.ids} {
		r.VPCOMPRESSD(y(v), reg.K1, y(v))
		r.VMOVDQU32(y(v), reg.K3, r.at(list, r.kept))
	}
	r.ADDQ(count.As64(), r.kept)
	r.Label("none")
}
