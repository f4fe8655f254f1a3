package reproduce

import (
	"cmp"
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
	info, ok := debug.ReadBuildInfo()
	if !ok {
		info = &debug.BuildInfo{}
	}
	b := BuildOf(info)
	b.Go, b.Platform = runtime.Version(), runtime.GOOS+"/"+runtime.GOARCH
	return b
}

// BuildOf returns what the build information of any program says. It leaves the platform empty.
func BuildOf(info *debug.BuildInfo) Build {
	b := Build{Version: cmp.Or(info.Main.Version, "(devel)"), Go: info.GoVersion}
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
