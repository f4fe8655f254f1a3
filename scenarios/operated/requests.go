package operated

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// The annotations of a set by which its simulated operator is asked for what a real one reads in its resource. Package lang has the others.
const (
	AskPrefix = "operator.sim/"
	AskFenced = AskPrefix + "fenced"
	AskPaused = AskPrefix + "paused"
)

// pause is an annotation or a label that makes an operator look away.
type pause struct {
	in, key, value string
	half           string // the value of AskPaused
}

// pauses has those of each preset. The sources are CloudNativePG's labels_annotations.md, Strimzi's "Pausing reconciliation of custom resources", RabbitMQ's
// "Pause Reconciliation for a RabbitMQCluster", ECK's pkg/controller/common/unmanaged.go, and MOCO's usage.md.
var pauses = map[string][]pause{
	"cloudnative-pg": {{"annotations", "cnpg.io/reconciliationLoop", "disabled", "true"}},
	"strimzi":        {{"annotations", "strimzi.io/pause-reconciliation", "true", "true"}},
	"rabbitmq":       {{"labels", "rabbitmq.com/pauseReconciliation", "true", "true"}},
	"eck":            {{"annotations", "eck.k8s.elastic.co/pause-orchestration", "true", "true"}, {"annotations", "eck.k8s.elastic.co/managed", "false", "true"}},
	"moco":           {{"annotations", "moco.cybozu.com/reconciliation-stopped", "true", "changes"}, {"annotations", "moco.cybozu.com/clustering-stopped", "true", "failover"}},
}

// Pauses returns the annotations and labels of its resource that pause the operator, as kubectl takes them.
func (o *Operator) Pauses() (all []string) {
	for _, p := range pauses[o.preset] {
		all = append(all, fmt.Sprintf("%s=%s (%s)", p.key, p.value, strings.TrimSuffix(p.in, "s")))
	}
	return all
}

// pause passes on to the sets that their operator is paused.
func (d *Database) pause(meta field) {
	half := ""
	for _, p := range pauses[d.Operator.preset] {
		switch {
		case meta.key(p.in).key(p.key).text("") != p.value:
		case half == "":
			half = p.half
		default:
			half = "true"
		}
	}
	for _, m := range d.Members {
		m.ask(AskPaused, half)
	}
}

func (m *Members) ask(key, value string) {
	if value != "" {
		metav1.SetMetaDataAnnotation(&m.Set.ObjectMeta, key, value)
	}
}

// fence reads a list of pods in JSON (CloudNativePG: docs/src/fencing.md).
func (m *Members) fence(list field) {
	var pods []string
	if text := list.text("[]"); json.Unmarshal([]byte(text), &pods) != nil {
		list.refuse(list.path+" must be a list in JSON, not "+words.Quoted(text), fmt.Sprintf(`write '["%s-1"]', or '["*"]' for all`, list.name()))
	}
	if slices.Contains(pods, "*") {
		pods = []string{"*"}
	}
	m.ask(AskFenced, strings.Join(pods, ","))
}

// Field is a place in a resource.
type Field struct{ APIVersion, Kind, Namespace, Name, Path string }

func (f field) place() Field {
	return Field{f.root.TextAt("apiVersion"), f.root.TextAt("kind"), namespaceOf(f.root), f.name(), f.path}
}

// CountField returns the field that says how many the members are.
func (m *Members) CountField() Field { return m.count.place() }

// BudgetSwitch returns the field of the resource that makes its operator remove its budgets if it is false, if there is one.
func (d *Database) BudgetSwitch() (_ Field, has bool) {
	return field{root: d.Sources[0], path: "spec.enablePDB"}.place(), d.Operator == &cloudNativePG
}

// At reads the resource again as if it asked for these numbers of pods, by set.
func (d *Database) At(pods map[string]int) *Database {
	return d.Operator.readAt(d.Sources[0], d.manifests, d.homeOf, pods)
}

// BudgetsAt returns the budgets that the operator keeps while its sets have these numbers of pods, whatever the resource asks for.
func (d *Database) BudgetsAt(pods map[string]int) (all []*policyv1.PodDisruptionBudget) {
	for _, o := range d.At(pods).Objects {
		if budget, is := o.(*policyv1.PodDisruptionBudget); is {
			all = append(all, budget)
		}
	}
	return all
}

// Ignored returns the annotations and fields that have got a value since an earlier reading, and that have no effect on the simulation.
func (d *Database) Ignored(before *Database) (paths []string) {
	for _, n := range d.Sources {
		var old *source.Node
		if at := slices.IndexFunc(before.Sources, func(other *source.Node) bool { return Title(other) == Title(n) }); at >= 0 {
			old = before.Sources[at]
		}
		if said := n.Get("metadata").Get("annotations"); said != nil {
			for i, key := range said.Keys {
				if key.Name != corev1.LastAppliedConfigAnnotation && d.seen[said.Values[i]] == 0 && !same(said.Values[i], old.Get("metadata").Get("annotations").Get(key.Name)) {
					paths = append(paths, "the annotation "+words.Printable(key.Name))
				}
			}
		}
		paths = append(paths, d.unread(n.Get("spec"), old.Get("spec"), "spec")...)
	}
	return paths
}

func same(a, b *source.Node) bool {
	return a != nil && b != nil && bytes.Equal(a.AppendJSON(nil), b.AppendJSON(nil))
}
