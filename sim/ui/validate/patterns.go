package validate

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/sim/internal/cluster"
)

// idlePatterns warns of faults whose pattern matches nothing. Such a fault does nothing, and the run passes.
func idlePatterns(s *scenarios.Scenario) (all scenarios.Problems) {
	var images []string
	if slices.ContainsFunc(s.Steps, func(step scenarios.Step) bool { _, is := step.Do.(scenarios.FailPull); return is }) {
		images = imagesOf(s)
	}
	for i := range s.Steps {
		switch step := &s.Steps[i]; do := step.Do.(type) {
		case scenarios.FailPull:
			if len(images) > 0 && !matchesAny(do.Image, images) {
				all = append(all, scenarios.Problem{Pos: step.Pos,
					What: "failPull " + words.Quoted(do.Image) + " matches no image of the manifests or the steps, so no pull fails"}.
					WithCure(likelyImage(do.Image, images)))
			}
		case scenarios.FailDNS: // names outside the cluster are not known, so only a name that is cut short is a sure mistake
			if names := namesOf(s); !matchesAny(do.Names, names) && matchesAny(do.Names+".*", names) {
				all = append(all, scenarios.Problem{Pos: step.Pos, Cure: "did you mean " + words.Quoted(do.Names+".*") + "?",
					What: "the pattern " + words.Quoted(do.Names) + " matches no name in the cluster: it must match the full name, up to cluster.local"})
			}
		}
	}
	return all
}

func matchesAny(pattern string, texts []string) bool {
	return slices.ContainsFunc(texts, func(text string) bool { return cluster.Matches(pattern, text) })
}

// likelyImage returns the cure for a pattern. Most often it lacks the registry or the tag.
func likelyImage(pattern string, images []string) words.Cure {
	for _, image := range images {
		if cluster.Matches("*"+pattern+"*", image) {
			return words.Typo{Typed: pattern, Meant: image}
		}
	}
	return words.Suggest(pattern, images)
}

var (
	// imageField matches an image in YAML or JSON, and in a JSON patch, whichever of path and value comes first.
	imageField = lazy.Regexp(`(?:\bimage|/image[\\"']*, *[\\"']*value)[\\"']*: *[\\"']*([^\s\\"',{}]+)|value[\\"']*: *[\\"']*([^\s\\"',{}]+)[^{}\n]*/image\b`)
	// imageArgument matches an image in the arguments of kubectl set image, run or create.
	imageArgument = lazy.Regexp(`[ "'](?:--image[= ]|[\w*][\w-]*=)([^\s\\"',{}]+)`)
)

// imagesOf returns the images that a scenario names. It returns none if a real cluster or programs may come up with others.
func imagesOf(s *scenarios.Scenario) (all []string) {
	made := func(m scenarios.Manifest) bool { return m.MadeFor != nil }
	if s.Served || s.From != nil || s.Hub.Tool != "" || slices.ContainsFunc(s.ClusterNames(), func(name string) bool {
		return s.In(name).KroIfUsed() != nil || slices.ContainsFunc(s.In(name).Objects, made)
	}) {
		return nil
	}
	var text strings.Builder // has the files that steps apply, too
	if printer.WriteExactly(&text, s, "") != nil {
		return nil
	}
	for line := range strings.Lines(text.String()) {
		if strings.Contains(line, "failPull: ") {
			continue
		}
		found := imageField.FindAllStringSubmatch(line, -1)
		if strings.Contains(line, "set image") || strings.Contains(line, "--image") {
			found = append(found, imageArgument.FindAllStringSubmatch(line, -1)...)
		}
		for _, groups := range found {
			all = append(all, strings.Join(groups[1:], ""))
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// namesOf returns the full names of the Services of a scenario, and of the first pods of its StatefulSets.
func namesOf(s *scenarios.Scenario) (all []string) {
	for _, name := range s.ClusterNames() {
		for _, m := range s.In(name).Objects {
			domain := "." + m.Object.GetNamespace() + ".svc.cluster.local"
			switch o := m.Object.(type) {
			case *corev1.Service:
				all = append(all, o.Name+domain)
			case *appsv1.StatefulSet:
				for _, ordinal := range "0123456789" {
					all = append(all, o.Name+"-"+string(ordinal)+"."+o.Spec.ServiceName+domain)
				}
			}
		}
	}
	return all
}
