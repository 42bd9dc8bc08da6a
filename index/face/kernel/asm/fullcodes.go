package main

import "github.com/mmcloughlin/avo/operand"

// fullCodesAhead is how many bytes ahead of their use the full codes are prefetched.
const fullCodesAhead = 8192

// writeFullCodes writes the kernel of package fullcodes. A vector holds one word of each of four rows, and registers 0 to 7
// hold two partial sums for each row of the block.
func writeFullCodes(a *asm) {
	const vectors = 8 * laneCount / avx2Width
	nibbleTable := a.data32("nibbles", same(0x0f0f0f0f))
	oneTable := a.data32("ones", same(0x00010001))
	a.function("multiplyAVX2", "func(block *uint64, weights *int8, words int, products *int32)")
	block, weights, words, products := a.arg64("block"), a.arg64("weights"), a.arg64("words"), a.arg64("products")
	nibbles, ones, evenWeights, oddWeights, even, odd := y(8), y(9), y(10), y(11), y(12), y(13)
	a.VMOVDQU(nibbleTable, nibbles)
	a.VMOVDQU(oneTable, ones)
	for v := range vectors {
		a.VPXOR(y(v), y(v), y(v))
	}

	a.Label("word")
	a.VPBROADCASTQ(mem(weights, 0), evenWeights)
	a.VPBROADCASTQ(mem(weights, 8), oddWeights)
	for v := range vectors {
		at := v * avx2Width
		if at%line == 0 {
			a.ask(mem(block, fullCodesAhead+at))
		}
		a.VMOVDQU(mem(block, at), even)
		a.VPSRLW(imm(4), even, odd)
		a.VPAND(nibbles, even, even)
		a.VPAND(nibbles, odd, odd)
		a.VPMADDUBSW(evenWeights, even, even)
		a.VPMADDUBSW(oddWeights, odd, odd)
		a.VPADDW(odd, even, even)
		a.VPMADDWD(ones, even, even)
		a.VPADDD(even, y(v), y(v))
	}
	a.ADDQ(operand.U32(vectors*avx2Width), block)
	a.ADDQ(imm(16), weights)
	a.DECQ(words)
	a.JNZ(label("word"))

	// Adding the partial sums leaves eight rows in the order 0 1 4 5 2 3 6 7.
	for v := 0; v < vectors; v += 2 {
		a.VPHADDD(y(v+1), y(v), y(v))
		a.VPERMQ(imm(0b11_01_10_00), y(v), y(v))
		a.VMOVDQU(y(v), mem(products, v/2*avx2Width))
	}
	a.VZEROUPPER()
	a.RET()
}
