package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// Registers of the AVX2 scan. A block is four vectors of eight lanes, two of which
// are summed up at a time. The weights come from memory with each multiplication: what
// bounds these loops is how many operations a cycle takes in, and so the load is free.
const (
	yTotal    = 0  // to 3: sums
	yLow      = 4  // and 5: sums of low nibbles; to 7: then which lanes are too low
	yHigh     = 6  // and 7: sums of bytes
	yCodes    = 8  // and 9
	yLowCodes = 10 // and 11
	yUp       = 13
	yThr      = 14
	yNibbles  = 15
	vectors   = 4
	atOnce    = 2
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
	a.biasAVX2(plane)
	for p, at := range plane {
		for from := 0; from < vectors; from += atOnce {
			a.halfAVX2(at, p, from, q)
			if p == 0 && from == 0 {
				a.take(f, "before") // so that nothing waits for the sums of a block
			}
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

// biasAVX2 begins the sums with the biases.
func (a *asm) biasAVX2(plane []reg.GPVirtual) {
	for v := range vectors {
		total := y(yTotal + v)
		for p, at := range plane {
			to := total
			if p > 0 {
				to = y(yCodes)
			}
			a.VPMOVSXWD(mem(at, planeGroups[p]*groupSize+v*16), to)
			if p > 0 {
				a.VPADDD(to, total, total)
			}
		}
		a.VPSLLD(x(yUp), total, total)
	}
}

// halfAVX2 adds what a plane adds to two vectors. Their words neither saturate nor wrap
// around: ten nibbles make 19,200 at most, and the weights of bytes are held to
// kernel.MaxLoad. The shifts of the parts are multipliers of up to 2^12.
func (a *asm) halfAVX2(plane reg.Register, p, from int, q reg.Register) {
	for g := range planeGroups[p] {
		a.askAhead(plane, p, from/atOnce*planeGroups[p]+g)
		low, high := weightsAt(p, g)
		a.groupAVX2(mem(plane, g*groupSize+from*avx2Width), mem(q, low/4*avx2Width), mem(q, high/4*avx2Width), g == 0)
	}
	a.shiftAVX2(yLow, yTotal+from, mem(q, spreadTimes+avx2Width*2*p))
	a.shiftAVX2(yHigh, yTotal+from, mem(q, spreadTimes+avx2Width*(2*p+1)))
}

// both writes something for two vectors, one after the other: their instructions don't wait
// for each other.
func both(do func(v int)) {
	for v := range atOnce {
		do(v)
	}
}

// shiftAVX2 adds the sums of a part to the total, shifted up.
func (a *asm) shiftAVX2(sums, total int, times operand.Mem) {
	both(func(v int) { a.VPMADDWD(times, y(sums+v), y(sums+v)) })
	both(func(v int) { a.VPADDD(y(sums+v), y(total+v), y(total+v)) })
}

// groupAVX2 adds one group's products of 16 lanes.
func (a *asm) groupAVX2(at, lowWeights, highWeights operand.Mem, first bool) {
	both(func(v int) { a.VMOVDQU(at.Offset(v*avx2Width), y(yCodes+v)) })
	both(func(v int) { a.VPAND(y(yNibbles), y(yCodes+v), y(yLowCodes+v)) })
	low, high := yLowCodes, yCodes
	if first {
		low, high = yLow, yHigh
	}
	both(func(v int) { a.VPMADDUBSW(lowWeights, y(yLowCodes+v), y(low+v)) })
	both(func(v int) { a.VPMADDUBSW(highWeights, y(yCodes+v), y(high+v)) })
	if !first {
		both(func(v int) { a.VPADDW(y(low+v), y(yLow+v), y(yLow+v)) })
		both(func(v int) { a.VPADDW(y(high+v), y(yHigh+v), y(yHigh+v)) })
	}
}

// found is what a block leaves: its sums, and a bit for each lane that reaches the
// threshold, of which base is the first.
type found struct {
	set             reg.Register
	base, out, sums reg.GPVirtual
	block           operand.Mem
}

// compare keeps the sums of a block and finds who reaches the threshold.
func (a *asm) compare(f found) {
	for v := range vectors {
		a.VPCMPGTD(y(yTotal+v), y(yThr), y(yLow+v))
		a.VMOVDQU(y(yTotal+v), f.block.Offset(v*avx2Width))
	}
	a.VMOVMSKPS(y(yLow+vectors-1), f.set)
	for v := vectors - 2; v >= 0; v-- {
		one := a.GP32()
		a.VMOVMSKPS(y(yLow+v), one)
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
