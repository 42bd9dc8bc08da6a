package main

import (
	"github.com/mmcloughlin/avo/operand"
	"github.com/mmcloughlin/avo/reg"
)

// The layout of kernel.wanted, a query of a scan for several, and of kernel.room, what
// the scan keeps of a run for one of them.
const (
	wantedThr  = 88
	wantedIDs  = 96
	wantedSums = 104
	wantedN    = 112
	wantedSize = 120

	runRows = 512
	countAt = 4 * runRows
	lanesAt = countAt + 64
	// wishes is how many rows of level 2 a run asks for, at most, for each query.
	wishes   = runRows / laneCount
	roomSize = lanesAt + 2*(runRows+laneCount)
)

// Registers of the scan for several queries: all codes of a block stay in them, low
// ones of group g and half h in 2g+h, while the queries go by.
const (
	mLow    = 0
	mHigh   = 10
	mBias   = 20 // and 21
	mSums   = 22 // to 25: low nibbles of both halves, bytes
	mWeight = 26 // and 27
	mShift  = 28
	mMask   = 29
	mUp     = 30
	mLanes  = 31
)

const takeAllSignature = "func(wanted *byte, n int, rooms *byte, base uint32, wishes *uint32, shift int)"

// sumAll writes, for each query, the sums of a run of blocks, and the numbers of the
// lanes that reach the query's threshold. With each block and query it asks for one of
// the rows that the run before found: all at once the memory would not take.
func (a *asm) sumAll(numbers, next operand.Mem) {
	a.function("sumAllVNNI", "func(first *byte, blocks int, wanted *byte, n int, rooms *byte, wishes *uint32, near *byte)")
	first, blocks, wanted := a.arg64("first"), a.arg64("blocks"), a.arg64("wanted")
	wish, near := a.arg64("wishes"), a.arg64("near")
	n, rooms := a.arg64("n"), a.arg64("rooms")
	a.VPBROADCASTD(a.int32Const(0x0f0f0f0f), z(mMask))
	a.VMOVD(mem(wanted, shiftBias), x(mUp)) // the same for all
	a.VMOVDQU32(numbers, z(mLanes))
	at := a.GP64()
	a.XORQ(at, at)

	a.Label("block")
	for line := 0; line < blockSize(0); line += 64 {
		a.ask(mem(first, blocksAhead*blockSize(0)+line))
	}
	for v := range 2 * planeGroups[0] {
		low, high := z(mLow+v), z(mHigh+v)
		a.VMOVDQU32(mem(first, 64*v), high)
		a.VPANDD(z(mMask), high, low)
	}
	for h := range 2 {
		a.VPMOVSXWD(mem(first, groupSize*planeGroups[0]+laneCount*h), z(mBias+h))
		a.VPSLLD(x(mUp), z(mBias+h), z(mBias+h))
	}
	a.ADDQ(operand.U32(uint32(blockSize(0))), first)
	query, left, room := a.GP64(), a.GP64(), a.GP64()
	a.MOVQ(wanted, query)
	a.MOVQ(n, left)
	a.MOVQ(rooms, room)

	a.Label("query")
	asked := a.GP64()
	a.MOVL(mem(wish, 0), asked.As32())
	a.ask(operand.Mem{Base: near, Index: asked, Scale: 1})
	a.ADDQ(imm(4), wish)
	a.sumOne(query)
	for h := range 2 {
		a.VMOVDQU32(z(mSums+h), operand.Mem{Base: room, Index: at, Scale: 1, Disp: 64 * h})
	}
	notLess, set, count := imm(5), a.GP32(), a.GP64()
	a.VPCMPD_BCST(notLess, mem(query, wantedThr), z(mSums), reg.K1)
	a.VPCMPD_BCST(notLess, mem(query, wantedThr), z(mSums+1), reg.K2)
	a.KUNPCKWD(reg.K1, reg.K2, reg.K1)
	a.compressWords(z(mLanes), reg.K1, z(mShift))
	a.MOVQ(mem(room, countAt), count)
	a.VMOVDQU32(z(mShift), operand.Mem{Base: room, Index: count, Scale: 2, Disp: lanesAt})
	a.KMOVD(reg.K1, set)
	a.POPCNTL(set, set)
	a.ADDQ(set.As64(), count)
	a.MOVQ(count, mem(room, countAt))
	a.ADDQ(operand.U32(roomSize), room)
	a.ADDQ(operand.U32(wantedSize), query)
	a.DECQ(left)
	a.JNZ(label("query"))

	a.VPADDW(next, z(mLanes), z(mLanes))
	a.ADDQ(operand.U32(4*laneCount), at)
	a.DECQ(blocks)
	a.JNZ(label("block"))
	a.VZEROUPPER()
	a.RET()
}

// sumOne leaves the sums of a query in the first two registers of sums.
func (a *asm) sumOne(query reg.Register) {
	for v := range 4 {
		a.VPXORD(z(mSums+v), z(mSums+v), z(mSums+v))
	}
	for g := range planeGroups[0] {
		lowAt, highAt := weightsAt(0, g)
		a.VPBROADCASTD(mem(query, lowAt), z(mWeight))
		a.VPBROADCASTD(mem(query, highAt), z(mWeight+1))
		for h := range 2 {
			a.dpbusd(z(mWeight), z(mLow+2*g+h), z(mSums+h))
			a.dpbusd(z(mWeight+1), z(mHigh+2*g+h), z(mSums+2+h))
		}
	}
	for part := range 2 {
		a.VPBROADCASTD(mem(query, shiftsOf+4*part), z(mShift))
		for h := range 2 {
			a.VPSLLVD(z(mShift), z(mSums+2*part+h), z(mSums+2*part+h))
		}
	}
	for h := range 2 {
		a.VPADDD(z(mSums+2+h), z(mSums+h), z(mSums+h))
		a.VPADDD(z(mBias+h), z(mSums+h), z(mSums+h))
	}
}

// takeAll adds what the queries found in a run to their ids and sums, and to the wishes
// of the next run. It takes eight lanes at a time, so that it is rarely wrong about how
// often; the numbers behind the last are 0, and what is written there is undefined.
func (a *asm) takeAll() {
	a.function("takeAllVNNI", takeAllSignature)
	wanted, left, room := a.arg64("wanted"), a.arg64("n"), a.arg64("rooms")
	a.VPBROADCASTD(a.arg32("base"), y(1))
	a.VMOVQ(a.arg64("shift"), x(2))
	wish, end := a.arg64("wishes"), a.GP64()
	a.MOVQ(left, end)
	a.SHLQ(imm(6), end) // 16 wishes of 4 bytes
	a.ADDQ(wish, end)
	a.Label("query")
	ids, sums, n, lanes := a.GP64(), a.GP64(), a.GP64(), a.GP64()
	a.MOVQ(mem(room, countAt), n)
	a.MOVQ(mem(wanted, wantedN), lanes)
	a.MOVQ(mem(wanted, wantedIDs), ids)
	a.MOVQ(mem(wanted, wantedSums), sums)
	a.LEAQ(operand.Mem{Base: ids, Index: lanes, Scale: 4}, ids)
	a.LEAQ(operand.Mem{Base: sums, Index: lanes, Scale: 4}, sums)
	a.ADDQ(n, lanes)
	a.MOVQ(lanes, mem(wanted, wantedN))
	a.LEAQ(mem(room, lanesAt), lanes)
	a.SUBQ(imm(1), n)
	a.JL(label("taken"))
	a.Label("eight")
	a.VPMOVZXWD(mem(lanes, 0), y(0))
	a.VPSLLD(x(2), y(0), y(3))
	a.VPADDD(y(1), y(0), y(0))
	a.VMOVDQU(y(0), mem(ids, 0))
	a.VMOVDQU(y(3), mem(wish, 0))
	for k := range 8 {
		lane, sum := a.GP64(), a.GP32()
		a.MOVWLZX(mem(lanes, 2*k), lane.As32())
		a.MOVL(operand.Mem{Base: room, Index: lane, Scale: 4}, sum)
		a.MOVL(sum, mem(sums, 4*k))
	}
	a.ADDQ(imm(16), lanes)
	a.ADDQ(imm(32), ids)
	a.ADDQ(imm(32), sums)
	a.ADDQ(imm(32), wish)
	a.CMPQ(wish, end)
	a.CMOVQHI(end, wish) // those beyond are fetched when they are needed
	a.SUBQ(imm(8), n)
	a.JGE(label("eight"))
	a.Label("taken")
	a.MOVQ(operand.U32(0), mem(room, countAt))
	a.ADDQ(operand.U32(roomSize), room)
	a.ADDQ(operand.U32(wantedSize), wanted)
	a.DECQ(left)
	a.JNZ(label("query"))

	a.noWishes(wish, end)
	a.VZEROUPPER()
	a.RET()
}

// noWishes fills what is left of the wishes with 0.
func (a *asm) noWishes(wish, end reg.Register) {
	a.VPXOR(y(0), y(0), y(0))
	a.Label("none")
	a.VMOVDQU(y(0), mem(wish, 0))
	a.ADDQ(imm(32), wish)
	a.CMPQ(wish, end)
	a.JLS(label("none"))
}
