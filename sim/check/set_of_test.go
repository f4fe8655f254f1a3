package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// The names of sets often begin with those of others.
func TestSetOfAPod(t *testing.T) {
	manifest := strings.Replace(asking, "CONTAINER", `image: "postgres:17"`, 1)
	set := manifest[strings.Index(manifest, "apiVersion: apps/v1"):]
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest + "---\n" + strings.Replace(set, "name: db", "name: db-spare", 1))}}, "check", []string{"m.yaml"}, Options{})
	require.NoError(t, err)
	require.Equal(t, "db", base.setOf("Pod db-0").Name)
	require.Equal(t, "db-spare", base.setOf("Pod db-spare-0").Name)
	require.Equal(t, "db", base.setOf("StatefulSet db").Name)
	require.Nil(t, base.setOf("Service db"))
}
