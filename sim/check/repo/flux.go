package repo

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"strings"

	"statefulsim/scenarios/source"
)

// reference names an object in a resource of Flux.
type reference struct {
	Kind, Name, Namespace string
	ValuesKey, TargetPath string
	Optional              bool
}

// fluxKustomization renders a Kustomization.
//
// Source: fluxcd/pkg, kustomize/kustomize_generator.go and kustomize_varsub.go.
func (in *rendering) fluxKustomization() error {
	fields := treeOf(in.object.Get("spec"))
	var spec struct {
		Path, TargetNamespace string
		SourceRef             reference
		PostBuild             struct {
			Substitute     tree
			SubstituteFrom []reference
		}
	}
	if err := decode(fields, &spec); err != nil {
		return err
	}
	dir, err := in.inSource(spec.SourceRef, spec.Path)
	if err != nil {
		return err
	}
	text, err := in.kustomize(dir, func(k tree) {
		if spec.TargetNamespace != "" {
			k["namespace"] = spec.TargetNamespace
		}
		extend(k, fields, "namePrefix", "nameSuffix", "patches", "images", "components")
	})
	if err != nil {
		return err
	}
	v := variables{known: map[string]string{}}
	for _, ref := range spec.PostBuild.SubstituteFrom {
		data, found := in.data(ref)
		maps.Copy(v.known, data)
		v.more = v.more || !found && (!ref.Optional || ref.Kind == "Secret") // few Secrets are in a repository
	}
	for name, value := range spec.PostBuild.Substitute {
		v.known[name] = scalar(value)
	}
	if text = v.substitute(text); v.inserted > source.MaxManifestBytes {
		return errTooMuchOutput
	}
	in.unknown = v.unknown
	in.emit(text, in.Namespace)
	return nil
}

// inSource returns the directory for a path in a source of Flux.
func (in *rendering) inSource(ref reference, dir string) (string, error) {
	url := ""
	if ref.Name != "flux-system" { // the source that flux bootstrap makes
		url = in.find(ref).TextAt("spec", "url")
	}
	return in.local(url, dir)
}

// data returns the keys of a ConfigMap or Secret, and whether the repository has it.
func (in *rendering) data(ref reference) (data map[string]string, found bool) {
	n, data := in.find(ref), map[string]string{}
	for _, field := range []string{"data", "stringData"} {
		for key, value := range treeOf(n.Get(field)) {
			data[key] = scalar(value)
			if plain, err := base64.StdEncoding.DecodeString(data[key]); err == nil && field == "data" && ref.Kind == "Secret" {
				data[key] = string(plain)
			}
		}
	}
	return data, n != nil
}

// helmRelease renders a HelmRelease.
//
// Source: fluxcd/helm-controller, api/v2/helmrelease_types.go and internal/chartutil/values.go.
func (in *rendering) helmRelease() error {
	fields, own := in.object.Get("spec"), idOf(in.object)
	var spec struct {
		ReleaseName, TargetNamespace string
		Chart                        struct{ Spec fluxChart }
		ChartRef                     reference
		ValuesFrom                   []reference
	}
	if err := decode(treeOf(fields), &spec); err != nil {
		return err
	}
	rel := &release{name: spec.ReleaseName, namespace: cmp.Or(spec.TargetNamespace, own.namespace)}
	if rel.name == "" {
		rel.name = shortened(strings.TrimPrefix(spec.TargetNamespace+"-"+own.name, "-"))
	}
	from, err := in.chartOf(spec.ChartRef, spec.Chart.Spec, rel)
	if err != nil {
		return err
	}
	for _, ref := range spec.ValuesFrom {
		in.valuesFrom(ref, rel)
	}
	rel.addTree(treeOf(fields.Get("values")))
	if rel.home.file == "" || fields.Get("values") != nil {
		rel.home = home{file: in.target.path, kind: own.kind, name: own.name, path: []string{"spec", "values"}}
	}
	text, err := in.helm(from, rel)
	for _, renderer := range fields.Get("postRenderers").Items() {
		if err == nil {
			text, err = in.postRender(text, treeOf(renderer.Get("kustomize")))
		}
	}
	in.emit(text, rel.namespace)
	return err
}

// shortened returns a name that helm takes for a release (fluxcd/helm-controller: internal/release/name.go).
func shortened(name string) string {
	if len(name) <= 53 {
		return name
	}
	return fmt.Sprintf("%s-%.6x", name[:40], sha256.Sum256([]byte(name)))
}

// fluxChart is the spec of a HelmChart.
type fluxChart struct {
	Chart       string
	Version     any
	SourceRef   reference
	ValuesFiles []string
}

// chartOf finds the chart of a HelmRelease, and adds the values that come with it.
func (in *rendering) chartOf(ref reference, c fluxChart, rel *release) (from chartSource, err error) {
	missing := func(ref reference) error {
		return &Skip{Why: "the source of its chart is not in the repository", Detail: ref.Kind + " " + ref.Name,
			Fix: "check the chart with these values: sim check CHART -f FILE"}
	}
	if ref.Name != "" {
		spec := in.find(ref).Get("spec")
		if spec == nil {
			return from, missing(ref)
		}
		if url := spec.TextAt("url"); ref.Kind == "OCIRepository" {
			version := cmp.Or(spec.TextAt("ref", "semver"), spec.TextAt("ref", "tag"), spec.TextAt("ref", "digest"))
			return chartSource{strings.TrimSuffix(url, path.Base(url)), path.Base(url), version}, nil
		}
		if err := decode(treeOf(spec), &c); err != nil {
			return from, err
		}
		c.SourceRef.Namespace = ref.Namespace
	}
	switch c.SourceRef.Kind {
	case "":
		return from, errors.New("it names no chart")
	case "HelmRepository":
		if from = (chartSource{in.find(c.SourceRef).TextAt("spec", "url"), c.Chart, scalar(c.Version)}); from.url == "" {
			return from, missing(c.SourceRef)
		}
		return from, in.packedValues(from, c.ValuesFiles, rel)
	}
	from.name, err = in.inSource(c.SourceRef, c.Chart)
	for _, name := range c.ValuesFiles {
		err = cmp.Or(err, in.addValues(rel, in.inTree(in.target.path, name)))
	}
	return from, err
}

// packedValues adds files of values that are inside a remote chart.
func (in *rendering) packedValues(from chartSource, names []string, rel *release) error {
	for _, name := range names {
		c, err := in.chart(in.ctx, from)
		if err != nil {
			return err
		}
		if c.files[path.Clean(name)] == nil {
			return errors.New("the chart has no file " + name)
		}
		in.addText(rel, parse(name, c.files[path.Clean(name)]))
	}
	return nil
}

// valuesFrom adds the values in a ConfigMap or Secret.
func (in *rendering) valuesFrom(ref reference, rel *release) {
	data, _ := in.data(ref)
	text, found := data[cmp.Or(ref.ValuesKey, "values.yaml")]
	known := found && !sealed(text)
	switch {
	case !found && ref.Optional:
	case ref.TargetPath != "" && !known:
		in.unknown = append(in.unknown, ref.TargetPath)
		rel.set = append(rel.set, [3]string{"--set-string", ref.TargetPath, placeholder(ref.TargetPath)})
	case ref.TargetPath != "" && ref.Kind == "Secret":
		rel.set = append(rel.set, [3]string{"--set-file", ref.TargetPath, text})
	case ref.TargetPath != "":
		rel.set = append(rel.set, [3]string{"--set", ref.TargetPath, text})
	case !known:
		in.skip(&Skip{Why: "some of its values are encrypted, or not in the repository", Detail: ref.Kind + " " + ref.Name,
			Fix: "check what helm get manifest prints"})
	default:
		in.addText(rel, parse("", []byte(text)))
		for _, name := range in.parent.read { // a configMapGenerator may have made it of a file
			if !in.isDir(name) && string(in.file(name).data) == text {
				rel.home = home{file: name}
			}
		}
	}
}

// postRender applies the patches and images of a post renderer.
func (in *rendering) postRender(text []byte, renderer tree) ([]byte, error) {
	k := tree{"resources": []any{"all.yaml"}}
	extend(k, renderer, "patches", "images")
	for _, patch := range listOf(renderer["patchesStrategicMerge"]) {
		k["patches"] = append(listOf(k["patches"]), tree{"patch": encode(patch)})
	}
	for _, patch := range listOf(renderer["patchesJson6902"]) {
		steps := encode(valueAt(patch, []string{"patch"}))
		k["patches"] = append(listOf(k["patches"]), tree{"target": valueAt(patch, []string{"target"}), "patch": steps})
	}
	if len(references(k["patches"], "")) > 0 {
		return nil, errors.New("a post renderer cannot have a patch in a file")
	}
	dir, err := in.temporary()
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	if err := cmp.Or(put(filepath.Join(dir, "all.yaml"), text), put(filepath.Join(dir, "kustomization.yaml"), encodeJSON(k))); err != nil {
		return nil, err
	}
	return in.build(dir)
}
