// Package dlib runs dlib's face models and libjpeg. Call Open for a Recognizer, which is the fast path, or OpenReference for
// go-face. In a build without cgo, or with the tag nodlib, both fail with ErrAbsent.
//
// On the same pixels a Recognizer gives go-face's boxes and landmarks, and encodings that differ by rounding alone;
// CheckReference tests that. The Recognizer exists because go-face takes only JPEGs, encodes every face before the caller can
// pick one, gives no score, and works on one photo at a time. go-face's Classify is never called, because it compares the
// squared distance with the tolerance.
//
// JPEGs are strangers' bytes read by C. The caller has judged the header, and libjpeg must read the same numbers from it.
// Memory, scans and time are bounded, a warning that means lost pixels is an error, and no C++ object lies between setjmp and
// longjmp. Pixels do not depend on the CPU; the last bits of a template may.
//
// BLAS is held at one thread, since the workers already fill the cores. go-face asks for -march=native, so the Makefile builds
// with CXX=cxx-portable, whose programs run on other machines too. On amd64 it compiles for x86-64-v2, and on a lesser CPU cpu.c
// ends the program with a sentence that names what is missing. The engine chooses wider kernels at run time.
package dlib
