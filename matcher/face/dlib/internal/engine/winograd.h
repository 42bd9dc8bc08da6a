// A 3 x 3 convolution by Winograd's F(2 x 2, 3 x 3), which takes 16 multiplications for four outputs in place of 36
// (Lavin and Gray, "Fast Algorithms for Convolutional Neural Networks", 2016, section 4.1).
#ifndef VIGIE_WINOGRAD_H
#define VIGIE_WINOGRAD_H

#include "kernels.h"

namespace vigie::winograd {

// A patch is the 4 x 4 pixels under a square of 2 x 2 outputs.
constexpr long side = 4, cells = side * side;

// transform_filter gives one cell of G g G' for the nine weights of a window.
inline double transform_filter(const float *window, long cell) {
	constexpr double G[side][3] = {{1, 0, 0}, {0.5, 0.5, 0.5}, {0.5, -0.5, 0.5}, {0, 0, 1}};
	double sum = 0;
	for (long i = 0; i < 9; i++)
		sum += G[cell / side][i / 3] * window[i] * G[cell % side][i % 3];
	return sum;
}

// transform_patch replaces a patch d by B' d B.
template <typename floats> inline VIGIE_INLINE void transform_patch(floats (&d)[cells]) {
	const auto mix = [](floats &a, floats &b, floats &c, floats &e) VIGIE_INLINE {
		const floats sum = b + c;
		a -= c;
		e = b - e;
		c -= b;
		b = sum;
	};
#pragma GCC unroll 4
	for (long col = 0; col < side; col++)
		mix(d[col], d[side + col], d[2 * side + col], d[3 * side + col]);
#pragma GCC unroll 4
	for (long row = 0; row < cells; row += side)
		mix(d[row], d[row + 1], d[row + 2], d[row + 3]);
}

// transform_products leaves the four outputs A' m A in the upper left of m.
template <typename floats> inline VIGIE_INLINE void transform_products(floats (&m)[cells]) {
	const auto mix = [](floats &a, floats &b, const floats &c, const floats &e) VIGIE_INLINE {
		a += b + c;
		b -= c + e;
	};
#pragma GCC unroll 4
	for (long col = 0; col < side; col++)
		mix(m[col], m[side + col], m[2 * side + col], m[3 * side + col]);
	mix(m[0], m[1], m[2], m[3]);
	mix(m[side], m[side + 1], m[side + 2], m[side + 3]);
}

} // namespace vigie::winograd

#endif
