package lang_test

import (
	"io/fs"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

var simpleTargets = []string{"mysql-0", "pod mysql-1", "the primary of mysql", "a replica of mysql", "pods with role=replica",
	"pods with app.kubernetes.io/name=mysql,role=primary", "node node-a", "zone zone-b", "client writer", "the control plane"}

func drawTarget(t *rapid.T, typ string) scenarios.Target {
	texts := append([]string{"the pods of mysql", "the minority side of mysql", "one of mysql-0, mysql-1", "mysql-0 and a replica of mysql"}, simpleTargets[:6]...)
	switch typ {
	case "machines":
		texts = []string{"node node-a", "zone zone-b", "the node of the primary of mysql", "every node", "the nodes of mysql", "one of the zones",
			"the zone of mysql-0"}
	case "places":
		texts = append([]string{"the node of mysql-0", "the node of the primary of mysql"}, simpleTargets...)
	}
	target, err := scenarios.ParseTarget(rapid.SampledFrom(texts).Draw(t, typ))
	require.NoError(t, err)
	return target
}

// drawField sets a field of an action to a random valid value.
func drawField(t *rapid.T, f scenarios.Field, v reflect.Value) {
	switch field := v.Addr().Interface().(type) {
	case *scenarios.Target:
		*field = drawTarget(t, f.Type)
	case *time.Duration:
		*field = time.Duration(rapid.Int64Range(1, int64(time.Hour)).Draw(t, f.Key))
	case *float64:
		*field = rapid.Float64Range(0, 1).Draw(t, f.Key)
	case *int64:
		*field = rapid.Int64Range(1, map[string]int64{"bytes": 1 << 40, "number": 1}[f.Type]).Draw(t, f.Key)
	case *bool:
		*field = rapid.Bool().Draw(t, f.Key)
	case *string:
		words := map[string][]string{"container": {"mysql"}, "set": {"mysql"}, "statefulset": {"mysql"}, "component": scenarios.Components(), "step": {"", "cut"}, "text": {"mysql:8.4", "a*", "true"}}[f.Type]
		if ofNewNode := map[string][]string{"name": {"node-x"}, "zone": {"zone-a"}, "labels": {"disk=ssd", "a=b,c="}, "taints": {"a=b:NoSchedule", "a:NoExecute, b=c:NoSchedule"}}[f.Key]; ofNewNode != nil {
			words = ofNewNode
		}
		if len(f.OneOf) > 0 {
			words = f.OneOf
		}
		*field = rapid.SampledFrom(words).Draw(t, f.Key)
	}
}

func drawAction(t *rapid.T) scenarios.Action {
	kind := rapid.SampledFrom(append([]scenarios.ActionKind{{}}, scenarios.Actions()...)).Filter(func(k scenarios.ActionKind) bool { return !k.NeedsClusters() }).Draw(t, "kind")
	if kind.Type != nil {
		value := reflect.New(kind.Type).Elem()
		for _, f := range kind.Fields {
			if f.Required || rapid.Bool().Draw(t, "has "+f.Key) {
				drawField(t, f, value.Field(f.Index))
			} else {
				f.SetDefault(value, scenarios.Pos{})
			}
		}
		if d, is := value.Interface().(scenarios.Degrade); is && d.Latency == 0 {
			d.Latency = 1
			return d
		}
		if j, is := value.Interface().(scenarios.JoinNode); is && j.Like != "" {
			return scenarios.JoinNode{Name: j.Name, Ready: j.Ready, Like: "node-a"}
		}
		if r, is := value.Interface().(scenarios.ReplaceNodes); is && r.Machine != "new" {
			r.Surge, r.Unavailable = 0, 1
			return r
		}
		return value.Interface().(scenarios.Action)
	}
	line := rapid.SampledFrom([]string{"scale sts/mysql --replicas=5", "delete pod mysql-0 --force", `set image sts/mysql "mysql=mysql:8.4"`,
		`patch sts mysql -p '{"spec": {"replicas": 4}}'`, "kubectl get pods -w", "rollout undo sts/mysql --to-revision=2", "evict mysql-1",
		"label pod mysql-0 a=b c- --overwrite", "taint nodes node-a a=b:NoExecute", "drain node-a --timeout=1m", "uncordon node-a",
		"apply -f manifests/mysql.yaml", "wait --for=jsonpath='{.status.readyReplicas}'=3 sts/mysql"}).Draw(t, "line")
	do, err := cmdline.Parse(line)
	require.NoError(t, err)
	return scenarios.Kubectl{Line: line, Do: do}
}

// needsFollower reports whether an action is refused without sets that follow each other, unless its step is optional.
func needsFollower(a scenarios.Action) bool {
	switch a.(type) {
	case scenarios.Demote, scenarios.Promote, scenarios.Follow, scenarios.CutOver:
		return true
	}
	return false
}

// unplaced returns an action without its positions.
func unplaced(a scenarios.Action) scenarios.Action {
	if k, is := a.(scenarios.Kubectl); is {
		k.Files = nil
		return k
	}
	value := reflect.New(reflect.TypeOf(a)).Elem()
	value.Set(reflect.ValueOf(a))
	for i := range value.NumField() {
		if t, is := value.Field(i).Addr().Interface().(*scenarios.Target); is {
			t.Pos = scenarios.Pos{}
			if t.Of != nil {
				t.Of.Pos = scenarios.Pos{}
			}
		}
	}
	return value.Interface().(scenarios.Action)
}

func TestActionsPrintAndParseBack(t *testing.T) {
	const before = "for: 1m\nmanifests: [manifests/mysql.yaml]\nruns: {mysql: raft}\nclients: [{name: writer, writes: mysql-primary}]\nsteps:\n" +
		"  - {name: cut, at: 1s, hold: {from: mysql-0}}\n  - at: 2s\n    optional: true\n    "
	rapid.Check(t, func(t *rapid.T) {
		action := drawAction(t)
		s, err := scenarios.Parse("test.yaml", []byte(before+action.String()+"\n"), scenarios.Library())
		require.NoError(t, err)
		require.Equal(t, action, unplaced(s.Steps[1].Do))
	})
}

func TestDistributionsPrintAndParseBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		low := time.Duration(rapid.Int64Range(1, int64(time.Hour)).Draw(t, "low"))
		high := low + time.Duration(rapid.Int64Range(0, int64(time.Hour)).Draw(t, "more"))
		d := rapid.SampledFrom([]scenarios.Distribution{scenarios.Constant(low), scenarios.Uniform(low, high), scenarios.LogNormal(low, high)}).Draw(t, "distribution")
		s, err := scenarios.Parse("test.yaml", []byte("for: 1m\nlatencies: {disk: "+d.String()+"}\n"), nil)
		require.NoError(t, err)
		require.Equal(t, d, s.Latency("disk"))
		drawn := d.Draw(rapid.Uint64().Draw(t, "bits"))
		require.Positive(t, drawn)
		if !strings.Contains(d.String(), "median") {
			require.GreaterOrEqual(t, drawn, low)
			require.LessOrEqual(t, drawn, high)
		}
	})
}

func TestHopsAreDocumented(t *testing.T) {
	seen := map[string]bool{}
	for _, h := range scenarios.Hops() {
		require.False(t, seen[h.Name], h.Name)
		seen[h.Name] = true
		require.True(t, strings.HasSuffix(h.Doc, "."), h.Name)
		require.NotEmpty(t, h.Source, h.Name)
		require.Positive(t, h.Default.Draw(0), h.Name)
	}
	require.Len(t, seen, 34)
}

// TestParseNeverPanics parses valid files with random changes.
func TestParseNeverPanics(t *testing.T) {
	scenario, err := fs.ReadFile(scenarios.Library(), "primary-crash.yaml")
	require.NoError(t, err)
	manifest, err := fs.ReadFile(scenarios.Library(), "manifests/mysql.yaml")
	require.NoError(t, err)
	shorter := strings.Replace(string(scenario), "manifests/mysql.yaml", "m.yaml", 1)
	rapid.Check(t, func(t *rapid.T) {
		files := fstest.MapFS{"m.yaml": &fstest.MapFile{Data: mutated(t, string(manifest))}}
		_, err := scenarios.Parse("test.yaml", mutated(t, shorter), files)
		if err != nil {
			require.IsType(t, scenarios.Problems{}, err)
			require.False(t, strings.ContainsFunc(strings.ReplaceAll(err.Error(), "\n", ""), words.Unprintable))
		}
	})
}

func mutated(t *rapid.T, text string) []byte {
	for range rapid.IntRange(0, 3).Draw(t, "changes") {
		from := rapid.IntRange(0, len(text)).Draw(t, "from")
		to := min(from+rapid.IntRange(0, 12).Draw(t, "length"), len(text))
		piece := rapid.SampledFrom([]string{"", " ", "\n", ":", "- ", "&a ", "*a", "<<: *a", "'", "\"", "{", "]", "|", "#", "---\n", "\t",
			"!!str ", "\x00", "\u202e", "é", "0", "-1", "~", "? ", "%"}).Draw(t, "piece")
		text = text[:from] + piece + text[to:]
	}
	return []byte(text)
}
