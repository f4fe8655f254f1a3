package repo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// chartSource says where a chart is. For a local one, name is its directory.
type chartSource struct{ url, name, version string }

// ociChart returns the chart at an address that ends with its name.
func ociChart(url, version string) chartSource {
	return chartSource{strings.TrimSuffix(url, path.Base(url)), path.Base(url), version}
}

func (s chartSource) local() bool { return s.url == "" && filepath.IsAbs(s.name) }

func (s chartSource) String() string {
	return maskMessage(strings.TrimSpace(strings.TrimSuffix(s.url, "/") + "/" + s.name + " " + s.version))
}

// chart is a chart with all its dependencies.
type chart struct {
	files      chartFiles
	needs      []string            // the directories of dependencies that are in the repository
	defaults   tree                // nil until they are needed
	guards     map[string][]string // likewise
	repeatable chartFiles          // see repeatableTemplates
	repeats    bool                // two renderings were the same
	err        error
}

// chartFiles has the contents of a chart's files, by their paths in it. A packed dependency is unpacked.
type chartFiles map[string][]byte

// chartMeta is a Chart.yaml.
type chartMeta struct {
	Name, Type   string
	Version      any
	Dependencies []struct {
		Name, Alias, Repository string
		Version                 any
	}
}

func (f chartFiles) meta(name string) (m chartMeta) {
	_, _ = decode(parse(name, f[name]).mapping(), &m) // helm says what is wrong with it
	return m
}

// subcharts returns the charts in the directory charts, by their names.
func (f chartFiles) subcharts() map[string]chartFiles {
	byDir, byName := map[string]chartFiles{}, map[string]chartFiles{}
	for name, data := range f {
		if parts := strings.SplitN(name, "/", 3); len(parts) == 3 && parts[0] == "charts" {
			if byDir[parts[1]] == nil {
				byDir[parts[1]] = chartFiles{}
			}
			byDir[parts[1]][parts[2]] = data
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(byDir)) {
		byName[byDir[dir].meta("Chart.yaml").Name] = byDir[dir]
	}
	return byName
}

// maxAllChartsBytes bounds the charts of a repository together, since they stay in memory.
const maxAllChartsBytes = 512 << 20

// chart returns a chart that helm can render.
func (r *Repository) chart(ctx context.Context, from chartSource) (*chart, error) {
	key := from.url + " " + from.name + " " + from.version
	c := r.charts[key]
	if c == nil {
		c = &chart{err: errors.New(r.shown(from.name) + " depends on itself")}
		r.charts[key] = c
		c.err = r.load(ctx, c, from)
	}
	if s, is := c.err.(*Skip); is {
		return nil, new(*s) // each target puts its own name into it
	}
	return c, c.err
}

func (r *Repository) load(ctx context.Context, c *chart, from chartSource) (err error) {
	if r.chartBytes > maxAllChartsBytes {
		return &Skip{Why: fmt.Sprintf("the charts are larger than %d MiB together", maxAllChartsBytes>>20),
			Fix: "check one directory at a time"}
	}
	at, title := archive{r.Root, from.name}, r.shown(from.name)
	if !from.local() {
		if at, err = r.fetch(ctx, from); err != nil {
			return err
		}
		title = from.String()
	}
	read, err := r.readChart(at.root, at.name)
	if err != nil {
		return err
	}
	if c.files, r.chartBytes = read.files, r.chartBytes+read.size; from.local() {
		if err := r.complete(ctx, c, from.name, read); err != nil {
			return err
		}
	}
	removed, err := c.files.confineSchemas(r.Download)
	for _, name := range removed {
		r.warn(source.Pos{File: title + "/" + strings.ReplaceAll(name, ".tgz.d/", ".tgz/")},
			"the values are not validated, because this schema refers to another one", "if that is on the web, "+download)
	}
	c.repeatable = c.files.repeatableTemplates()
	return err
}

// complete does what helm dependency build does, in memory.
func (r *Repository) complete(ctx context.Context, c *chart, at string, into *chartReader) error {
	has := c.files.subcharts()
	locked := append(c.files.meta("Chart.lock").Dependencies, c.files.meta("requirements.lock").Dependencies...)
	for _, d := range append(c.files.meta("Chart.yaml").Dependencies, c.files.meta("requirements.yaml").Dependencies...) {
		from := chartSource{d.Repository, d.Name, scalar(d.Version)}
		for _, l := range locked {
			if l.Name == d.Name && !exact.MatchString(from.version) {
				from.version = scalar(l.Version)
			}
		}
		if dir, is := strings.CutPrefix(d.Repository, "file://"); is {
			from = chartSource{name: filepath.Join(at, dir)}
			r.admitBase(from.name)
			c.needs = append(c.needs, from.name)
		}
		if has[d.Name] != nil || d.Repository == "" {
			continue
		}
		needed, err := r.chart(ctx, from)
		if err != nil {
			return err
		}
		for name, data := range needed.files {
			name = "charts/" + path.Base(d.Name) + "/" + name
			if err := cmp.Or(into.reserve(name, int64(len(data))), into.add(name, data)); err != nil {
				return err
			}
		}
		has[d.Name] = needed.files
	}
	return nil
}
