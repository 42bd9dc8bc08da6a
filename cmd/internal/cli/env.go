package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/hint"
	"vigie/matcher/face/dlib"
	"vigie/node/config"
)

// Env is one run of vigie: its streams, its environment and the flags that subcommands share.
type Env struct {
	In       io.Reader
	Out, Err io.Writer
	Getenv   func(string) string
	// Version is the version that the linker set, or "".
	Version string
	// Now is the time at which 'vigie init' makes a cluster, or nil for the present. Only the demonstration sets it.
	Now func() time.Time

	JSON bool
	// Explain asks for the figures of a lead on a terminal too.
	Explain bool
	// ConfigFile and ContextFile are the values of --config and --context, or "".
	ConfigFile  string
	ContextFile string
	link        linkFlags
	lang        string
	// clients are those that DialWith has made.
	clients  []*client.Client
	voters   *voters
	progress Progress
}

// AddConfigFlag adds --config to a command that reads the configuration file.
func (env *Env) AddConfigFlag(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&env.ConfigFile, "config", "c", "",
		"configuration file (default $VIGIE_CONFIG, ./vigie.yaml or /etc/vigie/vigie.yaml)")
	_ = cmd.MarkFlagFilename("config", "yaml", "yml")
}

// LoadConfig reads the configuration file that --config or the environment names.
func (env *Env) LoadConfig() (*config.Config, error) {
	path := config.Find(env.ConfigFile, env.Getenv)
	c, err := config.Load(path)
	var problems config.Problems
	switch {
	case err == nil:
		return c, nil
	case errors.As(err, &problems):
		return nil, hint.Wrap(problems, "Every key is explained by 'vigie config example'.")
	case errors.Is(err, fs.ErrPermission):
		return nil, hint.Wrap(fmt.Errorf("read the configuration: %w", err),
			"Run it as the node's user, through vigie-run. If root has copied the file there: chown vigie: %s", ShellQuote(path))
	}
	return nil, hint.Wrap(fmt.Errorf("read the configuration: %w", err),
		"Begin with 'vigie init' (new cluster) or 'vigie join' (one more node); both write it.")
}

// BuildInfo describes this build of the program; 'vigie version --json' prints it.
type BuildInfo struct {
	Version  string `json:"version"`
	Revision string `json:"revision"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
	// FaceEngine reports whether the face engine is compiled in.
	FaceEngine bool `json:"face_engine"`
}

// Build describes this build. Without a version from the linker it reports the module's version.
func (env *Env) Build() BuildInfo {
	b := BuildInfo{Version: env.Version, Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH, FaceEngine: dlib.Available()}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return b
	}
	b.Version = cmp.Or(b.Version, info.Main.Version)
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			b.Revision = s.Value
		}
	}
	return b
}
