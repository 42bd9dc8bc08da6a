#include "textflag.h"
#include "go_asm.h"

// Go's assembler lacks these instructions. The operands are numbers of vector registers, the result first.
#define SMULL_8H(d, n, m)  WORD $(0x0e20c000 | (m)<<16 | (n)<<5 | (d))
#define SMULL2_8H(d, n, m) WORD $(0x4e20c000 | (m)<<16 | (n)<<5 | (d))
#define SMLAL_8H(d, n, m)  WORD $(0x0e208000 | (m)<<16 | (n)<<5 | (d))
#define SMLAL2_8H(d, n, m) WORD $(0x4e208000 | (m)<<16 | (n)<<5 | (d))
#define SADALP_4S(d, n)    WORD $(0x4e606800 | (n)<<5 | (d))

// TWO_ROWS multiplies a word of two rows with the weights in V8 and V9, and adds to the four sums that each row has in a register.
#define TWO_ROWS(sums, even, odd) \
	SMULL_8H(10, even, 8);  \
	SMULL2_8H(11, even, 8); \
	SMLAL_8H(10, odd, 9);   \
	SMLAL2_8H(11, odd, 9);  \
	SADALP_4S(sums, 10);    \
	SADALP_4S(sums+1, 11)

// func multiplyNEON(block *uint64, weights *int8, words int, products *int32)
TEXT ·multiplyNEON(SB), NOSPLIT, $0-32
	MOVD  block+0(FP), R0
	MOVD  products+24(FP), R3
	MOVD  $(const_blockRows/4), R4
	MOVD  $(8*const_blockRows), R5
	VMOVI $15, V28.B16

fourRows:
	MOVD  R0, R6
	MOVD  weights+8(FP), R1
	MOVD  words+16(FP), R2
	VMOVI $0, V16.B16
	VMOVI $0, V17.B16
	VMOVI $0, V18.B16
	VMOVI $0, V19.B16

word:
	VLD1.P  (R6)(R5), [V0.B16, V1.B16]
	VLD2R.P 16(R1), [V8.D2, V9.D2]
	VAND    V28.B16, V0.B16, V2.B16
	VAND    V28.B16, V1.B16, V3.B16
	VUSHR   $4, V0.B16, V0.B16
	VUSHR   $4, V1.B16, V1.B16
	TWO_ROWS(16, 2, 0)
	TWO_ROWS(18, 3, 1)
	SUB     $1, R2
	CBNZ    R2, word

	VADDP  V17.S4, V16.S4, V16.S4
	VADDP  V19.S4, V18.S4, V18.S4
	VADDP  V18.S4, V16.S4, V16.S4
	VST1.P [V16.S4], 16(R3)
	ADD    $32, R0
	SUB    $1, R4
	CBNZ   R4, fourRows
	RET
