package main

import (
	"context"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// Every link in an installed page leads to an installed file.
func TestInstalledLinks(t *testing.T) {
	r := &release{source: "../.."}
	docs, err := r.docs()
	if err != nil {
		t.Fatal(err)
	}
	there := map[string]bool{}
	for _, f := range docs {
		there[f.name] = true
	}
	links := 0
	for _, f := range docs {
		if path.Ext(f.name) != ".md" {
			continue
		}
		for _, found := range regexp.MustCompile(`\]\(([^)#]+)[^)]*\)`).FindAllStringSubmatch(string(f.data), -1) {
			if to := found[1]; !strings.HasPrefix(to, "https://") {
				links++
				if !there[path.Join(path.Dir(f.name), to)] {
					t.Errorf("%s links to %s, which is not installed", f.name, to)
				}
			}
		}
	}
	if links < 50 {
		t.Errorf("only %d links were found", links)
	}
}

// block matches a block of commands in a page.
var block = regexp.MustCompile("(?s)```sh\n(.*?)```")

// The commands in install.md work with the packages of an untagged commit, in an empty home directory.
func TestInstallPage(t *testing.T) {
	r := &release{out: t.TempDir(), work: t.TempDir(), version: "0.0.0-20260102030405-0123456789ab", at: time.Unix(1e9, 0).UTC()}
	built := filepath.Join(r.work, "program")
	if err := os.WriteFile(built, []byte("program"), 0o755); err != nil {
		t.Fatal(err)
	}
	var programs []program
	for _, arch := range []string{"amd64", "arm64"} {
		p := program{os: "linux", arch: arch, file: built}
		programs = append(programs, p)
		if err := r.pack(p, nil); err != nil {
			t.Fatal(err)
		}
	}
	if err := r.image(programs); err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile("../../docs/install.md")
	if err != nil {
		t.Fatal(err)
	}
	named, unpacked := 0, false
	for _, found := range block.FindAllStringSubmatch(string(page), -1) {
		for _, name := range regexp.MustCompile(`(?:kubectl-)?sim[-_]\*[\w.]+`).FindAllString(found[1], -1) {
			named++
			if files, err := filepath.Glob(filepath.Join(r.out, name)); err != nil || len(files) != 1 {
				t.Errorf("%s stands for %v, %v", name, files, err)
			}
		}
		if !strings.Contains(found[1], "tar -x") {
			continue
		}
		home := t.TempDir()
		cmd := exec.Command("sh", "-e", "-c", found[1])
		cmd.Dir, cmd.Env = r.out, []string{"HOME=" + home, "PATH=" + os.Getenv("PATH")}
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", found[1], err, out)
		}
		_, err := os.Stat(filepath.Join(home, ".local/bin/sim"))
		unpacked = err == nil
	}
	if named < 5 || !unpacked {
		t.Errorf("%d packages are named, unpacked: %v", named, unpacked)
	}
}

// A build that is stopped leaves no temporary files, and does not touch earlier packages.
func TestStopped(t *testing.T) {
	temporary, repository := t.TempDir(), t.TempDir()
	t.Setenv("TMPDIR", temporary)
	if err := os.Mkdir(filepath.Join(repository, "dist"), 0o755); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	stop()
	if err := run(ctx, repository, systems, addresses{}); err == nil {
		t.Error("the build goes on")
	}
	want(t, "temporary files", namesIn(t, temporary))
	want(t, "repository", namesIn(t, repository), "dist")
}

func TestPublishedPagesHaveNoPlaceholders(t *testing.T) {
	r := &release{source: "../..", urls: addresses{packages: "https://example.com/sim/releases", repository: "https://example.com/sim"}}
	docs, err := r.docs()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range docs {
		if strings.Contains(string(f.data), "URL-OF-") {
			t.Errorf("%s has a placeholder", f.name)
		}
	}
}
