package sim_test

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// heavy lists the modules that would slow the first build down, and what each one adds to it.
var heavy = map[string]string{
	"github.com/pb33f/ordered-map/v2": "Go compiles its generic types again in every package that can reach one",
	"github.com/invopop/jsonschema":   "it imports an ordered map of generic types; lang.JSONSchema has the keywords that we need",
	"go.yaml.in/yaml/v4":              "it would be the fourth YAML library",
}

// heavyPackages are heavy parts of modules whose other parts are needed. Prometheus' engine imports client-go's rest, through its logging.
var heavyPackages = map[string]string{
	"k8s.io/client-go/kubernetes":            "its clients import every API group of Kubernetes",
	"k8s.io/client-go/informers":             "it imports every API group of Kubernetes",
	"k8s.io/client-go/applyconfigurations":   "it repeats every API type of Kubernetes",
	"k8s.io/client-go/listers":               "it has a package for every API group of Kubernetes",
	"github.com/prometheus/prometheus/rules": "it imports the clients of three clouds",
}

func TestHeavyModulesStayOut(t *testing.T) {
	file, err := os.ReadFile("../go.mod")
	require.NoError(t, err)
	words := strings.Fields(string(file))
	require.Contains(t, words, "k8s.io/api")
	for name, why := range heavy {
		assert.False(t, slices.Contains(words, name), "go.mod requires %s: %s. \"go mod why -m %[1]s\" shows who imports it", name, why)
	}

	imported, err := exec.Command("go", "list", "-deps", "statefulsim/cmd/sim").Output()
	require.NoError(t, err)
	packages := strings.Fields(string(imported))
	require.Contains(t, packages, "k8s.io/api/core/v1")
	for name, why := range heavyPackages {
		at := slices.IndexFunc(packages, func(p string) bool { return strings.HasPrefix(p+"/", name+"/") })
		if at >= 0 {
			t.Errorf("sim imports %s: %s. \"go mod why %[1]s\" shows who imports it", packages[at], why)
		}
	}
}
