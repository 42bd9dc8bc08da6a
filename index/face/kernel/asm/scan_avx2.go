package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// Registers of the AVX2 scan. A block is four vectors of eight lanes. They are summed up
// side by side, so that its lines are read in their order and each weight is loaded once.
const (
	yLow     = 0  // to 3: sums of low nibbles
	yTotal   = 0  // to 3: then all sums
	yHigh    = 4  // to 7: sums of bytes; then which lanes are too low
	yCodes   = 8  // and 9
	yFactors = 10 // and 11: of low nibbles and of bytes
	yBias    = 12
	yUp      = 13
	yThr     = 14
	yNibbles = 15
	vectors  = 4
)

// The layout of kernel.spread: a query's weights, what sums of the parts are multiplied
// by, its threshold and the shift of biases, each of which fills a vector but the last.
const (
	spreadTimes = 16 * avx2Width
	spreadThr   = spreadTimes + 4*avx2Width
	spreadUp    = spreadThr + avx2Width
)

// tables are the constants of the AVX2 scan.
type tables struct{ ones, nibbles operand.Mem }

func scansAVX2(a *asm) {
	t := tables{ones: a.data32("ones", same(0x0001_0001)), nibbles: a.data32("nibbles", same(0x0f0f_0f0f))}
	a.scanAVX2("scanAVX2", 1, t)
	a.scanAVX2("scanBothAVX2", 2, t)
	a.deepenAVX2(t)
	a.sumAllAVX2(t)
	a.takeAllAVX2()
}

func (a *asm) scanAVX2(name string, planes int, t tables) {
	a.function(name, []string{
		"func(first *byte, blocks int, q *byte, base uint32, out *uint32, sums *int32) int",
		"func(first, second *byte, blocks int, q *byte, base uint32, out *uint32, sums *int32) int",
	}[planes-1])
	plane := []reg.GPVirtual{a.arg64("first")}
	if planes == 2 {
		plane = append(plane, a.arg64("second"))
	}
	blocks, q := a.arg64("blocks"), a.arg64("q")
	base, out, sums := a.arg32("base"), a.arg64("out"), a.arg64("sums")
	f := found{a.GP32(), base, out, sums, a.AllocLocal(4*laneCount + 8)} // and one more, that is no lane
	begin := a.AllocLocal(8)
	a.MOVQ(out, begin)
	a.SUBL(imm(laneCount), base)
	a.XORL(f.set, f.set)
	a.VMOVDQU(t.nibbles, y(yNibbles))
	a.VMOVDQU(mem(q, spreadThr), y(yThr))
	a.VMOVQ(mem(q, spreadUp), x(yUp))

	a.Label("block")
	for p, at := range plane {
		for g := range planeGroups[p] {
			a.groupAVX2(at, p, g, q)
			if p == 0 && g == 2 {
				a.take(f, "before") // so that nothing waits for the sums of a block
			}
		}
		a.widenAVX2(at, p, q)
		for v := range vectors {
			kept := f.block.Offset(v * avx2Width)
			if p > 0 {
				a.VPADDD(kept, y(yTotal+v), y(yTotal+v))
			}
			a.VMOVDQU(y(yTotal+v), kept)
		}
	}
	for p, at := range plane {
		a.ADDQ(operand.U32(uint32(blockSize(p))), at)
	}
	a.compare(f)
	a.ADDL(imm(laneCount), base)
	a.DECQ(blocks)
	a.JNZ(label("block"))
	a.take(f, "last")
	a.SUBQ(begin, out)
	a.SHRQ(imm(2), out)
	a.Store(out, a.ReturnIndex(0))
	a.VZEROUPPER()
	a.RET()
}

// groupAVX2 adds the products of one group of a plane. The words neither saturate nor wrap
// around: ten nibbles make 19,200 at most, and the weights of bytes are held to
// kernel.MaxLoad.
func (a *asm) groupAVX2(plane reg.Register, p, g int, q reg.Register) {
	lowAt, highAt := weightsAt(p, g)
	a.VMOVDQU(mem(q, lowAt/4*avx2Width), y(yFactors))
	a.VMOVDQU(mem(q, highAt/4*avx2Width), y(yFactors+1))
	for v := range vectors {
		if v%2 == 0 {
			a.askAhead(plane, p, 2*g+v/2)
		}
		codes, low, high := y(yCodes), y(yCodes), y(yCodes+1)
		if g == 0 {
			low, high = y(yLow+v), y(yHigh+v)
		}
		a.VMOVDQU(mem(plane, g*groupSize+v*avx2Width), codes)
		a.VPMADDUBSW(y(yFactors+1), codes, high)
		a.VPAND(y(yNibbles), codes, codes)
		a.VPMADDUBSW(y(yFactors), codes, low)
		if g > 0 {
			a.VPADDW(high, y(yHigh+v), y(yHigh+v))
			a.VPADDW(low, y(yLow+v), y(yLow+v))
		}
	}
}

// widenAVX2 makes a plane's sums of its words and its biases. The shifts of the parts are
// multipliers of up to 2^12.
func (a *asm) widenAVX2(plane reg.Register, p int, q reg.Register) {
	for k := range 2 {
		a.VMOVDQU(mem(q, spreadTimes+avx2Width*(2*p+k)), y(yFactors+k))
	}
	for v := range vectors {
		a.VPMOVSXWD(mem(plane, planeGroups[p]*groupSize+v*16), y(yBias))
		a.VPSLLD(x(yUp), y(yBias), y(yBias))
		a.VPMADDWD(y(yFactors), y(yLow+v), y(yLow+v))
		a.VPMADDWD(y(yFactors+1), y(yHigh+v), y(yHigh+v))
		a.VPADDD(y(yBias), y(yLow+v), y(yLow+v))
		a.VPADDD(y(yHigh+v), y(yLow+v), y(yTotal+v))
	}
}

// found is what a block leaves: its sums, and a bit for each lane that reaches the
// threshold, of which base is the first.
type found struct {
	set             reg.Register
	base, out, sums reg.GPVirtual
	block           operand.Mem
}

// compare finds which lanes of a block reach the threshold.
func (a *asm) compare(f found) {
	for v := range vectors {
		a.VPCMPGTD(y(yTotal+v), y(yThr), y(yHigh+v))
	}
	a.VMOVMSKPS(y(yHigh+vectors-1), f.set)
	for v := vectors - 2; v >= 0; v-- {
		one := a.GP32()
		a.VMOVMSKPS(y(yHigh+v), one)
		a.SHLL(imm(8), f.set)
		a.ORL(one, f.set)
	}
	a.NOTL(f.set)
}

// take adds the ids and sums of what was found. It takes two lanes whether there are so
// many or not, and goes on when there are more.
func (a *asm) take(f found, name string) {
	count, again, taken := a.GP64(), label("more_%s", name), label("taken_%s", name)
	a.POPCNTL(f.set, count.As32())
	a.Label(string(again))
	for k := range 2 {
		lane, sum := a.GP64(), a.GP32()
		a.TZCNTL(f.set, lane.As32())
		a.BLSRL(f.set, f.set)
		a.MOVL(f.block.Idx(lane, 4), sum)
		a.MOVL(sum, mem(f.sums, 4*k))
		a.ADDL(f.base, lane.As32())
		a.MOVL(lane.As32(), mem(f.out, 4*k))
	}
	a.CMPQ(count, imm(2))
	a.JLS(taken)
	a.ADDQ(imm(8), f.out)
	a.ADDQ(imm(8), f.sums)
	a.SUBQ(imm(2), count)
	a.JMP(again)
	a.Label(string(taken))
	a.LEAQ(operand.Mem{Base: f.out, Index: count, Scale: 4}, f.out)
	a.LEAQ(operand.Mem{Base: f.sums, Index: count, Scale: 4}, f.sums)
}
