package repo

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
)

// index is what a tree has before anything is rendered.
type index struct {
	charts, kustomizations []string // directories
	manifests              []string // all other files of YAML or JSON
	links                  []string // to directories outside the repository
	closed                 []string // directories that cannot be read

	apis []string // of the custom resources in them, which their cluster must serve
}

func hidden(base string) bool { return strings.HasPrefix(base, ".") || base == "node_modules" }

func isYAML(name string) bool {
	return slices.Contains([]string{".yaml", ".yml"}, strings.ToLower(filepath.Ext(name)))
}

// walk lists a directory. It passes over what is hidden, and does not enter a chart.
func (r *Repository) walk(top string, recursive bool) *index {
	x := &index{}
	_ = fs.WalkDir(r.Root.FS(top), ".", func(below string, e fs.DirEntry, err error) error {
		name := filepath.Join(top, below)
		switch {
		case errors.Is(err, fs.ErrPermission):
			x.closed = append(x.closed, name)
		case err != nil:
		case e.IsDir() && name != top && (hidden(e.Name()) || !recursive):
			return fs.SkipDir
		case e.IsDir() && r.isChart(name):
			x.charts = append(x.charts, name)
			return fs.SkipDir
		case e.IsDir() || hidden(e.Name()):
		case e.Type()&fs.ModeSymlink != 0 && r.outside(name) && leadsToDir(name):
			x.links = append(x.links, name)
		case isYAML(name) || strings.EqualFold(filepath.Ext(name), ".json") || e.Name() == "Kustomization":
			x.manifests = append(x.manifests, name)
		}
		return nil
	})
	return x
}

// survey reads all files below a directory.
func (r *Repository) survey(ctx context.Context, top string) *index {
	x, apis := r.walk(top, true), map[string]bool{}
	all := len(x.manifests)
	x.manifests = slices.DeleteFunc(x.manifests, func(name string) bool {
		if ctx.Err() != nil {
			return true
		}
		r.progress("reading %d files", all)
		if r.kustomizationIn(filepath.Dir(name)) == name {
			x.kustomizations = append(x.kustomizations, filepath.Dir(name))
			return true
		}
		for _, n := range r.stored(name).objects() {
			if api := n.TextAt("apiVersion") + "/" + n.TextAt("kind"); apiName.MatchString(api) && !slices.Contains(kinds.Groups(), idOf(n).group) {
				apis[api], apis[path.Dir(api)] = true, true
			}
		}
		return false
	})
	x.apis = slices.Sorted(maps.Keys(apis))
	return x
}

var (
	apiName   = lazy.Regexp(`^[\w.-]+/\w+/\w+$`)
	kindLine  = lazy.Regexp(`kind["']?:\s*["']?(\w+)`)
	templated = lazy.Regexp(`\{\{|\{%|<%`)
)

const noManifest = "it is not a Kubernetes manifest"

// usable reports whether a file has objects, and can be read as it is.
func (r *Repository) usable(name string) bool { return r.unusable(name) == nil }

// unusable says why a file is no manifest; nil if it is one.
func (r *Repository) unusable(name string) *Skip {
	f := r.stored(name)
	s := &Skip{What: r.shown(name), Harmless: !mentionsWorkload(f.data), input: digest(f.data)}
	switch {
	case errors.Is(f.err, confined.ErrOutside):
		return r.linkOutside(name)
	case f.unread() && mayHideObjects(f.err):
		return &Skip{What: s.What, Why: "it cannot be read", Detail: errors.Unwrap(f.err).Error(), unread: true}
	case templated.Match(source.ToUTF8(f.data)) && (f.err != nil || f.unrendered()):
		s.Why, s.Fix = "it is a template outside a chart", "render it first: … | sim check -"
	case f.err != nil:
		s.Why, s.Detail, s.Fix = "it cannot be read as YAML", secret.MaskURLs(f.err.Error()), "correct the file"
	case len(f.objects()) > 0:
		return nil
	case f.mapping()["sops"] != nil && f.mapping()["kind"] != nil:
		s.Why, s.Fix = "sops has encrypted all of it", "sops --decrypt FILE | sim check -"
	default:
		s.Why, s.Harmless = noManifest, true
	}
	return s
}

// mayHideObjects reports whether an error of reading is about a file that has content. A dangling link has none.
func mayHideObjects(err error) bool { return err != nil && !errors.Is(err, fs.ErrNotExist) }

func (r *Repository) linkOutside(name string) *Skip {
	return &Skip{What: r.shown(name), Why: confined.ErrOutside.Error(), Fix: confined.Fix, unread: true}
}

// unrendered reports whether a file is valid YAML, but the reader of manifests takes it for a template, and so gives no objects.
func (f *file) unrendered() bool {
	given := objects.Given{Files: []objects.GivenFile{{Data: f.data, Found: true}}}
	return len(f.objects()) > 0 && len(given.Objects()) == 0
}

// mentionsWorkload reports whether a text that cannot be parsed seems to have a stateful workload, or something that deploys one.
func mentionsWorkload(text []byte) bool {
	return mentionsData(text) || slices.ContainsFunc(kindLine.FindAllSubmatch(source.ToUTF8(text), -1), func(found [][]byte) bool {
		kind := string(found[1])
		return slices.Contains([]Kind{"StatefulSet", Kustomization, HelmRelease, Application, "ApplicationSet"}, Kind(kind)) ||
			slices.ContainsFunc(operated.Operators, func(o *operated.Operator) bool { return o.Kind == kind })
	})
}

// repositoryName returns the last part of the address of a repository.
func repositoryName(url string) string {
	return strings.ToLower(strings.TrimSuffix(path.Base(strings.TrimSpace(url)), ".git"))
}

// inTree returns where a path leads that a file names. It starts at the root, or else at a directory on the way to that file: an OCI
// artifact or a bucket may have only that part of the repository.
func (r *Repository) inTree(file, path string) string {
	return filepath.Join(r.treeStart(file, path), path)
}

// treeStart returns the directory at which inTree starts.
func (r *Repository) treeStart(file, path string) string {
	way, _ := filepath.Rel(r.root, file)
	start := r.root
	for step := range strings.SplitSeq(way, string(filepath.Separator)) {
		if r.exists(filepath.Join(start, path)) {
			return start
		}
		start = filepath.Join(start, step)
	}
	return r.root
}

// local returns the directory for a path in the repository with an address. Forks and mirrors have other addresses than their manifests
// say, so a path that exists here counts as this repository's. Any repository has the path ".", so for that the names must be the same.
func (in *rendering) local(url, dir string) (string, error) {
	at := in.inTree(in.target.path, dir)
	own := in.isOwn(url)
	switch {
	case in.isDir(at) && confined.Within(at, in.root) && (own || at != in.root):
		return at, nil
	case in.exists(at) && in.outside(at):
		return "", in.fileError(at, confined.ErrOutside)
	case own:
		return "", &Skip{Why: "its path is not in the repository", Detail: dir, Fix: "correct the path"}
	}
	return "", otherRepository(url)
}

// isOwn reports whether an address is known to be that of this repository.
func (r *Repository) isOwn(url string) bool {
	return url == "" || slices.Contains(r.names, repositoryName(url))
}

func otherRepository(url string) *Skip {
	return &Skip{Why: "its source is another repository", Detail: maskMessage(url),
		Fix: "run sim check in a clone of that"}
}

// find returns the object that a deployer refers to, or nil: from what is applied to its cluster, or else from the nearest file.
func (in *rendering) find(ref reference) *source.Node {
	return in.findLike(cmp.Or(ref.Namespace, idOf(in.object).namespace), func(n *source.Node) bool {
		return n.TextAt("kind") == ref.Kind && n.TextAt("metadata", "name") == ref.Name
	})
}

func (in *rendering) findLike(namespace string, named func(*source.Node) bool) *source.Node {
	n := in.nearest(namespace, named)
	if n != nil {
		used := idOf(n)
		used.namespace = namespace // which a file may leave out
		in.referred = append(in.referred, used)
	}
	return n
}

func (in *rendering) nearest(namespace string, named func(*source.Node) bool) *source.Node {
	for _, t := range append([]*target{in.parent}, in.cluster.targets...) {
		if at := slices.IndexFunc(t.objects, func(n *source.Node) bool { return named(n) && idOf(n).namespace == namespace }); at >= 0 {
			return t.objects[at]
		}
	}
	var nearest *source.Node
	distance := 0
	for _, name := range in.index.manifests {
		for _, n := range in.stored(name).documents {
			if !named(n) || cmp.Or(n.TextAt("metadata", "namespace"), namespace) != namespace {
				continue
			}
			way, _ := filepath.Rel(in.target.path, name)
			if up := strings.Count(way, ".."); nearest == nil || up < distance {
				nearest, distance = n, up
			}
		}
	}
	return nearest
}
