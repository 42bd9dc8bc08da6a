// The forward pass of dlib's face recognition ResNet (weights.h). It sums in another order than dlib, so its values differ
// from go-face's by rounding alone.
#ifndef VIGIE_ENCODER_H
#define VIGIE_ENCODER_H

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "convolution.h"
#include "engine.h"
#include "weights.h"

namespace vigie {

// encoder is not changed by use, so all workers share it.
class encoder {
public:
	// buffers is the memory that one worker computes in.
	struct buffers {
		feature_map current, inner, next;
	};

	encoder(const std::string &file, vigie_kernels kernels) : kernels(kernels) {
		const network_weights net = weights_reader(file).read_network();
		mean = net.mean;
		projection = net.projection;
		for (const auto &weights : net.convolutions)
			layers.emplace_back(weights, kernels);
		if (long(projection.size()) != layers.back().output_channels() * VIGIE_TEMPLATE)
			throw dlib::error("the encoder does not give 128 values");
	}

	// encode writes the VIGIE_TEMPLATE values of a chip.
	void encode(const uint8_t *chip, buffers &b, float *out) const {
		run_kernel(kernels, [&](auto) { read_chip(chip, b.current); });
		convolve(layers[0], b.current, b.inner);
		pool_max(b.inner, b.current);
		for (size_t i = 1; i + 1 < layers.size(); i += 2) {
			convolve(layers[i], b.current, b.inner);
			if (layers[i].halves()) {
				pool_mean(b.current, layers[i].output_channels(), b.next);
				std::swap(b.current, b.next);
			}
			// The shortcut comes out of a ReLU, so where it is larger than the convolution it needs no other.
			layers[i + 1].add_to(b.inner, b.current);
		}
		run_kernel(kernels, [&](auto) { project(b.current, out); });
	}

private:
	// read_chip centres and scales the colours as in training.
	void read_chip(const uint8_t *__restrict chip, feature_map &out) const {
		const float centre[3] = {mean[0], mean[1], mean[2]};
		out.reset(VIGIE_CHIP, 3);
		for (long row = 0; row < VIGIE_CHIP; row++)
			for (float *to = out.at(row, 0), *end = to + 3 * VIGIE_CHIP; to < end; to += 3)
				for (size_t c = 0; c < 3; c++)
					to[c] = (*chip++ - centre[c]) / 256;
	}

	static void convolve(const convolution &layer, const feature_map &in, feature_map &out) {
		out.reset(layer.output_side(in.side), layer.output_channels());
		layer.add_to(in, out);
	}

	// pool_max takes the maximum of 3 x 3 pixels at every second one. No value of in is negative.
	void pool_max(const feature_map &in, feature_map &out) const {
		out.reset((in.side - 3) / 2 + 1, in.channels);
		pool(in, 3, out, [](float sofar, float v) { return std::max(sofar, v); });
	}

	// pool_mean takes the mean of 2 x 2 pixels, and fills up with zeros to the number of channels.
	void pool_mean(const feature_map &in, long channels, feature_map &out) const {
		if (channels < in.channels)
			throw dlib::error("the layers of the encoder model do not fit each other");
		out.reset(in.side / 2, channels);
		pool(in, 2, out, [](float sofar, float v) { return sofar + v / 4; });
	}

	template <typename F> void pool(const feature_map &in, long size, feature_map &out, F combine) const {
		run_kernel(kernels, [&](auto) VIGIE_INLINE {
			for (long row = 0; row < out.side; row++)
				for (long col = 0; col < out.side; col++)
					for (long cell = 0; cell < size * size; cell++) {
						const float *from = in.at(2 * row + cell / size, 2 * col + cell % size);
						float *to = out.at(row, col);
						for (long c = 0; c < in.channels; c++)
							to[c] = combine(to[c], from[c]);
					}
		});
	}

	// project averages each channel over all pixels, and applies the last, fully connected layer.
	void project(const feature_map &in, float *__restrict out) const {
		std::fill_n(out, VIGIE_TEMPLATE, 0.0f);
		for (long c = 0; c < in.channels; c++) {
			float sum = 0;
			for (long pixel = 0; pixel < in.side * in.side; pixel++)
				sum += in.at(pixel / in.side, pixel % in.side)[c];
			const float average = sum / float(in.side * in.side);
			for (long i = 0; i < VIGIE_TEMPLATE; i++)
				out[i] += average * projection[size_t(c * VIGIE_TEMPLATE + i)];
		}
	}

	vigie_kernels kernels;
	std::vector<float> mean;         // of red, green and blue in training
	std::vector<convolution> layers; // the first one, then two for each residual block
	std::vector<float> projection;
};

} // namespace vigie

#endif
