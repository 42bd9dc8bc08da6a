// Reads the weights of dlib's face recognition ResNet from their published file.
//
// dlib reads a network through a type that nests all its layers, which takes minutes to compile. The file's digest is
// pinned, so this reader knows only the layers and versions that occur in it, and refuses any other.
#ifndef VIGIE_WEIGHTS_H
#define VIGIE_WEIGHTS_H

#include <fstream>
#include <string>
#include <vector>

#include <dlib/serialize.h>

namespace vigie {

// convolution_weights is a convolution with a square window, and the affine layer that follows it.
struct convolution_weights {
	long outputs, size, stride, padding;
	std::vector<float> filters; // all filters, then a bias for each output
	std::vector<float> affine;  // a factor for each output, then an offset for each
};

struct network_weights {
	std::vector<float> mean; // of red, green and blue in training
	std::vector<convolution_weights> convolutions;
	std::vector<float> projection;
};

class weights_reader {
public:
	explicit weights_reader(const std::string &file) : in(file, std::ios::binary) {
		if (!in)
			throw dlib::error("cannot open " + file);
	}

	network_weights read_network() {
		network_weights net;
		skip_header();
		for (int colour = 0; colour < 3; colour++)
			net.mean.push_back(read<float>());
		skip<long>(2); // the size of a chip
		read_layer(net);
		skip<long>(1); // Only the first layer ends with a count of samples.
		while (net.projection.empty())
			read_layer(net);
		require(!net.convolutions.empty());
		return net;
	}

private:
	// A view of a tensor is stored as a version and four dimensions.
	static constexpr int view_values = 5;

	// skip_header passes the loss layer, and the versions of all layers from the last to the first, which alone has version 3.
	void skip_header() {
		skip<long>(1);
		require(read<std::string>() == "loss_metric_2");
		skip<float>(2);
		while (read<long>() != 3)
			continue;
		require(read<std::string>() == "input_rgb_image_sized");
	}

	void read_layer(network_weights &net) {
		const auto kind = read<std::string>();
		if (kind == "con_4") {
			net.convolutions.push_back(read_convolution());
		} else if (kind == "affine_") {
			require(!net.convolutions.empty());
			net.convolutions.back().affine = read_tensor();
			skip<long>(2 * view_values + 1);
		} else if (kind == "fc_2") {
			skip<long>(2); // the numbers of outputs and inputs
			net.projection = read_tensor();
			skip<long>(2 * view_values + 1);
			skip<double>(4); // learning rates
		} else if (kind == "max_pool_2" || kind == "avg_pool_2") {
			skip<long>(6); // window, stride and padding
		} else {
			require(kind == "relu_" || kind == "add_prev_");
		}
		skip_training_state();
	}

	convolution_weights read_convolution() {
		convolution_weights layer;
		layer.filters = read_tensor();
		layer.outputs = read<long>();
		layer.size = read_equal_pair();
		layer.stride = read_equal_pair();
		layer.padding = read_equal_pair();
		require(layer.outputs > 0 && layer.size > 0 && layer.stride > 0 && (layer.padding == 0 || layer.padding == 1));
		skip<long>(2 * view_values);
		skip<double>(4); // learning rates
		return layer;
	}

	void skip_training_state() {
		skip<bool>(3);
		for (int i = 0; i < 3; i++)
			read_tensor();
	}

	// read_equal_pair reads a value that is stored for both rows and columns.
	long read_equal_pair() {
		const long value = read<long>();
		require(read<long>() == value);
		return value;
	}

	std::vector<float> read_tensor() {
		static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "the file holds little-endian floats");
		constexpr long max_values = 1 << 24;
		require(read<long>() == 2);
		long count = 1;
		for (int dimension = 0; dimension < 4; dimension++) {
			count *= read<int>();
			require(count >= 0 && count <= max_values);
		}
		std::vector<float> values(count);
		in.read(reinterpret_cast<char *>(values.data()), count * sizeof(float));
		require(in.good());
		return values;
	}

	template <typename T> T read() {
		T value;
		dlib::deserialize(value, in);
		return value;
	}

	template <typename T> void skip(int count) {
		for (int i = 0; i < count; i++)
			read<T>();
	}

	static void require(bool holds) {
		if (!holds)
			throw dlib::error("the encoder model is damaged, or has an unknown form");
	}

	std::ifstream in;
};

} // namespace vigie

#endif
