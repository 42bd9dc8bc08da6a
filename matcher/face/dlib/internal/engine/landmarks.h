// dlib's landmark model with its trees side by side in memory.
//
// dlib keeps every leaf of its 5,000 trees in a block of its own, so that one run
// waits for memory most of its time, and seven runs wait seven times. Here the
// trees lie in the order in which they are visited, and all boxes go through a
// level before the next one is fetched. The arithmetic is dlib's, value for value
// and in its order: the landmarks are the same.
#ifndef VIGIE_LANDMARKS_H
#define VIGIE_LANDMARKS_H

#include <cstdint>
#include <string>
#include <vector>

#include <dlib/image_processing.h>

#include "kernels.h"

namespace vigie {

// landmarks finds a fixed number of points of a face in a box. It is not changed
// by use.
class landmarks {
public:
	landmarks(const std::string &file, vigie_kernels kernels) : kernels(kernels) {
		int version = 0;
		std::vector<std::vector<dlib::impl::regression_tree>> forests;
		std::vector<std::vector<unsigned long>> anchors;
		std::vector<std::vector<dlib::vector<float, 2>>> deltas;
		dlib::deserialize(file) >> version >> initial >> forests >> anchors >> deltas;
		if (version != 1 || forests.size() != anchors.size() || forests.size() != deltas.size() || initial.size() != coordinates)
			throw dlib::error("the landmark model has an unknown form");
		for (size_t i = 0; i < forests.size(); i++) {
			levels.push_back(flatten(forests[i], deltas[i].size()));
			for (size_t k = 0; k < deltas[i].size(); k++) {
				if (anchors[i].at(k) >= VIGIE_POINTS)
					throw dlib::error("the landmark model refers to points that it does not have");
				levels.back().anchors.push_back(int(anchors[i][k]));
				levels.back().across.push_back(deltas[i][k].x());
				levels.back().down.push_back(deltas[i][k].y());
			}
		}
	}

	// operator() gives the points for each box of the picture, in dlib's whole
	// pixels.
	template <typename image_type>
	std::vector<std::vector<dlib::point>> operator()(const image_type &picture, const std::vector<dlib::rectangle> &boxes) const {
		std::vector<shape> shapes(boxes.size(), initial);
		std::vector<dlib::point_transform_affine> to_picture;
		for (const auto &box : boxes)
			to_picture.push_back(dlib::impl::unnormalizing_tform(box));
		buffers scratch;
		for (const level &l : levels)
			for (size_t b = 0; b < boxes.size(); b++) {
				const auto from_initial = dlib::impl::find_tform_between_shapes(initial, shapes[b]);
				run_exactly(kernels, [&] {
					place_pixels(l, shapes[b], from_initial, to_picture[b], scratch);
					read_pixels(picture, scratch);
					descend_trees(l, scratch);
					add_leaves(l, scratch.nodes, shapes[b]);
				});
			}
		std::vector<std::vector<dlib::point>> out(boxes.size());
		for (size_t b = 0; b < boxes.size(); b++)
			for (size_t i = 0; i < VIGIE_POINTS; i++)
				out[b].push_back(to_picture[b](dlib::impl::location(shapes[b], i)));
		return out;
	}

private:
	static constexpr long coordinates = 2 * VIGIE_POINTS;
	using shape = dlib::matrix<float, 0, 1>;

	// buffers holds what one box needs in one level: the place and the value of each pixel, and the node reached in each tree.
	struct buffers {
		std::vector<double> x, y;
		std::vector<float> values;
		std::vector<uint32_t> nodes;
	};
	struct split {
		uint16_t first, second; // which two pixels are compared
		float threshold;
	};
	// level holds trees of one size: splits and leaves of a tree together, the
	// leaves with as many values as a shape.
	struct level {
		size_t trees, splits;
		std::vector<split> split_of;
		std::vector<float> leaf_of;
		// Each pixel that the trees compare lies at an offset from one of the points, its anchor.
		std::vector<int> anchors;
		std::vector<float> across, down;
	};

	level flatten(const std::vector<dlib::impl::regression_tree> &forest, size_t pixels) const {
		level l{forest.size(), forest.empty() ? 0 : forest[0].splits.size(), {}, {}, {}, {}, {}};
		if (pixels > UINT16_MAX || (l.splits & (l.splits + 1)) != 0)
			throw dlib::error("the landmark model has too many pixels, or trees that are not complete");
		for (const auto &tree : forest) {
			if (tree.splits.size() != l.splits || tree.leaf_values.size() != l.splits + 1)
				throw dlib::error("the landmark model has trees of several sizes");
			for (const auto &s : tree.splits) {
				if (s.idx1 >= pixels || s.idx2 >= pixels)
					throw dlib::error("the landmark model compares pixels that it does not have");
				l.split_of.push_back({uint16_t(s.idx1), uint16_t(s.idx2), s.thresh});
			}
			for (const auto &leaf : tree.leaf_values) {
				if (leaf.size() != initial.size())
					throw dlib::error("the landmark model has leaves of several sizes");
				l.leaf_of.insert(l.leaf_of.end(), leaf.begin(), leaf.end());
			}
		}
		return l;
	}

	// place_pixels finds where a level's pixels lie in the picture, plus a half so that truncating rounds them.
	static void place_pixels(const level &l, const shape &current, const dlib::point_transform_affine &from_initial,
		const dlib::point_transform_affine &to_picture, buffers &b) {
		const dlib::matrix<float, 2, 2> turn = dlib::matrix_cast<float>(from_initial.get_m());
		const dlib::matrix<double, 2, 2> scale = to_picture.get_m();
		const dlib::dpoint origin = to_picture.get_b();
		const float *points = &current(0);
		const size_t n = l.anchors.size();
		b.x.resize(n);
		b.y.resize(n);
#pragma GCC ivdep
		for (size_t i = 0; i < n; i++) {
			const float x = turn(0, 0) * l.across[i] + turn(0, 1) * l.down[i] + points[2 * l.anchors[i]];
			const float y = turn(1, 0) * l.across[i] + turn(1, 1) * l.down[i] + points[2 * l.anchors[i] + 1];
			b.x[i] = scale(0, 0) * x + scale(0, 1) * y + origin.x() + 0.5;
			b.y[i] = scale(1, 0) * x + scale(1, 1) * y + origin.y() + 0.5;
		}
	}

	// read_pixels takes the brightness at each place, and zero outside the picture.
	template <typename image_type> static void read_pixels(const image_type &picture, buffers &b) {
		const double width = double(picture.nc()), height = double(picture.nr());
		b.values.resize(b.x.size());
		for (size_t i = 0; i < b.values.size(); i++) {
			const double x = b.x[i], y = b.y[i];
			const bool inside = x >= 0 && y >= 0 && x < width && y < height;
			b.values[i] = inside ? dlib::get_pixel_intensity(picture(long(y), long(x))) : 0;
		}
	}

	// descend_trees takes one step in all trees at a time, without a branch, so that no step waits for the one before.
	static void descend_trees(const level &l, buffers &b) {
		b.nodes.assign(l.trees, 0);
		for (size_t left = l.splits; left > 0; left /= 2)
			for (size_t t = 0; t < l.trees; t++) {
				const split &s = l.split_of[t * l.splits + b.nodes[t]];
				b.nodes[t] = 2 * b.nodes[t] + 2 - uint32_t(b.values[s.first] - b.values[s.second] > s.threshold);
			}
	}

	// add_leaves moves a shape by the leaf reached in each tree. Eight of the sums share two vector registers.
	static void add_leaves(const level &l, const std::vector<uint32_t> &nodes, shape &current) {
		static_assert(coordinates == 10, "a shape is eight values and one more point");
		typedef float four __attribute__((vector_size(4 * sizeof(float)), aligned(sizeof(float)), may_alias));
		four *head = reinterpret_cast<four *>(&current(0));
		four first = head[0], second = head[1];
		float x = current(8), y = current(9);
		for (size_t t = 0; t < l.trees; t++) {
			const float *leaf = &l.leaf_of[(t * (l.splits + 1) + nodes[t] - l.splits) * coordinates];
			first += reinterpret_cast<const four *>(leaf)[0];
			second += reinterpret_cast<const four *>(leaf)[1];
			x += leaf[8];
			y += leaf[9];
		}
		head[0] = first;
		head[1] = second;
		current(8) = x;
		current(9) = y;
	}

	vigie_kernels kernels;
	shape initial;
	std::vector<level> levels;
};

} // namespace vigie

#endif
