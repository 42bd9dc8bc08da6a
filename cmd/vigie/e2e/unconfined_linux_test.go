//go:build e2e

package e2e

import (
	"context"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/elastic/go-seccomp-bpf"
)

// runWithoutSeccomp returns what the program prints on a machine that lets it install no filter, as some containers do.
func runWithoutSeccomp(t *testing.T, env []string, args ...string) string {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, vigieBinary(t), args...)
	cmd.Env = append(env, "HOME="+t.TempDir())
	printed := make(chan string)
	go func() {
		runtime.LockOSThread() // The thread has the filter for good, and ends with this goroutine.
		err := seccomp.LoadFilter(seccomp.Filter{NoNewPrivs: true, Policy: seccomp.Policy{
			DefaultAction: seccomp.ActionAllow, Syscalls: []seccomp.SyscallGroup{{Action: seccomp.ActionErrno, Names: []string{"seccomp"}}},
		}})
		if err != nil {
			printed <- err.Error()
			return
		}
		out, _ := cmd.CombinedOutput()
		printed <- string(out)
	}()
	return <-printed
}

// TestE2ENoPhotoIsReadWithoutASandbox tries a node and the commands that decode by themselves.
func TestE2ENoPhotoIsReadWithoutASandbox(t *testing.T) {
	t.Parallel()
	modelsDir, portraits := needFaces(t)
	dir, v := t.TempDir(), &cli{t: t, env: map[string]string{"HOME": t.TempDir()}}
	v.ok("init", "--config", dir+"/vigie.yaml", "--data-dir", dir+"/data", "--country", "SEN", "--authority", "Police",
		"--api", freeAddr(t), "--cluster", freeAddr(t), "--set", "faces.models_dir="+modelsDir)
	scan := []string{"mrz", "scan", "--local", filepath.Join(portraits, "profile-picture-1.jpg")}
	for _, command := range [][]string{
		{"serve", "--config", dir + "/vigie.yaml"}, scan, {"evaluate", "faces", portraits, "--models", modelsDir},
	} {
		v.has(runWithoutSeccomp(t, nil, command...), "can't be read in a sandbox", "VIGIE_UNCONFINED=1")
	}
	if out := runWithoutSeccomp(t, []string{"VIGIE_UNCONFINED=1"}, scan...); !strings.Contains(out, "No machine-readable zone") {
		t.Errorf("a person has accepted it, and the picture is not read:\n%s", out)
	}
}
