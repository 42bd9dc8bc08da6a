#include "textflag.h"
#include "go_asm.h"

// Go's assembler lacks these instructions. The operands are numbers of vector registers, the result first.
#define SMLAL_8H(d, n, m)  WORD $(0x0e208000 | (m)<<16 | (n)<<5 | (d))
#define SMLAL2_8H(d, n, m) WORD $(0x4e208000 | (m)<<16 | (n)<<5 | (d))
#define SADDL_4S(d, n, m)  WORD $(0x0e600000 | (m)<<16 | (n)<<5 | (d))
#define SADDL2_4S(d, n, m) WORD $(0x4e600000 | (m)<<16 | (n)<<5 | (d))
#define SSHL_4S(d, n, m)   WORD $(0x4ea04400 | (m)<<16 | (n)<<5 | (d))
#define SMAX_4S(d, n, m)   WORD $(0x4ea06400 | (m)<<16 | (n)<<5 | (d))
#define SXTL_4S(d, n)      WORD $(0x0f10a400 | (n)<<5 | (d))
#define SXTL2_4S(d, n)     WORD $(0x4f10a400 | (n)<<5 | (d))
#define SMAXV_4S(d, n)     WORD $(0x4eb0a800 | (n)<<5 | (d))

// MULTIPLY adds the products of 16 codes and a weight to the 16-bit sums in two registers.
#define MULTIPLY(sums, codes, weight) \
	SMLAL_8H(sums, codes, weight); \
	SMLAL2_8H(sums+1, codes, weight)

// ADD_PART adds the sums of a part, which lie in four registers, to the totals in V0 to V3.
#define ADD_PART(sums, shift) \
	SADDL_4S(4, sums, sums+2);    \
	SADDL2_4S(5, sums, sums+2);   \
	SADDL_4S(6, sums+1, sums+3);  \
	SADDL2_4S(7, sums+1, sums+3); \
	ADD_SHIFTED(shift)

// ADD_SHIFTED shifts V4 to V7 up, and adds them to the totals.
#define ADD_SHIFTED(shift) \
	SSHL_4S(4, 4, shift);     \
	SSHL_4S(5, 5, shift);     \
	SSHL_4S(6, 6, shift);     \
	SSHL_4S(7, 7, shift);     \
	VADD V4.S4, V0.S4, V0.S4; \
	VADD V5.S4, V1.S4, V1.S4; \
	VADD V6.S4, V2.S4, V2.S4; \
	VADD V7.S4, V3.S4, V3.S4

// func addPlaneNEON(plane *byte, blocks, groups int, f *neonFactor, totals, peaks *int32)
//
// Each turn takes half a block. V16 to V19 sum the nibbles up and V20 to V23 the bytes. In both, the first two bytes of a lane and
// its last two have sums of their own, which fit 16 bits (MaxLoad).
TEXT ·addPlaneNEON(SB), NOSPLIT, $0-48
	MOVD  plane+0(FP), R0
	MOVD  blocks+8(FP), R1
	MOVD  groups+16(FP), R2
	MOVD  f+24(FP), R3
	MOVD  totals+32(FP), R4
	MOVD  peaks+40(FP), R5
	VLD4R (R3), [V24.S4, V25.S4, V26.S4, V27.S4] // the three shifts and the offset
	VMOVI $15, V28.B16
	VMOVI $128, V29.B16
	MOVD  $const_groupSize, R11

block:
	MUL  R11, R2, R6
	ADD  R0, R6, R6  // the biases
	MOVD $2, R7

half:
	MOVD  R0, R8
	ADD   $neonFactor_weights, R3, R9
	MOVD  R2, R10
	VMOVI $0, V16.B16
	VMOVI $0, V17.B16
	VMOVI $0, V18.B16
	VMOVI $0, V19.B16
	VMOVI $0, V20.B16
	VMOVI $0, V21.B16
	VMOVI $0, V22.B16
	VMOVI $0, V23.B16

group:
	VLD4.P  (R8)(R11), [V0.B16, V1.B16, V2.B16, V3.B16] // byte 0, 1, 2 and 3 of 16 lanes
	VLD4R.P 4(R9), [V8.B16, V9.B16, V10.B16, V11.B16]
	VLD4R.P 4(R9), [V12.B16, V13.B16, V14.B16, V15.B16]
	VAND    V28.B16, V0.B16, V4.B16
	VAND    V28.B16, V1.B16, V5.B16
	VAND    V28.B16, V2.B16, V6.B16
	VAND    V28.B16, V3.B16, V7.B16
	VEOR    V29.B16, V0.B16, V0.B16
	VEOR    V29.B16, V1.B16, V1.B16
	VEOR    V29.B16, V2.B16, V2.B16
	VEOR    V29.B16, V3.B16, V3.B16
	MULTIPLY(16, 4, 8)
	MULTIPLY(18, 6, 10)
	MULTIPLY(20, 0, 12)
	MULTIPLY(22, 2, 14)
	MULTIPLY(16, 5, 9)
	MULTIPLY(18, 7, 11)
	MULTIPLY(20, 1, 13)
	MULTIPLY(22, 3, 15)
	SUB     $1, R10
	CBNZ    R10, group

	VLD1   (R4), [V0.S4, V1.S4, V2.S4, V3.S4]
	VADD   V27.S4, V0.S4, V0.S4
	VADD   V27.S4, V1.S4, V1.S4
	VADD   V27.S4, V2.S4, V2.S4
	VADD   V27.S4, V3.S4, V3.S4
	ADD_PART(16, 24)
	ADD_PART(20, 25)
	VLD1.P 32(R6), [V8.H8, V9.H8]
	SXTL_4S(4, 8)
	SXTL2_4S(5, 8)
	SXTL_4S(6, 9)
	SXTL2_4S(7, 9)
	ADD_SHIFTED(26)
	VST1.P [V0.S4, V1.S4, V2.S4, V3.S4], 64(R4)

	SMAX_4S(0, 0, 1)
	SMAX_4S(2, 2, 3)
	SMAX_4S(0, 0, 2)
	SMAXV_4S(0, 0)
	FMOVS.P F0, 4(R5)

	ADD  $(4*const_neonLanes), R0
	SUB  $1, R7
	CBNZ R7, half

	MOVD R6, R0 // The next block follows the biases.
	SUB  $1, R1
	CBNZ R1, block
	RET
