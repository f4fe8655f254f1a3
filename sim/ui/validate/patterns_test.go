package validate

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

const web = `for: 5m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: nginx}, spec: {clusterIP: None, selector: {app: nginx}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: web}
  spec:
    serviceName: nginx
    selector: {matchLabels: {app: nginx}}
    template: {metadata: {labels: {app: nginx}}, spec: {containers: [{name: nginx, image: "example.com/slim:foo"}]}}
steps:
- {at: 1m, kubectl: set image sts/web nginx=set:1}
- at: 2m
  kubectl: >-
    patch sts web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"merged:2"}]}}}}'
- at: 3m
  kubectl: >-
    patch sts web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/image","value":"replaced:3"}]'
- at: 4m
  kubectl: >-
    patch sts web --type=json -p '[{"op":"replace","value":"turned:4","path":"/spec/template/spec/containers/0/image"}]'
- {at: 270s, kubectl: apply -f pod.yaml}
`

const job = `{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "applied:5"}]}}}}`

func TestPatternsThatMatchNothing(t *testing.T) {
	for fault, cure := range map[string]string{
		`failPull: "slim:foo"`:                           `did you mean "example.com/slim:foo"?`,
		`failPull: {image: merged, target: node node-a}`: `did you mean "merged:2"?`,
		`failPull: "replcaed:3"`:                         `did you mean "replaced:3"?`,
		`failPull: nginx`:                                "use one of",
		`failPull: "*slim:foo"`:                          "",
		`failPull: "set:1"`:                              "",
		`failPull: "merged:2"`:                           "",
		`failPull: "replaced:3"`:                         "",
		`failPull: "turned:4"`:                           "",
		`failPull: "applied:5"`:                          "",
		`dns: {answer: error, names: web-0.nginx}`:       `did you mean "web-0.nginx.*"?`,
		`dns: {answer: error, names: "*.nginx"}`:         `did you mean "*.nginx.*"?`,
		`dns: {answer: error, names: "web-0.*"}`:         "",
		`dns: {answer: error, names: s3.example.com}`:    "",
		`dns: error`:                                     "",
	} {
		s, err := scenarios.Parse("test.yaml", []byte(web+"- {at: 0s, "+fault+"}\n"), fstest.MapFS{"pod.yaml": {Data: []byte(job)}})
		require.NoError(t, err, fault)
		if found := Runs([]*scenarios.Scenario{s}).Warnings; cure == "" {
			assert.Empty(t, found, fault)
		} else if assert.Len(t, found, 1, fault) {
			assert.Contains(t, found[0].Cure, cure)
			assert.Equal(t, s.Steps[len(s.Steps)-1].Pos, found[0].Pos)
		}
	}
}

func TestPatternsOfTheLibraryMatch(t *testing.T) {
	for _, listed := range scenarios.All() {
		runs, err := scenarios.Find(listed.Name)
		require.NoError(t, err)
		for _, s := range runs {
			assert.Empty(t, idlePatterns(s), "%s %s", s.Name, s.Variant)
		}
	}
}
