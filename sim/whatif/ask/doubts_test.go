package ask_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim/whatif/ask"
)

func TestAssumedVolumesLeaveTheAnswerOpen(t *testing.T) {
	d := cluster(t, healthy)
	d.Objects = slices.DeleteFunc(d.Objects, func(obj kinds.Object) bool { return kinds.Of(obj) == kinds.PersistentVolume })
	_, text := answer(t, d, 1, "drain data-a1")
	assert.Regexp(t, "OPEN +cannot tell for sure: the dump has no PersistentVolume for data/", text)
	a, _ := answer(t, d, 1, "drain general-b2")
	assert.Empty(t, a.Inventory.Doubts())
}

func TestARolloutIsPutDownToTheSnapshot(t *testing.T) {
	d, file := cluster(t, healthy), filepath.Join(t.TempDir(), "set.yaml")
	set := slices.Collect(lang.Dumped[*appsv1.StatefulSet](d))[0]
	manifest := &appsv1.StatefulSet{TypeMeta: set.TypeMeta, Spec: set.Spec}
	manifest.Namespace, manifest.Name = set.Namespace, set.Name
	data, err := yaml.Marshal(manifest)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, data, 0o600))
	set.Spec.Template.Annotations = map[string]string{dumpfile.LeftOutAnnotation: "1"}
	_, text := answer(t, d, 1, "kubectl apply -f "+ask.Quote(filepath.ToSlash(file)))
	assert.Contains(t, text, "the snapshot left text out of the pod template of data/"+set.Name)
}
