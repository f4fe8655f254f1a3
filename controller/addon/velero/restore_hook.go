package velero

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

const restoreHookPrefix = "hook.restore.velero.io/"

// hooks runs the hooks of the pods that were restored, once their containers are up. Any error leaves the restore PartiallyFailed
// (internal/hook/wait_exec_hook_handler.go:HandleHooks, pkg/controller/restore_finalizer_controller.go:WaitRestoreExecHook).
func (r *restore) hooks(*store.Client) {
	for _, key := range r.pods {
		r.do(func(api *store.Client) {
			pod, found := store.Get[*corev1.Pod](api.View(), key.Namespace, key.Name)
			if !found {
				return
			}
			for _, hook := range r.hooksOf(pod) {
				r.hook(key, &hook)
			}
		})
	}
}

// hook waits until the container of a hook is up, and runs the command there.
func (r *restore) hook(pod store.Key, hook *velerov1.ExecRestoreHook) {
	limit, up := terminatingTimeout, false
	if wait := hook.WaitTimeout.Duration; wait > 0 {
		limit = min(wait, limit)
	}
	r.poll(time.Second, limit, func(api *store.Client) bool {
		up = isUp(api.View(), pod, hook)
		return up || r.stopped
	}, func(*store.Client) {
		r.fail("hook in container %s in pod %s not executed: context deadline exceeded", hook.Container, pod.Name)
	})
	r.do(func(api *store.Client) {
		live, found := store.Get[*corev1.Pod](api.View(), pod.Namespace, pod.Name)
		if !found || !up || r.stopped {
			return
		}
		command := &velerov1.ExecHook{Container: hook.Container, Command: hook.Command, Timeout: hook.ExecTimeout}
		execute(&r.task, &r.log, live, command, func(err error) {
			if err != nil {
				r.fail("hook in container %s failed to execute, err: %v%s", hook.Container, err, ignoredTimeout(live))
				r.stopped = hook.OnError == velerov1.HookErrorModeFail
			}
		}, api)
	})
}

// ignoredTimeout explains that a pod has the annotation "timeout", which only the hooks of backups know. It returns "" if the pod has none.
func ignoredTimeout(pod *corev1.Pod) string {
	prefix := string(post) + restoreHookPrefix
	if pod.Annotations[prefix+"timeout"] == "" || pod.Annotations[prefix+"exec-timeout"] != "" {
		return ""
	}
	return " (Velero ignores the annotation " + prefix + "timeout: write " + prefix + "exec-timeout)"
}

// isUp reports whether the container of a hook runs or, if the hook waits for that, is ready.
func isUp(view *store.View, key store.Key, hook *velerov1.ExecRestoreHook) bool {
	pod, found := store.Get[*corev1.Pod](view, key.Namespace, key.Name)
	return found && slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool {
		if s.Name != hook.Container {
			return false
		}
		return s.Ready || s.State.Running != nil && (hook.WaitForReady == nil || !*hook.WaitForReady)
	})
}

// hooksOf returns the hooks of a restored pod. Its annotations replace those of the restore's spec
// (internal/hook/item_hook_handler.go:GroupRestoreExecHooks).
func (r *restore) hooksOf(pod *corev1.Pod) (all []velerov1.ExecRestoreHook) {
	get := func(key string) string { return pod.Annotations[string(post)+restoreHookPrefix+key] }
	if command := get("command"); command != "" {
		hook := velerov1.ExecRestoreHook{Container: get("container"), Command: commandIn(command), OnError: velerov1.HookErrorMode(get("on-error")),
			WaitForReady: new(get("wait-for-ready") == "true")}
		for key, limit := range map[string]*metav1.Duration{"exec-timeout": &hook.ExecTimeout, "wait-timeout": &hook.WaitTimeout} {
			limit.Duration, _ = time.ParseDuration(get(key)) // Velero ignores what it cannot read
		}
		all = append(all, hook)
	}
	if all == nil {
		r.eachHook(pod, func(hook *velerov1.RestoreResourceHook) {
			if hook.Exec != nil {
				all = append(all, *hook.Exec)
			}
		})
	}
	for i := range all {
		if all[i].Container == "" {
			all[i].Container = pod.Spec.Containers[0].Name
		}
	}
	return all
}

// eachHook calls a function with the hooks of the restore's spec that apply to a pod.
func (r *restore) eachHook(pod *corev1.Pod, f func(*velerov1.RestoreResourceHook)) {
	for i := range r.Spec.Hooks.Resources {
		of := &r.Spec.Hooks.Resources[i]
		selector, err := labelledBy(of.LabelSelector, nil)
		if err != nil || !selector.matches(pod) || !(names{of.IncludedNamespaces, of.ExcludedNamespaces}).include(named(r.target(pod.Namespace))) ||
			!(names{of.IncludedResources, of.ExcludedResources}).include(called(store.Pod)) {
			continue
		}
		for j := range of.PostHooks {
			f(&of.PostHooks[j])
		}
	}
}

// prepareHooks adds the init containers of hooks to a pod, behind the one that waits for its files
// (internal/hook/item_hook_handler.go:HandleRestoreHooks).
func (r *restore) prepareHooks(pod *corev1.Pod) {
	var added []corev1.Container
	get := func(key string) string { return pod.Annotations["init."+restoreHookPrefix+key] }
	if image := get("container-image"); image != "" {
		added = append(added, corev1.Container{Name: cmp.Or(get("container-name"), "velero-restore-init"), Image: image, Command: commandIn(get("command"))})
	}
	if added == nil {
		r.eachHook(pod, func(hook *velerov1.RestoreResourceHook) {
			if hook.Init == nil {
				return
			}
			for _, raw := range hook.Init.InitContainers {
				var c corev1.Container
				if err := json.Unmarshal(raw.Raw, &c); err != nil {
					r.fail("invalid Restore Init hook: %v", err)
					continue
				}
				added = append(added, c)
			}
		})
	}
	at := 0
	if len(pod.Spec.InitContainers) > 0 && pod.Spec.InitContainers[0].Name == Waiter {
		at = 1
	}
	pod.Spec.InitContainers = slices.Insert(pod.Spec.InitContainers, at, added...)
}
