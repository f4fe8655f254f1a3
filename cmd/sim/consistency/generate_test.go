package consistency

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"

	"pgregory.net/rapid"
)

var drills = []string{
	"kill", "delete", "hang", "slow-start", "node-power", "node-lost", "out-of-service", "two-nodes", "zone-outage",
	"drain", "node-upgrade", "update", "restart", "bad-update", "scale", "node-cut", "zone-cut", "all-killed",
	"all-deleted", "blackout", "shutdown", "disk-full", "dns", "control-plane",
}

func hash(values ...any) uint64 {
	sum := sha256.Sum256(fmt.Appendln(nil, values...))
	return binary.BigEndian.Uint64(sum[:])
}

// choose returns one of some values, each as likely as the others. It goes by their text instead of their position,
// so a new example in a profile rarely changes the inputs that a seed gives.
func choose[T any](dice uint64, among []T) T {
	return slices.MinFunc(among, func(a, b T) int { return cmp.Compare(hash(dice, a), hash(dice, b)) })
}

// dice mixes two numbers, because rapid draws small ones again and again.
var dice = rapid.Custom(func(t *rapid.T) uint64 {
	return hash(rapid.Uint64().Draw(t, "first"), rapid.Uint64().Draw(t, "second"))
})

// oneOf is like rapid.SampledFrom, which prefers the first values.
func oneOf[T any](among []T) *rapid.Generator[T] {
	return rapid.Map(dice, func(n uint64) T { return choose(n, among) })
}

// mutation changes manifests that have a StatefulSet, and keeps them valid for Kubernetes.
type mutation struct {
	name  string
	drill string // in which the change matters, if there is one
	apply func(objects) objects
}

func (m mutation) String() string { return m.name }

// setting is the mutation that sets a field of the StatefulSet.
func setting(path, value, drill string) mutation {
	_, key := splitPath(path)
	return mutation{key + ": " + value, drill, func(all objects) objects {
		all.statefulSet().set(path, parse("value: " + value)["value"])
		return all
	}}
}

func without(path string) mutation {
	_, key := splitPath(path)
	return mutation{name: "no " + key, apply: func(all objects) objects {
		all.statefulSet().remove(path)
		return all
	}}
}

func prepending(list, container string) mutation {
	return mutation{name: "more " + list, apply: func(all objects) objects {
		pod := all.statefulSet().at(podSpec)
		pod[list] = append([]any{parse(container)}, pod.list(list)...)
		return all
	}}
}

func withoutKind(all objects, kind string) objects {
	return slices.DeleteFunc(all, func(o object) bool { return o.kind() == kind })
}

func withPDB(all objects, maxUnavailable int) objects {
	pdb := newPDB(all.statefulSet(), maxUnavailable)
	return append(withoutKind(all, pdb.kind()), pdb)
}

// replacePVCs gives a workload volumes of another type in place of its PVCs, and reports whether it had any.
func replacePVCs(workload object, source string) (replaced bool) {
	for _, volume := range workload.items(podSpec + ".volumes") {
		if volume.remove("persistentVolumeClaim") {
			merge(volume, parse(source))
			replaced = true
		}
	}
	for _, template := range workload.items(pvcTemplates) {
		volume := parse(source)
		volume["name"] = template.name()
		merge(workload.at(podSpec), object{"volumes": []any{volume}})
		replaced = true
	}
	workload.remove(pvcTemplates)
	return replaced
}

var pinned = setting(podSpec+".nodeSelector", "{kubernetes.io/hostname: worker-7}", "out-of-service")

// harmless mutations keep a healthy workload healthy.
var harmless = []mutation{
	setting("spec.podManagementPolicy", "Parallel", ""),
	setting("spec.minReadySeconds", "20", ""),
	setting("spec.revisionHistoryLimit", "2", ""),
	setting(podSpec+".terminationGracePeriodSeconds", "120", ""),
	{name: "a PDB", apply: func(all objects) objects { return withPDB(all, 1) }},
}

// harmful mutations give sim something to explain and to fix.
var harmful = []mutation{
	pinned,
	setting("spec.podManagementPolicy", "OrderedReady", "all-deleted"),
	setting("spec.updateStrategy", "{rollingUpdate: {partition: 1}}", "update"),
	setting(podSpec+".terminationGracePeriodSeconds", "0", "delete"),
	setting(podSpec+".tolerations", "[{operator: Exists}]", "out-of-service"),
	{"a PDB that allows nothing", "drain", func(all objects) objects { return withPDB(all, 0) }},
	{"an emptyDir", "all-deleted", func(all objects) objects {
		replacePVCs(all.statefulSet(), "emptyDir: {}")
		return all
	}},
	{"a hostPath on one node", "out-of-service", func(all objects) objects {
		replacePVCs(all.statefulSet(), "hostPath: {path: /srv/state}")
		return pinned.apply(all)
	}},
}

// unusual mutations make inputs that the author of a rule may not have thought of.
var unusual = []mutation{
	setting("spec.replicas", "0", ""),
	setting("spec.replicas", "2", ""),
	setting("spec.replicas", "4", ""),
	setting("spec.ordinals", "{start: 1}", ""),
	setting("spec.ordinals", "{start: 98}", ""),
	setting("spec.updateStrategy", "{type: OnDelete}", ""),
	setting("spec.persistentVolumeClaimRetentionPolicy", "{whenScaled: Delete}", "scale"),
	setting(podSpec+".hostNetwork", "true", ""),
	setting(mainContainer+".image", "example.com/in-house:3", ""),
	prepending("containers", "{name: shipper, image: example.com/shipper}"),
	prepending("initContainers", "{name: mesh, image: example.com/mesh, restartPolicy: Always}"),
	without("spec.replicas"),
	without("spec.serviceName"),
	without(mainContainer + ".ports"),
	without(mainContainer + ".env"),
	without(mainContainer + ".args"),
	without(mainContainer + ".command"),
	without(mainContainer + ".readinessProbe"),
	without(mainContainer + ".volumeMounts"),
	{name: "no Services", apply: func(all objects) objects { return withoutKind(all, "Service") }},
}

var anyOriginal = rapid.Deferred(func() *rapid.Generator[original] {
	return rapid.OneOf(oneOf(library()), oneOf(profileExamples()))
})

// originalsThat generates the originals to which a clause applies, except for the examples of mistakes.
func originalsThat(suit func(objects) bool) *rapid.Generator[original] {
	return rapid.Deferred(func() *rapid.Generator[original] {
		all := slices.Concat(library(), profileExamples())
		return oneOf(slices.DeleteFunc(all, func(o original) bool { return o.flawed || !suit(o.objects) }))
	})
}

var (
	anyWorkload     = workloads(anyOriginal, slices.Concat(harmless, harmful, unusual), 0)
	usualWorkload   = workloads(anyOriginal, harmless, 0)
	weakWorkload    = workloads(anyOriginal, harmful, 1)
	unusualWorkload = workloads(anyOriginal, unusual, 1)
)

// workloads generates manifests with up to three mutations, and one to three drills. Shrinking drops both.
func workloads(originals *rapid.Generator[original], mutations []mutation, atLeast int) *rapid.Generator[input] {
	return rapid.Custom(func(t *rapid.T) input {
		from := originals.Draw(t, "original")
		name, all := from.name, from.objects.clone()
		var chosen []string
		some := rapid.SliceOfNDistinct(oneOf(mutations), atLeast, atLeast+2, mutation.String)
		for _, m := range some.Draw(t, "mutations") {
			if all.statefulSet() == nil {
				break
			}
			name, all = name+", "+m.name, m.apply(all)
			if m.drill != "" {
				chosen = append(chosen, m.drill)
			}
		}
		if len(chosen) == 0 {
			chosen = rapid.SliceOfN(oneOf(drills), 1, 2).Draw(t, "drills")
		}
		slices.Sort(chosen)
		return generated(t, name, manifests, all, slices.Compact(chosen)...)
	})
}

func generated(t *rapid.T, name string, k kind, all objects, drills ...string) input {
	const file = "input.yaml"
	files := tree{file: all.String()}
	return input{name: name, kind: k, files: files, path: file, drills: drills, dice: dice.Draw(t, "dice")}
}
