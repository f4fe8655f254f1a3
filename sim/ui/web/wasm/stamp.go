package wasm

import (
	"bytes"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/sim/view/reproduce"
)

// Stamp says what a program was built from. Two programs are sure to give the same runs only if their stamps are equal, and name a commit without changes.
type Stamp struct {
	Version  string `json:"version"`
	Commit   string `json:"commit"` // "" if unknown
	Modified bool   `json:"modified"`
	Go       string `json:"go"`
}

// StampOf returns the stamp of a program.
func StampOf(info *debug.BuildInfo) Stamp {
	b := reproduce.BuildOf(info)
	return Stamp{b.Version, b.Commit, b.Modified, release(b.Go)}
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

// doubt says why the stamp of a program does not name its source exactly, or returns "".
func (s Stamp) doubt(program string) string {
	switch {
	case s.Commit == "":
		return program + " does not record its commit"
	case s.Modified:
		return program + " was built with uncommitted changes"
	}
	return ""
}

// against says how a simulator is known to differ from the native program, or returns "".
func (s Stamp) against(program Stamp) string {
	switch {
	case s.Commit != "" && program.Commit != "" && s.Commit != program.Commit:
		return fmt.Sprintf("from commit %.12s, but this program was built from commit %.12s", s.Commit, program.Commit)
	case s.Go != program.Go:
		return fmt.Sprintf("with %s, but this program was built with %s", s.Go, program.Go)
	}
	return ""
}

// magic is how WebAssembly begins.
const magic = "\x00asm"

var errNoSimulator = errors.New("it is not the WebAssembly that Go builds from cmd/web")

// producer matches the entry for the language in the section "producers", which Go's linker writes after the data.
var producer = lazy.Regexp(`(?s)^producers.\x08language\x01\x02Go.(go[^\x00-\x1f]+)`)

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
