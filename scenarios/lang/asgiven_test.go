package lang_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
)

const aSet = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: "db:1", env: [{name: ID, value: "${POD_NAME}"}]}]
`

// TestDump reads the output of "kubectl get -o yaml" as manifests to apply.
func TestDump(t *testing.T) {
	s := parseWith(t, `apiVersion: v1
kind: List
metadata: {resourceVersion: ""}
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: db
    uid: 7d2c
    resourceVersion: "31"
    generation: 2
    creationTimestamp: "2026-01-02T03:04:05Z"
    managedFields: [{manager: kubectl, operation: Update}]
    ownerReferences: [{apiVersion: db.example.com/v1, kind: Database, name: db, uid: 11aa, controller: true}]
  spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}, creationTimestamp: null}, spec: {containers: [{name: db, image: "db:1"}]}}}
  status: {replicas: 1, inventedLater: true}
- apiVersion: v1
  kind: Pod
  metadata: {name: db-0, uid: 9f9f, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: 7d2c, controller: true}]}
  spec: {nodeName: far-away, containers: [{name: db, image: "db:1"}]}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data-db-0, uid: 3c3c, finalizers: [kubernetes.io/pvc-protection], annotations: {pv.kubernetes.io/bind-completed: "yes", note: mine}}
  spec: {volumeName: pvc-1, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pvc-1, uid: 4d4d, annotations: {pv.kubernetes.io/provisioned-by: disk.example.com}}
  spec: {claimRef: {name: data-db-0, uid: 3c3c}, capacity: {storage: 1Gi}}
`)
	require.Len(t, s.Objects, 2)
	set := s.Objects[0].Object.(*appsv1.StatefulSet)
	require.Empty(t, set.UID)
	require.Empty(t, set.ResourceVersion)
	require.Empty(t, set.OwnerReferences)
	require.Zero(t, set.Status)
	claim := s.Objects[1].Object.(*corev1.PersistentVolumeClaim)
	require.Empty(t, claim.Spec.VolumeName)
	require.Equal(t, map[string]string{"note": "mine"}, claim.Annotations)
	require.Equal(t, "1 object of kind Pod ignored: a controller creates them during the run", s.Warnings[0].What)
	require.Equal(t, "StatefulSet db belongs to Database db: its operator may undo what is changed in the set", s.Warnings[2].What)
}

// A claim that somebody has written for a certain volume keeps its name, whether the volume is there or not.
func TestClaimNamesItsVolume(t *testing.T) {
	s := parseWith(t, `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {volumeName: with-data, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
	require.Equal(t, "with-data", s.Objects[0].Object.(*corev1.PersistentVolumeClaim).Spec.VolumeName)
}

func TestTypedList(t *testing.T) {
	s := parseWith(t, `{"kind": "ServiceList", "apiVersion": "v1", "items": [
	{"metadata": {"name": "a", "labels": {"face": "\ud83d\ude00"}}}, {"metadata": {"name": "b"}}]}
{"kind": "ConfigMap", "apiVersion": "v1", "metadata": {"name": "c"}}`)
	require.Len(t, s.Objects, 3)
	require.Equal(t, "😀", s.Objects[0].Object.GetLabels()["face"])
	require.Equal(t, "b", s.Objects[1].Object.(*corev1.Service).Name)
	require.Equal(t, "m.yaml:3:1", s.Objects[2].Pos.String())
}

// TestAsKubectlReads follows YAML 1.1: https://yaml.org/type/bool.html
func TestAsKubectlReads(t *testing.T) {
	s := parseWith(t, `{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {publishNotReadyAddresses: yes, ports: [{port: 0120}]}}
---
`+aSet)
	service := s.Objects[0].Object.(*corev1.Service)
	require.True(t, service.Spec.PublishNotReadyAddresses)
	require.Equal(t, int32(80), service.Spec.Ports[0].Port)
	require.Equal(t, "${POD_NAME}", s.Objects[1].Object.(*appsv1.StatefulSet).Spec.Template.Spec.Containers[0].Env[0].Value)
}

// TestBracesOfAnotherController: a template in a custom resource is for its controller, and stops nothing.
func TestBracesOfAnotherController(t *testing.T) {
	const notifier = "apiVersion: example.com/v1\nkind: Notifier\nmetadata: {name: chat}\nspec: {message: '{{ range .Events }}{{ . }}{{ end }}'}\n---\n"
	files := fstest.MapFS{"all.yaml": &fstest.MapFile{Data: []byte(notifier + aSet)}}
	s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [all.yaml]\n"), files)
	require.NoError(t, err)
	require.Len(t, s.Others, 1)
}

// TestOneMessage covers mistakes that a user can only fix all at once: there is one message that says how, and no other.
func TestOneMessage(t *testing.T) {
	for name, test := range map[string]struct{ file, text, want string }{
		"helm": {"chart/templates/set.yaml", "kind: StatefulSet\nmetadata:\n  name: {{ .Release.Name }}\n{{- if .Values.x }}\n  a: b\n{{- end }}\n",
			"chart/templates/set.yaml:3:9: this is a Helm template that was not rendered\n" +
				"    |   name: {{ .Release.Name }}\n    |         ^\n  fix: helm template chart > all.yaml, then sim check all.yaml"},
		"helm in quotes":   {"set.yaml", strings.ReplaceAll(aSet, "db:1", "{{ .Values.image }}"), "set.yaml:9:39: this is a Helm template"},
		"another template": {"set.yaml", "kind: StatefulSet\nmetadata: {name: {{ name }}}\n", "set.yaml:2:18: this is a template that was not rendered"},
		"overlay":          {"prod/kustomization.yaml", "resources: [../base]\n", "fix: kubectl kustomize prod > all.yaml, then sim check all.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			files := fstest.MapFS{test.file: &fstest.MapFile{Data: []byte(test.text)}, "wrong.yaml": &fstest.MapFile{Data: []byte("kind: 5")}}
			_, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [wrong.yaml, "+test.file+"]\n"), files)
			require.ErrorContains(t, err, test.want)
			require.Len(t, err, 1)
		})
	}
}

func TestManifestAsScenario(t *testing.T) {
	_, err := scenarios.Parse("set.yaml", []byte(aSet), nil)
	require.EqualError(t, err, "set.yaml:1:1: this is a manifest, not a scenario\n    | apiVersion: apps/v1\n    | ^\n"+
		"  fix: sim check set.yaml tests it; sim new set.yaml > scenario.yaml writes a scenario for it")
}

func TestBracesThatAreMeant(t *testing.T) {
	s := parseWith(t, `apiVersion: v1
kind: ConfigMap
metadata: {name: alerts, annotations: {note: "{{ .Values }}"}}
data: {page.tmpl: '{{ define "page" }}{{ .Values }}{{ end }}'}
---
`+strings.ReplaceAll(aSet, "${POD_NAME}", `{{ with .Release }}x{{ end }}`))
	require.Len(t, s.Objects, 2)
}

// TestNamesakes reads two sets of one name in two namespaces: a scenario can refer to both.
func TestNamesakes(t *testing.T) {
	in := func(namespace string) string {
		return strings.ReplaceAll(aSet, "{name: db}\nspec:", "{name: db, namespace: "+namespace+"}\nspec:") + `---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: ` + namespace + `}, spec: {}}
---
{apiVersion: v1, kind: Service, metadata: {name: first, namespace: ` + namespace + `}, spec: {selector: {statefulset.kubernetes.io/pod-name: db-0}}}
---
`
	}
	s := parseWith(t, in("live")+in("trial")+in("trial"))
	require.Len(t, s.Objects, 6)
	require.Equal(t, "db", s.Objects[0].Object.GetName())
	require.Equal(t, "db-trial", s.Objects[3].Object.GetName())
	require.Equal(t, "data-db-trial-0", s.Objects[4].Object.GetName())
	require.Equal(t, "db-trial-0", s.Objects[5].Object.(*corev1.Service).Spec.Selector[appsv1.StatefulSetPodNameLabel])
	require.Contains(t, s.Warnings[0].What, "the one in trial is called db-trial here")
	_, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [all.yaml]\nsteps: [{at: 10s, kubectl: delete pod db-0 -n trial}]\n"), fstest.MapFS{"all.yaml": {Data: []byte(in("live") + in("trial"))}})
	require.ErrorContains(t, err, `the StatefulSet of the namespace "trial" is called "db-trial" here`)
	require.ErrorContains(t, err, "fix: db-trial-0")
	require.NotContains(t, err.Error(), "-n live", "that is another set")
}

func TestKustomizationBesideItsFiles(t *testing.T) {
	for text, warnings := range map[string]int{"resources: [m.yaml]": 0, "resources: [m.yaml]\nnamespace: shop": 1} {
		files := fstest.MapFS{"all/m.yaml": {Data: []byte(aSet)}, "all/kustomization.yaml": {Data: []byte(text)}, "all/values.txt": {Data: []byte("{")}}
		s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [all]\n"), files)
		require.NoError(t, err)
		require.Len(t, s.Objects, 1)
		require.Len(t, s.Warnings, 1+warnings, "the set has no Service: %v", s.Warnings)
	}
}

// TestReleaseOfHelm reads the manifests in the output of "helm install --dry-run", with their positions.
func TestReleaseOfHelm(t *testing.T) {
	const head = "NAME: db\nLAST DEPLOYED: Mon Jan  5 10:00:00 2026\nNAMESPACE: default\nSTATUS: pending-install\nREVISION: 1\n"
	s := parseWith(t, head+"HOOKS:\n---\n# Source: db/templates/hook.yaml\n{apiVersion: v1, kind: ConfigMap, metadata: {name: hook}}\nMANIFEST:\n---\n"+aSet+
		"\nNOTES:\n1. Get the password: {{ it }}\n  - kind: of\n")
	require.Len(t, s.Objects, 2)
	require.Equal(t, 12, s.Objects[1].Pos.Line)
	_, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [m.yaml]\n"), fstest.MapFS{"m.yaml": {Data: []byte(head + "NOTES:\nEnjoy.\n")}})
	require.ErrorContains(t, err, "helm template CHART")
}

// TestSealedSecret reads a Secret encrypted by sops, with the encrypted values.
func TestSealedSecret(t *testing.T) {
	s := parseWith(t, `apiVersion: v1
kind: Secret
metadata: {name: db}
data: {password: "ENC[AES256_GCM,data:q1s=,iv:a,tag:b,type:str]", user: cm9vdA==}
stringData: {host: db}
sops: {mac: "ENC[x]", version: 3.9.0}
`)
	secret := s.Objects[0].Object.(*corev1.Secret)
	require.Equal(t, map[string][]byte{"user": []byte("root")}, secret.Data)
	require.Equal(t, map[string]string{"host": "db", "password": "ENC[AES256_GCM,data:q1s=,iv:a,tag:b,type:str]"}, secret.StringData)
}

// TestInlineAsKubectlReads checks that an object in the scenario itself is read like one in a manifest file.
func TestInlineAsKubectlReads(t *testing.T) {
	s, err := scenarios.Parse("s.yaml", []byte(`for: 1m
manifests:
  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {publishNotReadyAddresses: yes, ports: [{port: 80}], externalName: "no"}}
`), nil)
	require.NoError(t, err)
	spec := s.Objects[0].Object.(*corev1.Service).Spec
	require.True(t, spec.PublishNotReadyAddresses)
	require.Equal(t, "no", spec.ExternalName)
}

// A volume that somebody saved and creates again by a command is created, though a controller had created it before. The claim that it is bound to has another uid now.
func TestSavedVolume(t *testing.T) {
	saved := `{apiVersion: v1, kind: PersistentVolume, metadata: {name: pvc-1, uid: 4d4d, annotations: {pv.kubernetes.io/provisioned-by: disk.example.com}},
 spec: {accessModes: [ReadWriteOnce], claimRef: {name: data-db-0, namespace: default, uid: 3c3c}, capacity: {storage: 1Gi}, csi: {driver: disk.example.com, volumeHandle: one}}}`
	s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [m.yaml]\nsteps: [{at: 10s, kubectl: create -f pv.yaml}]\n"), fstest.MapFS{"m.yaml": {Data: []byte(aSet)}, "pv.yaml": {Data: []byte(saved)}})
	require.NoError(t, err)
	files := s.Steps[0].Do.(scenarios.Kubectl).Files
	require.Len(t, files["pv.yaml"], 1)
	require.Empty(t, files["pv.yaml"][0].Object.(*corev1.PersistentVolume).Spec.ClaimRef.UID)
	require.Contains(t, s.Warnings[len(s.Warnings)-1].What, "a claim that was created again has another uid")
}

// Roles and webhooks act on real clients, which only a served cluster has.
func TestWhatGuardsClientsHasAnEffectIfServed(t *testing.T) {
	const text = `for: 1m
manifests:
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: a}}
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: a}}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: a}}
`
	for served, warnings := range map[string]int{"false": 3, "true": 1} {
		s, err := scenarios.Parse("scenario.yaml", []byte(text+"served: "+served), nil)
		require.NoError(t, err)
		require.Len(t, s.Warnings, warnings)
		require.Contains(t, s.Warnings[warnings-1].What, "ValidatingAdmissionPolicy is not simulated")
	}
}
