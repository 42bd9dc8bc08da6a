// A convolution layer for the encoder, with normalisation, shortcut and ReLU in one pass.
//
// dlib copies every window of the picture into a matrix, and BLAS then packs that matrix and the filters again for each
// face. Those copies and the separate passes take as long as the arithmetic. Here the filters are packed once, and the
// windows are read where they lie. Most 3 x 3 layers save more than half of their multiplications besides (winograd.h).
#ifndef VIGIE_CONVOLUTION_H
#define VIGIE_CONVOLUTION_H

#include <algorithm>
#include <cstring>
#include <memory>
#include <new>
#include <vector>

#include "kernels.h"
#include "weights.h"
#include "winograd.h"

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
		by_patches = size == 3 && stride == 1 && padding == 1 && inputs <= most_patch_inputs && inputs % block == 0;
		const long cells = by_patches ? winograd::cells : size * size;
		weights.reset(new (cache_line) float[size_t(outputs * cells * inputs)]);
		for (long o = 0; o < outputs; o++) {
			biases.push_back(filters[outputs * depth + o] * gamma[o] + beta[o]);
			for (long k = 0; k < inputs; k++)
				for (long cell = 0; cell < cells; cell++) {
					const float *window = filters + o * depth + k * size * size;
					const double weight = by_patches ? winograd::transform_filter(window, cell) : window[cell];
					weights[size_t(((o / block * cells + cell) * inputs + k) * block + o % block)] = float(weight * gamma[o]);
				}
		}
	}

	long output_channels() const { return outputs; }
	long output_side(long input_side) const { return (input_side + 2 * padding - size) / stride + 1; }
	bool halves() const { return stride == 2; }

	// add_to sets out to max(0, out + the convolution of in). out holds zeros or a block's shortcut, and may be the larger.
	void add_to(const feature_map &in, feature_map &out) const {
		if (in.channels != inputs || out.channels != outputs || out.side < output_side(in.side))
			throw dlib::error("the layers of the encoder model do not fit each other");
		if (by_patches)
			run_kernel(kernels, [&](auto set) VIGIE_INLINE { add_patches<tile_for<decltype(set)>>(in, out); });
		else
			run_kernel(kernels, [&](auto set) VIGIE_INLINE { add_tiles<tile_for<decltype(set)>>(in, out); });
	}

private:
	// A tile is some pixels by a block of outputs, which is some vectors wide. Its sums stay in registers. With four lanes, spreading a
	// pixel's value over a vector costs an instruction of its own, so the tile is wide and has few pixels.
	template <typename set> struct tile_for : set {
		static constexpr long width = set::lanes == 4 ? 4 : 2, block = width * set::lanes;
		static constexpr long pixels = set::lanes == 4 ? (set::registers == 16 ? 2 : 5) : (set::registers == 16 ? 6 : 8);
	};

	// Layers with more inputs have few pixels. They wait for their weights, and Winograd's method has more of those.
	static constexpr long most_patch_inputs = 128;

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

	// add_patches is add_tiles by Winograd's method. A tile has a patch in the place of each pixel.
	template <typename tile> inline VIGIE_INLINE void add_patches(const feature_map &in, feature_map &out) const {
		typedef typename tile::floats floats;
		const long across = (in.side + 1) / 2, patches = across * across;
		alignas(64) float patch_cells[winograd::cells][tile::pixels][most_patch_inputs];
		alignas(64) floats products[tile::pixels][tile::width][winograd::cells];
		for (long start = 0; start < patches; start += tile::pixels) {
			for (long i = 0; i < tile::pixels; i++) {
				const long patch = std::min(start + i, patches - 1); // The last tile repeats the last patch.
				read_patch<tile>(in, patch / across * 2, patch % across * 2, patch_cells, i);
			}
			const floats *w = reinterpret_cast<const floats *>(weights.get());
			for (long first = 0; first < outputs; first += tile::block) {
				for (long cell = 0; cell < winograd::cells; cell++) {
					floats sums[tile::pixels][tile::width] = {};
					for (long k = 0; k < inputs; k++, w += tile::width)
#pragma GCC unroll 8
						for (long i = 0; i < tile::pixels; i++)
							for (long v = 0; v < tile::width; v++)
								sums[i][v] += patch_cells[cell][i][k] * w[v];
#pragma GCC unroll 8
					for (long i = 0; i < tile::pixels; i++)
						for (long v = 0; v < tile::width; v++)
							products[i][v][cell] = sums[i][v];
				}
				for (long i = 0, patch = start; i < tile::pixels && patch < patches; i++, patch++)
					for (long v = 0; v < tile::width; v++)
						add_square(products[i][v], in.side, patch / across * 2, patch % across * 2, first + v * tile::lanes, out);
			}
		}
	}

	// read_patch transforms the patch under the outputs from row and col into place i of a tile. What lies beyond the margin feeds only
	// outputs beyond the edge, so the margin stands in for it.
	template <typename tile, typename cells>
	inline VIGIE_INLINE void read_patch(const feature_map &in, long row, long col, cells &to, long i) const {
		typedef typename tile::floats floats;
		const float *from[winograd::cells];
		for (long cell = 0; cell < winograd::cells; cell++)
			from[cell] = in.at(std::min(row - 1 + cell / winograd::side, in.side), std::min(col - 1 + cell % winograd::side, in.side));
		for (long k = 0; k < inputs; k += tile::lanes) {
			floats d[winograd::cells];
#pragma GCC unroll 16
			for (long cell = 0; cell < winograd::cells; cell++)
				d[cell] = *reinterpret_cast<const floats *>(from[cell] + k);
			winograd::transform_patch(d);
#pragma GCC unroll 16
			for (long cell = 0; cell < winograd::cells; cell++)
				*reinterpret_cast<floats *>(&to[cell][i][k]) = d[cell];
		}
	}

	// add_square adds one vector of channels to those of the four outputs from row and col that lie within side.
	template <typename floats>
	inline VIGIE_INLINE void add_square(floats (&m)[winograd::cells], long side, long row, long col, long channel, feature_map &out) const {
		winograd::transform_products(m);
		floats bias, sum;
		std::memcpy(&bias, biases.data() + channel, sizeof bias);
		for (long down = 0; down < 2 && row + down < side; down++)
			for (long right = 0; right < 2 && col + right < side; right++) {
				float *to = out.at(row + down, col + right) + channel;
				std::memcpy(&sum, to, sizeof sum);
				sum += bias + m[down * winograd::side + right];
				sum = sum > 0 ? sum : 0;
				std::memcpy(to, &sum, sizeof sum);
			}
	}

	vigie_kernels kernels;
	bool by_patches;
	long inputs, outputs, size, stride, padding;
	std::unique_ptr<float[], free_aligned> weights; // by block of outputs, window row, window column, input channel, output of the block
	std::vector<float> biases;
};

} // namespace vigie

#endif
