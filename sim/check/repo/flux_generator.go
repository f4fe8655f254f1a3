package repo

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// artifactGeneratorSpec is the spec of an ArtifactGenerator, which makes ExternalArtifacts of parts of other sources.
//
// Source: fluxcd/source-watcher, api/v1beta1/artifactgenerator_types.go.
type artifactGeneratorSpec struct {
	Sources []struct {
		reference
		Alias string
	}
	Artifacts []generatedArtifact

	CommonMetadata irrelevant // of the ExternalArtifacts
}

type generatedArtifact struct {
	Name string
	Copy []copyOperation

	Revision, OriginRevision irrelevant
}

type copyOperation struct {
	From, To, Strategy string
	Exclude            unsupported
}

// directories returns what is copied, and its place in the artifact. As with cp -r, "dir/**" gives the contents of a
// directory, and "dir" or "dir/" the directory itself.
//
// Source: fluxcd/source-watcher, internal/builder/builder.go (applyCopyOperation).
func (c copyOperation) directories() (from, to string) {
	from, onlyContents := strings.CutSuffix(path.Clean(c.From), "/**")
	if wholeSource := !strings.Contains(from, "/"); onlyContents || wholeSource {
		return from, path.Clean(c.To)
	}
	return from, path.Join(c.To, path.Base(from))
}

// subtree returns the directory of a source at which the artifact starts, as "@alias/path/", and the directories below
// it that are copied. top is "" if the copies rearrange files, since sim reads files only where they are.
func (g generatedArtifact) subtree() (top string, dirs []string) {
	for _, c := range g.Copy {
		from, to := c.directories()
		dir := strings.TrimPrefix(to+"/", "@artifact/")
		start, keepsLayout := strings.CutSuffix(from+"/", "/"+dir)
		// While the layout is kept, a file can only overwrite itself, or be merged with itself.
		keepsFiles := slices.Contains([]string{"", "Overwrite", "Merge"}, c.Strategy)
		sameStart := top == "" || top == start+"/"
		if !keepsLayout || !keepsFiles || !sameStart {
			return "", nil
		}
		top, dirs = start+"/", append(dirs, dir)
	}
	return top, dirs
}

// inExternalArtifact is inSource for the output of an ArtifactGenerator.
func (in *rendering) inExternalArtifact(ref reference, dir string) (string, error) {
	n := in.findLike(cmp.Or(ref.Namespace, idOf(in.object).namespace), func(n *source.Node) bool {
		named := func(artifact *source.Node) bool { return artifact.TextAt("name") == ref.Name }
		artifacts := n.Get("spec").Get("artifacts").Items()
		return n.TextAt("kind") == "ArtifactGenerator" && slices.ContainsFunc(artifacts, named)
	})
	var object resource[artifactGeneratorSpec]
	unknown, err := decode(treeOf(n), &object)
	if err != nil {
		return "", err
	}
	in.settings = append(in.settings, treeOf(n))
	i := slices.IndexFunc(object.Spec.Artifacts, func(g generatedArtifact) bool { return g.Name == ref.Name })
	if i < 0 {
		return "", unknownSource(ref)
	}
	artifacts := fieldPath{"spec", "artifacts"}
	ofAnother := func(f unreadField) bool {
		return f.path.within(artifacts) && !f.path.within(artifacts.with(entryStep(i)))
	}
	in.reportFields(n, slices.DeleteFunc(unknown, ofAnother))
	top, copied := object.Spec.Artifacts[i].subtree()
	for _, from := range object.Spec.Sources {
		below, inThis := strings.CutPrefix(top, "@"+from.Alias+"/")
		if !inThis || from.Kind == ref.Kind {
			continue
		}
		from.Namespace = cmp.Or(from.Namespace, ref.Namespace)
		at, err := in.inSource(from.reference, path.Join(below, dir))
		if err != nil {
			return "", err
		}
		root := filepath.Join(in.artifact.root, below)
		if slices.ContainsFunc(copied, func(name string) bool { return !in.isDir(filepath.Join(root, name)) }) {
			break // a single file, or a pattern
		}
		in.artifact = &artifact{root: root, only: copied, partOf: in.artifact}
		return at, nil
	}
	return "", unknownSource(ref)
}
