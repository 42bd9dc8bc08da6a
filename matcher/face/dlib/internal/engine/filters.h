// The detector's filters over the features of one level. They are dlib's, and their answers differ from dlib's by rounding alone.
//
// A plane is filtered as one long row, so no column is left over for a slow loop. What wraps round from one row to the next
// lands in the border, which nobody reads.
#ifndef VIGIE_FILTERS_H
#define VIGIE_FILTERS_H

#include <algorithm>
#include <vector>

#include <dlib/image_processing.h>

#include "kernels.h"

namespace vigie {

// feature_planes holds the planes of a level one after the other, with room after the last for a whole vector to be read.
struct feature_planes {
	static constexpr long spare = 64;
	long rows, cols;
	std::vector<float> values;

	explicit feature_planes(const dlib::array<dlib::array2d<float>> &planes) : rows(planes[0].nr()), cols(planes[0].nc()) {
		values.reserve(size_t(long(planes.size()) * rows * cols + 2 * spare));
		for (unsigned long i = 0; i < planes.size(); i++)
			values.insert(values.end(), &planes[i][0][0], &planes[i][0][0] + rows * cols);
		values.resize(values.size() + 2 * spare);
	}
};

// filter_bank is the filter for one view of a face, as a sum of products of a row and a column. It is not changed by use.
class filter_bank {
public:
	// side is the width and height of the filter in cells.
	static constexpr long side = 10;

	template <typename bank_type> explicit filter_bank(const bank_type &bank) {
		for (size_t plane = 0; plane < bank.row_filters.size(); plane++)
			for (size_t i = 0; i < bank.row_filters[plane].size(); i++) {
				const auto &row = bank.row_filters[plane][i], &column = bank.col_filters[plane][i];
				if (row.size() != side || column.size() != side)
					throw dlib::error("the detector has filters of an unknown size");
				term &t = terms.emplace_back();
				t.plane = long(plane);
				std::copy(row.begin(), row.end(), t.row);
				std::copy(column.begin(), column.end(), t.column);
			}
	}

	// apply returns the answers to the windows of a level, each at the place of its top left cell.
	std::vector<float> apply(const feature_planes &in, vigie_kernels kernels) const {
		const long cells = in.rows * in.cols, windows = cells - (side - 1) * in.cols;
		std::vector<float> answers(size_t(cells + feature_planes::spare)), by_rows(answers);
		run_kernel(kernels, [&](auto set) VIGIE_INLINE {
			for (const term &t : terms) {
				filter<decltype(set), false>(in.values.data() + t.plane * cells, 1, t.row, cells, by_rows.data());
				filter<decltype(set), true>(by_rows.data(), in.cols, t.column, windows, answers.data());
			}
		});
		return answers;
	}

private:
	struct term {
		long plane;
		float row[side], column[side];
	};

	// filter writes or adds to out[i] the weighted sum of in[i], in[i + step] and so on. It rounds count up to whole vectors.
	template <typename set, bool adds>
	static inline VIGIE_INLINE void filter(const float *in, long step, const float *weights, long count, float *__restrict out) {
		typedef typename set::floats floats;
		for (long i = 0; i < count; i += set::lanes) {
			floats sum = {};
			if (adds)
				sum = *reinterpret_cast<const floats *>(out + i);
#pragma GCC unroll 16
			for (long n = 0; n < side; n++)
				sum += weights[n] * *reinterpret_cast<const floats *>(in + i + n * step);
			*reinterpret_cast<floats *>(out + i) = sum;
		}
	}

	std::vector<term> terms;
};

} // namespace vigie

#endif
