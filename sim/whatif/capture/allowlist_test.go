package capture

import (
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apiresource "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/source"
)

// plant sets every field of a value, with a marker in every string and map key.
func plant(v reflect.Value, marker string) {
	switch special := v.Addr().Interface().(type) {
	case *metav1.TypeMeta, *metav1.FieldsV1, *apiresource.Quantity:
		return
	case *time.Time:
		*special = serverDate
		return
	case *intstr.IntOrString:
		*special = intstr.FromString(marker)
		return
	case *[]byte:
		*special = []byte(marker)
		return
	case *runtime.RawExtension:
		set := planted(&appsv1.StatefulSet{}, marker)
		at(set, "spec", "template")["$patch"] = marker
		special.Raw = marshalled(set)
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(marker)
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int32, reflect.Int64:
		v.SetInt(1)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		plant(v.Elem(), marker)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		plant(v.Index(0), marker)
	case reflect.Map:
		value := reflect.New(v.Type().Elem()).Elem()
		plant(value, marker)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.ValueOf(marker).Convert(v.Type().Key()), value)
	case reflect.Struct:
		for i := range v.NumField() {
			plant(v.Field(i), marker)
		}
	}
}

func planted(obj any, marker string) (t tree) {
	plant(reflect.ValueOf(obj).Elem(), marker)
	convert(obj, &t)
	return t
}

// plantedIn returns a value with a marker in every field of a rule, and in one more. Custom resources have no Go type.
func plantedIn(r *rule, marker string) any {
	if r.class != "" {
		return marker
	}
	t := tree{marker: marker}
	for key, field := range r.fields {
		t[key] = plantedIn(field, marker)
	}
	for _, e := range r.entries {
		t[e.prefix+marker] = plantedIn(e.value, marker)
	}
	return t
}

// everyKind returns a dump that has a marker in every string of every kind, and in its header.
func everyKind(t *testing.T, marker string) *lang.Dump {
	d := &lang.Dump{Name: marker, Context: marker, Version: marker, Skipped: source.Problems{{What: marker}},
		Gaps: []lang.Gap{{Kind: kinds.InGroup("zqxj.example", "Zqxj"), Failed: true, Message: marker}}}
	for _, kind := range kinds.All() {
		obj := kind.New()
		planted(obj, marker)
		d.Objects = append(d.Objects, obj)
	}
	other := func(name string, body tree) {
		body["apiVersion"], body["kind"] = schema.ParseGroupKind(name).WithVersion("v1").ToAPIVersionAndKind()
		body["metadata"] = planted(&metav1.ObjectMeta{}, marker)
		at(body, "metadata")["annotations"] = plantedIn(ruleOf(kinds.Pod).fields["metadata"].fields["annotations"], marker)
		obj := &kinds.Other{}
		require.NoError(t, json.Unmarshal(marshalled(body), obj))
		d.Objects = append(d.Objects, obj)
	}
	for name, r := range allowlist() {
		if kind, is := kinds.Named(name); !is || !kind.Registered() {
			other(name, at(plantedIn(r, marker)))
		}
	}
	other("Ingress.networking.k8s.io", planted(&networkingv1.Ingress{}, marker))
	other("Zqxj.zqxj.example", planted(&appsv1.Deployment{}, marker))
	other("Event", planted(&corev1.Event{}, marker))
	other("Event", tree{"reason": "FailedScheduling", "message": fmt.Sprintf("Insufficient %s, %[1]q {%[1]s}", marker)})
	return d
}

func TestAnonymizeCoversEveryStringAndKey(t *testing.T) {
	left := regexp.MustCompile(`(qxj|enF4|給与計算|48213377|203.0.113|9f3a77c1).*?}`)
	for _, marker := range []string{
		"zqxj", "ZqxjReady", "zqxj.kubernetes.io/zqxj", "https://zqxj:zqxj@zqxj.example/a?t=zqxj", "給与計算", "id 48213377",
		"ec2-203-0-113-7 203.0.113.7", "9f3a77c1-1234-4abc-8def-0123456789ab",
	} {
		d := everyKind(t, marker)
		require.Greater(t, strings.Count(written(t, d), marker), 5000)
		anonymous, _ := Anonymize(Scrub(d))
		assert.Len(t, anonymous.Objects, len(d.Objects)-1, "all but the Secret")
		assert.Empty(t, left.FindAllString(written(t, anonymous), 5), marker)
	}
}

// A misspelt field would be left out without a word.
func TestTheAllowlistNamesFieldsOfTheAPI(t *testing.T) {
	type field struct {
		name string
		*rule
	}
	exists := map[field]bool{}
	c := copier{change: func(_ class, text string) string { return text }, before: func(r *rule, original tree) {
		for name, value := range r.fields {
			f := field{name, value}
			exists[f] = exists[f] || original[name] != nil || r.shape == "Annotations"
		}
	}}
	for _, kind := range slices.DeleteFunc(kinds.All(), func(k kinds.Kind) bool { return k == kinds.Secret }) {
		require.Contains(t, allowlist(), kind.FullName())
		obj := kind.New()
		obj.GetObjectKind().SetGroupVersionKind(kind.GroupVersionKind())
		c.mapping(ruleOf(kind), planted(obj, "a"))
	}
	for f, is := range exists {
		assert.True(t, is, f.name)
	}
}

func TestASnapshotHasNoHostsTokensOrNumericPasswords(t *testing.T) {
	file := written(t, Scrub(parsed(t, `{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: redis,
  args: [--maxmemory, "1073741824", --port, "16379"], readinessProbe: {httpGet: {port: 80, path: /readyz}},
  lifecycle: {preStop: {exec: {command: [tool, -k, "48213377", "x=48213378", "-k48213379"]}}, postStart: {httpGet: {port: 80, path: /hooks/zqxj}}}}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: a}, spec: {rules: [{host: zqxj.example}]}}
---
{apiVersion: example.com/v1, kind: Thing, metadata: {name: a}, spec: {pin: 48213377, replicas: {zqxj: zqxj}, instances: zqxj}}`)))
	assert.NotRegexp(t, "zqxj|482133", file)
	assert.Contains(t, file, `"--maxmemory","1073741824","--port","16379"`)
	assert.Contains(t, file, `"/readyz"`)
}

func TestAShortOrRoundNumberGoesWhereItIsAPassword(t *testing.T) {
	for _, command := range []string{
		"redis-cli -a N ping", "mysql -uroot -pN", "mongosh -p N", "tool --password N", "tool --password=N", "tool --pin N",
		"redis-server --requirepass N", "tool token=N", "tool user:N@db", "curl http://user:N@db", "curl -u user:N db",
	} {
		for _, password := range []string{"4821", "7000000"} {
			line := strings.Replace(command, "N", password, 1)
			for _, args := range [][]string{strings.Fields(line), {"sh", "-c", line}} {
				d := parsed(t, fmt.Sprintf("{apiVersion: v1, kind: Pod, metadata: {name: a}, "+
					"spec: {containers: [{name: c, livenessProbe: {exec: {command: %s}}}]}}", marshalled(args)))
				assert.NotContains(t, string(marshalled(Scrub(d).Objects)), password)
			}
		}
	}
}

// runsOf returns what package operated makes of the resources in a dump.
func runsOf(d *lang.Dump) (all []string) {
	var resources []*source.Node
	for obj := range lang.Dumped[*kinds.Other](d) {
		text := marshalled(obj)
		resources = append(resources, source.ParseManifest(source.NewText("", text), string(text), func(source.Problem) {}))
	}
	for _, n := range resources {
		if op := operated.Of(n); op != nil && !op.OwnsPods {
			db := op.Read(n, resources, func(string) string { return "" })
			for _, m := range db.Members {
				if runs, _, _ := strings.Cut(m.Runs, ",operator="); len(db.Problems) == 0 && db.Lacks == nil {
					all = append(all, m.Set.Name+": "+runs)
				}
			}
		}
	}
	return all
}

func TestTheResourcesOfOperatorsKeepTheirModels(t *testing.T) {
	const size = "{resources: {requests: {storage: 1Gi}}}"
	specs := map[string]string{
		"postgresql":           "{numberOfInstances: 3, volume: {size: 1Gi}, patroni: {synchronous_mode: true, failsafe_mode: true}}",
		"PerconaXtraDBCluster": "{pxc: {size: 3, autoRecovery: false, volumeSpec: {persistentVolumeClaim: " + size + "}}}",
		"MySQLCluster":         "{replicas: 3, volumeClaimTemplates: [{metadata: {name: mysql-data}, spec: " + size + "}]}",
		"RabbitmqCluster":      "{replicas: 3, rabbitmq: {additionalConfig: default_queue_type = quorum}}",
		"Elasticsearch": "{version: 9.1.0, nodeSets: [{name: m, count: 3, config: {node.roles: [master]}}, " +
			"{name: d, count: 2, config: {node: {roles: [data_hot]}}}]}",
	}
	for _, op := range operated.Operators {
		if op.OwnsPods {
			continue
		}
		d := parsed(t, fmt.Sprintf("{apiVersion: v1, kind: Node, metadata: {name: a}}\n---\n"+
			"{apiVersion: %s/v1, kind: %s, metadata: {name: db}, spec: %s}", op.Group, op.Kind, specs[op.Kind]))
		anonymous, _ := Anonymize(Scrub(d))
		require.NotEmpty(t, runsOf(d), op.Kind)
		assert.Equal(t, runsOf(d), runsOf(anonymous), op.Kind)
	}
}
