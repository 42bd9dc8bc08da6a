package cli

import (
	"runtime"
	"runtime/debug"

	"vigie/matcher/face/dlib"
)

// BuildInfo is what `vigie version --json` prints.
type BuildInfo struct {
	Version  string `json:"version"`
	Revision string `json:"revision"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
	// FaceEngine tells whether the engine is compiled in.
	FaceEngine bool `json:"face_engine"`
}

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
