package managed

import (
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/kinds"
)

var update = flag.Bool("update", false, "write schema.txt")

// TestSchemaIsCurrent compares schema.txt with the schema in client-go. With -update it writes the file.
func TestSchemaIsCurrent(t *testing.T) {
	all := upstreamTypes(t)
	roots := []string{deducedType}
	for _, kind := range append(kinds.All(), kinds.Others()...) {
		gvk := kind.GroupVersionKind()
		if !kind.Registered() {
			gvk.Version = "v1"
		}
		if name := typeName(gvk); all[name] != "" {
			roots = append(roots, name)
		} else {
			require.False(t, kind.Registered() && !kind.Custom(), "client-go has no type %s", name)
		}
	}
	var want strings.Builder
	for _, name := range slices.Sorted(slices.Values(reachable(all, roots...))) {
		want.WriteString(name + "\t" + all[name] + "\n")
	}
	if *update {
		require.NoError(t, os.WriteFile("schema.txt", []byte(want.String()), 0o644))
		return
	}
	require.True(t, want.String() == builtInTypes, "schema.txt is out of date: go test ./controller/api/managed -args -update")
	for name := range definitions() {
		require.NotZero(t, parse(name).Atom, name)
	}
}

// upstreamTypes returns the definitions in client-go as JSON, by name.
func upstreamTypes(t *testing.T) map[string]string {
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "k8s.io/client-go").Output()
	require.NoError(t, err)
	source, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), "applyconfigurations", "internal", "internal.go"))
	require.NoError(t, err)
	var schema struct{ Types []map[string]any }
	require.NoError(t, yaml.Unmarshal([]byte(strings.Split(string(source), "`")[1]), &schema))
	all := map[string]string{}
	for _, def := range schema.Types {
		name := def["name"].(string)
		delete(def, "name")
		text, err := json.Marshal(def)
		require.NoError(t, err)
		all[name] = string(text)
	}
	return all
}
