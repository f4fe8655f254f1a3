// Command packager builds the downloads for people without Go: archives, Debian and Red Hat packages, a container image, and the site for the browser.
// It writes them to dist/, with their checksums. The same commit and the same version of Go give identical files.
//
// Arguments such as linux/arm64 select the systems to build for. The default is all. --url says where the packages will be published: the manifest for
// krew and the formula for Homebrew download them from there. --repository and --site are the addresses that the manual and the site name.
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"net/url"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"
)

// systems are the supported systems.
var systems = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64", "windows/arm64"}

// release is a commit being packaged.
type release struct {
	ctx     context.Context // cancelled when the build is stopped
	out     string          // the directory for the packages
	work    string          // a temporary directory
	source  string          // the files of the commit
	version string
	at      time.Time // the time of the commit, which all files get
	urls    addresses
}

// addresses say where a release is published. Each may be "".
type addresses struct{ packages, repository, site string }

func main() {
	log.SetFlags(0)
	var published addresses
	into := func(to *string) func(string) error {
		return func(given string) (err error) {
			*to, err = address(given)
			return err
		}
	}
	flag.Func("url", "the `address` under which the files of dist/ will be published", into(&published.packages))
	flag.Func("repository", "the `address` of the repository on GitHub", into(&published.repository))
	flag.Func("site", "the `address` at which the site will be published", into(&published.site))
	flag.Parse()
	chosen, err := chosenOf(flag.Args())
	if err != nil {
		log.Print(err)
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	err = run(ctx, "../..", chosen, published)
	if ctx.Err() != nil {
		log.Fatal("stopped: dist/ may lack packages")
	}
	if err != nil {
		log.Fatal(err)
	}
}

// chosenOf returns the systems that the arguments name, each once. It refuses others before the build, which takes minutes.
func chosenOf(args []string) ([]string, error) {
	for _, arg := range args {
		if !slices.Contains(systems, arg) {
			return nil, fmt.Errorf("%q is no system: give --url first, then any of %s", arg, strings.Join(systems, ", "))
		}
	}
	return slices.DeleteFunc(slices.Clone(systems), func(system string) bool { return len(args) > 0 && !slices.Contains(args, system) }), nil
}

// run builds the packages of the repository for the chosen systems. It cleans up everything else, however it ends.
func run(ctx context.Context, repository string, chosen []string, published addresses) error {
	r, own, err := begin(ctx, repository)
	if r != nil {
		defer os.RemoveAll(r.work)
	}
	if err != nil {
		return err
	}
	r.urls = published
	log.Print("writing the manual pages and completions")
	common, err := r.commonFiles(own)
	if err != nil {
		return err
	}
	log.Print("building the site for the browser; compressing its simulator takes minutes")
	site, err := r.writeSite(own)
	if err != nil {
		return err
	}
	simulator, err := r.packSite(site)
	if err != nil {
		return err
	}
	return r.packAll(chosen, append(common, simulator...), published.packages)
}

// packAll builds and packs the program for each system.
func (r *release) packAll(chosen []string, common []file, published string) error {
	var programs []program
	for _, system := range chosen {
		if r.ctx.Err() != nil {
			return r.ctx.Err()
		}
		log.Printf("building sim for %s", system)
		p, err := r.build(system)
		if err != nil {
			return err
		}
		programs = append(programs, p)
		log.Printf("packing sim for %s", system)
		if err := r.pack(p, common); err != nil {
			return err
		}
	}
	return r.finish(programs, published)
}

// finish writes what is about all systems. The files for package managers have no checksum of their own, since they depend on the address.
func (r *release) finish(programs []program, published string) error {
	log.Print("writing the container image and the checksums")
	if err := r.image(programs); err != nil {
		return err
	}
	if err := r.checksums(); err != nil {
		return err
	}
	if published == "" {
		log.Print("sim.yaml for krew and sim.rb for Homebrew point to dist/ on this machine: give --url to publish them")
		published = (&url.URL{Scheme: "file", Path: r.out}).String()
	}
	return r.forManagers(programs, published)
}

// pack writes all packages for a system.
func (r *release) pack(p program, common []file) error {
	files, err := p.files(common)
	if err != nil {
		return err
	}
	if err := r.plugin(p, common); err != nil {
		return err
	}
	if err := r.archive(p, files); err != nil || p.os != "linux" {
		return err
	}
	return r.systemPackages(p, files)
}

// begin checks out the last commit and builds the program for the current system, because the program knows its version and writes its own manual.
// Then it empties dist/.
func begin(ctx context.Context, repository string) (*release, program, error) {
	repository, err := filepath.Abs(repository)
	if err != nil {
		return nil, program{}, err
	}
	work, err := os.MkdirTemp("", "sim-packages-")
	if err != nil {
		return nil, program{}, err
	}
	r := &release{ctx: ctx, out: filepath.Join(repository, "dist"), work: work, source: filepath.Join(work, "source")}
	// A clone contains only what was committed. The go command also finds the commit there, which it would not do in a git worktree.
	log.Print("copying the last commit")
	if _, err := r.output("git", "clone", "--quiet", repository, r.source); err != nil {
		return r, program{}, err
	}
	log.Print("building sim for this machine; the first time this takes minutes")
	own, err := r.build(runtime.GOOS + "/" + runtime.GOARCH)
	if err != nil {
		return r, own, err
	}
	if err := r.identify(own); err != nil {
		return r, own, err
	}
	if err := os.RemoveAll(r.out); err != nil {
		return r, own, err
	}
	return r, own, os.MkdirAll(r.out, 0o755)
}

// identify gets the version from the program, and the time of the commit from git.
func (r *release) identify(own program) error {
	told, err := r.output(own.file, "version", "--format", "json")
	if err != nil {
		return err
	}
	var is struct{ Version string }
	if err := json.Unmarshal(told, &is); err != nil {
		return err
	}
	r.version = strings.TrimPrefix(is.Version, "v")
	at, err := r.output("git", "-C", r.source, "log", "-1", "--format=%cI")
	if err != nil {
		return err
	}
	r.at, err = time.Parse(time.RFC3339, strings.TrimSpace(string(at)))
	r.at = r.at.UTC() // tar and zip also store the time zone
	return err
}

// program is sim, built for one system.
type program struct{ os, arch, file string }

// build builds sim for a system. The result does not depend on the build machine: it contains no paths, no C code, and no settings of the user.
func (r *release) build(system string) (program, error) {
	goos, arch, _ := strings.Cut(system, "/")
	p := program{os: goos, arch: arch, file: filepath.Join(r.work, goos+"-"+arch)}
	cmd := r.command("go", "build", "-trimpath", "-ldflags=-s -w", "-o", p.file, "./cmd/sim")
	cmd.Dir = r.source
	cmd.Env = append(r.environment(), "GOOS="+goos, "GOARCH="+arch)
	if out, err := cmd.CombinedOutput(); err != nil {
		return p, fmt.Errorf("build for %s: %w\n%s", system, err, out)
	}
	return p, nil
}

// environment returns the environment for builds, without the user's settings for Go. Every program records its commit, including the simulator
// that sim web builds. An empty GOFLAGS would let what "go env -w" has stored apply.
func (r *release) environment() []string {
	return append(os.Environ(), "CGO_ENABLED=0", "GOFLAGS=-buildvcs=true", "GOEXPERIMENT=", "GOAMD64=v1", "GOARM64=v8.0", "GOWORK=off", "GOTMPDIR="+r.work)
}

// command returns a command that is interrupted when the build is stopped, along with the compilers that it started. The signal is the same as for
// Ctrl-C, so git and go clean up.
func (r *release) command(name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(r.ctx, name, args...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	cmd.WaitDelay = 10 * time.Second
	return cmd
}

// output runs a command and returns its output. An error includes the command's own messages.
func (r *release) output(name string, args ...string) ([]byte, error) {
	var said strings.Builder
	cmd := r.command(name, args...)
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%s", strings.Join(cmd.Args, " "), err, cmp.Or(said.String(), string(out)))
	}
	return out, err
}
