package cli

import (
	"runtime"
	"runtime/debug"

	"vigie/matcher/face/dlib"
)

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
	if b.Version == "" {
		b.Version = info.Main.Version
	}
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			b.Revision = s.Value
		}
	}
	return b
}
