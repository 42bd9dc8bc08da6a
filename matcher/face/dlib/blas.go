//go:build cgo && !nodlib

package dlib

/*
#cgo LDFLAGS: -ldl
#define _GNU_SOURCE
#include <dlfcn.h>
#include <malloc.h>

// OpenBLAS reads its environment when it is loaded, which is before main, so
// the thread count is set through its own call. It is looked up at run time:
// another BLAS may stand behind libblas.so.3.
static int vigie_blas_single(void) {
	void (*set)(int) = (void (*)(int))dlsym(RTLD_DEFAULT, "openblas_set_num_threads");
	int (*get)(void) = (int (*)(void))dlsym(RTLD_DEFAULT, "openblas_get_num_threads");
	if (!set || !get)
		return 0;
	set(1);
	return get();
}

// When OpenBLAS is loaded it starts a thread for each further core, and each spins for about 0.1 s in wait for work. That is more
// than a whole command costs. This stops them, as OpenBLAS itself does before a fork; it starts them again if it needs them.
__attribute__((constructor)) static void vigie_blas_stop_threads(void) {
	int (*stop)(void) = (int (*)(void))dlsym(RTLD_DEFAULT, "blas_thread_shutdown_");
	if (stop)
		stop();
}

static void vigie_few_arenas(void) {
#ifdef M_ARENA_MAX
	mallopt(M_ARENA_MAX, 2);
#endif
}

static void vigie_trim(void) {
#ifdef __GLIBC__
	malloc_trim(0);
#endif
}
*/
import "C"

// singleBLASThread holds OpenBLAS at one thread and gives the thread count
// afterwards; 0 when BLAS is not OpenBLAS.
func singleBLASThread() int { return int(C.vigie_blas_single()) }

// fewArenas bounds the heaps that malloc keeps: Go moves calls between threads,
// and every thread would otherwise fill a heap of its own. Other limits of malloc
// stay as they are: a low mapping threshold costs 8 ms of page faults a photo.
func fewArenas() { C.vigie_few_arenas() }

// releaseFreed gives the system back what malloc holds unused, such as the buffers in which models were read.
func releaseFreed() { C.vigie_trim() }
