package repo

import (
	"fmt"
	"strings"

	"statefulsim/scenarios/source"
)

// applicationSetSpec is the spec of an ApplicationSet.
//
// Source: argoproj/argo-cd, pkg/apis/application/v1alpha1/applicationset_types.go.
type applicationSetSpec struct {
	GoTemplate        bool
	GoTemplateOptions []string
	Generators        []generator
	Template          tree // its fields are looked at in each Application
	TemplatePatch     string

	SyncPolicy, Strategy, PreservedFields, IgnoreApplicationDifferences irrelevant

	ApplyNestedSelectors irrelevant // Argo CD 3 always applies them
}

// setRendering is the rendering of an ApplicationSet.
type setRendering struct {
	*rendering
	spec      applicationSetSpec
	templates *templater
	matched   map[string]bool // whether the git generators of a repository have found anything here, by its address
	unlisted  fieldPath       // the part of the current generator that knows only the local cluster; may be nil
}

// applicationSet makes the Applications of an ApplicationSet. One generator that fails leaves the others.
func (in *rendering) applicationSet() error {
	var set resource[applicationSetSpec]
	if err := in.understand(in.object, &set); err != nil {
		return err
	}
	templates, err := newTemplater(set.Spec.GoTemplate, set.Spec.GoTemplateOptions)
	if err != nil {
		return err
	}
	s := &setRendering{rendering: in, spec: set.Spec, templates: templates, matched: map[string]bool{}}
	var text strings.Builder
	for i, g := range s.spec.Generators {
		s.unlisted = nil
		all, err := s.generate(g, fieldPath{"spec", "generators", entryStep(i)})
		if err != nil {
			in.skip(err)
			continue
		}
		if s.unlisted != nil && (len(all) == 0 || s.variesByCluster(g)) {
			s.skip(s.needsServer(s.unlisted))
		}
		for _, parameters := range all {
			application, err := s.applicationFor(g, parameters)
			if err != nil {
				return err
			}
			if s.unlisted != nil && s.overriddenByName(application) {
				s.skip(s.needsServer(s.unlisted))
			}
			text.WriteString("---\n" + encode(application))
			if text.Len() > source.MaxManifestBytes {
				return errTooMuchOutput
			}
		}
	}
	for _, url := range sortedKeys(s.matched) {
		if !s.matched[url] && !in.isOwn(url) {
			in.skip(otherRepository(url))
		}
	}
	if text.Len() == 0 && len(in.skipped) == 0 {
		in.skip(&Skip{Why: "it generates no Application", Harmless: true})
	}
	in.emit([]byte(text.String()), idOf(in.object).namespace)
	return nil
}

// applicationFor fills in the template, and applies the templatePatch.
//
// Source: argoproj/argo-cd, applicationset/controllers/template/patch.go.
func (s *setRendering) applicationFor(g generator, parameters tree) (tree, error) {
	application, err := s.templates.mapping(overlaid(s.spec.Template, g.template()), parameters)
	if err != nil {
		return nil, err
	}
	text, err := s.templates.text(s.spec.TemplatePatch, parameters)
	if err != nil {
		return nil, err
	}
	patch := parse("templatePatch", []byte(text)).verbatim()
	if patch.err != nil {
		return nil, patch.err
	}
	if len(patch.documents) > 0 && patch.documents[0].Kind != source.Mapping {
		return nil, fmt.Errorf("%s is not a mapping", patch.name)
	}
	application = mergePatch(application, patch.mapping())
	application["apiVersion"], application["kind"] = s.object.TextAt("apiVersion"), string(Application)
	return application, nil
}

// overlaid lays the template of a generator over that of its ApplicationSet. An empty field does not count.
//
// Source: argoproj/argo-cd, applicationset/generators/generator_spec_processor.go (mergeGeneratorTemplate).
func overlaid(below, above tree) tree {
	all := merged(below, nil)
	for key, value := range above {
		switch inner, isMapping := value.(tree); {
		case key == "valuesObject": // Argo CD holds it as one text
			all[key] = value
		case isMapping:
			was, _ := all[key].(tree)
			all[key] = overlaid(was, inner)
		case !isZero(value):
			all[key] = value
		}
	}
	return all
}
