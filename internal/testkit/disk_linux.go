package testkit

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// NewDisk returns the folder of a new disk in memory. size is as in "96m", and flags are those of mount(2).
func NewDisk(t testing.TB, size string, flags uintptr) string {
	t.Helper()
	dir := t.TempDir()
	Mount(t, dir, size, flags)
	return dir
}

// Mount puts a new disk in memory at dir until the test ends. It skips the test without the right to mount.
func Mount(t testing.TB, dir, size string, flags uintptr) {
	t.Helper()
	if err := unix.Mount("tmpfs", dir, "tmpfs", flags, "size="+size); err != nil {
		t.Skipf("no right to mount a small file system: %v", err)
	}
	UnmountAtEnd(t, dir)
}

// UnmountAtEnd removes the disk at dir when the test ends, and fails the test if its process still holds a file there. The disk goes
// in any case, and other processes can't prevent that: a parallel test's child has all open files between its fork and its exec.
func UnmountAtEnd(t testing.TB, dir string) {
	t.Cleanup(func() {
		if held := ListHeld(dir); len(held) > 0 {
			t.Errorf("files are still open or mapped at the end of the test: %q", held)
		}
		if err := unix.Unmount(dir, unix.MNT_DETACH); err != nil {
			t.Errorf("unmounting %s: %v", dir, err)
		}
	})
}

// ListHeld returns the files under dir that this process has open or mapped. It leaves out deleted files, because raft closes the file
// of a snapshot that ran out of room only when that is collected.
func ListHeld(dir string) (held []string) {
	add := func(path string) {
		if strings.HasPrefix(path+"/", dir+"/") && !strings.HasSuffix(path, " (deleted)") {
			held = append(held, path)
		}
	}
	links, _ := filepath.Glob("/proc/self/fd/*") // Without /proc nothing is known to be held.
	for _, link := range links {
		if target, err := os.Readlink(link); err == nil {
			add(target)
		}
	}
	mappings, _ := os.ReadFile("/proc/self/maps")
	for line := range strings.Lines(string(mappings)) {
		if at := strings.Index(line, "/"); at >= 0 {
			add(strings.TrimSpace(line[at:]))
		}
	}
	return held
}

// FillDisk writes a file until its disk is full.
func FillDisk(t testing.TB, path string) {
	t.Helper()
	f, err := os.Create(path)
	Must(t, err)
	defer f.Close()
	for _, size := range []int{1 << 20, 4 << 10} {
		for err == nil {
			_, err = f.Write(make([]byte, size))
		}
		if !errors.Is(err, unix.ENOSPC) {
			t.Fatal(err)
		}
		err = nil
	}
}
