package narration

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestADeletionNamesPodsThatWereTerminating(t *testing.T) {
	const scenario = `for: 2m
manifests:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: web}
  spec:
    replicas: 3
    selector: {matchLabels: {a: b}}
    template: {metadata: {labels: {a: b}, finalizers: [example.com/hold]}, spec: {containers: [{name: c, image: i}]}}
steps:
- {at: 90s, kubectl: delete pod web-0 --wait=false}
- at: 95s
  kubectl: delete pod `
	for pods, says := range map[string]string{
		"-l a=b":      "An admin deletes all 3 pods of web.",
		"web-0 web-2": "An admin deletes web-0 and web-2.",
		"web-2":       "An admin deletes web-2.",
	} {
		n, _ := narrate(t, parse(t, scenario+pods))
		var texts []string
		for _, m := range n.Moments {
			texts = append(texts, m.Text)
		}
		assert.Contains(t, texts, says)
	}
}
