package simtest

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// modulesOf returns the other modules from which a package is built.
func modulesOf(t *testing.T, pkg string) []string {
	list := exec.Command("go", "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}}{{end}}{{end}}", pkg)
	list.Stderr = os.Stderr
	out, err := list.Output()
	require.NoError(t, err)
	return slices.Compact(slices.Sorted(strings.FieldsSeq(string(out))))
}

// Each module of the list becomes a requirement of an operator that imports simtest, unless it has it already.
func TestImportersGainOnlyTheListedModules(t *testing.T) {
	listed, err := os.ReadFile("testdata/modules.txt")
	require.NoError(t, err)
	had := modulesOf(t, "k8s.io/client-go/rest")
	gained := slices.DeleteFunc(modulesOf(t, "."), func(module string) bool { return slices.Contains(had, module) })
	require.Equal(t, strings.Fields(string(listed)), gained, "avoid a new module if you can; otherwise change testdata/modules.txt")
}
