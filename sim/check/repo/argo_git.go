package repo

import (
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// gitGenerator makes parameters of directories, or of the contents of files.
//
// Source: argoproj/argo-cd, applicationset/generators/git.go.
type gitGenerator struct {
	RepoURL, PathParamPrefix string
	Directories, Files       pathPatterns
	Values, Template         tree

	Revision, RequeueAfterSeconds irrelevant
}

type pathPatterns []struct {
	Path    string
	Exclude bool
}

// selects reports whether some pattern includes a path, and none excludes it.
func (patterns pathPatterns) selects(name string, matches func(pattern, name string) bool) (included bool) {
	for _, p := range patterns {
		if matches(path.Clean(p.Path), name) {
			if p.Exclude {
				return false
			}
			included = true
		}
	}
	return included
}

func (s *setRendering) fromGit(g *gitGenerator) (all []tree, err error) {
	if len(g.Directories) > 0 {
		all = s.fromDirectories(g)
	} else if all, err = s.fromFiles(g); err != nil {
		return nil, err
	}
	s.matched[g.RepoURL] = s.matched[g.RepoURL] || len(all) > 0
	return s.withValues(all, g.Values)
}

func (s *setRendering) fromDirectories(g *gitGenerator) (all []tree) {
	dirs := map[string]bool{}
	for _, name := range s.filesBelow(s.root) {
		for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
			dirs[dir] = true
		}
	}
	matches := func(pattern, dir string) bool {
		is, _ := path.Match(pattern, dir) // Argo CD passes over an invalid pattern too
		return is
	}
	for _, dir := range sortedKeys(dirs) {
		if g.Directories.selects(dir, matches) && !slices.ContainsFunc(strings.Split(dir, "/"), hidden) {
			all = append(all, s.pathParameters(g.PathParamPrefix, dir, tree{}))
		}
	}
	return all
}

func (s *setRendering) fromFiles(g *gitGenerator) (all []tree, err error) {
	// A setting of the controller chooses between two kinds of patterns (util/git/client.go, LsFiles).
	matches := func(pattern, name string) bool { return matchesText(pattern, name) || matchesPath(pattern, name) }
	for _, name := range s.filesBelow(s.root) {
		if !g.Files.selects(name, matches) {
			continue
		}
		whole := filepath.Join(s.root, name)
		s.consulted = append(s.consulted, whole)
		f := s.verbatim(s.file(whole))
		contents, err := mappingsIn(f)
		if err != nil {
			return nil, err
		}
		if len(f.documents) == 0 {
			contents = []tree{{}}
		}
		ofFile := tree{"filename": path.Base(name), "filenameNormalized": normalized(path.Base(name))}
		for _, content := range contents {
			all = append(all, merged(s.parameters(content), s.pathParameters(g.PathParamPrefix, path.Dir(name), ofFile)))
		}
	}
	return all, nil
}

// pathParameters returns the parameters that describe a directory, with some more below "path".
func (s *setRendering) pathParameters(prefix, dir string, more tree) tree {
	keys, segments := []string{"path"}, strings.Split(dir, "/")
	if prefix != "" {
		keys = []string{prefix, "path"}
	}
	fields := merged(more, tree{"basename": path.Base(dir), "basenameNormalized": normalized(path.Base(dir))})
	if s.spec.GoTemplate {
		return nested(keys, merged(fields, tree{"path": dir, "segments": segments}))
	}
	flat, key := flattened(nested(keys, fields)), strings.Join(keys, ".")
	flat[key] = dir
	for i, segment := range segments {
		flat[key+entryStep(i)] = segment
	}
	return flat
}
