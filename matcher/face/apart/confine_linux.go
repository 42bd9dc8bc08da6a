package apart

import (
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"

	"github.com/elastic/go-seccomp-bpf"
	"github.com/elastic/go-seccomp-bpf/arch"
	"golang.org/x/sys/unix"

	"vigie/matcher/face/internal/decoder"
)

// needed are the system calls of a process that computes, allocates and speaks over
// pipes that it has: no file, socket, program or other process can be opened with them.
// Anything else is answered with EPERM.
const needed = `
	read write readv writev close fstat lseek fcntl
	mmap munmap mprotect mremap madvise brk mincore membarrier
	futex futex_waitv nanosleep clock_nanosleep clock_gettime clock_getres gettimeofday time restart_syscall
	sched_yield sched_getaffinity getcpu getpid gettid getrusage sysinfo uname times
	clone clone3 set_robust_list rseq set_tid_address exit exit_group arch_prctl
	rt_sigaction rt_sigprocmask rt_sigreturn sigaltstack tgkill
	timer_create timer_settime timer_delete setitimer
	epoll_create1 epoll_ctl epoll_wait epoll_pwait epoll_pwait2 eventfd2 poll ppoll
	getrandom`

// roomPerWorker is what each photo may add to the process's memory: several times what
// the engine's own limits let through.
const roomPerWorker = 1 << 30

// Confine gives up every right that the engine does not need once its models are
// loaded, for good and for all threads: files, network, other programs and processes.
// It bounds memory and forbids core dumps, which would hold faces. It first starts
// the programs that decode PDF and TIFF, which confine themselves.
func Confine(workers int) error {
	decoder.Reserve(workers)
	// The runtime reads a container's CPU quota again and again. Once it may not, it would take all cores of the host.
	runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	if err := unix.Setrlimit(unix.RLIMIT_CORE, &unix.Rlimit{}); err != nil {
		return fmt.Errorf("forbidding core dumps: %w", err)
	}
	used, err := dataSize()
	if err != nil {
		return err
	}
	limit := used + uint64(workers)*roomPerWorker
	if err := unix.Setrlimit(unix.RLIMIT_DATA, &unix.Rlimit{Cur: limit, Max: limit}); err != nil {
		return fmt.Errorf("bounding the memory: %w", err)
	}
	info, err := arch.GetInfo("")
	if err != nil {
		return fmt.Errorf("confining the face worker: %w", err)
	}
	var allowed []string
	for _, name := range strings.Fields(needed) {
		if _, here := info.SyscallNames[name]; here {
			allowed = append(allowed, name)
		}
	}
	filters := append(bounds(os.Getpid()), seccomp.Policy{
		DefaultAction: seccomp.ActionErrno, Syscalls: []seccomp.SyscallGroup{{Action: seccomp.ActionAllow, Names: allowed}},
	})
	for _, p := range filters { // the strictest answer of all of them counts; the last forbids to add more
		if err := seccomp.LoadFilter(seccomp.Filter{NoNewPrivs: true, Flag: seccomp.FilterFlagTSync, Policy: p}); err != nil {
			return fmt.Errorf("confining the face worker: %w", err)
		}
	}
	return nil
}

// bounds are what the system calls in needed may not be used for: to reach another
// process, or to leave one behind. Each is a filter of its own, since the library's
// filters forget which call they look at once an argument was compared.
func bounds(pid int) (out []seccomp.Policy) {
	deny := func(g seccomp.SyscallGroup) {
		out = append(out, seccomp.Policy{DefaultAction: seccomp.ActionAllow, Syscalls: []seccomp.SyscallGroup{g}})
	}
	denyIf := func(name string, c ...seccomp.Condition) {
		deny(seccomp.SyscallGroup{Action: seccomp.ActionErrno, NamesWithCondtions: []seccomp.NameWithConditions{{Name: name, Conditions: c}}})
	}
	// Signals go to this process alone.
	denyIf("tgkill", seccomp.Condition{Argument: 0, Operation: seccomp.NotEqual, Value: uint64(pid)})
	// Of fcntl: flags and copies of descriptors, not whom a signal is sent to.
	denyIf("fcntl", seccomp.Condition{Argument: 1, Operation: seccomp.GreaterThan, Value: unix.F_SETFL}, seccomp.Condition{Argument: 1, Operation: seccomp.NotEqual, Value: unix.F_DUPFD_CLOEXEC})
	// Threads, not processes. What clone3 asks for is in memory, where a filter can't
	// look: the C library uses clone when there is none.
	denyIf("clone", seccomp.Condition{Argument: 0, Operation: seccomp.BitsNotSet, Value: unix.CLONE_THREAD})
	deny(seccomp.SyscallGroup{Action: seccomp.ActionErrno | seccomp.Action(unix.ENOSYS), Names: []string{"clone3"}})
	return out
}

// dataSize is what RLIMIT_DATA counts of this process now, in bytes.
func dataSize() (uint64, error) {
	b, err := os.ReadFile("/proc/self/status")
	if err != nil {
		return 0, fmt.Errorf("reading this process's memory: %w", err)
	}
	_, rest, _ := strings.Cut(string(b), "\nVmData:")
	fields := strings.Fields(rest)
	if len(fields) == 0 {
		return 0, fmt.Errorf("reading this process's memory: no VmData")
	}
	kib, err := strconv.ParseUint(fields[0], 10, 64)
	return kib << 10, err
}
