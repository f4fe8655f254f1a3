package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"text/template"
)

// download is an archive as a package manager gets it.
type download struct{ OS, Arch, URL, Sum string }

// downloads is what the files for package managers are made of.
type downloads struct {
	Version string
	Krew    []download
	Brew    map[string][]download // by system; templates walk a map in the order of its keys
}

// krewManifest is the plugin for krew, the package manager of kubectl.
var krewManifest = template.Must(template.New("sim.yaml").Parse(`apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: sim
spec:
  version: v{{.Version}}
  shortDescription: Test what your StatefulSets survive
  description: |
    Simulates Kubernetes StatefulSets, and the databases in them, when things
    break. It reads manifests from files and never talks to a cluster.
  platforms:
{{- range .Krew}}
    - selector:
        matchLabels: {os: {{.OS}}, arch: {{.Arch}}}
      uri: "{{.URL}}"
      sha256: "{{.Sum}}"
      bin: kubectl-sim{{if eq .OS "windows"}}.exe{{end}}
{{- end}}
`))

// formula is the formula for Homebrew.
var formula = template.Must(template.New("sim.rb").Parse(`class Sim < Formula
  desc "Simulate Kubernetes StatefulSets, and the databases in them, when things break"
  version "{{.Version}}"
  license "Apache-2.0"
{{range $os, $archives := .Brew}}
  on_{{if eq $os "darwin"}}macos{{else}}linux{{end}} do
{{- range $archives}}
    on_{{if eq .Arch "arm64"}}arm{{else}}intel{{end}} do
      url "{{.URL}}"
      sha256 "{{.Sum}}"
    end
{{- end}}
  end
{{end}}
  def install
    bin.install Dir["bin/*"]
    man1.install Dir["share/man/man1/*"]
    doc.install Dir["share/doc/sim/*"]
    pkgshare.install Dir["share/sim/*"]
    bash_completion.install "` + completions["bash"] + `"
    fish_completion.install "` + completions["fish"] + `"
    zsh_completion.install "` + completions["zsh"] + `"
  end

  test do
    assert_match "mysql", shell_output("#{bin}/sim run primary-crash")
  end
end
`))

// address checks the URL under which the packages will be published. It returns that in a form that means nothing special in YAML or Ruby.
func address(given string) (string, error) {
	u, err := url.Parse(given)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || u.User != nil || strings.ContainsAny(given, "?#\"\\") {
		return "", errors.New("give the https address of a directory, without a user, a query or a fragment")
	}
	return strings.TrimRight(u.String(), "/"), nil
}

// plugin writes the archive for krew, which refuses the link in the usual one.
func (r *release) plugin(p program, common []file) error {
	data, err := os.ReadFile(p.file)
	if err != nil {
		return err
	}
	files := []file{{name: "kubectl-sim", data: data, mode: 0o755}}
	if p.os == "windows" {
		files[0].name += ".exe"
	}
	for _, f := range common {
		if f.name == "share/doc/sim/LICENSE" {
			files = append(files, file{name: "LICENSE", data: f.data, mode: f.mode})
		}
	}
	return r.tarball("kubectl-"+r.stem(p), "", files)
}

// forManagers writes the manifest for krew and the formula for Homebrew. base is the URL of the archives.
func (r *release) forManagers(programs []program, base string) error {
	all := downloads{Version: r.version, Brew: map[string][]download{}}
	for _, p := range programs {
		plugin, err := r.download(p, base, "kubectl-"+r.stem(p)+".tar.gz")
		if err != nil {
			return err
		}
		if all.Krew = append(all.Krew, plugin); p.os == "windows" {
			continue
		}
		archive, err := r.download(p, base, r.stem(p)+".tar.gz")
		if err != nil {
			return err
		}
		all.Brew[p.os] = append(all.Brew[p.os], archive)
	}
	if err := r.fill(krewManifest, all); err != nil || len(all.Brew) == 0 {
		return err
	}
	return r.fill(formula, all)
}

func (r *release) download(p program, base, name string) (download, error) {
	data, err := os.ReadFile(filepath.Join(r.out, name))
	return download{p.os, p.arch, base + "/" + url.PathEscape(name), fmt.Sprintf("%x", sha256.Sum256(data))}, err
}

// fill writes the file that a template is named after.
func (r *release) fill(t *template.Template, all downloads) error {
	return written(filepath.Join(r.out, t.Name()), func(out io.Writer) error { return t.Execute(out, all) })
}
