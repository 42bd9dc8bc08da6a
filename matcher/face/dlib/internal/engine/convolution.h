// A convolution layer for the encoder, with normalisation, shortcut and ReLU in one pass.
//
// dlib copies every window of the picture into a matrix, and BLAS then packs that matrix and the filters again for each
// face. Those copies and the separate passes take as long as the arithmetic. Here the filters are packed once, and the
// windows are read where they lie.
#ifndef VIGIE_CONVOLUTION_H
#define VIGIE_CONVOLUTION_H

#include <algorithm>
#include <cstring>
#include <memory>
#include <new>
#include <vector>

#include "kernels.h"
#include "weights.h"

namespace vigie {

// feature_map is a square of pixels with all channels of a pixel side by side. A margin of zeros, one pixel wide, lies
// round it, so that a padded convolution needs no test at the edges.
struct feature_map {
	long side = 0, channels = 0;
	std::vector<float> values;

	void reset(long new_side, long new_channels) {
		side = new_side;
		channels = new_channels;
		values.assign(size_t((side + 2) * (side + 2) * channels), 0.0f);
	}
	float *at(long row, long col) { return values.data() + ((row + 1) * (side + 2) + col + 1) * channels; }
	const float *at(long row, long col) const { return values.data() + ((row + 1) * (side + 2) + col + 1) * channels; }
};

// convolution is not changed by use, so all workers share it.
class convolution {
public:
	// The constructor folds the affine layer into the filters.
	// Wider kernels compute more outputs at once, and sum each in the same order.
	convolution(const convolution_weights &layer, vigie_kernels kernels)
		: kernels(kernels), outputs(layer.outputs), size(layer.size), stride(layer.stride), padding(layer.padding) {
		const long depth = long(layer.filters.size()) / outputs - 1;
		long block = 0;
		run_kernel(kernels, [&](auto set) { block = tile_for<decltype(set)>::block; });
		if (depth < 1 || outputs % block != 0 || depth % (size * size) != 0 || long(layer.affine.size()) != 2 * outputs)
			throw dlib::error("the encoder model has a convolution of an unknown form");
		inputs = depth / (size * size);
		const float *filters = layer.filters.data(), *gamma = layer.affine.data(), *beta = gamma + outputs;
		weights.reset(new (cache_line) float[size_t(outputs * depth)]);
		for (long o = 0; o < outputs; o++) {
			biases.push_back(filters[outputs * depth + o] * gamma[o] + beta[o]);
			for (long k = 0; k < inputs; k++)
				for (long cell = 0; cell < size * size; cell++)
					weights[size_t((o / block * depth + cell * inputs + k) * block + o % block)] =
						filters[o * depth + k * size * size + cell] * gamma[o];
		}
	}

	long output_channels() const { return outputs; }
	long output_side(long input_side) const { return (input_side + 2 * padding - size) / stride + 1; }
	bool halves() const { return stride == 2; }

	// add_to sets out to max(0, out + the convolution of in). out holds zeros or a block's shortcut, and may be the larger.
	void add_to(const feature_map &in, feature_map &out) const {
		if (in.channels != inputs || out.channels != outputs || out.side < output_side(in.side))
			throw dlib::error("the layers of the encoder model do not fit each other");
		run_kernel(kernels, [&](auto set) VIGIE_INLINE { add_tiles<tile_for<decltype(set)>>(in, out); });
	}

private:
	// A tile is some pixels by a block of outputs, which is some vectors wide. Its sums stay in registers. With four lanes, spreading a
	// pixel's value over a vector costs an instruction of its own, so the tile is wide and has few pixels.
	template <typename set> struct tile_for : set {
		static constexpr long width = set::lanes == 4 ? 4 : 2, block = width * set::lanes;
		static constexpr long pixels = set::lanes == 4 ? (set::registers == 16 ? 2 : 5) : (set::registers == 16 ? 6 : 8);
	};

	static constexpr std::align_val_t cache_line{64};
	struct free_aligned {
		void operator()(float *p) const { ::operator delete[](p, cache_line); }
	};

	template <typename tile> inline VIGIE_INLINE void add_tiles(const feature_map &in, feature_map &out) const {
		const long side = output_side(in.side), pixels = side * side, block = tile::block, depth = size * size * inputs;
		for (long first = 0; first < outputs; first += block) {
			const float *next_block = weights.get() + std::min(first + block, outputs - block) * depth;
			const long step = block / ((pixels + tile::pixels - 1) / tile::pixels);
			long row = 0, col = 0;
			for (long pixel = 0; pixel < pixels; pixel += tile::pixels, next_block += step * depth) {
				const float *from[tile::pixels];
				float *to[tile::pixels];
				for (long i = 0; i < tile::pixels; i++) {
					from[i] = in.at(row * stride - padding, col * stride - padding);
					to[i] = out.at(row, col) + first;
					if (pixel + i + 1 < pixels && ++col == side) { // The last tile repeats the last pixel.
						col = 0;
						row++;
					}
				}
				add_tile<tile>(from, (in.side + 2) * inputs, first, to, std::min(tile::pixels, pixels - pixel), next_block, step);
			}
		}
	}

	// add_tile computes one block of outputs for the windows at from, and adds it to the first count places of to.
	// The model is larger than the cache, so it also prefetches its share of the next block's weights, from ahead by step.
	template <typename tile>
	inline VIGIE_INLINE void add_tile(
		const float *const *from, long row_length, long first, float *const *to, long count, const float *ahead, long step) const {
		typedef typename tile::floats floats;
		const floats *w = reinterpret_cast<const floats *>(weights.get() + first * size * size * inputs);
		const floats *bias = reinterpret_cast<const floats *>(biases.data() + first);
		floats sums[tile::pixels][tile::width];
#pragma GCC unroll 8
		for (long i = 0; i < tile::pixels; i++)
			for (long v = 0; v < tile::width; v++)
				sums[i][v] = bias[v];
		for (long row = 0; row < size; row++)
			for (long k = row * row_length, end = k + size * inputs; k < end; k++, w += tile::width, ahead += step) {
				__builtin_prefetch(ahead, 0, 2);
#pragma GCC unroll 8
				for (long i = 0; i < tile::pixels; i++)
					for (long v = 0; v < tile::width; v++)
						sums[i][v] += from[i][k] * w[v];
			}
#pragma GCC unroll 8
		for (long i = 0; i < tile::pixels; i++)
			for (long v = 0; i < count && v < tile::width; v++) {
				floats &out = reinterpret_cast<floats *>(to[i])[v];
				const floats sum = out + sums[i][v];
				out = sum > 0 ? sum : 0;
			}
	}

	vigie_kernels kernels;
	long inputs, outputs, size, stride, padding;
	std::unique_ptr<float[], free_aligned> weights; // by block of outputs, window row, window column, input channel, output of the block
	std::vector<float> biases;
};

} // namespace vigie

#endif
