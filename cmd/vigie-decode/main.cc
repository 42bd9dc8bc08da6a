// vigie-decode turns PDF pages and TIFF files into pixels. It is a program of its own because it links GPL libraries (ADR 0042).
// The first process only passes bytes on. Each file is decoded by a new child, which has no right but to write to a pipe.
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <new>

#include <seccomp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "decode.h"

// Vigie refuses by their headers the files that need a third of this memory, and gives up on a photo after 30 s.
constexpr rlim_t max_memory = 512 << 20;
constexpr unsigned max_seconds = 25;

// confine bounds memory and time, and takes away files, network and other processes.
static bool confine(size_t file_bytes) {
	rlimit memory{max_memory + file_bytes, max_memory + file_bytes};
	setrlimit(RLIMIT_AS, &memory); // This fails only where a lower limit is in force.
	alarm(max_seconds);
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ERRNO(EPERM));
	for (const char *name : {"write", "brk", "mmap", "munmap", "mremap", "madvise", "futex", "getrandom", "exit_group"})
		seccomp_rule_add(filter, SCMP_ACT_ALLOW, seccomp_syscall_resolve_name(name), 0);
	// Where the kernel has no filters, the face worker has none either, and runs only if a person has accepted that.
	return seccomp_load(filter) == 0 || (prctl(PR_SET_SECCOMP, 2, nullptr) < 0 && errno != EFAULT);
}

static Status decode_file(const Request &request, const std::string &file) try {
	return request.task == DRAW_PDF ? draw_pdf(request, file) : read_tiff(request, file);
} catch (const std::bad_alloc &) {
	return OVER_LIMIT;
}

// run_child passes on the rows that a child makes of the file. Whatever the child does, the answer keeps to the protocol.
static int run_child(const Request &request, const std::string &file) {
	int ends[2], status = 0;
	pid_t child = pipe(ends) ? -1 : fork();
	if (child < 0)
		_exit(1);
	if (child == 0) {
		dup2(ends[1], STDOUT_FILENO);
		close(STDIN_FILENO);
		closefrom(STDERR_FILENO); // The libraries' messages may quote the file.
		status = confine(file.size()) ? decode_file(request, file) : DAMAGED;
		_exit(fflush(stdout) ? DAMAGED : status);
	}
	close(ends[1]);
	FILE *from = fdopen(ends[0], "r");
	std::string row(1 + request.row_bytes, ROW);
	int64_t rows = 0;
	for (; rows < request.rows && fread(&row[1], request.row_bytes, 1, from); rows++)
		fwrite(row.data(), row.size(), 1, stdout);
	fclose(from);
	waitpid(child, &status, 0);
	if (WIFSIGNALED(status))
		return WTERMSIG(status) == SIGALRM ? OVER_LIMIT : DAMAGED;
	status = WEXITSTATUS(status);
	return status >= ROW || (status == DONE && rows < request.rows) ? DAMAGED : status;
}

int main(int argc, char **) {
	if (argc > 1 || isatty(STDIN_FILENO)) {
		fputs("vigie-decode reads PDF and TIFF files for vigie, which starts it. It is not run by hand.\n", stderr);
		return 2;
	}
	closefrom(STDERR_FILENO + 1); // The face worker's pipes to the node are inherited.
	prctl(PR_SET_DUMPABLE, 0);    // A core dump would hold faces.
	fputs(greeting, stdout);
	for (Request request; fflush(stdout) == 0 && fread(&request, sizeof request, 1, stdin);) {
		if (request.file_bytes < 0 || request.file_bytes > 1 << 30 || request.row_bytes < 1 || request.row_bytes > 1 << 22)
			return 1;
		std::string file(request.file_bytes, 0);
		if (fread(file.data(), 1, file.size(), stdin) != file.size())
			return 1;
		putchar(run_child(request, file));
	}
}
