package check

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	"pgregory.net/rapid"

	"statefulsim/sim/simtest/heavy"
)

var (
	harmlessIn     = flag.String("manifests", "", "edit the manifests in the directories below this one, too")
	harmlessDrills = flag.String("drills", "start", "the drills of the cards that are compared for these")
)

// traps are words that mean something to some software, in places where they mean nothing.
const traps = "216379 26379 unseal patroni repmgr sentinel monitor replicaof galera wsrep_cluster gcomm://a fsync=off replset seeds join " +
	"member remove --cluster-enabled yes appendonly yes jetstream gateway distributed discovery maxmemory 1gb port 1234 zookeeper backup"

type object = map[string]any

func fieldAt(o any, keys ...string) any {
	for _, key := range keys {
		fields, _ := o.(object)
		o = fields[key]
	}
	return o
}

func itemsIn(o any, keys ...string) (all []object) {
	list, _ := fieldAt(o, keys...).([]any)
	for _, item := range list {
		if fields, is := item.(object); is {
			all = append(all, fields)
		}
	}
	return all
}

func appendTo(o object, key string, item any) { list, _ := o[key].([]any); o[key] = append(list, item) }

// edited is a StatefulSet that is edited, among all objects.
type edited struct {
	set, pod object
	objects  *[]object
}

func (e edited) containers() []object {
	return slices.Concat(itemsIn(e.pod, "containers"), itemsIn(e.pod, "initContainers"))
}

func (e edited) addConfigMap(suffix string, data object) string {
	name := fmt.Sprint(fieldAt(e.set, "metadata", "name"), "-", suffix)
	meta := object{"name": name}
	if space := fieldAt(e.set, "metadata", "namespace"); space != nil {
		meta["namespace"] = space
	}
	*e.objects = append(*e.objects, object{"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data})
	return name
}

// harmless are edits that change nothing that a server gets or does.
var harmless = map[string]func(edited){
	"rename containers": func(e edited) {
		for i, c := range e.containers() {
			c["name"] = fmt.Sprint("sentinel-arbiter-", i)
		}
	},
	"rename volumes": func(e edited) {
		names := map[any]string{}
		for i, v := range itemsIn(e.pod, "volumes") {
			claimed := slices.ContainsFunc(itemsIn(e.set, "spec", "volumeClaimTemplates"), func(c object) bool { return fieldAt(c, "metadata", "name") == v["name"] })
			if !claimed {
				names[v["name"]] = fmt.Sprint("cluster-data-", i)
				v["name"] = names[v["name"]]
			}
		}
		for _, c := range e.containers() {
			for _, m := range itemsIn(c, "volumeMounts") {
				if name, is := names[m["name"]]; is {
					m["name"] = name
				}
			}
		}
	},
	"add variables": func(e edited) {
		for _, c := range e.containers() {
			appendTo(c, "env", object{"name": "TEAM_NOTES", "value": traps})
		}
	},
	"add comments": func(e edited) {
		for _, c := range e.containers() {
			for _, key := range []string{"command", "args"} {
				words, _ := c[key].([]any)
				for i, word := range words {
					if script, _ := word.(string); strings.Count(script, "\n") > 1 && strings.HasSuffix(script, "\n") && i == len(words)-1 {
						words[i] = script + "\n# " + traps + "\n"
					}
				}
			}
		}
		for _, o := range *e.objects {
			data, _ := o["data"].(object)
			for key, text := range data {
				if o["kind"] == "ConfigMap" && slices.Contains([]string{".conf", ".cnf", ".cfg", ".sh", ".yml", ".yaml", ".properties"}, path.Ext(key)) {
					data[key] = fmt.Sprint(text, "\n# ", traps, "\n")
				}
			}
		}
	},
	"add a container": func(e edited) {
		notes := e.addConfigMap("notes", object{"notes.txt": traps})
		appendTo(e.pod, "volumes", object{"name": "notes", "configMap": object{"name": notes}})
		room := object{"cpu": "1m", "memory": "1Mi"}
		appendTo(e.pod, "containers", object{"name": "notes", "image": "busybox:1.37.0", "command": []any{"sh", "-c", "echo '" + traps + "'; sleep infinity"},
			"resources": object{"requests": room, "limits": room}, "volumeMounts": []any{object{"name": "notes", "mountPath": "/notes"}}})
	},
	"move variables to a ConfigMap": func(e edited) {
		for i, c := range e.containers() {
			data := object{}
			name := e.addConfigMap(fmt.Sprint("variables-", i), data)
			for j, v := range itemsIn(c, "env") {
				if value, is := v["value"].(string); is && value != "" && !strings.Contains(value, "$") {
					key := fmt.Sprint(j, "-", v["name"])
					data[key], v["valueFrom"] = value, object{"configMapKeyRef": object{"name": name, "key": key}}
					delete(v, "value")
				}
			}
		}
	},
}

// writtenOut writes objects with their keys in order, or in the opposite one.
func writtenOut(t require.TestingT, objects []object, reversed bool) string {
	var reverse func(*yaml.Node)
	reverse = func(n *yaml.Node) {
		for _, child := range n.Content {
			reverse(child)
		}
		if n.Kind == yaml.MappingNode {
			pairs := slices.Collect(slices.Chunk(slices.Clone(n.Content), 2))
			slices.Reverse(pairs)
			n.Content = slices.Concat(pairs...)
		}
	}
	var documents []string
	for _, o := range objects {
		var n yaml.Node
		flow, err := json.Marshal(o)
		require.NoError(t, err)
		require.NoError(t, yaml.Unmarshal(flow, &n))
		if reversed {
			reverse(&n)
		}
		text, err := yaml.Marshal(&n)
		require.NoError(t, err)
		documents = append(documents, "# "+traps+"\n"+string(text))
	}
	return strings.Join(documents, "---\n")
}

func decoded(text string) (all []object) {
	for decoder := yaml.NewDecoder(strings.NewReader(text)); ; {
		var o object
		if decoder.Decode(&o) != nil {
			return all
		}
		if items := itemsIn(o, "items"); items != nil {
			all = append(all, items...)
		} else if o["kind"] != nil {
			all = append(all, o)
		}
	}
}

func withEdits(t require.TestingT, text string, edits []string) string {
	objects := decoded(text)
	for _, o := range objects {
		if pod, is := fieldAt(o, "spec", "template", "spec").(object); is && o["kind"] == "StatefulSet" {
			for _, name := range edits {
				harmless[name](edited{o, pod, &objects})
			}
		}
	}
	return writtenOut(t, objects, edits != nil)
}

// substance is what a card says, without the names and the places by which it says so. It is nil if the manifests are refused.
func substance(t *testing.T, text string, drills ...string) (all []string) {
	b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(text)}}, ".", []string{"m.yaml"}, Options{Seed: 1, Drills: drills})
	if err != nil {
		return nil
	}
	c := b.Card(doTasks(t, b, b.Tasks()))
	all = append(all, "verdict "+c.Verdict[:len("PASS")])
	for i := range b.base.Sets {
		all = append(all, b.base.Sets[i].Name+" runs "+b.base.Sets[i].Runs)
	}
	for _, a := range c.Advice {
		all = append(all, a.Severity+" "+a.Rule)
	}
	for _, q := range c.Questions {
		all = append(all, "asks "+q.Set+" "+q.Name)
	}
	for _, r := range c.Results {
		all = append(all, r.Drill+": "+r.Verdict)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Each manifest of the library keeps its card under the edits.
func TestHarmlessEdits(t *testing.T) {
	heavy.Test(t)
	files, err := filepath.Glob("../../scenarios/manifests/*.yaml")
	require.NoError(t, err)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		if strings.Contains(string(text), "kind: StatefulSet") {
			t.Run(path.Base(file), func(t *testing.T) { sameCard(t, string(text), "start") })
		}
	}
}

func TestHarmlessEditsOfOthers(t *testing.T) {
	if *harmlessIn == "" {
		t.Skip("needs -args -manifests DIR")
	}
	dirs, err := filepath.Glob(filepath.Join(*harmlessIn, "*"))
	require.NoError(t, err)
	for _, dir := range dirs {
		var objects []object
		require.NoError(t, filepath.WalkDir(dir, func(name string, _ os.DirEntry, err error) error {
			if text, err := os.ReadFile(name); err == nil {
				objects = append(objects, decoded(string(text))...)
			}
			return err
		}))
		t.Run(path.Base(dir), func(t *testing.T) { sameCard(t, writtenOut(t, objects, false), strings.Split(*harmlessDrills, ",")...) })
	}
}

// sameCard makes all edits at once, and each alone if that changes the card.
func sameCard(t *testing.T, text string, drills ...string) {
	want, all := substance(t, withEdits(t, text, nil), drills...), slices.Sorted(maps.Keys(harmless))
	if want == nil {
		t.Skip("it has no card")
	}
	if slices.Equal(want, substance(t, withEdits(t, text, all), drills...)) {
		return
	}
	t.Error("the card changes")
	for _, edit := range all {
		got := substance(t, withEdits(t, text, []string{edit}), drills...)
		only := func(a, b []string) []string {
			return slices.DeleteFunc(slices.Clone(a), func(line string) bool { return slices.Contains(b, line) })
		}
		if !slices.Equal(want, got) {
			t.Errorf("%s: without %q, with %q", edit, only(want, got), only(got, want))
		}
	}
}

// A setting counts the same as a flag, a variable or a line of a file, whatever else is edited.
func TestSettingsMove(t *testing.T) {
	heavy.Test(t)
	type place struct {
		args      []string
		variable  string
		value     string
		fileLines string
	}
	const members = "db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380"
	software := map[string][]place{
		"postgres:17.2": {{args: []string{"-c", "fsync=off"}}, {args: []string{"-c", "config_file=/conf/db.conf"}, fileLines: "fsync = off"}},
		"redis:7.4.1":   {{args: []string{"--cluster-enabled", "yes"}}, {args: []string{"/conf/db.conf"}, fileLines: "cluster-enabled yes"}},
		"hashicorp/vault:1.20.0": {
			{args: []string{"server", "-config=/conf/db.conf"}, fileLines: "storage \"raft\" { path = \"/data\" }\nseal \"awskms\" {}"},
			{args: []string{"server", "-config=/conf/db.conf"}, fileLines: `storage "raft" { path = "/data" }`, variable: "VAULT_SEAL_TYPE", value: "awskms"},
			{args: []string{"server"}, variable: "VAULT_LOCAL_CONFIG", value: `{"storage": {"raft": {"path": "/data"}}, "seal": {"awskms": {"region": "a"}}}`},
		},
		"quay.io/coreos/etcd:v3.5.17": {
			{args: []string{"etcd", "--initial-cluster=" + members}},
			{args: []string{"etcd"}, variable: "ETCD_INITIAL_CLUSTER", value: members},
			{args: []string{"etcd", "--config-file=/conf/db.conf"}, fileLines: "initial-cluster: " + members},
		},
	}
	manifest := func(image string, p place) string {
		var env []object
		if p.variable != "" {
			env = append(env, object{"name": p.variable, "value": p.value})
		}
		container, err := json.Marshal(object{"name": "db", "image": image, "args": p.args, "env": env,
			"volumeMounts": []object{{"name": "conf", "mountPath": "/conf"}, {"name": "data", "mountPath": "/data"}}})
		require.NoError(t, err)
		return fmt.Sprintf(`{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {db.conf: %q}}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, replicas: 3, selector: {matchLabels: {app: db}},
  podManagementPolicy: Parallel, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}],
  template: {metadata: {labels: {app: db}}, spec: {volumes: [{name: conf, configMap: {name: conf}}], containers: [%s]}}}}`, p.fileLines, container)
	}
	want := map[string][]string{}
	for image, places := range software {
		want[image] = substance(t, manifest(image, places[0]), "start")
		require.NotNil(t, want[image], image)
	}
	rapid.Check(t, func(r *rapid.T) {
		image := rapid.SampledFrom(slices.Sorted(maps.Keys(software))).Draw(r, "image")
		text := manifest(image, rapid.SampledFrom(software[image]).Draw(r, "place"))
		edits := rapid.SliceOfDistinct(rapid.SampledFrom(slices.Sorted(maps.Keys(harmless))), rapid.ID).Draw(r, "edits")
		require.Equal(r, want[image], substance(t, withEdits(r, text, edits), "start"))
	})
}
