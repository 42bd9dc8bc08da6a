package search

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
	"unsafe"
)

// peers is the running program of benchmarks/peers with the vectors that it
// shares with this one.
type peers struct {
	cmd  *exec.Cmd
	in   io.WriteCloser
	out  *bufio.Reader
	dir  string
	name string // of the contender, known once data is loaded
}

// startPeers starts the program. The vectors go through files in memory.
func startPeers(program string) (*peers, error) {
	dir, err := os.MkdirTemp("/dev/shm", "vigie-peers-")
	if err != nil {
		return nil, fmt.Errorf("make the shared folder: %w", err)
	}
	p := &peers{cmd: exec.Command(program), dir: dir}
	p.cmd.Stderr = os.Stderr
	// Huge pages for what the peers copy, as our own arrays have them.
	p.cmd.Env = append(os.Environ(), "OMP_NUM_THREADS=1", "OPENBLAS_NUM_THREADS=1", "GLIBC_TUNABLES=glibc.malloc.hugetlb=1",
		// No thread may spin while it is another contender's turn.
		"OMP_WAIT_POLICY=passive", "GOMP_SPINCOUNT=0", "OPENBLAS_THREAD_TIMEOUT=4")
	if p.in, err = p.cmd.StdinPipe(); err == nil {
		var out io.ReadCloser
		if out, err = p.cmd.StdoutPipe(); err == nil {
			p.out = bufio.NewReaderSize(out, 1<<20)
			err = p.cmd.Start()
		}
	}
	if err != nil {
		_ = os.RemoveAll(dir)
		return nil, fmt.Errorf("start the peers: %w", err)
	}
	return p, nil
}

// close ends the program and removes the shared files.
func (p *peers) close() error {
	err := p.in.Close()
	err = errors.Join(err, p.cmd.Wait(), os.RemoveAll(p.dir))
	if err != nil {
		return fmt.Errorf("end the peers: %w", err)
	}
	return nil
}

// do sends a command and gives the words of its answer.
func (p *peers) do(format string, args ...any) ([]string, error) {
	command := fmt.Sprintf(format, args...)
	name, _, _ := strings.Cut(command, " ")
	if _, err := io.WriteString(p.in, command+"\n"); err != nil {
		return nil, fmt.Errorf("peers: %s: %w", name, err)
	}
	line, err := p.out.ReadString('\n')
	if err != nil {
		return nil, fmt.Errorf("peers: %s: %w", name, err)
	}
	words := strings.Fields(line)
	if len(words) == 0 || words[0] != "ok" {
		return nil, fmt.Errorf("peers: %s: %s", name, strings.TrimSpace(line))
	}
	return words[1:], nil
}

// load shares a gallery's rows and queries.
func (p *peers) load(d *data) error {
	library, err := p.share("data", d.rows, d.dim)
	if err != nil {
		return err
	}
	p.name = blasName
	if slices.Contains(library, "faiss") {
		p.name = faissName
	}
	_, err = p.share("queries", slices.Concat(d.queries.rows...), d.dim)
	return err
}

// share hands vectors over in the machine's byte order. The file is unlinked as
// soon as the program has read it, so that nothing stays behind.
func (p *peers) share(command string, v []float32, dim int) ([]string, error) {
	file := filepath.Join(p.dir, command)
	defer os.Remove(file)
	b := unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(v))), len(v)*4)
	if err := os.WriteFile(file, b, 0o600); err != nil {
		return nil, fmt.Errorf("share vectors: %w", err)
	}
	return p.do("%s %s %d %d", command, file, len(v)/dim, dim)
}

// search runs the first queries and gives the time of the peer's own loop and
// the rows that it found for each.
func (p *peers) search(k, count int) (time.Duration, [][]int64, error) {
	words, err := p.do("search %d %d", k, count)
	if err != nil {
		return 0, nil, err
	}
	numbers := make([]int64, len(words))
	for i, w := range words {
		if numbers[i], err = strconv.ParseInt(w, 10, 64); err != nil {
			return 0, nil, fmt.Errorf("peers: search: %w", err)
		}
	}
	if len(numbers) != 1+count*k {
		return 0, nil, fmt.Errorf("peers: search: %d numbers for %d queries", len(numbers), count)
	}
	return time.Duration(numbers[0]), slices.Collect(slices.Chunk(numbers[1:], k)), nil
}

// ask returns the peer's pass. It fails if the peer misses the nearest row, since its time would then mean nothing.
func (p *peers) ask(t *truth) pass {
	return func(_ context.Context, queries int) (time.Duration, error) {
		took, found, err := p.search(nearestCount, queries)
		for i, rows := range found {
			if !slices.Contains(rows, int64(t.best[i][0].row)) {
				return 0, fmt.Errorf("query %d misses the nearest row", i)
			}
		}
		return took, err
	}
}
