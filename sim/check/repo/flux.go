package repo

import (
	"encoding/base64"
	"maps"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// reference names an object in a resource of Flux.
type reference struct {
	Kind, Name, Namespace string
	APIVersion            irrelevant
}

// mayBeInCluster reports whether a ConfigMap or Secret that the repository lacks has unknown values, rather than none.
// Even an optional Secret has, since most Secrets are made by hand, or from a SealedSecret or an ExternalSecret.
func (ref reference) mayBeInCluster(optional bool) bool { return !optional || ref.Kind == "Secret" }

// reconciliation has the fields that say when, where and as whom Flux applies manifests.
type reconciliation struct {
	Interval, Timeout, Suspend, DependsOn, KubeConfig, ServiceAccountName, HealthCheckExprs irrelevant
}

// kustomizationSpec is the spec of a Kustomization.
//
// Source: fluxcd/kustomize-controller, api/v1/kustomization_types.go.
type kustomizationSpec struct {
	reconciliation
	overlayOptions
	fluxPatches
	Path, TargetNamespace string
	SourceRef             reference
	CommonMetadata        commonMetadata
	PostBuild             struct {
		SubstituteStrategy string
		Substitute         tree
		SubstituteFrom     []struct {
			reference
			Optional bool
		}
	}

	RetryInterval, Prune, DeletionPolicy, HealthChecks, Force, Wait, Validation irrelevant

	Ignore        irrelevant // fields that may drift
	Decryption    irrelevant // an encrypted value is reported where it is used
	BuildMetadata irrelevant // annotations that only say where an object comes from
}

// fluxPatches go to kustomize, which refuses fields that it does not know.
type fluxPatches struct {
	Patches, Images       []any
	PatchesStrategicMerge []any // this and the next exist only in the beta versions
	PatchesJson6902       []struct{ Target, Patch any }
}

// fields returns the patches as fields of a kustomization.
func (p fluxPatches) fields() tree {
	patches := slices.Clone(p.Patches)
	for _, patch := range p.PatchesStrategicMerge {
		patches = append(patches, tree{"patch": encode(patch)})
	}
	for _, patch := range p.PatchesJson6902 {
		patches = append(patches, tree{"target": patch.Target, "patch": encode(patch.Patch)})
	}
	return tree{"patches": patches, "images": p.Images}
}

// fluxKustomization renders a Kustomization.
//
// Source: fluxcd/pkg, kustomize/kustomize_generator.go and kustomize_varsub.go.
func (in *rendering) fluxKustomization() error {
	var object resource[kustomizationSpec]
	if err := in.understand(in.object, &object); err != nil {
		return err
	}
	spec := object.Spec
	dir, err := in.inSource(spec.SourceRef, spec.Path)
	if err != nil {
		return err
	}
	more := merged(in.overlayFields(dir, spec.overlayOptions), spec.fields())
	more["namespace"] = spec.TargetNamespace
	text, err := in.kustomize(dir, more)
	if err != nil {
		return err
	}
	strategy := spec.PostBuild.SubstituteStrategy
	if !slices.Contains([]string{"", "WithVariables", "Always"}, strategy) {
		in.unknownField(in.object, fieldPath{"spec", "postBuild", "substituteStrategy"})
	}
	v := variables{known: map[string]string{}, always: strategy == "Always"}
	for _, ref := range spec.PostBuild.SubstituteFrom {
		n := in.find(ref.reference)
		maps.Copy(v.known, dataOf(n))
		v.more = v.more || n == nil && ref.mayBeInCluster(ref.Optional)
	}
	for name, value := range spec.PostBuild.Substitute {
		v.known[name] = scalar(value)
	}
	if text = v.substitute(text); v.inserted > source.MaxManifestBytes {
		return errTooMuchOutput
	}
	in.unknown = v.unknown
	in.emit(spec.CommonMetadata.addTo(text), in.Namespace)
	return nil
}

// dataOf returns the keys of a ConfigMap or Secret, which may be nil.
func dataOf(n *source.Node) map[string]string {
	data := map[string]string{}
	for _, field := range []string{"data", "stringData"} {
		encoded := field == "data" && n.TextAt("kind") == "Secret"
		for key, value := range treeOf(n.Get(field)) {
			data[key] = scalar(value)
			if plain, err := base64.StdEncoding.DecodeString(data[key]); err == nil && encoded {
				data[key] = string(plain)
			}
		}
	}
	return data
}

// commonMetadata goes on each object, but not into selectors or pod templates.
type commonMetadata struct{ Labels, Annotations tree }

func (m commonMetadata) addTo(manifests []byte) []byte {
	metadata := tree{}
	extend(metadata, tree{"labels": m.Labels, "annotations": m.Annotations})
	if len(metadata) == 0 {
		return manifests
	}
	var all []string
	for _, part := range source.SplitDocuments(string(manifests)) {
		document := strings.TrimPrefix(part.Text, "   \n")
		if f := parse("", []byte(document)).verbatim(); f.err == nil && f.mapping()["metadata"] != nil {
			head, _, _ := strings.Cut(document, "\n")
			document = encode(merged(f.mapping(), tree{"metadata": metadata}))
			if strings.HasPrefix(head, "#") { // helm names the template there
				document = head + "\n" + document
			}
		}
		all = append(all, document)
	}
	return []byte(strings.Join(all, "---\n"))
}
