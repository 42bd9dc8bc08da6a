// peers runs the exact search that vigie is measured against: FAISS's flat index if it is built WITH_FAISS, and otherwise
// a scan with OpenBLAS. The benchmark (benchmarks/search) starts it, sends one command a line and reads one line for each:
//
//   data PATH N DIM        index N rows of DIM float32; answers "faiss" or "blas"
//   queries PATH N DIM     read the queries
//   search K COUNT         search the first COUNT queries, one at a time
//
// It answers "ok …" or "error …". search answers the nanoseconds of the whole loop by the monotonic clock, and K row
// numbers a query, nearest first, -1 where there is none.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <fstream>
#include <iostream>
#include <memory>
#include <numeric>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#ifdef WITH_FAISS
#include <faiss/IndexFlat.h>
#else
#include <cblas.h>
#endif

namespace {

struct Matrix {
  std::vector<float> values;
  size_t n = 0, dim = 0;

  const float *row(size_t i) const { return values.data() + i * dim; }
};

Matrix readMatrix(std::istream &in) {
  Matrix m;
  std::string path;
  if (!(in >> path >> m.n >> m.dim)) throw std::runtime_error("PATH N DIM expected");
  m.values.resize(m.n * m.dim);
  std::ifstream file(path, std::ios::binary);
  if (!file.read(reinterpret_cast<char *>(m.values.data()), m.values.size() * sizeof(float)))
    throw std::runtime_error("cannot read the shared file");
  return m;
}

// Index finds the rows with the largest inner product. The rows have unit norm, so those are the nearest.
#ifdef WITH_FAISS
class Index {
public:
  static constexpr const char *kName = "faiss";

  explicit Index(Matrix rows) : flat_(rows.dim) { flat_.add(rows.n, rows.row(0)); }

  void search(const float *query, size_t k, int64_t *out) {
    std::vector<float> products(k);
    flat_.search(1, query, k, products.data(), out);
  }

private:
  faiss::IndexFlatIP flat_;
};
#else
class Index {
public:
  static constexpr const char *kName = "blas";

  explicit Index(Matrix rows) : rows_(std::move(rows)), products_(rows_.n), ids_(rows_.n) { std::iota(ids_.begin(), ids_.end(), 0); }

  void search(const float *query, size_t k, int64_t *out) {
    cblas_sgemv(CblasRowMajor, CblasNoTrans, rows_.n, rows_.dim, 1, rows_.row(0), rows_.dim, query, 1, 0, products_.data(), 1);
    auto isNearer = [this](int64_t a, int64_t b) { return products_[a] > products_[b]; };
    std::partial_sort_copy(ids_.begin(), ids_.end(), out, out + k, isNearer);
  }

private:
  Matrix rows_;
  std::vector<float> products_;
  std::vector<int64_t> ids_;
};
#endif

class Peer {
public:
  std::string run(const std::string &line) {
    std::istringstream in(line);
    std::string command;
    in >> command;
    if (command == "data") {
      index_ = std::make_unique<Index>(readMatrix(in));
      return std::string("ok ") + Index::kName;
    }
    if (command == "queries") {
      queries_ = readMatrix(in);
      return "ok";
    }
    if (command == "search") return search(in);
    throw std::runtime_error("no such command");
  }

private:
  std::unique_ptr<Index> index_;
  Matrix queries_;

  std::string search(std::istream &in) {
    size_t k, count;
    if (!(in >> k >> count) || k == 0 || count > queries_.n)
      throw std::runtime_error("K COUNT expected, within the queries");
    if (!index_) throw std::runtime_error("nothing to search");
    std::vector<int64_t> ids(count * k, -1);
    auto start = std::chrono::steady_clock::now();
    for (size_t i = 0; i < count; i++) index_->search(queries_.row(i), k, &ids[i * k]);
    std::chrono::nanoseconds took = std::chrono::steady_clock::now() - start;
    std::ostringstream answer;
    answer << "ok " << took.count();
    for (int64_t id : ids) answer << ' ' << id;
    return answer.str();
  }
};

} // namespace

int main() {
  Peer peer;
  std::string line;
  while (std::getline(std::cin, line)) {
    try {
      std::cout << peer.run(line) << std::endl;
    } catch (const std::exception &e) {
      std::cout << "error " << e.what() << std::endl;
    }
  }
  return 0;
}
