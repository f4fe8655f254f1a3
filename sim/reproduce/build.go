package reproduce

import (
	"runtime"
	"runtime/debug"
)

// Build says what a program was built from. The same scenario and seed are sure to give the same run only if all of it is the same.
type Build struct {
	Version  string `json:"version"`  // a release, or a pseudo-version of the commit; "(devel)" if unknown
	Commit   string `json:"commit"`   // "" if unknown
	Modified bool   `json:"modified"` // the files differed from the commit
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

// String describes the build in one line.
func (b Build) String() string {
	text := "sim " + b.Version
	if b.Commit != "" {
		text += ", commit " + b.Commit
	}
	if b.Modified {
		text += " with changes"
	}
	return text + ", " + b.Go + ", " + b.Platform
}

// BuiltFrom reads the build information that the go command embedded.
func BuiltFrom() Build {
	b := Build{Version: "(devel)", Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return b
	}
	if info.Main.Version != "" {
		b.Version = info.Main.Version
	}
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			b.Commit = s.Value
		case "vcs.modified":
			b.Modified = s.Value == "true"
		}
	}
	return b
}
