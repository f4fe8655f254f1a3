package repo

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const wiki = `apiVersion: apps/v1
kind: Deployment
metadata: {name: wiki}
spec: {template: {spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: pages}}]}}}
`

func TestAChangedPVCInAnotherTargetChangesItsDeployment(t *testing.T) {
	const application = "---\napiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: %s}\n" +
		"spec: {source: {path: %[1]s}}\n"
	const pvc = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: pages}\nspec: {storageClassName: %s}\n"
	laid(t, "tiny")
	write(t, "deploy/all.yaml", fmt.Sprintf(application, "wiki")+fmt.Sprintf(application, "disks"))
	write(t, "wiki/all.yaml", wiki)
	write(t, "disks/all.yaml", fmt.Sprintf(pvc, "fast"))
	before := foundIn(t, "deploy")
	write(t, "disks/all.yaml", fmt.Sprintf(pvc, "slow"))
	pairs, _, _ := Changed(before, foundIn(t, "deploy"))
	require.Len(t, pairs, 1)
	assert.NotNil(t, object(pairs[0].After, "PersistentVolumeClaim"))
}

func TestADeploymentIsNoMovedStatefulSet(t *testing.T) {
	laid(t, "tiny")
	write(t, "old/all.yaml", strings.Replace(wiki, "Deployment", "StatefulSet", 1))
	before := foundIn(t, ".")
	require.NoError(t, os.RemoveAll("old"))
	write(t, "new/all.yaml", wiki)
	pairs, _, _ := Changed(before, foundIn(t, "."))
	assert.Len(t, pairs, 2)
}
