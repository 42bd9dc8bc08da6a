#!/usr/bin/env bash
# build.sh OUTPUT builds the peer of the search benchmark. Debian's FAISS has no AVX2, so it takes conda-forge's
# where micromamba can install it, and otherwise OpenBLAS.
set -euo pipefail
output=$(realpath -m "$1")
prefix=$(dirname "$output")/faiss
compile=("${VIGIE_CXX:-${CXX:-g++}}" -std=c++23 -O3 -march=native -o "$output" "$(dirname "$0")/peers.cc")
mkdir -p "$(dirname "$output")"

if [ -f "$prefix/lib/libfaiss_avx2.so" ] || micromamba create -q -y -p "$prefix" -c conda-forge 'libfaiss-avx2=1.7.4=*cpu'; then
  # The headers include each other as <faiss/…>.
  ln -sfn faiss_avx2 "$prefix/include/faiss"
  "${compile[@]}" -DWITH_FAISS -I"$prefix/include" -L"$prefix/lib" -Wl,-rpath,"$prefix/lib" -lfaiss_avx2
else
  echo "*** No AVX2 build of FAISS could be installed with micromamba. The peer is OpenBLAS." >&2
  "${compile[@]}" -lopenblas
fi
