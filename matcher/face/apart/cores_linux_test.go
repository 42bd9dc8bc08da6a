package apart

import (
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// TestConfinedWorkerKeepsItsCores checks that the runtime no longer counts the cores, which it would do without the CPU quota. A test
// can't set a quota, so it changes the cores that the worker may use. The runtime would follow that once a second.
func TestConfinedWorkerKeepsItsCores(t *testing.T) {
	if runtime.GOMAXPROCS(0) < 2 || os.Getenv("GOMAXPROCS") != "" {
		t.Skip("only Linux with two cores, and without GOMAXPROCS, can tell")
	}
	e, _ := open(t)
	ask := func(word string) (number int) {
		_, _, err := e.Extract(t.Context(), photo(word))
		_, answer, _ := strings.Cut(fmt.Sprint(err), word+" ")
		if _, err := fmt.Sscan(answer, &number); err != nil {
			t.Fatal(word, err)
		}
		return number
	}
	before := ask("cores")
	var cores unix.CPUSet
	if err := unix.SchedGetaffinity(0, &cores); err != nil {
		t.Fatal(err)
	}
	for core := 0; cores.Count() > 1; core++ {
		cores.Clear(core)
	}
	threads, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", ask("pid")))
	if err != nil {
		t.Fatal(err)
	}
	for _, thread := range threads {
		id, _ := strconv.Atoi(thread.Name())
		if err := unix.SchedSetaffinity(id, &cores); err != nil {
			t.Fatal(err)
		}
	}
	for range 25 {
		time.Sleep(100 * time.Millisecond)
		if now := ask("cores"); now != before {
			t.Fatalf("the worker had %d cores, and counts %d after its confinement", before, now)
		}
	}
}
