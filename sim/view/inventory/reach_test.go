package inventory_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/view/inventory"
)

func TestOnlyWhatMayAffectAWorkloadLeavesItOpen(t *testing.T) {
	db := inventory.Workload{
		Namespace: "shop", Names: []string{"wiki-db"},
		Labels: []map[string]string{{"tier": "data"}, {"team": "a"}},
		Config: []corev1.EnvVar{{Name: "SERVERS", Value: "one,two"}},
		Pod: &corev1.PodSpec{Containers: []corev1.Container{{
			Args: []string{"--self=wiki-db-0.peers:7000", "--locks=keeper-client.infra:2181"},
			Env:  []corev1.EnvVar{{Name: "DATABASE", Value: "wiki"}},
		}}},
	}
	custom := func(name, namespace, spec string) string {
		const text = "{apiVersion: example.com/v1, kind: Thing, metadata: {name: %s, namespace: '%s'}, spec: {%s}}"
		return fmt.Sprintf(text, name, namespace, spec)
	}
	mounting := func(pvc string) string {
		return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: wiki, namespace: shop}, spec: {" +
			template("persistentVolumeClaim: {claimName: "+pvc+"}", "") + "}}"
	}
	for text, open := range map[string]bool{
		custom("x", "shop", "mode: strict"):                                true,
		custom("x", "", "mode: strict"):                                    true,
		custom("x", "other", "mode: strict"):                               false,
		custom("x", "other", "namespaces: [shop]"):                         true,
		custom("x", "shop", "podSelector: {}"):                             true,
		custom("x", "shop", "selector: {matchLabels: {tier: data, a: b}}"): true,
		custom("x", "shop", "selector: {matchLabels: {tier: web}}"):        false,
		custom("x", "shop", "selector: {matchExpressions: [{key: a}]}"):    true,
		custom("x", "shop", "targetRef: {name: wiki-db}"):                  true,
		custom("x", "shop", "targetRef: {name: web}"):                      false,
		custom("x", "shop", "replicas: 2, ruleSelector: {}"):               false,
		custom("x", "shop", "image: a, source: data-wiki-db-0"):            true,
		custom("keeper", "infra", "replicas: 3"):                           true,
		custom("x", "shop", "server: {replicas: 2}"):                       false,
		custom("two", "shop", "replicas: 3"):                               true,
		custom("x", "shop", "replicas: 0, selector: {team: a}"):            true,
		mounting("uploads"):                                                false,
		mounting("data-wiki-db-1"):                                         true,
	} {
		given := objects.Given{Files: []objects.GivenFile{{Name: "x.yaml", Data: []byte(text)}}}
		l := inventory.OfObjects(given.Objects()...).For(db)
		assert.Equal(t, open, l.IsOpen(), text)
		assert.NotEmpty(t, l.AtLeast(inventory.Caveat).Summary(), "the first lines still name it")
		assert.True(t, l.ForAll().IsOpen(), text)
	}
}
