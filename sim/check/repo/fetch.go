package repo

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/confined"
)

// exact matches a version that is no range.
var exact = lazy.Regexp(`^v?\d+\.\d+\.\d+(?:[-+][\w.+-]*)?$`)

// archive is a packed chart, and the root through which it is read.
type archive struct {
	root *confined.Root
	name string
}

// inCache returns an archive in the cache of sim or helm.
func inCache(name string) archive {
	a := archive{&confined.Root{}, name}
	a.root.Allow(name)
	return a
}

// fetch returns the archive of a remote chart. What was downloaded once is kept, so that later checks need no network.
func (r *Repository) fetch(ctx context.Context, from chartSource) (archive, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		if cache, err = r.temporary(); err != nil {
			return archive{}, err
		}
	}
	sum := sha256.Sum256([]byte(strings.TrimSuffix(from.url, "/") + "\n" + from.name + "\n" + from.version))
	kept := filepath.Join(cache, "sim", "charts", fmt.Sprintf("%.12x.tgz", sum))
	pinned := exact.MatchString(from.version)
	if _, err := os.Stat(kept); err == nil && (pinned || !r.Download) {
		return inCache(kept), nil
	}
	if found := r.cached(ctx, from); pinned && found.name != "" {
		return found, nil
	}
	if !r.Download {
		return archive{}, &Skip{Why: "a chart is not on this machine", Detail: from.String(), Fix: download}
	}
	r.progress("downloading %s", from)
	if err := os.MkdirAll(filepath.Dir(kept), 0o700); err != nil {
		return archive{}, err
	}
	dir, err := os.MkdirTemp(filepath.Dir(kept), "")
	if err != nil {
		return archive{}, err
	}
	defer os.RemoveAll(dir)
	if _, err := r.tool(ctx, "helm", append([]string{"pull", "--destination=" + dir}, from.arguments()...)...); err != nil {
		return archive{}, err
	}
	entries, _ := os.ReadDir(dir)
	if len(entries) != 1 {
		return archive{}, errors.New("helm pull left no archive of " + from.String())
	}
	return inCache(kept), os.Rename(filepath.Join(dir, entries[0].Name()), kept)
}

// arguments name a chart for helm pull.
func (s chartSource) arguments() []string {
	version, url := "--version="+s.version, strings.TrimSuffix(s.url, "/")
	alias, named := strings.CutPrefix(strings.Replace(url, "alias:", "@", 1), "@")
	switch {
	case named:
		return []string{version, "--", alias + "/" + s.name}
	case !strings.HasPrefix(url, "oci://"):
		return []string{version, "--repo=" + url, "--", s.name}
	case strings.HasPrefix(s.version, "sha256:"):
		return []string{"--", url + "/" + s.name + "@" + s.version}
	}
	return []string{version, "--", url + "/" + s.name}
}

// cached returns an archive with the name and version of a chart that is on this machine, if any. Helm 3 keeps charts under their names,
// and Helm 4 under their digests.
func (r *Repository) cached(ctx context.Context, from chartSource) archive {
	if r.packed == nil {
		r.packed = map[[2]string]archive{}
		for _, a := range r.archives(ctx) {
			read, _ := r.readChart(a.root, a.name) // an error is reported if the chart is used
			m := read.files.meta("Chart.yaml")
			r.packed[[2]string{m.Name, strings.TrimPrefix(scalar(m.Version), "v")}] = a
		}
	}
	return r.packed[[2]string{path.Base(from.name), strings.TrimPrefix(from.version, "v")}]
}

// archives lists the charts in helm's caches. A revision also gets the packed dependencies of the working tree,
// because git seldom has them.
func (r *Repository) archives(ctx context.Context) (all []archive) {
	if now := r.current; now != nil {
		for _, chart := range now.walk(now.path, true).charts {
			found, _ := fs.Glob(now.Root.FS(chart), "charts/*.tgz")
			for _, name := range found {
				all = append(all, archive{now.Root, filepath.Join(chart, name)})
			}
		}
	}
	patterns := map[string]string{"HELM_REPOSITORY_CACHE": "*.tgz", "HELM_CONTENT_CACHE": "*/*.chart"}
	settings, _ := r.tool(ctx, "helm", "env")
	for line := range strings.Lines(string(settings)) {
		if variable, dir, _ := strings.Cut(strings.TrimSpace(line), "="); patterns[variable] != "" {
			found, _ := filepath.Glob(filepath.Join(strings.Trim(dir, `"`), patterns[variable]))
			for _, name := range found {
				all = append(all, inCache(name))
			}
		}
	}
	return all
}
