package velero

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// hookTimeout is how long a command may take if the hook does not say (pkg/podexec/pod_command_executor.go).
const hookTimeout = 30 * time.Second

// moment is when a hook runs, as annotations name it.
type moment string

// The moments: before and after a pod is backed up.
const (
	pre  moment = "pre."
	post moment = "post."
)

const hookPrefix = "hook.backup.velero.io/"

// hooks runs the hooks of a pod one after the other, and passes on the first error of those with the error mode Fail. Annotations replace the hooks of
// the backup's spec. A hook without a mode passes on none: only its own copy in pkg/podexec/pod_command_executor.go:ExecutePodCommand gets the default
// (internal/hook/item_hook_handler.go:DefaultItemHookHandler).
func (r *backup) hooks(pod *corev1.Pod, when moment, after func(error)) {
	var failed error
	for _, hook := range r.hooksOf(pod, when) {
		r.do(func(api *store.Client) {
			if r.hooked.HooksAttempted++; failed == nil {
				r.exec(pod, hook, func(err error) {
					if err == nil {
						return
					}
					r.hooked.HooksFailed++
					fact := Fact{Topic: HookFailed, Pod: pod.Name}
					if errors.Is(err, errLate) {
						fact.Topic = HookTimedOut
					}
					r.fact(Error, fact, nil, "Error executing hook in pod %s: %v", pod.Name, err)
					if hook.OnError == velerov1.HookErrorModeFail {
						failed = err
					}
				}, api)
			}
		})
	}
	r.do(func(*store.Client) { after(failed) })
}

// exec runs the command of a hook.
func (r *backup) exec(pod *corev1.Pod, hook *velerov1.ExecHook, ended func(error), api *store.Client) {
	execute(&r.task, &r.log, pod, hook, ended, api)
}

// execPoll is how often a command is asked whether it has ended.
const execPoll = 100 * time.Millisecond

// execute runs the command of a hook of a backup or a restore.
func execute(t *task, l *log, pod *corev1.Pod, hook *velerov1.ExecHook, ended func(error), api *store.Client) {
	container, limit := hook.Container, hook.Timeout.Duration
	if container == "" {
		container = pod.Spec.Containers[0].Name
	}
	if limit == 0 {
		limit = hookTimeout
	}
	live, found := store.Get[*corev1.Pod](api.View(), pod.Namespace, pod.Name)
	switch {
	case !found:
		ended(fmt.Errorf("pods %q not found", pod.Name))
		return
	case !slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == container }):
		ended(fmt.Errorf("no such container: %q", container))
		return
	case len(hook.Command) == 0:
		ended(fmt.Errorf("command is required"))
		return
	case live.Status.Phase == corev1.PodSucceeded || live.Status.Phase == corev1.PodFailed:
		ended(nil)
		return
	}
	l.fact(Info, Fact{Topic: HookRuns, Pod: pod.Name, Command: hook.Command}, nil, "running exec hook %q in %s/%s", hook.Command, pod.Name, container)
	late := fmt.Errorf("%w after %v", errLate, limit)
	if over := l.to.Script(live, container, hook.Command); over != nil {
		t.poll(execPoll, limit, func(*store.Client) bool {
			is, err := over()
			if is {
				ended(err)
			}
			return is
		}, func(*store.Client) { ended(late) })
		return
	}
	takes, err := l.to.Exec(live, container, hook.Command)
	if takes > limit {
		takes, err = limit, late
	}
	t.then(func(*store.Client) time.Duration { return takes }, func(*store.Client) time.Duration { ended(err); return 0 })
}

// errLate is the error of a hook that takes longer than its timeout.
var errLate = errors.New("timed out")

// hooksOf returns the hooks of a pod.
func (r *backup) hooksOf(pod *corev1.Pod, when moment) (all []*velerov1.ExecHook) {
	moments := []moment{when}
	if when == pre {
		moments = append(moments, "") // the older form
	}
	for _, of := range moments {
		hook, err := annotated(pod, of)
		if err != nil {
			r.fact(Warning, Fact{Topic: BadHookTimeout}, nil, "Unable to parse provided timeout %s, using default: %v",
				pod.Annotations[string(of)+hookPrefix+"timeout"], err)
		}
		if hook != nil {
			return []*velerov1.ExecHook{hook}
		}
	}
	for i := range r.Spec.Hooks.Resources {
		of := &r.Spec.Hooks.Resources[i]
		selector, err := labelledBy(of.LabelSelector, nil)
		if err != nil || !selector.matches(pod) || !(names{of.IncludedNamespaces, of.ExcludedNamespaces}).include(named(pod.Namespace)) ||
			!(names{of.IncludedResources, of.ExcludedResources}).include(called(store.Pod)) {
			continue
		}
		hooks := of.PreHooks
		if when == post {
			hooks = of.PostHooks
		}
		for _, hook := range hooks {
			if hook.Exec != nil {
				all = append(all, hook.Exec)
			}
		}
	}
	return all
}

// annotated returns the hook in the annotations of a pod, or nil, and the error of its timeout. Its command is one word, or a JSON array.
func annotated(pod *corev1.Pod, when moment) (hook *velerov1.ExecHook, bad error) {
	get := func(key string) string { return pod.Annotations[string(when)+hookPrefix+key] }
	command := get("command")
	if command == "" {
		return nil, nil
	}
	hook = &velerov1.ExecHook{Container: get("container"), OnError: velerov1.HookErrorMode(get("on-error")), Command: commandIn(command)}
	if text := get("timeout"); text != "" {
		hook.Timeout.Duration, bad = time.ParseDuration(text)
	}
	return hook, bad
}

// commandIn reads a command from an annotation.
func commandIn(text string) []string {
	var words []string
	switch {
	case text == "":
		return nil
	case text[0] == '[' && json.Unmarshal([]byte(text), &words) == nil:
		return words
	}
	return []string{text}
}
