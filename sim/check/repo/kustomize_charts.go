package repo

import (
	"cmp"
	"fmt"
	"path/filepath"
)

// inflatedChart is an entry of the helmCharts of a kustomization.
//
// Source: sigs.k8s.io/kustomize/api/types/helmchartargs.go.
type inflatedChart struct {
	capabilities
	Name, Repo, Version, ReleaseName, Namespace string
	ValuesFile, ValuesMerge                     string
	ValuesInline                                tree
	AdditionalValuesFiles                       []string
	SkipHooks                                   bool

	NameTemplate, Devel           unsupported
	IncludeCRDs, SkipTests, Debug irrelevant
}

// inflate renders the helmCharts of a kustomization, and makes them resources. kustomize would download them into the
// repository.
func (s *stage) inflate(dir, file string, k tree) error {
	var spec struct {
		HelmGlobals struct {
			ChartHome  string
			ConfigHome irrelevant
		}
		HelmCharts []inflatedChart
	}
	unknown, err := decode(tree{"helmGlobals": k["helmGlobals"], "helmCharts": k["helmCharts"]}, &spec)
	if err != nil {
		return err
	}
	if len(unknown) > 0 {
		s.reportFields(s.file(file).verbatim().documents[0], unknown)
	}
	delete(k, "helmCharts")
	delete(k, "helmGlobals")
	for i, c := range spec.HelmCharts {
		rel := &release{
			name:         cmp.Or(c.ReleaseName, "release-name"),
			namespace:    cmp.Or(c.Namespace, textOf(k["namespace"])),
			capabilities: s.inflateWith.or(c.capabilities),
			noHooks:      c.SkipHooks,
			home:         home{file: file, path: []string{"helmCharts", entryStep(i), "valuesInline"}},
		}
		from := s.chartIn(filepath.Join(dir, cmp.Or(spec.HelmGlobals.ChartHome, "charts")), c)
		text, err := s.inflateChart(dir, c, from, rel)
		if err != nil {
			s.skip(err)
			continue
		}
		name := fmt.Sprintf("sim-chart-%d.yaml", i)
		k["resources"] = append(listOf(k["resources"]), name)
		if err := put(staged(s.dir, filepath.Join(dir, name)), text); err != nil {
			return err
		}
	}
	return nil
}

// chartIn prefers a copy of a chart in the chartHome to its repository.
func (s *stage) chartIn(chartHome string, c inflatedChart) chartSource {
	for _, below := range []string{c.Name + "-" + c.Version, ""} {
		at := filepath.Join(chartHome, below, c.Name)
		if s.admitBase(at); s.isChart(at) || c.Repo == "" && s.outside(at) && leadsToDir(at) {
			return chartSource{name: at}
		}
	}
	return chartSource{c.Repo, c.Name, c.Version}
}

func (s *stage) inflateChart(dir string, c inflatedChart, from chartSource, rel *release) (text []byte, err error) {
	addFile := func(name string) {
		if name != "" {
			err = cmp.Or(err, s.addValues(rel, filepath.Join(dir, name)))
		}
	}
	switch mode := cmp.Or(c.ValuesMerge, "override"); {
	case mode == "override" || len(c.ValuesInline) == 0:
		addFile(c.ValuesFile)
		rel.addTree(c.ValuesInline)
	case mode == "replace":
		rel.addTree(c.ValuesInline)
	case mode == "merge": // the inline values only fill gaps
		rel.addTree(c.ValuesInline)
		addFile(c.ValuesFile)
		if c.ValuesFile == "" {
			err = s.addValuesIn(rel, from, "values.yaml")
		}
	default:
		err = fmt.Errorf("valuesMerge must be override, merge or replace, not %q", mode)
	}
	for _, name := range c.AdditionalValuesFiles {
		addFile(name)
	}
	if err != nil {
		return nil, err
	}
	return s.helm(from, rel)
}
