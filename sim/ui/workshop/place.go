package workshop

import (
	"maps"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/software"
)

// OnDisk is what a solution fails that mounts the disk of a database where the database does not write.
var OnDisk = lang.Text{"en": "the database writes to its disk", "zh": "数据库把数据写在自己的磁盘上"}

// misplaced finds disks that are mounted where the program does not write. A run shows that only if it is sure of the directory. Otherwise the
// data of a pod is on its disk wherever that is mounted. The lesson's solution knows the right directory.
func misplaced(task *lang.Task, solution *scenarios.Scenario) (found []Failure) {
	right := containers(task.Solution)
	given := containers(solution)
	for _, name := range slices.Sorted(maps.Keys(given)) {
		ours, theirs := right[name], given[name]
		at := slices.IndexFunc(ours.disks, func(m corev1.VolumeMount) bool { return !m.ReadOnly })
		if at < 0 || ours.Image != theirs.Image || !theirs.claims || theirs.writesTo(path.Clean(ours.disks[at].MountPath)) {
			continue
		}
		container, dir := words.Printable(ours.Name), words.Printable(ours.disks[at].MountPath)
		why := lang.Text{
			"en": container + " writes to " + dir + ", and no writable disk is mounted there. A cluster would lose the data.",
			"zh": container + " 把数据写在 " + dir + "，那里却没有挂载可写的磁盘。换成真实集群，数据就丢了。",
		}
		found = append(found, Failure{What: OnDisk.In("en"), Why: why.In("en"), plain: why})
	}
	return found
}

// mounting is a container with its mounts of claims.
type mounting struct {
	*corev1.Container
	claims bool // its pod has some
	disks  []corev1.VolumeMount
}

// containers returns the containers of the StatefulSets, by the names of both.
func containers(s *scenarios.Scenario) map[string]mounting {
	all := map[string]mounting{}
	for i := range s.Objects {
		set, is := s.Objects[i].Object.(*appsv1.StatefulSet)
		if !is {
			continue
		}
		claims := map[string]bool{}
		for _, c := range set.Spec.VolumeClaimTemplates {
			claims[c.Name] = true
		}
		for _, v := range set.Spec.Template.Spec.Volumes {
			claims[v.Name] = claims[v.Name] || v.PersistentVolumeClaim != nil
		}
		for j := range set.Spec.Template.Spec.Containers {
			c := &set.Spec.Template.Spec.Containers[j]
			disks := slices.DeleteFunc(slices.Clone(c.VolumeMounts), func(m corev1.VolumeMount) bool { return !claims[m.Name] })
			all[set.Name+"/"+c.Name] = mounting{c, slices.Contains(slices.Collect(maps.Values(claims)), true), disks}
		}
	}
	return all
}

// writesTo reports whether a disk holds what the program writes to a directory, or to another one that its options name.
func (c *mounting) writesTo(dir string) bool {
	return slices.ContainsFunc(c.disks, func(m corev1.VolumeMount) bool {
		at := path.Clean(m.MountPath)
		above := strings.HasPrefix(dir, at+"/")
		return !m.ReadOnly && (at == dir || above && !software.DeclaresVolume(c.Container) || c.says(func(text string) bool {
			return strings.Contains(text, at) && !(above && strings.Contains(text, dir))
		}))
	})
}

// says reports whether something holds for a part of the container's command, or for a variable of its environment.
func (c *mounting) says(holds func(text string) bool) bool {
	return slices.ContainsFunc(slices.Concat(c.Command, c.Args), holds) ||
		slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return holds(e.Value) })
}
