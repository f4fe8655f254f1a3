package rules

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/source"
	"statefulsim/sim/trace"
)

// outside are the databases that run in a Deployment, a ReplicaSet, a DaemonSet or a Pod of its own, each as if its pods were those of a set: what is known of the data of sets holds for them, too.
func (m *Manifests) outside() (all []*subject) {
	for _, o := range m.Objects {
		replicas := int32(1)
		switch is := o.Object.(type) {
		case *appsv1.Deployment:
			if is.Spec.Replicas != nil {
				replicas = *is.Spec.Replicas
			}
		case *appsv1.ReplicaSet, *appsv1.DaemonSet, *corev1.Pod:
		default:
			continue
		}
		if replicas == 0 {
			continue
		}
		template := templateOf(o.Object)
		for i := range template.Spec.Containers {
			c := &template.Spec.Containers[i]
			if program := ProgramOf(c); program == nil || !program.Stores() || !program.RunsIn(c) {
				continue
			}
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: o.Object.GetName(), Namespace: o.Object.GetNamespace()}, Spec: appsv1.StatefulSetSpec{Replicas: &replicas, Template: *template}}
			s := &subject{&Set{StatefulSet: set, Manifest: o, Replicas: int(replicas), Runs: scenarios.Plain, Serving: i}, m}
			if _, kind := m.Recognised(s.Set); !kind.Stateless && !m.Caches(s.Set) {
				all = append(all, s)
			}
		}
	}
	return all
}

// object is what the pods belong to, as "Deployment shop".
func (s *subject) object() string {
	return s.Manifest.Object.GetObjectKind().GroupVersionKind().Kind + " " + trace.Name(s.Namespace, s.Name)
}

// DatabasesOutside names the databases that run in no StatefulSet, by the manifests of their workloads.
func (m *Manifests) DatabasesOutside() map[*source.Node]string {
	names := map[*source.Node]string{}
	for _, s := range m.outside() {
		c := MainContainer(s.Set)
		names[s.Manifest.Source()] = ProgramOf(c).Called(c.Image)
	}
	return names
}

// lostOutside finds databases beside the sets that lose their data. It is told with the first set, because nobody judges a Deployment for itself.
func lostOutside(s *subject) (spots []Spot) {
	if !s.first() {
		return nil
	}
	for _, database := range s.Manifests.outside() {
		found := database.loses()
		if found == nil {
			continue
		}
		found.Object, found.In = database.object(), database.Manifest
		if found.heed != "" && database.keeper() == nil { // a keeper needs its disk first
			spots = slices.Insert(spots, 0, *found)
		} else {
			spots = append(spots, *found)
		}
	}
	return spots
}

// loses says how a database outside the sets loses its data; nil if it does not, or that is not known.
func (s *subject) loses() *Spot {
	c, flag := MainContainer(s.Set), func(key fact.Key[bool]) bool { return settingOf(s.Manifests, s.Set, key) }
	if s.Replicas > 1 || s.founds() || s.inMemory() != "" || s.text(fact.MayBeCache) != "" && !flag(fact.AppendOnly) { // others may have the same data
		return nil
	}
	found := &Spot{Path: "spec", Into: "spec", whole: []string{"strategy"}, Severity: Should}
	if flag(fact.Irreplaceable) {
		found.Severity = Must
	}
	if lost := noDataVolume(s); lost != nil && strings.ContainsAny(s.home(s.Set), `"'`) { // which volume it needs depends on that
		found.What, found.Why = lost[0].What, lost[0].Why
		return found
	}
	const save = " If there is data already, save it before you apply this and load it again afterwards."
	if hidden := s.misplacedDisk(); hidden != nil { // there is a disk for it
		found.Path, found.Into, found.whole, found.Severity = hidden[0].Path, hidden[0].Into, nil, cmp.Or(hidden[0].Severity, found.Severity)
		found.What, found.Why, found.YAML, found.Unknown = hidden[0].What, wiped+save, hidden[0].YAML, hidden[0].Unknown
		return found
	}
	mount := s.dataMount()
	_, moves := s.Manifest.Object.(*appsv1.Deployment)
	switch own := s.imageVolume(s.home(s.Set)); {
	case mount != nil && s.volume(mount).HostPath != nil && moves && !s.OneNode && s.TiedTo() == "":
		found.What = fmt.Sprintf("%s keeps its data in %s on whichever node runs its pod", c.Name, s.volume(mount).HostPath.Path)
		found.Why = "On another node it finds different data or none." + save
	case noDataVolume(s) == nil:
		return nil
	case mount != nil && strings.HasPrefix(own, path.Clean(mount.MountPath)+"/"): // the image mounts a new directory there
		found.What = fmt.Sprintf("%s keeps its data in %s, which is in the container", c.Name, own)
		found.Why = wiped + save
	case mount != nil:
		found.What = fmt.Sprintf("%s keeps its data in the volume %s, an emptyDir", c.Name, mount.Name)
		found.Why = "The data is lost whenever the pod is replaced, for example in every drain." + save
	case s.Manifests.home(s.Set) != "":
		found.What = fmt.Sprintf("%s keeps its data in %s, which is in the container", c.Name, s.Manifests.home(s.Set))
		found.Why = wiped + save
	default:
		found.What = fmt.Sprintf("%s has no persistent volume", c.Name)
		found.Why = "Its data is lost whenever the pod is replaced, for example in every drain." + save
	}
	if found.heed = s.inOrder(); found.heed != "" { // who does only what is a must would be caught by the rest
		found.Severity = Must
	}
	if moves {
		found.YAML, found.Unknown = s.lasting(mount)
	}
	return found
}

// founds reports whether the pods may be members of a database in a set.
func (s *subject) founds() bool {
	return slices.ContainsFunc(s.Sets, func(set Set) bool { return set.Namespace == s.Namespace && s.Manifests.Twin(&set) == s.Name })
}

// lasting are the fields of a Deployment by which its database has its data on a claim, and that claim. unknown is what is to be filled in.
func (s *subject) lasting(mount *corev1.VolumeMount) (yaml, unknown string) {
	c, name, before := MainContainer(s.Set), "data", ""
	if mount != nil {
		name = mount.Name
		before = "\n        emptyDir: null"
		if s.volume(mount).HostPath != nil {
			before = "\n        hostPath: null"
		}
	} else if slices.ContainsFunc(s.Spec.Template.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == name }) {
		name = s.Name + "-data"
	}
	keeps := s.laid(name)
	if mount != nil {
		keeps = "volumeMounts:" + mountOf(name, cmp.Or(s.imageVolume(s.home(s.Set)), mount.MountPath), "data")
		if env := s.movedInto(mount.MountPath); env != "" {
			keeps = env
		}
	}
	if keeps == "" {
		keeps, unknown = "volumeMounts:\n  - {name: "+name+", mountPath: /data}", "where the data is"
	}
	owner := ""
	if group := s.group(); group != 0 {
		owner = "\n    " + strings.ReplaceAll(owned(s.Set, group), "\n", "\n    ")
	}
	claim := s.unused(s.Name+"-"+strings.TrimPrefix(name, s.Name+"-"), func(o scenarios.Object) bool { _, is := o.(*corev1.PersistentVolumeClaim); return is })
	return fmt.Sprintf("strategy: {type: Recreate}    # two pods must not use one volume\ntemplate:\n  spec:%s\n    containers:\n      - name: %s\n        %s\n    volumes:\n      - name: %s%s\n        persistentVolumeClaim: {claimName: %s}\n---\n"+
		"apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: %s\nspec:\n  accessModes: [ReadWriteOnce]\n  resources: {requests: {storage: 10Gi}}",
		owner, c.Name, strings.ReplaceAll(keeps, "\n", "\n        "), name, before, claim, s.named(claim)), unknown
}
