package cure

import (
	"fmt"
	"strings"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	csi "statefulsim/controller/addon/snapshot"
	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/internal/stuck"
)

// goalOf turns the goal of a finding into checks of a trial.
func (s *origin) goalOf(f *why.Finding) goal {
	kind, name, _ := strings.Cut(f.Object, " ")
	namespace, short := metav1.NamespaceDefault, name
	if before, after, divided := strings.Cut(name, "/"); divided {
		namespace, short = before, after
	}
	switch want := f.Goal.(type) {
	case stuck.PodGoal:
		return s.readyGoal(want, f.Vacant, name, namespace, short)
	case stuck.ReplacedGoal:
		return s.servingGoal(name, namespace, short)
	case stuck.DataBackGoal:
		return s.dataBackGoal(name, namespace, short)
	case stuck.OneProcessGoal:
		return s.oneProcessGoal(name)
	case stuck.EvictedGoal:
		return evictedGoal(want.Pod)
	case stuck.DrainedGoal:
		return drainGoal(want.Pod, "the drain", "ends", "goes on", func(*sim.Frame) bool { return true })
	case stuck.CreatedGoal:
		return laterGoal(namespace, want.Pods)
	case stuck.UpdatedGoal, stuck.SteadyGoal:
		return s.setGoal(want, name, namespace, short)
	case stuck.RecreatedGoal:
		return recreatedGoal(want.Was, name)
	case stuck.AsRequestedGoal:
		return s.operatedGoal(name, namespace, short)
	case stuck.QuorumGoal:
		return s.quorumGoal(name, namespace, short)
	case stuck.PrimaryGoal:
		return ledGoal(want.Set)
	case stuck.OnePrimaryGoal:
		return s.onePrimaryGoal(name)
	case stuck.FollowsGoal:
		return s.followsGoal(name)
	case stuck.RepairedGoal, stuck.OneRingGoal:
		return s.repairedGoal(name)
	case stuck.PartsGoal:
		return s.partsGoal(want)
	case stuck.ServedGoal:
		return s.servedGoal(f, want, name)
	case stuck.SwitchedGoal:
		return switchedGoal(want.To, name, short)
	case stuck.DeselectedGoal:
		return partedGoal(want.Pods, name, namespace, short)
	case stuck.AllowedGoal:
		return s.allowedGoal(want)
	case stuck.ClusterGoal:
		return s.clusterGoal(f, want, name)
	case stuck.LinkGoal:
		return s.linkGoal(want)
	case stuck.PropagatedGoal:
		return propagatedGoal(kind, name, namespace, short)
	case stuck.GoneGoal:
		return s.goneGoal(f, name)
	case stuck.ExpandedGoal:
		return expandedGoal(name, namespace, short)
	case stuck.InstanceGoal:
		return instanceGoal(want.Instance, name)
	case nil, stuck.UrgentJobGoal:
		return s.usualGoal(f, kind, name, namespace, short)
	}
	panic(fmt.Sprintf("package cure cannot check a %T", f.Goal))
}

// usualGoal is the goal that follows from the kind of a finding's object.
func (s *origin) usualGoal(f *why.Finding, kind, name, namespace, short string) goal {
	switch kind {
	case "Pod":
		return s.readyGoal(stuck.PodGoal{}, f.Vacant, name, namespace, short)
	case "Job", "CronJob":
		return s.jobGoal(kind, namespace, short)
	case "StatefulSet":
		return s.setGoal(nil, name, namespace, short)
	case "PersistentVolumeClaim":
		return s.claimGoal(name, namespace, short)
	case "VolumeSnapshot":
		return goal{name: name, state: "ready", holds: func(now *sim.Frame) bool {
			taken, there := store.Get[*snapshotv1.VolumeSnapshot](now.Store, namespace, short)
			return there && csi.Ready(taken)
		}}
	case "Node":
		gone := func(now *sim.Frame) bool {
			_, there := store.Get[*corev1.Node](now.Store, "", name)
			return !there
		}
		return goal{name: name, state: "Ready", ready: true, gone: gone, holds: func(now *sim.Frame) bool {
			node, there := store.Get[*corev1.Node](now.Store, "", name)
			return there && condition.NodeReady(node) || !there && s.moved(name, now.Store)
		}}
	}
	return goal{name: name, words: "is over", still: "goes on", holds: func(*sim.Frame) bool { return false }}
}
