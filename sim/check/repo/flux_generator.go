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
	Copy []struct {
		From, To          string
		Exclude, Strategy unsupported
	}

	Revision, OriginRevision irrelevant
}

// subtree returns the directory of a source at which the artifact starts, as "@alias/path/", and the directories below
// it that are copied. top is "" if the copies rearrange files, since sim reads files only where they are.
func (g generatedArtifact) subtree() (top string, dirs []string) {
	for _, c := range g.Copy {
		dir := strings.TrimPrefix(path.Clean(c.To)+"/", "@artifact/")
		start, keepsLayout := strings.CutSuffix(c.From, "/"+dir+"**")
		if !keepsLayout || top != "" && top != start+"/" {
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
	if err := in.understand(n, &object); err != nil {
		return "", err
	}
	i := slices.IndexFunc(object.Spec.Artifacts, func(g generatedArtifact) bool { return g.Name == ref.Name })
	if i < 0 {
		return "", unknownSource(ref)
	}
	top, copied := object.Spec.Artifacts[i].subtree()
	for _, from := range object.Spec.Sources {
		below, inThis := strings.CutPrefix(top, "@"+from.Alias+"/")
		if !inThis || from.Kind == ref.Kind {
			continue
		}
		from.Namespace = cmp.Or(from.Namespace, ref.Namespace)
		at, err := in.inSource(from.reference, path.Join(below, dir))
		if err == nil {
			in.artifact = &artifact{root: filepath.Join(in.artifact.root, below), only: copied, partOf: in.artifact}
		}
		return at, err
	}
	return "", unknownSource(ref)
}
