package check

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
)

// How long faults last. A node that is away for less than five minutes keeps its pods (tolerationSeconds of the default tolerations,
// plugin/pkg/admission/defaulttolerationseconds/admission.go).
const (
	blip        = 2 * time.Minute
	deleteLimit = 5 * time.Minute
	drainLimit  = 3 * time.Minute

	// An upgrade goes on to the next node while the pods of the last one may still start, so a budget holds its drain up for longer.
	upgradeDrain = 10 * time.Minute
	upgradeLimit = 12 * time.Hour // of all nodes: longer than it takes
)

var drills = []Drill{
	{ID: "kill", does: software.Killed, What: "a pod's process is killed (SIGKILL)",
		Why:  "The most common failure of all: a bug or an OOM kill. The kubelet restarts the container in the same pod.",
		hits: eachPod, steps: faultOn(kill, 0)},
	{ID: "delete", does: software.Stopped, What: "a pod is deleted",
		Why:  "Evictions and rollouts do the same: the pod shuts down gracefully and the set recreates it.",
		hits: eachPod, length: deleteLimit, steps: func(b *Suite, t target) []step {
			return []step{b.kubectl(0, t, "delete pod "+t.what+" --timeout="+deleteLimit.String())}
		}},
	{ID: "hang", does: software.Killed, What: "a pod's process hangs for 3 minutes",
		Why:  "A deadlock or a stalled disk: the process stays alive until a liveness probe kills it.",
		hits: eachPod, length: 3 * time.Minute, steps: faultOn(hang, 3*time.Minute)},
	{ID: "slow-start", does: software.Killed, What: "a pod's process crashes and takes 2 minutes to start again",
		Why:  "Replaying a large log takes minutes. A liveness or startup probe that does not wait that long keeps killing the process.",
		hits: eachLoading, lacks: "none of this software is known to need a long recovery at startup", steps: func(b *Suite, t target) []step {
			return []step{b.step(0, slowStart(t.set, t.what, rules.LongStart)), b.step(time.Millisecond, kill(t.what))}
		}},
	{ID: "node-power", does: software.Killed, What: "a node loses power for 2 minutes",
		Why:  "There is no warning. Unsynced writes are lost and the pods wait for the node.",
		hits: eachNode, length: blip, steps: faultOn(crashNode, blip)},
	{ID: "node-lost", does: software.Gone, What: "a node dies for good and no one intervenes",
		Why:  "Kubernetes does not create a second pod with the same name while the first may still be running, so the pod stays Terminating until someone intervenes. What counts is whether the others keep working.",
		hits: eachNode, length: 3 * time.Minute, steps: faultOn(crashNode, 0)},
	{ID: "out-of-service", does: software.Killed, What: "a node dies for good and gets the out-of-service taint after 2 minutes",
		Why:  "The supported fix for a dead node: Kubernetes removes its pods and detaches its volumes immediately.",
		hits: withSpare(eachNode), lacks: noSpare, length: blip, steps: func(b *Suite, t target) []step {
			return []step{b.step(0, crashNode(t.what)),
				b.step(blip, kubectl("taint nodes %s node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", t.what))}
		}},
	twoNodes,
	{ID: "zone-outage", does: software.Killed, What: "all nodes in a zone lose power for 3 minutes",
		Why:  "Replicas protect you only if they span zones.",
		hits: eachZone, length: 3 * time.Minute, steps: faultOn(crashZone, 3*time.Minute)},
	{ID: "drain", does: software.Stopped, rolls: true, What: "a node is drained, then uncordoned after 4 minutes",
		Why:  "Every cluster upgrade drains every node. A budget that allows no disruption blocks the drain; without a budget, nothing protects the quorum.",
		hits: eachNode, length: drainLimit + time.Minute, steps: func(b *Suite, t target) []step {
			return []step{
				b.step(0, kubectl("drain %s --ignore-daemonsets --delete-emptydir-data --force --timeout=%v", t.what, drainLimit)),
				b.step(drainLimit+time.Minute, kubectl("uncordon %s", t.what))}
		}},
	{ID: "node-upgrade", does: software.Stopped, rolls: true, What: "every node is replaced in turn: a new one joins, the old one is drained and deleted",
		Why:  "Clusters go through this every month. Every pod moves once and data stored on the nodes is lost.",
		hits: withSpare(everything), lacks: noSpare, length: upgradeLimit, steps: func(b *Suite, _ target) []step {
			return []step{b.step(0, replaceNodes(everyNode))}
		}},
	{ID: "update", does: software.Stopped, rolls: true, What: "a new image is rolled out",
		Why:  "The set replaces the pods in order and waits for each to become Ready.",
		hits: eachSet, steps: func(b *Suite, t target) []step { return []step{b.setImage(0, t, nextTag(t.set))} }},
	{ID: "restart", does: software.Stopped, rolls: true, What: "the pods are replaced (kubectl rollout restart)",
		Why:  "This is how a changed Secret or setting reaches the pods: an update without a new image.",
		hits: eachSet, steps: func(b *Suite, t target) []step {
			return []step{b.kubectl(0, t, "rollout restart statefulset/"+t.what)}
		}},
	{ID: "bad-update", does: software.Stopped, What: "an image that cannot be pulled is rolled out, then rolled back after 3 minutes",
		Why:  "With OrderedReady the controller waits for the broken pod before it looks at the restored template, so it waits indefinitely.",
		hits: eachSet, length: 3 * time.Minute, steps: func(b *Suite, t target) []step {
			return []step{b.step(0, lang.FailPull{Image: "*:" + tag + "missing"}), b.setImage(time.Millisecond, t, tag+"missing"),
				b.kubectl(3*time.Minute, t, "rollout undo statefulset/"+t.what)}
		}},
	{ID: "scale", does: software.Stopped, What: "the set is scaled down by one, then back up after 90 seconds",
		Why:  "The last pod leaves, then returns to a volume with stale data.",
		hits: eachLargeSet, lacks: "no set has more than one pod", length: 90 * time.Second, steps: func(b *Suite, t target) []step {
			return []step{b.kubectl(0, t, scaleTo(t.set, t.set.Replicas-1)), b.kubectl(90*time.Second, t, scaleTo(t.set, t.set.Replicas))}
		}},
	{ID: "node-cut", What: "a node cannot reach the control plane for 2 minutes",
		Why:  "To Kubernetes the node looks dead while its pods keep running: which ones serve now?",
		hits: eachNode, length: blip, steps: faultOn(cutNode, blip)},
	{ID: "zone-cut", does: software.Cut, What: "a zone is cut off from everything else for 2 minutes",
		Why:  "The pods in the zone keep running but cannot reach the others. A primary among them must stop taking writes before another takes over.",
		hits: eachZone, length: blip, steps: faultOn(cutZone, blip)},
	{ID: "all-killed", does: software.AllKilled, What: "the processes of all pods are killed at once",
		Why:  "One bad request or one shared limit can do this. The database must recover when no pod is Ready.",
		hits: everything, steps: func(b *Suite, _ target) []step { return []step{b.step(0, lang.Kill{Target: b.allPods()})} }},
	{ID: "all-deleted", does: software.AllStopped, What: "all pods are deleted at once",
		Why:  "Scaling to 0 overnight or moving a cluster does the same: with OrderedReady the first pod is alone until it is Ready.",
		hits: everything, steps: deleteAll},
	{ID: "blackout", does: software.AllDark, What: "all nodes lose power for 2 minutes",
		Why:  "The pods come back one by one with new addresses. Acknowledged writes must be on the volumes.",
		hits: everything, length: blip, steps: fault(lang.Crash{Target: everyNode}, blip)},
	shutdown,
	{ID: "disk-full", does: software.Full, What: "a pod's volume is full for 2 minutes",
		Why:  "A member that cannot write must hand over, then rejoin once there is free space.",
		hits: eachDisk, lacks: "no set keeps its data on a volume that sim can fill up", length: blip, steps: faultOn(fillDisk, blip)},
	{ID: "dns", What: "CoreDNS returns only errors for 2 minutes",
		Why:  "Peers and clients find each other by name; open connections should survive this.",
		hits: everything, length: blip, steps: fault(lang.FailDNS{Answer: "error", Names: "*"}, blip)},
	{ID: "control-plane", What: "the API server is down for 2 minutes",
		Why:  "Pods should keep serving without it.",
		hits: everything, length: blip, steps: fault(lang.Stop{Component: "kube-apiserver"}, blip)},
	lostVolumes,
}

// eachLoading hits the pods that may have something to load when they start: a cache that writes nothing has not, nor has a program that is known to recover nothing, or little.
func eachLoading(b *Suite) []target {
	return slices.DeleteFunc(eachPod(b), func(t target) bool {
		return b.base.Caches(t.set) || !b.base.Loads(t.set) && !t.set.Said
	})
}

// faultOn makes one step of a fault for the target's name, which is healed after lasts; 0: never, or it takes no time.
func faultOn(do func(name string) lang.Action, lasts time.Duration) func(*Suite, target) []step {
	return func(b *Suite, t target) []step { return []step{b.step(0, do(t.what)).lasting(lasts)} }
}

// fault is faultOn for one that hits everything.
func fault(do lang.Action, lasts time.Duration) func(*Suite, target) []step {
	return faultOn(func(string) lang.Action { return do }, lasts)
}

func kill(pod string) lang.Action       { return lang.Kill{Target: thePod(pod)} }
func hang(pod string) lang.Action       { return lang.Hang{Target: thePod(pod)} }
func fillDisk(pod string) lang.Action   { return lang.Disk{Target: thePod(pod), Fault: "full"} }
func crashNode(node string) lang.Action { return lang.Crash{Target: theNode(node)} }
func crashZone(zone string) lang.Action { return lang.Crash{Target: theZone(zone)} }
func cutNode(node string) lang.Action   { return lang.Partition{From: theNode(node), To: controlPlane} }
func cutZone(zone string) lang.Action   { return lang.Partition{From: theZone(zone), To: allOthers} }

func replaceNodes(t lang.Target) lang.Action {
	return lang.ReplaceNodes{Target: t, Timeout: upgradeDrain, Then: "stop", Surge: 1, Machine: "new", Order: "listed"}
}

func slowStart(s *rules.Set, pod string, by time.Duration) lang.Action {
	return lang.SlowStart{Target: thePod(pod), Container: rules.MainContainer(s).Name, By: by}
}

// tag begins the tags of images that only drills roll out.
const tag = "sim-check-"

// versioned finds the version in the tag of an image, which may lack the patch number.
var versioned = lazy.Regexp(`:(v?\d+(?:\.\d+)?)(?:\.(\d+))?[^:/]*$`)

// nextTag returns the tag of an update. A database in parts behaves by its version, so it gets the next patch release.
func nextTag(s *rules.Set) string {
	image, _, _ := strings.Cut(rules.MainContainer(s).Image, "@")
	version := versioned.FindStringSubmatch(image)
	if version == nil || !s.Divides() {
		return tag + "next"
	}
	if patch, err := strconv.Atoi(version[2]); err == nil {
		version[1] += "." + strconv.Itoa(patch+1)
	}
	return version[1] + "-" + tag + "next"
}

// setImage rolls out another tag of the image in the main container of the target's set.
func (b *Suite) setImage(later time.Duration, t target, to string) step {
	c := rules.MainContainer(t.set)
	image, _, _ := strings.Cut(c.Image, "@")
	if colon := strings.LastIndex(image, ":"); colon > strings.LastIndex(image, "/") {
		image = image[:colon]
	}
	return b.kubectl(later, t, fmt.Sprintf("set image statefulset/%s %s=%s:%s", t.what, c.Name, image, to))
}

// deleteAll deletes the pods of all sets.
func deleteAll(b *Suite, _ target) (steps []step) {
	for i := range b.base.Sets {
		s := &b.base.Sets[i]
		if s.Replicas == 0 {
			continue
		}
		command := "delete pod --wait=false"
		for m := range s.Replicas {
			command += " " + s.Pod(m)
		}
		steps = append(steps, b.kubectl(0, target{set: s}, command))
	}
	return steps
}
