package wasm

import (
	"bytes"
	"errors"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
)

// Stamp says what a program was built from. Two programs are sure to give the same runs only if their stamps are equal and Certain.
type Stamp struct {
	Version  string `json:"version"`
	Commit   string `json:"commit"` // "" if unknown
	Modified bool   `json:"modified"`
	Go       string `json:"go"`
}

// StampOf returns the stamp of a program.
func StampOf(info *debug.BuildInfo) Stamp {
	s := Stamp{Version: info.Main.Version, Go: release(info.GoVersion)}
	for _, setting := range info.Settings {
		switch setting.Key {
		case "vcs.revision":
			s.Commit = setting.Value
		case "vcs.modified":
			s.Modified = setting.Value == "true"
		}
	}
	return s
}

func isSlim(info *debug.BuildInfo) bool {
	return slices.ContainsFunc(info.Settings, func(s debug.BuildSetting) bool {
		return s.Key == "-tags" && slices.Contains(strings.Split(s.Value, ","), "slim")
	})
}

// release returns a version of Go without the experiments that may follow it.
func release(version string) string {
	version, _, _ = strings.Cut(version, " ")
	version, _, _ = strings.Cut(version, "-X:")
	return version
}

// Certain reports whether the stamp names the source exactly.
func (s Stamp) Certain() bool { return s.Commit != "" && !s.Modified }

// Contradicts reports whether two programs are known to be of different versions.
func (s Stamp) Contradicts(other Stamp) bool {
	return s.Go != other.Go || s.Commit != "" && other.Commit != "" && s.Commit != other.Commit
}

func (s Stamp) String() string {
	commit := "an unknown commit"
	if s.Commit != "" {
		commit = "commit " + s.Commit[:min(12, len(s.Commit))]
	}
	if s.Modified {
		commit += " with changes"
	}
	return commit + " and " + s.Go
}

// magic is how WebAssembly begins.
const magic = "\x00asm"

var errNoSimulator = errors.New("it is not the WebAssembly that Go builds from cmd/web")

// producer matches the entry for the language in the section "producers", which Go's linker writes after the data.
var producer = regexp.MustCompile(`(?s)^producers.\x08language\x01\x02Go.(go[^\x00-\x1f]+)`)

// infoOf reads the build information of the simulator. Package debug/buildinfo does not know WebAssembly, but the text is among the data.
func infoOf(program []byte) (*debug.BuildInfo, error) {
	const end = "\xf92C1\x86\x18 r" // the go command puts this after the text
	begin := bytes.Index(program, []byte("path\t"+module+"/cmd/web\n"))
	section := bytes.LastIndex(program, []byte("producers\x02\x08language"))
	if begin < 0 || section < 0 {
		return nil, errNoSimulator
	}
	text, _, whole := bytes.Cut(program[begin:], []byte(end))
	version := producer.FindSubmatch(program[section:])
	if !whole || version == nil {
		return nil, errNoSimulator
	}
	info, err := debug.ParseBuildInfo(string(text))
	if err != nil {
		return nil, errNoSimulator
	}
	info.GoVersion = string(version[1])
	return info, nil
}
