package main

import (
	"github.com/mmcloughlin/avo/reg"
)

// The layout of kernel.wanted, a query of a scan for several.
const (
	wantedThr  = 88
	wantedIDs  = 96
	wantedSums = 104
	wantedN    = 112
	wantedSize = 120

	runRows = 512
	// wishes is how many rows of level 2 a run asks for, at most, for each query.
	wishes = runRows / laneCount
)

// noWishes fills what is left of the wishes with 0.
func (a *asm) noWishes(wish, end reg.Register) {
	a.VPXOR(y(0), y(0), y(0))
	a.Label("none")
	a.VMOVDQU(y(0), mem(wish, 0))
	a.ADDQ(imm(32), wish)
	a.CMPQ(wish, end)
	a.JLS(label("none"))
}
