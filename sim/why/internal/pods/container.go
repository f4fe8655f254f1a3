package pods

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// imageTrouble are the reasons for which a container waits for its image (pkg/kubelet/images/types.go).
var imageTrouble = []string{"ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName"}

// waiting returns a container of a pod that waits for one of these reasons.
func waiting(pod *corev1.Pod, reasons ...string) (spec *corev1.Container, status *corev1.ContainerStatus) {
	for _, list := range [][]corev1.ContainerStatus{pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses} {
		for i := range list {
			if w := list[i].State.Waiting; w != nil && slices.Contains(reasons, w.Reason) {
				return stuck.Container(pod, list[i].Name), &list[i]
			}
		}
	}
	return nil, nil
}

// NoImage explains a pod with an image that cannot be pulled.
func NoImage(s *Snapshot, pod *corev1.Pod) *Finding {
	spec, status := waiting(pod, imageTrouble...)
	if spec == nil || pod.DeletionTimestamp != nil {
		return nil
	}
	first, _ := s.Told(pod, "Failed")
	if first == nil {
		first = s.Unready(pod)
	}
	f := &Finding{
		State: snapshot.StateOf(pod), Forever: true,
		Source:  inspect.Image.Source,
		Details: []string{status.State.Waiting.Message},
	}
	f.Cite(inspect.Image, ".", "")
	if status.State.Waiting.Reason == "ErrImageNeverPull" {
		f.Overrule("With imagePullPolicy: Never the kubelet pulls no image. The container starts once the image is on its node.")
	}
	if first != nil {
		f.Since, f.From = first.At, append(s.FaultEvents("failPull"), first.Seq)
	}
	// An image that is missing for a while is the registry's fault; one that never existed is the manifest's.
	if !slices.ContainsFunc(s.FaultsOf("failPull"), func(away snapshot.Fault) bool { return away.End > 0 }) {
		f.Accused = s.Introduced(pod, func(older *corev1.Pod) bool {
			was := stuck.Container(older, spec.Name)
			return was != nil && was.Image == spec.Image
		})
	}
	f.Cure = stuck.Renewal(s, pod)
	if len(f.Cure) > 0 {
		if now := stuck.Container(&corev1.Pod{Spec: s.SetOf(pod).Spec.Template.Spec}, spec.Name); now == nil || now.Image != spec.Image {
			return f // the set has given up that image, so nobody needs it in the registry
		}
	}
	if set := s.SetOf(pod); set != nil && len(f.Cure) == 0 {
		command := kubecmd.On(set).SetImage(spec.Name)
		other := stuck.Naming(command, s.Command(command)+", with an image that exists; then delete the pod too")
		other.Stays = true
		f.Cure = append(stuck.UndoRollout(s, set, pod), other)
	}
	supply := "restore the image in its registry if you control the registry"
	if f.Accused != 0 {
		supply = "push the image to its registry if its name is right"
	}
	f.Cure = append(f.Cure, stuck.Repair(supply+": the kubelet then pulls the image"))
	return f
}

// KilledByProbe explains a pod whose containers are killed again and again before they have ever been ready.
func KilledByProbe(s *Snapshot, pod *corev1.Pod) *Finding {
	if condition.PodReady(pod) || pod.DeletionTimestamp != nil {
		return nil
	}
	kills := kills(s, pod)
	if len(kills) == 0 || len(kills) == 1 && !s.Impatient(kills[0].At) || !killedAsItStarted(s, pod) {
		return nil
	}
	last := kills[len(kills)-1]
	name, kind, probe := stuck.GaveUp(pod, last)
	if probe == nil {
		return nil
	}
	spec := stuck.Container(pod, name)
	f := &Finding{
		State: snapshot.StateOf(pod), Since: kills[0].At, Forever: true, From: append(s.FaultEvents(SlowFaults...), last.Seq),
		Rule: fmt.Sprintf("The kubelet kills and restarts a container whose %s probe fails failureThreshold times in a row. %s takes longer to start than the probe "+
			"allows, so it starts over each time.", kind, name),
		Source: "pkg/kubelet/prober/worker.go:doProbe; pkg/kubelet/kuberuntime/kuberuntime_manager.go:computePodActions",
		Links:  []string{"https://github.com/helm/charts/issues/5762", "https://github.com/percona/percona-server-mysql-operator/issues/1467"},
		Details: []string{
			fmt.Sprintf("the probe allows at least %s: initialDelaySeconds %d + periodSeconds %d × (failureThreshold %d − 1)", words.Length(allowance(probe)), probe.InitialDelaySeconds, probe.PeriodSeconds, probe.FailureThreshold),
			fmt.Sprintf("startup takes %s (the latency processStart)%s", s.Rec.Scenario.Latency("processStart").Words(),
				slowed(s)),
			fmt.Sprintf("killed %d times since %s, most recently at %s", len(kills), s.Instant(kills[0].At), s.Instant(last.At)),
		},
	}
	if unready := s.Unready(pod); unready != nil { // the first kill comes only when the probe's patience is used up
		f.Since = min(f.Since, unready.At)
	}
	if from := backups.RecoversFrom(s, pod); from != "" {
		f.Details[1] = "startup includes recovery from " + from + ", which fails the probe and starts over after each kill"
	}
	if len(kills) == 1 {
		f.Details[2] = "first killed at " + s.Instant(last.At)
	}
	f.Cure = append(stuck.Renewal(s, pod), probeCure(s, pod, spec, kind)...)
	f.Goal = stuck.PodGoal{SlowStart: slowedBy(s)}
	return f
}

// kills are the ends that probes brought to the pod's containers since it was Ready last.
func kills(s *Snapshot, pod *corev1.Pod) (kills []*record.Event) {
	for _, e := range s.Life(pod) {
		switch {
		case e.Verb == trace.VerbUpdate && e.Reason == trace.ReasonReady:
			kills = nil
		default:
			if given, up := e.Data.(kubelet.GivenUp); up && given.Restarts {
				kills = append(kills, e)
			}
		}
	}
	return kills
}

// allowance is how long a probe lets a container be at least before it is killed. The last failure comes so many periods after the first, which can come up to a
// period late (pkg/kubelet/prober/worker.go:run, doProbe).
func allowance(probe *corev1.Probe) time.Duration {
	return time.Duration(probe.InitialDelaySeconds+probe.PeriodSeconds*(probe.FailureThreshold-1)) * time.Second
}

// SlowFaults are the faults that make a start slower, or its probe's answers.
var SlowFaults = []string{"slowStart", "slowProbe", "failProbe"}

// slowed names the faults that make starts slower.
func slowed(s *Snapshot) (names string) {
	for _, f := range s.FaultsOf(SlowFaults...) {
		names += ", plus more because of " + f.Words()
	}
	return names
}

func probeCure(s *Snapshot, pod *corev1.Pod, spec *corev1.Container, kind string) []Cure {
	set := s.SetOf(pod)
	if set == nil {
		return []Cure{stuck.Manual("give the container a startupProbe that covers its slowest startup")}
	}
	index := slices.IndexFunc(set.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return c.Name == spec.Name })
	add, _ := stuck.NewTemplateAtOnce(set)
	allowed := startAllowed(s, spec)
	period := int32(10) // pkg/apis/core/v1/defaults.go:SetDefaults_Probe
	if spec.StartupProbe != nil && spec.StartupProbe.PeriodSeconds > 0 {
		period = spec.StartupProbe.PeriodSeconds
	}
	const raise = `{"op":"replace","path":"/spec/template/spec/containers/%d/startupProbe/failureThreshold","value":%d}`
	patch := kubecmd.On(set).Edit(fmt.Sprintf(raise, index, (allowed+period-1)/period) + add)
	var probe *stuck.StartupPatch
	if kind == "liveness" {
		probe = &stuck.StartupPatch{Set: set, Container: spec.Name, Replaces: spec.StartupProbe != nil}
		patch = probe.With(startup(spec, allowed))
	}
	c := stuck.Typed(patch.Then(kubecmd.On(pod).Delete()),
		fmt.Sprintf("allows %d s for startup", allowed)+map[bool]string{true: "; the liveness probe starts only after that"}[spec.LivenessProbe != nil], stuck.OthersWait(set))
	c.Probe = probe
	return []Cure{c}
}

// startup is a startupProbe that allows so many seconds for a start. It asks what the livenessProbe asks: one that succeeds earlier,
// such as a tcpSocket for a server that listens at once and recovers then, would leave the livenessProbe to kill the container as before.
func startup(spec *corev1.Container, allowed int32) *corev1.Probe {
	const period = 5
	liveness := spec.LivenessProbe
	probe := &corev1.Probe{ProbeHandler: liveness.ProbeHandler, PeriodSeconds: period, FailureThreshold: allowed / period}
	for _, old := range []*corev1.Probe{liveness, spec.StartupProbe} {
		if old != nil && old.TimeoutSeconds > max(1, probe.TimeoutSeconds) {
			probe.TimeoutSeconds = old.TimeoutSeconds
		}
	}
	return probe
}

// Port is the first that a container names.
func Port(spec *corev1.Container) int32 {
	if len(spec.Ports) > 0 {
		return spec.Ports[0].ContainerPort
	}
	return 80
}

// Crashing returns a container of a pod that has been waiting between one end and the next start since the pod was Ready last.
func Crashing(s *Snapshot, pod *corev1.Pod) *corev1.ContainerStatus {
	var waits kubelet.BackingOff
	if _, last := s.Told(pod, "BackOff"); last != nil {
		waits, _ = last.Data.(kubelet.BackingOff)
	}
	for _, list := range [][]corev1.ContainerStatus{pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses} {
		for i := range list {
			c := &list[i]
			if snapshot.Finished(pod, c) {
				continue
			}
			if w := c.State.Waiting; w != nil && w.Reason == "CrashLoopBackOff" || waits.Container == c.Name {
				return c
			}
		}
	}
	return looping(s, pod)
}

// CrashLoop explains a pod whose container ends by itself again and again.
func CrashLoop(s *Snapshot, pod *corev1.Pod) *Finding {
	status, since := Crashing(s, pod), s.Unready(pod)
	if status == nil || since == nil || pod.DeletionTimestamp != nil || StaysReady(s, pod) || Outlives(s, pod, status) {
		return nil
	}
	f := &Finding{
		State: snapshot.StateOf(pod), Since: since.At, Forever: true, From: append(s.FaultEvents("crashLoop"), since.Seq),
		Source: inspect.BackOff.Source,
	}
	f.Cite(inspect.BackOff, ". ", "This container exits every time.")
	mend := stuck.Repair("fix what makes the container exit: check its log and its last state")
	f.Cure = append(stuck.Renewal(s, pod), mend)
	if _, last := s.Told(pod, "BackOff"); last != nil {
		f.From = append(f.From, last.Seq)
	}
	if first := FirstEnd(s, pod, status.Name); first != nil && since.Seq > 0 { // a loop in a dump began before the run
		f.Since = first.At
	}
	f.Details = lastEnd(s, status)
	known := status // the copy's exits say nothing about the real program
	if was := s.AsDumped(pod); was != pod {
		f.State = snapshot.StateOf(was)
		for _, c := range slices.Concat(was.Status.InitContainerStatuses, was.Status.ContainerStatuses) {
			if c.Name == status.Name {
				f.Details, known = lastEnd(s, &c), &c
			}
		}
	}
	ended := cmp.Or(known.State.Terminated, known.LastTerminationState.Terminated)
	if ended != nil && s.Rec.Scenario.From != nil {
		f.Rule += fmt.Sprintf(" Its last exit was %s, with code %d.", cmp.Or(ended.Reason, "without a reason"), ended.ExitCode)
	}
	if ended != nil && ended.Reason == trace.ReasonOOMKilled {
		if limit := stuck.Container(pod, status.Name).Resources.Limits.Memory(); !limit.IsZero() {
			f.Overrule(fmt.Sprintf("The kernel kills %s when it uses more memory than its limit, %s (OOMKilled). %s.", status.Name, limit, inspect.BackOff.Text))
			mend = stuck.Repair("find out why " + status.Name + " uses so much memory")
			f.Cure = append(stuck.Renewal(s, pod), mend)
		}
		if s.Rec.Scenario.From != nil {
			outOfMemoryInDump(s, pod, stuck.Container(pod, status.Name), f)
		}
		if by := limitedBy(s, pod, status.Name); by != "" {
			f.Details = append(f.Details, by)
		}
	}
	if detail, other, is := backups.TornCopy(s, pod); is {
		f.Overrule("The database files are corrupt: they were copied while the database was writing.")
		f.Source = "velero.io/docs/v1.18/file-system-backup"
		f.Details, f.Cure = append([]string{detail}, f.Details...), []Cure{other}
		return f
	}
	if Quits(s, pod, f) || OtherRelease(s, pod, status, f) {
		lost := func(l record.Life) bool {
			return l.Pod == snapshot.NameOf(pod) && l.Emptied && l.Volume == "" && l.From <= s.At
		}
		if slices.ContainsFunc(s.Rec.Lives, lost) {
			f.Details = append(f.Details, "its data is on no persistent volume, so each new pod begins empty: give the StatefulSet a volumeClaimTemplate for it")
		}
		return f
	}
	if log := (Finding{}); backups.FullOfLog(s, pod, &log) {
		f.Overrule(log.Rule)
		f.Source, f.From, f.Accused, f.Cure = log.Source, append(f.From, log.From...), log.Accused, log.Cure
		return f
	}
	if nodeIsFull(s, pod, status, f) {
		return f
	}
	if larger := memoryCure(s, pod, status); larger != nil {
		f.Cure = append(larger, mend) // with a new start alone it would come to the same end
		return f
	}
	if bad, claim := storage.DiskFault(s, pod); bad != nil {
		if storage.DiskReadOnly(bad) {
			return onReadOnlyVolume(s, pod, claim, f)
		}
		if storage.DiskFull(bad) {
			f.Overrule("The volume of claim " + claim + " is full. " + f.Rule)
			f.Cure = append(stuck.Renewal(s, pod), stuck.Repair("delete unneeded files from the volume of "+pod.Name))
		}
		f.Cure = slices.Concat(storage.LargerClaims(s, pod), f.Cure, storage.EmptyCure(s, pod))
	}
	if set := s.SetOf(pod); set != nil {
		f.Cure = append(append(f.Cure, undoOf(s, set, pod)...),
			stuck.Typed(kubecmd.On(pod).Delete(), "resets the back-off"))
	}
	return f
}

// undoOf is undo for a container that exits. If a step of the scenario makes it exit, no template changes that, so the fix is listed but not tried.
func undoOf(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod) []Cure {
	all, faults := stuck.UndoRollout(s, set, pod), s.FaultsOf("crashLoop")
	at := slices.IndexFunc(faults, func(f snapshot.Fault) bool { return namesPod(f.Step.Do.(lang.CrashLoop).Target, pod) })
	if at < 0 {
		return all
	}
	for i := range all {
		all[i].SkipTrial()
		all[i].Stays = true
		all[i].Remarks = nil
		all[i].Note = "if the new template makes the container exit; not tried: " + faults[at].Words() + " applies to any template"
	}
	return all
}

// namesPod reports whether a target names a pod, alone or among others.
func namesPod(t lang.Target, pod *corev1.Pod) bool {
	return t.Kind == lang.TargetPod && lang.Means(t.Name, pod.Namespace, pod.Name) ||
		slices.ContainsFunc(t.Among, func(part lang.Target) bool { return namesPod(part, pod) })
}

// FirstEnd is the end with which a crash loop of a container began, or nil. The pod may have been Ready in between: the kubelet counts on unless the container has
// run for twice the longest back-off (k8s.io/client-go util/flowcontrol/backoff.go:hasExpired).
func FirstEnd(s *Snapshot, pod *corev1.Pod, name string) (first *record.Event) {
	const forgotten = 15 * time.Minute // the longest back-off, and such a run
	var last *record.Event
	for _, e := range s.Life(pod) {
		ended, is := e.Data.(kubelet.Exited)
		if !is || ended.Container != name {
			continue
		}
		if last == nil || e.At-last.At > forgotten {
			first = e
		}
		last = e
	}
	return first
}

// lastEnd describes a container's last exit and its next restart.
func lastEnd(s *Snapshot, status *corev1.ContainerStatus) (details []string) {
	ended := cmp.Or(status.State.Terminated, status.LastTerminationState.Terminated)
	if ended == nil {
		return nil
	}
	at := s.Since(ended.FinishedAt.Time)
	details = append(details, fmt.Sprintf("container %s has started %d times and last exited at %s with exit code %d (%s)", status.Name,
		status.RestartCount+1, s.Instant(at), ended.ExitCode, ended.Reason))
	if w := status.State.Waiting; w != nil {
		if delay, ok := backOff(w.Message); ok {
			details = append(details, "the next restart is at "+s.Instant(at+delay))
		}
	}
	return details
}

// backOff reads the delay from the message of a container that waits: "back-off 40s restarting failed container=…".
func backOff(message string) (time.Duration, bool) {
	words := strings.Fields(message)
	if len(words) < 2 || words[0] != "back-off" {
		return 0, false
	}
	delay, err := time.ParseDuration(words[1])
	return delay, err == nil
}
