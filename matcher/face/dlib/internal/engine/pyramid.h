// One step down the detector's pyramid, several times faster than dlib's and with the same pixels.
//
// dlib gathers four pixels channel by channel. Here one vector holds the channels of a pixel, and the positions of the
// columns are computed once. The detector's boxes depend on how flat areas are rounded, so the arithmetic keeps dlib's
// order. Where the compiler may fuse multiplications with additions, it then fuses the same ones.
#ifndef VIGIE_PYRAMID_H
#define VIGIE_PYRAMID_H

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <vector>

#include <dlib/image_processing.h>

namespace vigie {

// source_columns says where each column of a smaller picture lies in the larger one. It ends where dlib turns from
// single to double precision, up to four columns before the edge.
struct source_columns {
	std::vector<int> left;
	std::vector<float> fraction;

	source_columns(long width, double scale) {
		const double start = -4 * scale;
		float x[4] = {float(start), float(start + scale), float(start + 2 * scale), float(start + 3 * scale)};
		for (;;) {
			for (float &v : x)
				v += float(4 * scale);
			if (int(x[3]) + 1 >= width)
				return;
			for (const float v : x) {
				left.push_back(int(v));
				fraction.push_back(v - float(int(v)));
			}
		}
	}
};

// blend_columns interpolates between two rows of RGB values, which like out have one value to spare at their end.
inline void blend_columns(const source_columns &columns, const float *top, const float *bottom, double down, float *out) {
	typedef float pixel __attribute__((vector_size(4 * sizeof(float)), aligned(sizeof(float)), may_alias));
	const auto load = [](const float *p) { return *reinterpret_cast<const pixel *>(p); };
	const float lower = float(down), upper = float(1 - down);
	for (size_t c = 0; c < columns.left.size(); c++) {
		const float right = columns.fraction[c], left = 1 - right;
		const long at = 3 * columns.left[c];
		const pixel top_right = upper * right * load(top + at + 3);
		const pixel sum = upper * left * load(top + at) + top_right + lower * left * load(bottom + at) +
			lower * right * load(bottom + at + 3);
		*reinterpret_cast<pixel *>(out + 3 * c) = sum;
	}
}

// shrink makes the next level of the pyramid: five sixths of the picture's width and height.
template <typename image_type> void shrink(const image_type &in, dlib::array2d<dlib::rgb_pixel> &out) {
	const long width = in.nc(), height = in.nr();
	out.set_size(5 * height / 6, 5 * width / 6);
	if (out.size() == 0)
		return;
	const double x_scale = double(width - 1) / double(std::max(out.nc() - 1, 1L));
	const double y_scale = double(height - 1) / double(std::max(out.nr() - 1, 1L));
	const source_columns columns(width, x_scale);
	const long fast = long(columns.left.size());
	const auto row = [&](long r) { return reinterpret_cast<const uint8_t *>(dlib::const_image_view<image_type>(in)[r]); };
	const auto mix = [](double a, double b, double share) { return (1 - share) * a + share * b; };
	std::vector<float> top(size_t(3 * width + 1)), bottom(top), blended(top);
	double y = -y_scale;
	for (long r = 0; r < out.nr(); r++) {
		y += y_scale;
		const long above = long(std::floor(y));
		const uint8_t *upper = row(above), *lower = row(std::min(above + 1, height - 1));
		const double down = y - double(above);
		uint8_t *to = reinterpret_cast<uint8_t *>(dlib::image_view<dlib::array2d<dlib::rgb_pixel>>(out)[r]);
		std::copy_n(upper, 3 * width, top.data());
		std::copy_n(lower, 3 * width, bottom.data());
		blend_columns(columns, top.data(), bottom.data(), down, blended.data());
		to = std::transform(blended.data(), blended.data() + 3 * fast, to, [](float v) { return uint8_t(int(v)); });
		double x = -x_scale + double(fast) * x_scale;
		for (long c = fast; c < out.nc(); c++) {
			x += x_scale;
			const long left = long(std::floor(x)), right = std::min(left + 1, width - 1);
			const double across = x - double(left);
			for (long k = 0; k < 3; k++)
				*to++ = uint8_t(mix(mix(upper[3 * left + k], upper[3 * right + k], across),
					mix(lower[3 * left + k], lower[3 * right + k], across), down));
		}
	}
}

} // namespace vigie

#endif
