package repo

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
)

// helmReleaseSpec is the spec of a HelmRelease.
//
// Source: fluxcd/helm-controller, api/v2/helmrelease_types.go.
type helmReleaseSpec struct {
	reconciliation
	ReleaseName, TargetNamespace string
	Chart                        struct {
		Spec     helmChartSpec
		Metadata irrelevant
	}
	ChartRef           reference
	Values             tree
	ValuesFrom         []valuesSource
	PostRenderers      []struct{ Kustomize fluxPatches }
	PostRenderStrategy string
	CommonMetadata     commonMetadata
	Install            struct {
		helmAction
		DisableHooks, DisableSchemaValidation bool
		Replace, SkipCRDs, CreateNamespace    irrelevant
	}
	Upgrade struct {
		helmAction
		PreserveValues                                unsupported // only the cluster has the earlier values
		DisableHooks, DisableSchemaValidation         irrelevant  // sim renders an installation
		Force, CleanupOnFail, ChartNameChangeStrategy irrelevant
	}

	StorageNamespace, MaxHistory, PersistentClient, DriftDetection, WaitStrategy, Test, Rollback, Uninstall irrelevant
}

// helmAction has the fields that install and upgrade share.
type helmAction struct {
	Timeout, Strategy, Remediation, Crds, ServerSideApply                           irrelevant
	DisableTakeOwnership, DisableWait, DisableWaitForJobs, DisableOpenAPIValidation irrelevant
}

// helmChartSpec is the spec of a HelmChart.
//
// Source: fluxcd/source-controller, api/v1/helmchart_types.go.
type helmChartSpec struct {
	Chart, Version           string
	SourceRef                reference
	ValuesFile               string // only in the beta versions
	ValuesFiles              []string
	IgnoreMissingValuesFiles bool

	Interval, ReconcileStrategy, Suspend, Verify, AccessFrom irrelevant
}

// valuesSource names values in a ConfigMap or Secret.
type valuesSource struct {
	reference
	ValuesKey, TargetPath string
	Optional, Literal     bool
}

// helmRelease renders a HelmRelease.
func (in *rendering) helmRelease() error {
	var object resource[helmReleaseSpec]
	if err := in.understand(in.object, &object); err != nil {
		return err
	}
	spec, own := object.Spec, idOf(in.object)
	if len(spec.PostRenderers) > 0 && cmp.Or(spec.PostRenderStrategy, "combined") != "combined" {
		in.unsupportedField(in.object, fieldPath{"spec", "postRenderStrategy"})
	}
	rel := &release{
		name:      cmp.Or(spec.ReleaseName, shortened(strings.TrimPrefix(spec.TargetNamespace+"-"+own.name, "-"))),
		namespace: cmp.Or(spec.TargetNamespace, own.namespace),
		noHooks:   spec.Install.DisableHooks,
		noSchema:  spec.Install.DisableSchemaValidation,
	}
	from, err := in.chartOf(spec.ChartRef, spec.Chart.Spec, rel)
	if err != nil {
		return err
	}
	for _, ref := range spec.ValuesFrom {
		in.valuesFrom(ref, rel)
	}
	rel.addTree(spec.Values)
	if rel.home.file == "" || spec.Values != nil {
		rel.home = home{file: in.target.path, kind: own.kind, name: own.name, path: []string{"spec", "values"}}
	}
	text, err := in.helm(from, rel)
	for _, renderer := range spec.PostRenderers {
		if err == nil {
			text, err = in.postRender(text, renderer.Kustomize)
		}
	}
	if err != nil {
		return err
	}
	in.reportUnknownSwitches(rel)
	in.emit(spec.CommonMetadata.addTo(text), rel.namespace)
	return nil
}

// chartOf finds the chart of a HelmRelease, and adds the values that come with it.
func (in *rendering) chartOf(ref reference, c helmChartSpec, rel *release) (from chartSource, err error) {
	if ref.Kind == "HelmChart" {
		var chart resource[helmChartSpec]
		n := in.find(ref)
		if n == nil {
			return from, missingSource(ref)
		}
		if err := in.understand(n, &chart); err != nil {
			return from, err
		}
		c = chart.Spec
		c.SourceRef.Namespace = ref.Namespace
	} else if ref.Name != "" {
		spec, err := in.chartRepository(ref)
		return ociChart(spec.URL, cmp.Or(spec.Ref.Digest, spec.Ref.Semver, spec.Ref.Tag)), err
	}
	switch c.SourceRef.Kind {
	case "":
		return from, errors.New("it names no chart")
	case "HelmRepository":
		spec, err := in.chartRepository(c.SourceRef)
		if err != nil {
			return from, err
		}
		from = chartSource{spec.URL, c.Chart, c.Version}
		return from, in.replaceDefaults(rel, c, from)
	}
	if from.name, err = in.inSource(c.SourceRef, c.Chart); err != nil {
		return from, err
	}
	return from, in.replaceDefaults(rel, c, chartSource{name: in.artifact.root})
}

// chartRepository reads a source whose address is needed.
func (in *rendering) chartRepository(ref reference) (sourceSpec, error) {
	spec, err := in.fluxSource(ref)
	switch {
	case err == nil && spec.URL == "":
		err = missingSource(ref)
	case spec.Ignore != "":
		in.unsupportedField(in.find(ref), fieldPath{"spec", "ignore"})
	}
	return spec, err
}

func missingSource(ref reference) *Skip {
	return &Skip{Why: "the source of its chart is not in the repository", Detail: ref.Kind + " " + ref.Name,
		Fix: "check the chart with these values: sim check CHART -f FILE"}
}

// replaceDefaults adds the valuesFiles, which take the place of the chart's values.yaml. Their paths start at top.
//
// Source: fluxcd/source-controller, internal/helm/chart/builder.go and metadata.go.
func (in *rendering) replaceDefaults(rel *release, c helmChartSpec, top chartSource) error {
	names := c.ValuesFiles
	if c.ValuesFile != "" {
		names = slices.Concat([]string{c.ValuesFile}, names)
	}
	if len(names) == 0 || len(names) == 1 && path.Clean(names[0]) == "values.yaml" {
		return nil
	}
	rel.noDefaults = true
	for _, name := range names {
		if c.IgnoreMissingValuesFiles && !in.hasFile(top, name) {
			continue
		}
		if err := in.addValuesIn(rel, top, name); err != nil {
			return err
		}
	}
	return nil
}

// valuesFrom adds the values in a ConfigMap or Secret.
//
// Source: fluxcd/pkg, chartutil/values.go; fluxcd/helm-controller, docs/spec/v2/helmreleases.md.
func (in *rendering) valuesFrom(ref valuesSource, rel *release) {
	n := in.find(ref.reference)
	text, found := dataOf(n)[cmp.Or(ref.ValuesKey, "values.yaml")]
	known := found && !sealed(text)
	switch {
	case n == nil && !ref.mayBeInCluster(ref.Optional):
	case n != nil && !found && ref.Optional:
	case ref.TargetPath != "" && !known:
		in.unknown = append(in.unknown, ref.TargetPath)
		rel.set = append(rel.set, assignment{"--set-string", ref.TargetPath, placeholder(ref.TargetPath)})
	case ref.TargetPath != "":
		rel.set = slices.DeleteFunc(rel.set, func(earlier assignment) bool { return earlier.key == ref.TargetPath })
		rel.set = append(rel.set, ref.assignment(text))
	case !known:
		in.skipValues(ref.Kind + " " + ref.Name)
	default:
		f := parse("", []byte(text))
		in.addText(rel, f)
		rel.set = slices.DeleteFunc(rel.set, func(earlier assignment) bool {
			return valueAt(f.mapping(), strings.Split(earlier.key, ".")) != nil
		})
		for _, name := range in.parent.read { // a configMapGenerator may have made it of a file
			if !in.isDir(name) && string(in.file(name).data) == text {
				rel.home = home{file: name}
			}
		}
	}
}

var (
	quotedValue = lazy.Regexp(`(?s)^(?:".*"|'.*')$`)
	// typedValue matches what helm does not take for a string, and is too short to be a secret.
	typedValue = lazy.Regexp(`(?i)^(?:true|false|null|\d{1,5})$`)
)

func (ref valuesSource) assignment(text string) assignment {
	switch {
	case ref.Literal:
	case quotedValue.MatchString(text):
		text = strings.Trim(text, `"'`)
	case ref.Kind != "Secret" || typedValue.MatchString(text):
		return assignment{"--set", ref.TargetPath, text}
	}
	return assignment{"--set-file", ref.TargetPath, text}
}

// reportUnknownSwitches records the booleans of a chart that got a placeholder. A template takes any text for true,
// so the manifests would not show the guess.
func (in *rendering) reportUnknownSwitches(rel *release) {
	guesses := map[any]bool{}
	for _, name := range slices.Concat(in.unknown, in.parent.unknown) {
		guesses[placeholder(name)] = true
	}
	values := flattened(rel.values)
	for _, set := range rel.set {
		values[set.key] = set.value
	}
	for _, key := range sortedKeys(values) {
		if !guesses[values[key]] {
			continue
		}
		if _, isSwitch := valueAt(rel.chart.files.defaults(), strings.Split(key, ".")).(bool); isSwitch {
			in.skipValues(key)
		}
	}
}

// postRender applies the patches and images of a post renderer.
func (in *rendering) postRender(text []byte, renderer fluxPatches) ([]byte, error) {
	k := tree{"resources": []any{"all.yaml"}}
	extend(k, renderer.fields())
	if len(references(k["patches"], "")) > 0 {
		return nil, errors.New("a post renderer cannot have a patch in a file")
	}
	dir, err := in.temporary()
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	err = cmp.Or(put(filepath.Join(dir, "all.yaml"), text), put(filepath.Join(dir, "kustomization.yaml"), encodeJSON(k)))
	if err != nil {
		return nil, err
	}
	return in.build(dir)
}

// shortened returns a name that helm takes for a release (fluxcd/helm-controller: internal/release/name.go).
func shortened(name string) string {
	if len(name) <= 53 {
		return name
	}
	return fmt.Sprintf("%s-%.6x", name[:40], sha256.Sum256([]byte(name)))
}
