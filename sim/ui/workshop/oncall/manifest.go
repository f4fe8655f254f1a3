package oncall

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios"
)

// fixedManifest is the command.Files of the best known fix. It returns the file that a learner would write: the
// incident's StatefulSet, with the changes in Applies.
func (in *Incident) fixedManifest(paths []string) (*scenarios.Given, error) {
	fixed := *in
	fixed.Set = slices.Concat(in.Set, in.Applies)
	scenario, err := fixed.untilPage()
	if err != nil {
		return nil, err
	}
	for _, m := range scenario.Objects {
		if set, is := m.Object.(*appsv1.StatefulSet); is {
			return asFile(paths[0], set)
		}
	}
	return nil, fmt.Errorf("the scenario has no StatefulSet to put into %s", paths[0])
}

func asFile(name string, set *appsv1.StatefulSet) (*scenarios.Given, error) {
	data, err := json.Marshal(map[string]any{
		"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": set.ObjectMeta, "spec": set.Spec,
	})
	if err != nil {
		return nil, err
	}
	given, err := scenarios.GiveManifests([]string{"-"}, false, bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	given.Files[0].Name = name
	return given, nil
}
