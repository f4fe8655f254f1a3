package cmdline

import (
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// SetImage is `set image statefulset/NAME CONTAINER=IMAGE…`.
type SetImage struct {
	Objects
	Images []Pair // a container's name, or * for all, and its image
}

func (SetImage) command() {}

// Pair is KEY=VALUE.
type Pair struct{ Key, Value string }

// parseSet parses `set image`.
// Source: k8s.io/kubectl pkg/cmd/set/set_image.go:Validate.
func parseSet(args input) (Command, error) {
	const example = "set image statefulset/mysql mysql=mysql:8.4"
	if len(args.words) > 0 && unsimulatedSets[args.words[0]] != "" {
		field := unsimulatedSets[args.words[0]]
		return nil, &Problem{
			What: "kubectl set " + args.words[0] + " is not simulated", Cure: "change " + field + " with patch",
			Field: field,
		}
	}
	if len(args.words) == 0 || args.words[0] != "image" {
		return nil, wrongf(example, "only the subcommand set image is simulated")
	}
	c, err := cutFlags(args.rest(), selecting)
	if err != nil {
		return nil, err
	}
	named, pairs, err := cutPairs(c.args, "image", func(arg string) bool { return strings.Index(arg, "=") > 0 })
	if err != nil {
		return nil, err
	}
	var s SetImage
	if s.Objects, err = c.objects(named, "StatefulSet", "Deployment", "ReplicaSet", "DaemonSet", "Pod"); err != nil {
		return nil, err
	}
	for _, pair := range pairs {
		container, image, _ := strings.Cut(pair, "=")
		if image == "" {
			return nil, wrongf("mysql=mysql:8.4", "%s is not CONTAINER=IMAGE", words.Quoted(pair))
		}
		s.Images = append(s.Images, Pair{container, image})
	}
	wildcard := slices.ContainsFunc(s.Images, func(p Pair) bool { return p.Key == "*" })
	switch {
	case len(s.Images) == 0:
		return nil, wrongf(example, "at least one image update is required")
	case wildcard && len(s.Images) > 1:
		return nil, wrongf("use either * or names", "all containers are already specified by *, but saw more than one "+
			"container_name=container_image pairs")
	}
	return s, nil
}

// unsimulatedSets maps the other subcommands of kubectl set to the fields that they change.
var unsimulatedSets = map[string]string{
	"env": "the container's env", "resources": "the container's resources", "selector": "spec.selector",
	"serviceaccount": "serviceAccountName", "sa": "serviceAccountName", "subject": "subjects",
}
