// Runs a loop with the widest vectors that the processor has.
//
// The program is compiled for the least processor that it supports. A kernel is a generic lambda whose code is inlined into one
// function for each instruction set, so no code for a newer processor lies where the linker could share it. Kernels may fuse
// multiplications with additions, and their results then differ by rounding.
#ifndef VIGIE_KERNELS_H
#define VIGIE_KERNELS_H

#include "engine.h"

// VIGIE_INLINE marks what a kernel is made of.
#define VIGIE_INLINE __attribute__((always_inline))
#define VIGIE_KERNEL __attribute__((flatten, optimize("fp-contract=fast")))

namespace vigie {

// vectors describes the registers of an instruction set.
template <long lane_count, long register_count> struct vectors {
	static constexpr long lanes = lane_count, registers = register_count;
	typedef float floats __attribute__((vector_size(lane_count * sizeof(float)), aligned(sizeof(float)), may_alias));
};

#ifdef __x86_64__

template <typename F> VIGIE_KERNEL void run_with_sse(F &kernel) { kernel(vectors<4, 16>()); }

template <typename F> VIGIE_KERNEL __attribute__((target("avx2,fma"))) void run_with_avx2(F &kernel) { kernel(vectors<8, 16>()); }

template <typename F> VIGIE_KERNEL __attribute__((target("avx512f,fma"))) void run_with_avx512(F &kernel) { kernel(vectors<16, 32>()); }

template <typename F> void run_kernel(vigie_kernels kernels, F kernel) {
	if (kernels == VIGIE_AVX512)
		run_with_avx512(kernel);
	else if (kernels == VIGIE_AVX2)
		run_with_avx2(kernel);
	else
		run_with_sse(kernel);
}

template <typename F> __attribute__((flatten, target("avx2"))) void run_exactly_with_avx2(F &code) { code(); }

// run_exactly is for code that must give the same bits with all kernels. It fuses nothing.
template <typename F> void run_exactly(vigie_kernels kernels, F code) {
	if (kernels == VIGIE_PLAIN)
		code();
	else
		run_exactly_with_avx2(code);
}

#else

// These are the registers of NEON.
template <typename F> VIGIE_KERNEL void run_kernel(vigie_kernels, F kernel) { kernel(vectors<4, 32>()); }

template <typename F> void run_exactly(vigie_kernels, F code) { code(); }

#endif

} // namespace vigie

#endif
