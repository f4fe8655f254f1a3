package main

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
)

// file is a file in a package. Its name is relative to /usr, /usr/local, or wherever the package is unpacked. A link points to a file in the same
// directory.
type file struct {
	name string
	data []byte
	mode fs.FileMode
	link string
	dir  bool
}

// kept are the files of the repository that are packaged with the program, as its documentation and examples. See inSource for the pages that are
// left out.
var kept = []string{"LICENSE", "*.md", "docs/*.md", "docs/*.svg", "docs/*.yaml", "docs/ci/*", "docs/databases/*.md",
	"scenarios/*.yaml", "scenarios/manifests/*.yaml", "scenarios/manifests/*/*.yaml"}

// completions are the places where shells look for completions.
var completions = map[string]string{
	"bash": "share/bash-completion/completions/sim",
	"fish": "share/fish/vendor_completions.d/sim.fish",
	"zsh":  "share/zsh/site-functions/_sim",
}

// commonFiles returns the files that are the same on all systems.
func (r *release) commonFiles(own program) ([]file, error) {
	if _, err := r.output(own.file, "man", filepath.Join(r.work, "man")); err != nil {
		return nil, err
	}
	all, err := filesLike(filepath.Join(r.work, "man"), "share/man/man1", "*")
	if err != nil {
		return nil, err
	}
	all = append(all, file{name: "share/man/man1/kubectl-sim.1", data: []byte(".so man1/sim.1\n"), mode: 0o644})
	for _, shell := range slices.Sorted(maps.Keys(completions)) {
		script, err := r.output(own.file, "completion", shell)
		if err != nil {
			return nil, err
		}
		all = append(all, file{name: completions[shell], data: script, mode: 0o644})
	}
	docs, err := r.docs()
	return append(all, docs...), err
}

// filesLike reads the files in a directory whose names match one of the patterns.
func filesLike(dir, to string, patterns ...string) (all []file, err error) {
	from := os.DirFS(dir)
	for _, pattern := range patterns {
		names, err := fs.Glob(from, pattern)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			data, err := fs.ReadFile(from, name)
			if err != nil {
				return nil, err
			}
			all = append(all, file{name: path.Join(to, name), data: data, mode: 0o644})
		}
	}
	return all, nil
}

// files returns the files for a system: the program under both of its names, the helper that kubectl calls for completions, and the common files.
func (p program) files(common []file) ([]file, error) {
	data, err := os.ReadFile(p.file)
	if err != nil {
		return nil, err
	}
	if p.os == "windows" { // links need special rights there
		return append([]file{
			{name: "bin/sim.exe", data: data, mode: 0o755},
			{name: "bin/kubectl-sim.exe", data: data, mode: 0o755},
			{name: "bin/kubectl_complete-sim.cmd", data: []byte("@\"%~dp0kubectl-sim.exe\" __complete %*\r\n"), mode: 0o755},
		}, common...), nil
	}
	return append([]file{
		{name: "bin/sim", data: data, mode: 0o755},
		{name: "bin/kubectl-sim", link: "sim", mode: 0o777},
		{name: "bin/kubectl_complete-sim", data: []byte("#!/bin/sh\nexec kubectl-sim __complete \"$@\"\n"), mode: 0o755},
	}, common...), nil
}
