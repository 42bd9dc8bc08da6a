// Preloaded into a program, this hides AVX-512 from it and its children, to measure as on a cheap processor. Compiled with
// HIDE_AVX it leaves only x86-64-v2. The ONNX Runtime has no switch for that.
//
// The kernel makes each CPUID instruction of the process fault, and the handler answers in its place.
#define _GNU_SOURCE
#include <asm/prctl.h>
#include <cpuid.h>
#include <signal.h>
#include <string.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

extern int __sigaction(int, const struct sigaction *, struct sigaction *);

// program_handler is what the program has installed for its own faults.
static struct sigaction program_handler;

static long allow_cpuid(int allowed) { return syscall(SYS_arch_prctl, ARCH_SET_CPUID, allowed); }

static void answer_cpuid(greg_t *registers) {
	const unsigned leaf = registers[REG_RAX], subleaf = registers[REG_RCX];
	unsigned a, b, c, d;
	allow_cpuid(1);
	__cpuid_count(leaf, subleaf, a, b, c, d);
	allow_cpuid(0);
	if (leaf == 7 && subleaf == 0) {
		b &= ~(bit_AVX512F | bit_AVX512DQ | bit_AVX512IFMA | bit_AVX512CD | bit_AVX512BW | bit_AVX512VL);
		c &= ~(bit_AVX512VBMI | bit_AVX512VBMI2 | bit_AVX512VNNI | bit_AVX512BITALG | bit_AVX512VPOPCNTDQ);
	}
#ifdef HIDE_AVX
	if (leaf == 1)
		c &= ~(bit_AVX | bit_FMA | bit_F16C);
	if (leaf == 7) {
		b &= ~(bit_AVX2 | bit_BMI | bit_BMI2);
		c &= ~(bit_VAES | bit_VPCLMULQDQ);
	}
#endif
	registers[REG_RAX] = a;
	registers[REG_RBX] = b;
	registers[REG_RCX] = c;
	registers[REG_RDX] = d;
	registers[REG_RIP] += 2;
}

static void handle_fault(int number, siginfo_t *info, void *context) {
	greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
	if (info->si_code == SI_KERNEL && memcmp((void *)registers[REG_RIP], "\x0f\xa2", 2) == 0)
		answer_cpuid(registers);
	else if (program_handler.sa_flags & SA_SIGINFO)
		program_handler.sa_sigaction(number, info, context);
	else
		__sigaction(number, &program_handler, NULL); // The instruction faults again, now into that handler.
}

// sigaction keeps handle_fault ahead of the program's handler.
int sigaction(int number, const struct sigaction *action, struct sigaction *old) {
	if (number != SIGSEGV)
		return __sigaction(number, action, old);
	if (old)
		*old = program_handler;
	if (action)
		program_handler = *action;
	return 0;
}

__attribute__((constructor)) static void hide_avx512(void) {
	struct sigaction action = {.sa_sigaction = handle_fault, .sa_flags = SA_SIGINFO | SA_ONSTACK};
	sigfillset(&action.sa_mask);
	__sigaction(SIGSEGV, &action, NULL);
	if (allow_cpuid(0) != 0) {
		static const char text[] = "AVX-512 cannot be hidden: /proc/cpuinfo lacks the flag cpuid_fault\n";
		(void)!write(STDERR_FILENO, text, sizeof text - 1);
		_exit(1);
	}
}
