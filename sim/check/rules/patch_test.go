package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
)

// A value that looks like a field or like a remark stays as it is.
func TestPatchChangesFieldsAndNotText(t *testing.T) {
	service := new(corev1.Service)
	service.APIVersion, service.Kind, service.Name = "v1", "Service", "db"
	tip := Tip{Spot: Spot{In: scenarios.Manifest{Object: service}, Path: "spec.selector",
		YAML:  "note: 'selector: {}    # new'    # stays\nselector: {app: db}    # new",
		whole: []string{"selector"}, drop: []string{"type"}, asides: []string{"new"}}}
	require.Contains(t, tip.Patch(), `
spec:
  note: 'selector: {}    # new' # stays
  selector: {$patch: replace, app: db}
  type: null`)

	tip.YAML = "selector: {"
	_, err := tip.Fix()
	require.Error(t, err)
}
