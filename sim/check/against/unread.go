package against

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/words"
	"statefulsim/sim/check/internal/reach"
	"statefulsim/sim/view/inventory"
)

// This file names what a change does that nothing here reads. It works from lists of what is read or harmless: all else is unknown.

// readFields have those that the drills or the rules read, by kind, with all below them. pod is spec.template.spec.
var readFields = map[string]string{
	"": `apiVersion kind status metadata.name metadata.namespace metadata.creationTimestamp metadata.generation metadata.resourceVersion
		metadata.uid metadata.managedFields spec.replicas spec.selector spec.minReadySeconds spec.revisionHistoryLimit
		pod.affinity pod.topologySpreadConstraints pod.nodeSelector pod.tolerations pod.priorityClassName pod.terminationGracePeriodSeconds
		pod.containers.imagePullPolicy pod.containers.ports pod.containers.resources.requests pod.containers.readinessProbe
		pod.containers.livenessProbe pod.containers.startupProbe pod.containers.lifecycle.preStop.sleep`,
	statefulSet: `spec.serviceName spec.podManagementPolicy spec.updateStrategy spec.persistentVolumeClaimRetentionPolicy
		spec.volumeClaimTemplates`,
	"Service":                 "spec.clusterIP spec.clusterIPs spec.publishNotReadyAddresses",
	"PersistentVolumeClaim":   "spec.resources.requests spec.accessModes",
	"StorageClass":            "volumeBindingMode allowVolumeExpansion allowedTopologies reclaimPolicy",
	"CronJob":                 "spec.schedule spec.timeZone spec.suspend spec.successfulJobsHistoryLimit spec.failedJobsHistoryLimit",
	"Schedule":                "spec.schedule spec.paused",
	"PodDisruptionBudget":     "spec",
	"ResourceQuota":           "spec",
	"HorizontalPodAutoscaler": "spec.minReplicas spec.maxReplicas",
}

// startFields are those of a StatefulSet that findSettings compares by what the containers get.
const startFields = `pod.containers.command pod.containers.args pod.containers.env pod.containers.envFrom pod.containers.volumeMounts
	pod.volumes`

// inert are the prefixes of labels and annotations that only describe an object, or that sim reads.
var inert = []string{"app.kubernetes.io", "helm.sh/chart", "meta.helm.sh", "kubectl.kubernetes.io", "kubernetes.io/description", "prometheus.io",
	"accept.statefulsim"}

// unread notes something that the change does, and of which nothing is known.
func (c *Comparison) unread(name, sentence string) {
	if !slices.Contains(c.unreadNames(), name) {
		c.uncompared.Add(inventory.Entry{Reason: inventory.UnreadChange, Name: name, Detail: sentence})
	}
}

func (c *Comparison) unreadNames() []string { return c.uncompared.With(inventory.UnreadChange).Names() }

// findUnread names the edits that nothing reads. settled has the objects, and the keys in them, that findSettings has compared.
func (c *Comparison) findUnread(settled map[[2]string]bool) {
	for _, e := range c.edits {
		if !c.matters(e) || c.explains(e) || e.settledIn(settled) {
			continue
		}
		var keys []string
		for _, s := range e.path {
			if !s.entry {
				keys = append(keys, s.key)
			}
		}
		o, cause := e.object(), c.cause(e, nil)
		operated := c.readFor(e, c.staying()) != nil && len(keys) > 0 && keys[0] != "metadata"
		known := func(keys []string) bool { return operated || c.listed(e, keys) }
		unknown := e.firstUnknown(keys, e.was, e.is, known)
		if operated && (c.ignored(e) || c.idle(e)) {
			unknown = keys
		}
		if unknown == nil {
			continue
		}
		name := o.String()
		if e.path != nil {
			name = strings.Join(append([]string{strings.TrimPrefix(written(o.tree, e.path), "spec.template.spec.")}, unknown[len(keys):]...), ".") + " in " + name
		}
		c.unread(name, cause.Says+", "+cause.Place.String()+".")
	}
	if c.unreadNames() != nil {
		c.add(&Finding{ID: "not-simulated", Says: c.unreadSentence(), minor: true})
	}
}

func (c *Comparison) unreadSentence() string {
	names := c.unreadNames()
	if more := len(names) - mostCauses; more > 1 {
		names = append(names[:mostCauses], words.Count(more, "more change"))
	}
	return "What the change does through " + words.And(names) + " is not simulated."
}

// matters tells whether an edit may bear on data that exists, or on pods that run in both versions.
func (c *Comparison) matters(e *edit) bool {
	o, staying := e.object(), c.staying()
	switch { // a database that comes or goes has its own finding
	case c.isListed(o, inventory.Observer):
		return false
	case c.bearsOnOutsideData(o):
		return true
	case !o.simulated:
		return e.path != nil || c.readFor(e, staying) != nil || c.readFor(e, slices.Concat(c.after.sets(), c.before.sets())) == nil
	case o.kind == statefulSet:
		return e.path != nil
	case slices.ContainsFunc(c.groups, func(g *group) bool { return slices.Contains(g.edits, e) && overlap(g.sets, staying) }):
		return true
	}
	// Jobs and agents hold no data of their own, but may write to that of others.
	writes := e.before.storesData() || e.after.storesData()
	return writes || e.below("metadata") || c.after.unused(o) || c.before.unused(o) // a program may ask the API server for it
}

// explains tells whether an edit is the cause of something worse, or is a whole object that makes something better.
func (c *Comparison) explains(e *edit) bool {
	own := c.cause(e, nil)
	return slices.ContainsFunc(c.report.Findings, func(f *Finding) bool {
		return !f.Unsure && (f.Kind == Worse || f.Kind == Better && e.path == nil) &&
			slices.ContainsFunc(f.Causes, func(other Cause) bool { return other.Object == own.Object && other.Path == own.Path })
	})
}

// settledIn tells whether containers get all that an edit changes in a ConfigMap or a Secret.
func (e *edit) settledIn(settled map[[2]string]bool) bool {
	o := e.object()
	if len(e.path) == 2 && (e.below("data") || e.below("stringData")) {
		return settled[[2]string{o.String(), e.path[1].key}]
	}
	return (e.path == nil || e.below("data") || e.below("stringData")) && settled[[2]string{o.String()}]
}

// listed tells whether a field is among those that are read.
func (c *Comparison) listed(e *edit, keys []string) bool {
	o := e.object()
	path := strings.NewReplacer("spec.template.spec.", "pod.", "initContainers", "containers").Replace(strings.Join(keys, ".")) + "."
	fields := readFields[""] + " " + readFields[o.kind]
	switch stays := o.kind == statefulSet && slices.Contains(c.staying(), o.name); {
	case !o.simulated:
		return e.below("status")
	case !e.below("metadata") && c.bearsOnOutsideData(o): // no drill shows what these fields do
		return e.below("status")
	case o.kind == "Service" && e.was == nil && (e.path == nil || e.below("spec", "ports")): // it takes nothing from anybody
		return true
	case stays && path == "pod.containers.image.":
		return e.is == c.after.Image(o.name) && e.was == c.before.Image(o.name) // findWay has compared them
	case stays && !e.in("defaultMode", "mode"):
		fields += " " + startFields
	}
	return slices.ContainsFunc(strings.Fields(fields), func(field string) bool { return strings.HasPrefix(path, field+".") })
}

// firstUnknown returns the keys of the first value below some keys that differs and is not known, or nil. Labels, limits and probes are judged
// alike wherever they stand.
func (e *edit) firstUnknown(keys []string, was, is any, known func(keys []string) bool) []string {
	last, fine := append([]string{"", "", ""}, keys...)[len(keys):], false
	switch {
	case was == nil && is == nil:
		return nil
	case last[1] == "labels" || last[1] == "annotations":
		// A key without a domain is private to the user: kubernetes.io/docs/concepts/overview/working-with-objects/annotations
		domain, _, prefixed := strings.Cut(last[2], "/")
		fine = !prefixed || !strings.Contains(domain, ".") || slices.Contains(inert, domain) || slices.Contains(inert, last[2])
	case last[0] == "resources" && last[1] == "limits": // nobody knows how much the server needs
		var from, to resource.Quantity
		fine = is == nil || was != nil && decode(was, &from) && decode(is, &to) && to.Cmp(from) >= 0
	case slices.ContainsFunc(keys, func(key string) bool { return key == "exec" || key == "httpGet" || key == "grpc" }): // sim does not run it
		fine = e.before != nil && strings.HasSuffix(last[1], "Probe") && (is == nil || e.before.has(last[2], is))
	default:
		return e.firstUnknownBelow(keys, was, is, known)
	}
	if fine {
		return nil
	}
	return keys
}

func (e *edit) firstUnknownBelow(keys []string, was, is any, known func(keys []string) bool) (found []string) {
	for side, whole := range []any{was, is} {
		part := func(keys []string, value any) {
			var sides [2]any
			if sides[side] = value; found == nil {
				found = e.firstUnknown(keys, sides[old], sides[now], known)
			}
		}
		switch v := whole.(type) {
		case nil:
		case map[string]any:
			for _, key := range slices.Sorted(maps.Keys(v)) {
				part(append(slices.Clip(keys), key), v[key])
			}
		case []any:
			for _, value := range v {
				part(keys, value)
			}
		default:
			if !known(keys) {
				return keys
			}
		}
	}
	return found
}

// has tells whether an object has a key anywhere, with a value unless that is nil.
func (o *object) has(key string, value any) (found bool) {
	reach.Walk(o.tree, "", func(at string, other any) bool {
		found = found || at == key && (value == nil || reflect.DeepEqual(value, other))
		return true
	})
	return found
}
