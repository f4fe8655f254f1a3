package repo

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// argoKustomize is what an Application changes in a kustomization.
//
// Source: argoproj/argo-cd, util/kustomize/kustomize.go.
type argoKustomize struct {
	overlayOptions
	capabilities
	Namespace                       string
	Images                          []string
	Patches                         []any // kustomize refuses fields that it does not know
	Replicas                        []struct{ Name, Count string }
	CommonLabels, CommonAnnotations tree

	LabelWithoutSelector, LabelIncludeTemplates, CommonAnnotationsEnvsubst bool

	ForceCommonLabels, ForceCommonAnnotations irrelevant // without them, Argo CD refuses to replace a key
	Version                                   irrelevant // sim runs the user's kustomize
}

func (a *argoRendering) withKustomize() error {
	dir, options := a.from.name, a.source.Kustomize
	if a.kustomizationIn(dir) == "" {
		return errors.New(a.shown(dir) + " has no kustomization.yaml")
	}
	more := a.overlayFields(dir, options.overlayOptions)
	more["namespace"], more["patches"] = options.Namespace, options.Patches
	for _, image := range options.Images {
		more["images"] = append(listOf(more["images"]), imageOf(a.expand(image)))
	}
	for _, r := range options.Replicas {
		count, err := strconv.Atoi(r.Count)
		if err != nil {
			return fmt.Errorf("the count of replicas for %s is not a number", r.Name)
		}
		more["replicas"] = append(listOf(more["replicas"]), tree{"name": r.Name, "count": count})
	}
	if labels := a.expandValues(options.CommonLabels); options.LabelWithoutSelector {
		more["labels"] = []any{tree{"pairs": labels, "includeTemplates": options.LabelIncludeTemplates}}
	} else {
		more["commonLabels"] = labels
	}
	more["commonAnnotations"] = options.CommonAnnotations
	if options.CommonAnnotationsEnvsubst {
		more["commonAnnotations"] = a.expandValues(options.CommonAnnotations)
	}
	a.inflateWith = options.capabilities
	text, err := a.kustomize(dir, more)
	if err == nil {
		a.emit(text, a.namespace)
	}
	return err
}

func (a *argoRendering) expandValues(fields tree) tree {
	all := tree{}
	for _, key := range sortedKeys(fields) {
		all[key] = a.expand(scalar(fields[key]))
	}
	return all
}

// imageOf converts "old=new:tag" to an entry of a kustomization's images.
func imageOf(text string) tree {
	old, image, renamed := strings.Cut(text, "=")
	if !renamed {
		image = text
	}
	entry := tree{}
	if name, digest, found := strings.Cut(image, "@"); found {
		image, entry["digest"] = name, digest
	}
	if at := strings.LastIndex(image, ":"); at > strings.LastIndex(image, "/") {
		image, entry["newTag"] = image[:at], image[at+1:]
	}
	if entry["name"] = image; renamed {
		entry["name"], entry["newName"] = old, image
	}
	return entry
}
