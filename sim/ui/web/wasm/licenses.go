package wasm

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"statefulsim/controller/lazy"
)

// companions returns what has to travel with a program: wasm_exec.js, which only fits the Go that compiled it, and the licences.
func companions(ctx context.Context, dir string, info *debug.BuildInfo) (runtime, licenses []byte, err error) {
	t, err := toolchainIn(ctx, dir)
	if err != nil {
		return nil, nil, fmt.Errorf("it needs wasm_exec.js of %s, which compiled it: %w", release(info.GoVersion), err)
	}
	if release(t.GOVERSION) != release(info.GoVersion) {
		return nil, nil, fmt.Errorf("it needs wasm_exec.js of %s, which compiled it, but the Go here is %s", release(info.GoVersion), release(t.GOVERSION))
	}
	if runtime, err = os.ReadFile(filepath.Join(t.GOROOT, "lib", "wasm", runtimeFile)); err != nil {
		return nil, nil, err
	}
	var all notices
	all.add("Go "+release(t.GOVERSION)+", with its wasm_exec.js", goLicense(t.GOROOT))
	for _, m := range info.Deps {
		m = cmp.Or(m.Replace, m)
		dir := m.Path // a replacement may be a directory
		if m.Version != "" && m.Version != "(devel)" {
			dir = filepath.Join(t.GOMODCACHE, escaped(m.Path+"@"+m.Version))
		}
		texts := licensesIn(dir)
		if len(texts) == 0 {
			return nil, nil, fmt.Errorf("the licence of %s is not in %s; run \"go mod download\" in the clone", m.Path, dir)
		}
		all.add(m.Path+" "+m.Version, texts)
	}
	return runtime, all.text(), nil
}

// goLicense returns the licence of Go. Homebrew keeps it one directory higher, and some distributions keep it elsewhere.
func goLicense(root string) []string {
	for _, dir := range []string{root, filepath.Dir(root)} {
		if texts := licensesIn(dir); len(texts) > 0 {
			return texts
		}
	}
	return []string{"Copyright 2009 The Go Authors. The licence is that of the modules golang.org/x/… in this file."}
}

var (
	capital     = lazy.Regexp(`[A-Z]`)
	licenseFile = lazy.Regexp(`(?i)^(licen[cs]e|copying|notice|patents)([-_.][\w.-]*)?$`)
)

// escaped returns the name of a module in Go's cache.
func escaped(name string) string {
	return capital.ReplaceAllStringFunc(name, func(letter string) string { return "!" + strings.ToLower(letter) })
}

func licensesIn(dir string) (texts []string) {
	entries, _ := os.ReadDir(dir) // the caller reports that there are none
	for _, e := range entries {
		if !licenseFile.MatchString(e.Name()) || filepath.Ext(e.Name()) == ".go" {
			continue
		}
		if text, err := os.ReadFile(filepath.Join(dir, e.Name())); err == nil {
			texts = append(texts, strings.Trim(string(text), "\r\n"))
		}
	}
	return texts
}

// notices has each text once, with all that it is for. Dozens of modules have the same.
type notices struct {
	texts []string
	of    map[string][]string
}

func (n *notices) add(name string, texts []string) {
	if n.of == nil {
		n.of = map[string][]string{}
	}
	for _, text := range texts {
		if n.of[text] == nil {
			n.texts = append(n.texts, text)
		}
		n.of[text] = append(n.of[text], name)
	}
}

func (n *notices) text() []byte {
	var b bytes.Buffer
	for _, text := range n.texts {
		fmt.Fprintf(&b, "%s%s\n\n%s\n", Rule, strings.Join(n.of[text], "\n"), text)
	}
	return b.Bytes()
}

// Rule comes before each licence in a list of them.
var Rule = "\n" + strings.Repeat("=", 78) + "\n"
