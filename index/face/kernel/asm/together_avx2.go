package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// The layout of kernel.narrow, a query of the scan for several with AVX2 and what a run
// leaves for it.
const (
	narrowUnder  = 20 * avx2Width // what sums begin with
	narrowShifts = narrowUnder + avx2Width
	narrowThr    = narrowShifts + 2*16
	narrowSums   = narrowThr + 2*avx2Width
	narrowSets   = narrowSums + 2*runRows
	narrowUp     = narrowSets + runRows/8
	narrowOrder  = narrowUp + 16
	narrowSize   = narrowUp + 256

	window = 1 << 14
)

// pairs are the words of two dimensions that the low nibbles of a lane make, and its
// bytes; sumAllAVX2 takes atATime of them, one of each group.
const (
	pairs   = 2 * 5
	atATime = 5
)

// Registers of sumAllAVX2. The codes of a block, atATime words of each lane, stay in 0 to 9
// while the queries go by: those of half h in 2p+h.
const (
	nWeights = 10 // and 11
	nSums    = 12 // and 13: of both halves
	nTerms   = 14 // and 15
)

// A summer writes sumAllAVX2.
type summer struct {
	a      *asm
	query  reg.GPVirtual
	words  reg.GPVirtual // where the sums of the block lie
	raw    operand.Mem   // the words of the block
	biases operand.Mem   // its biases
	least  operand.Mem   // sums above it reach the threshold
	t      tables
}

// sumAllAVX2 sums up a run of blocks for each query in 16 bits: what is beyond can't
// matter. One half of the lanes are 0 to 7 and 16 to 23, so that the signs of both pack to
// bits in the order of the lanes.
func (a *asm) sumAllAVX2(t tables) {
	a.function("sumAllAVX2", "func(first *byte, blocks int, narrows *byte, n int, wishes *uint32, near *byte)")
	first, narrows, wish, near := a.arg64("first"), a.arg64("narrows"), a.arg64("wishes"), a.arg64("near")
	end, blocks := a.GP64(), a.AllocLocal(8)
	a.MOVQ(a.arg64("blocks"), blocks)
	a.IMUL3Q(operand.U32(narrowSize), a.arg64("n"), end)
	a.ADDQ(narrows, end)
	s := &summer{a, a.GP64(), a.GP64(), a.AllocLocal(2 * pairs * avx2Width), a.AllocLocal(2 * avx2Width), a.belowWindow(), t}
	set := a.GP64()
	a.XORQ(s.words, s.words)
	a.XORQ(set, set)

	a.Label("block")
	for line := 0; line < blockSize(0); line += 64 {
		a.ask(mem(first, blocksAhead*blockSize(0)+line))
	}
	s.takeApart(first)
	for turn := range 2 * pairs / atATime {
		s.codes(turn)
		a.MOVQ(narrows, s.query)
		again := label("query%d", turn)
		a.Label(string(again))
		if turn == 0 {
			asked := a.GP64()
			a.MOVL(mem(wish, 0), asked.As32())
			a.ask(operand.Mem{Base: near, Index: asked, Scale: 1})
			a.ADDQ(imm(4), wish)
		}
		s.sum(turn)
		if turn == 3 {
			reached := a.GP32()
			s.add(s.biases)
			s.store()
			for h := range 2 {
				a.VPCMPGTW(s.least, y(nSums+h), y(nSums+h))
			}
			a.VPACKSSWB(y(nSums+1), y(nSums), y(nSums))
			a.VPMOVMSKB(y(nSums), reached)
			a.MOVL(reached, operand.Mem{Base: s.query, Index: set, Scale: 1, Disp: narrowSets})
		} else {
			s.store()
		}
		a.ADDQ(operand.U32(narrowSize), s.query)
		a.CMPQ(s.query, end)
		a.JNE(again)
	}
	a.ADDQ(operand.U32(uint32(blockSize(0))), first)
	a.ADDQ(operand.U32(2*laneCount), s.words)
	a.ADDQ(imm(laneCount/8), set)
	a.DECQ(blocks)
	a.JNZ(label("block"))
	a.VZEROUPPER()
	a.RET()
}

// belowWindow is 1 less than what stands for the threshold in the sums of all queries.
func (a *asm) belowWindow() operand.Mem {
	v := make([]uint32, avx2Width/4)
	for i := range v {
		v[i] = (window - 1) * 0x1_0001
	}
	return a.data32("belowWindow", v)
}

// wordOrder is the order in which the bytes of four lanes give words of two dimensions,
// the first two of each lane before the others.
func (a *asm) wordOrder() operand.Mem {
	words := []uint32{0x05_04_01_00, 0x0d_0c_09_08, 0x07_06_03_02, 0x0f_0e_0b_0a}
	return a.data32("wordOrder", append(words, words...))
}

// takeApart makes words of two dimensions of a block, and its biases.
func (s *summer) takeApart(first reg.Register) {
	a := s.a
	a.VMOVDQU(a.wordOrder(), y(0))
	for half := range 2 {
		for g := range planeGroups[0] {
			for k := range 2 {
				at := mem(first, g*groupSize+32*half+16*k)
				a.VMOVDQU(at, x(1+k))
				a.VINSERTI128(imm(1), at.Offset(64), y(1+k), y(1+k))
				a.VPSHUFB(y(0), y(1+k), y(1+k))
			}
			a.VPUNPCKLQDQ(y(2), y(1), y(3))
			a.VPUNPCKHQDQ(y(2), y(1), y(4))
			a.VMOVDQU(y(3), s.raw.Offset(avx2Width*(4*g+half)))
			a.VMOVDQU(y(4), s.raw.Offset(avx2Width*(4*g+2+half)))
		}
		at := mem(first, groupSize*planeGroups[0]+16*half)
		a.VMOVDQU(at, x(1))
		a.VINSERTI128(imm(1), at.Offset(32), y(1), y(1))
		a.VMOVDQU(y(1), s.biases.Offset(avx2Width*half))
	}
}

// codes loads those of a turn: of low nibbles first.
func (s *summer) codes(turn int) {
	s.a.VMOVDQU(s.t.nibbles, y(nTerms))
	for r := range 2 * atATime {
		words := s.raw.Offset(avx2Width * (r/2*4 + turn%2*2 + r%2))
		if turn < 2 {
			s.a.VPAND(words, y(nTerms), y(r))
		} else {
			s.a.VMOVDQU(words, y(r))
		}
	}
}

// sum adds what the codes of a turn give to the sums of a query. What bytes give fits int16,
// by kernel.MaxLoad, so that it can be shifted down.
func (s *summer) sum(turn int) {
	a := s.a
	for p := range atATime {
		w, to := nWeights+p%2, nTerms
		if p == 0 {
			to = nSums
		}
		a.VMOVDQU(mem(s.query, avx2Width*(atATime*turn+p)), y(w))
		a.VPMADDUBSW(y(w), y(2*p), y(to))
		if p == 0 {
			a.VPMADDUBSW(y(w), y(2*p+1), y(to+1))
			continue
		}
		a.VPMADDUBSW(y(w), y(2*p+1), y(w))
		a.VPADDW(y(to), y(nSums), y(nSums))
		a.VPADDW(y(w), y(nSums+1), y(nSums+1))
	}
	if turn > 1 {
		s.shift(1, a.VPSRAW)
	}
	if turn > 0 {
		s.add(s.at())
	}
	if turn == 1 {
		s.shift(0, a.VPSLLW)
		a.VMOVDQU(mem(s.query, narrowUnder), y(nTerms))
		a.VPADDW(y(nTerms), y(nSums), y(nSums))
		a.VPADDW(y(nTerms), y(nSums+1), y(nSums+1))
	}
}

// shift shifts the sums as the query has it for a part.
func (s *summer) shift(part int, by func(...operand.Op)) {
	s.a.VMOVDQU(mem(s.query, narrowShifts+16*part), x(nTerms))
	for h := range 2 {
		by(x(nTerms), y(nSums+h), y(nSums+h))
	}
}

// at is where a query's sums of a block lie.
func (s *summer) at() operand.Mem {
	return operand.Mem{Base: s.query, Index: s.words, Scale: 1, Disp: narrowSums}
}

func (s *summer) add(from operand.Mem) {
	for h := range 2 {
		s.a.VPADDW(from.Offset(avx2Width*h), y(nSums+h), y(nSums+h))
	}
}

func (s *summer) store() {
	for h := range 2 {
		s.a.VMOVDQU(y(nSums+h), s.at().Offset(avx2Width*h))
	}
}

// takeAllAVX2 appends the lanes that sumAllAVX2 marked to the survivors of each query. Of 64 lanes it takes two
// whether so many reach the threshold or not, and goes on when there are more.
func (a *asm) takeAllAVX2() {
	a.function("takeAllAVX2", "func(wanted *byte, n int, narrows *byte, base uint32, wishes *uint32, shift int)")
	wanted, left := a.AllocLocal(8), a.AllocLocal(8)
	at, end := a.GP64(), a.GP64()
	a.MOVQ(a.arg64("wanted"), at)
	a.MOVQ(at, wanted)
	room, base, wish := a.arg64("narrows"), a.arg32("base"), a.arg64("wishes")
	a.MOVQ(a.arg64("n"), end)
	a.MOVQ(end, left)
	a.SHLQ(imm(6), end) // 16 wishes of 4 bytes
	a.ADDQ(wish, end)
	a.MOVQ(a.arg64("shift"), reg.RCX)
	a.Label("query")
	ids, sums, lane, sets, words := a.GP64(), a.GP64(), a.GP64(), a.GP64(), a.GP64()
	a.MOVQ(wanted, at)
	a.MOVQ(mem(at, wantedN), lane)
	a.MOVQ(mem(at, wantedIDs), ids)
	a.MOVQ(mem(at, wantedSums), sums)
	a.LEAQ(operand.Mem{Base: ids, Index: lane, Scale: 4}, ids)
	a.LEAQ(operand.Mem{Base: sums, Index: lane, Scale: 4}, sums)
	a.LEAQ(mem(room, narrowSets), sets)
	a.MOVQ(room, words)
	a.XORQ(lane, lane)
	a.Label("lanes")
	set, count := a.GP64(), a.GP64()
	a.MOVQ(mem(sets, 0), set)
	a.POPCNTQ(set, count)
	a.Label("two")
	for k := range 2 {
		one, other := a.GP64(), a.GP64()
		a.TZCNTQ(set, one)
		a.BLSRQ(set, set)
		a.MOVBLZX(operand.Mem{Base: room, Index: one, Scale: 1, Disp: narrowOrder}, other.As32())
		a.MOVWLZX(operand.Mem{Base: words, Index: other, Scale: 2, Disp: narrowSums}, other.As32())
		a.MOVL(other.As32(), mem(sums, 4*k))
		a.ADDQ(lane, one)
		a.LEAL(operand.Mem{Base: base, Index: one, Scale: 1}, other.As32())
		a.MOVL(other.As32(), mem(ids, 4*k))
		a.SHLL(reg.CL, one.As32())
		a.MOVL(one.As32(), mem(wish, 4*k))
	}
	a.CMPQ(count, imm(2))
	a.JHI(label("more"))
	a.LEAQ(operand.Mem{Base: ids, Index: count, Scale: 4}, ids)
	a.LEAQ(operand.Mem{Base: sums, Index: count, Scale: 4}, sums)
	a.LEAQ(operand.Mem{Base: wish, Index: count, Scale: 4}, wish)
	a.CMPQ(wish, end)
	a.CMOVQHI(end, wish) // those beyond are fetched when they are needed
	a.ADDQ(imm(8), sets)
	a.ADDQ(operand.U32(128), words)
	a.ADDQ(imm(64), lane)
	a.CMPQ(lane, operand.U32(runRows))
	a.JNE(label("lanes"))

	a.MOVQ(wanted, at)
	a.MOVQ(mem(at, wantedN), lane)
	a.MOVQ(mem(at, wantedSums), set)
	a.LEAQ(operand.Mem{Base: set, Index: lane, Scale: 4}, set)
	a.SUBQ(mem(at, wantedIDs), ids)
	a.SHRQ(imm(2), ids)
	a.MOVQ(ids, mem(at, wantedN))
	a.ADDQ(operand.U32(wantedSize), at)
	a.MOVQ(at, wanted)
	a.wordsToSums(room, set, sums)
	a.ADDQ(operand.U32(narrowSize), room)
	a.DECQ(left)
	a.JNZ(label("query"))
	a.noWishes(wish, end)
	a.VZEROUPPER()
	a.RET()

	a.Label("more")
	a.ADDQ(imm(8), ids)
	a.ADDQ(imm(8), sums)
	a.ADDQ(imm(8), wish)
	a.CMPQ(wish, end)
	a.CMOVQHI(end, wish)
	a.SUBQ(imm(2), count)
	a.JMP(label("two"))
}

// wordsToSums makes sums of the words from one place to another, eight at a time.
func (a *asm) wordsToSums(room, from, to reg.Register) {
	a.VMOVDQU(mem(room, narrowThr), y(0))
	a.CMPQ(from, to)
	a.JHS(label("summed"))
	a.Label("eight")
	a.VMOVDQU(mem(from, 0), y(1))
	a.VPSLLD(mem(room, narrowUp), y(1), y(1))
	a.VPADDD(y(0), y(1), y(1))
	a.VMOVDQU(y(1), mem(from, 0))
	a.ADDQ(imm(32), from)
	a.CMPQ(from, to)
	a.JLO(label("eight"))
	a.Label("summed")
}
