package kubectl

import (
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// objects returns the objects that a command names. A missing name is an error, but the others are still returned.
func objects(api *store.Client, t Terminal, o cmdline.Objects) (found []store.Object, err error) {
	q, err := queryOf(cmdline.Get{Objects: o}, t.Namespace)
	if err != nil {
		return nil, err
	}
	batches, missing := q.find(api.View())
	for _, b := range batches {
		found = append(found, b.objects...)
	}
	return found, errors.Join(missing...)
}

// each calls do for every object that a command names, and continues after an error.
func each(api *store.Client, t Terminal, o cmdline.Objects, do func(store.Object) error) error {
	found, err := objects(api, t, o)
	all := []error{err}
	for _, obj := range found {
		all = append(all, do(obj))
	}
	return errors.Join(all...)
}

// resourcePath returns an object's name with the plural of its kind: statefulsets/web.
func resourcePath(obj store.Object) string {
	return store.KindOf(obj).GroupResource().Resource + "/" + obj.GetName()
}

// done prints what happened to an object.
func (t Terminal) done(obj store.Object, what string) {
	t.Print(resourceName(obj) + " " + what)
	if t.Row != nil {
		t.Row(obj)
	}
}

func copyOf(obj store.Object) store.Object { return obj.DeepCopyObject().(store.Object) }

// scale sets the number of replicas. It stops at the first object that cannot be scaled.
// Source: k8s.io/kubectl pkg/cmd/scale/scale.go:RunScale, pkg/scale/scale.go.
func scale(api *store.Client, t Terminal, c cmdline.Scale) error {
	found, missing := objects(api, t, c.Objects)
	if len(found) == 0 && missing == nil {
		return errors.New("no objects passed to scale")
	}
	for _, obj := range found {
		resize := scaleWorkload
		if !store.KindOf(obj).Registered() {
			resize = scaleResource
		}
		if err := resize(api, obj, c); err != nil {
			return err
		}
		t.done(obj, "scaled")
	}
	return missing
}

func scaleWorkload(api *store.Client, obj store.Object, c cmdline.Scale) error {
	set := copyOf(obj)
	replicas := replicasOf(set)
	if have := int64(*replicas); c.Current >= 0 && c.Current != have {
		return otherReplicas(c.Current, have)
	}
	*replicas = c.Replicas
	_, err := api.Update(set)
	return err
}

func otherReplicas(expected, have int64) error {
	//lint:ignore ST1005 kubectl writes it so
	return fmt.Errorf("Expected replicas to be %d, was %d", expected, have)
}

// setImage sets the images of containers. It changes existing containers even if others do not exist.
// Source: k8s.io/kubectl pkg/cmd/set/set_image.go:Run.
func setImage(api *store.Client, t Terminal, c cmdline.SetImage) error {
	found, err := objects(api, t, c.Objects)
	if err != nil {
		return err
	}
	var all []error
	for _, obj := range found {
		update := copyOf(obj)
		pod := podSpec(update)
		for _, image := range c.Images {
			init, main := setIn(pod.InitContainers, image), setIn(pod.Containers, image)
			if !init && !main {
				all = append(all, errorf("unable to find container named %q", image.Key))
			}
		}
		updated, err := api.Update(update)
		switch {
		case err != nil:
			all = append(all, fmt.Errorf("failed to patch image update to pod template: %v", err))
		case updated != obj: // kubectl prints nothing if nothing changes
			t.done(obj, "image updated")
		}
	}
	return errors.Join(all...)
}

// replicasOf returns the number of replicas in an object's spec, or nil if it cannot be scaled. The API server always sets it.
func replicasOf(obj store.Object) *int32 {
	switch o := obj.(type) {
	case *appsv1.Deployment:
		return o.Spec.Replicas
	case *appsv1.ReplicaSet:
		return o.Spec.Replicas
	}
	return obj.(*appsv1.StatefulSet).Spec.Replicas
}

// templateOf returns an object's pod template.
func templateOf(obj store.Object) *corev1.PodTemplateSpec {
	switch o := obj.(type) {
	case *appsv1.Deployment:
		return &o.Spec.Template
	case *appsv1.ReplicaSet:
		return &o.Spec.Template
	case *appsv1.DaemonSet:
		return &o.Spec.Template
	}
	return &obj.(*appsv1.StatefulSet).Spec.Template
}

// podSpec returns the spec of a pod, or of an object's pod template.
func podSpec(obj store.Object) *corev1.PodSpec {
	if pod, is := obj.(*corev1.Pod); is {
		return &pod.Spec
	}
	return &templateOf(obj).Spec
}

func setIn(containers []corev1.Container, image cmdline.Pair) (found bool) {
	for i := range containers {
		if image.Key == "*" || containers[i].Name == image.Key {
			containers[i].Image, found = image.Value, true
		}
	}
	return found
}

// cordon makes nodes unschedulable, or schedulable again. If a node cannot be changed, that is only printed.
// Source: k8s.io/kubectl pkg/cmd/drain/drain.go:Complete, RunCordonOrUncordon.
func cordon(api *store.Client, t Terminal, o cmdline.Objects, desired bool) error {
	verb, word := "cordon", "cordoned"
	if !desired {
		verb, word = "uncordon", "uncordoned"
	}
	found, err := objects(api, t, o)
	if err != nil {
		return flattened(err)[0]
	}
	for _, obj := range found {
		node := copyOf(obj).(*corev1.Node)
		if node.Spec.Unschedulable == desired {
			t.done(obj, "already "+word)
			continue
		}
		node.Spec.Unschedulable = desired
		if _, err := api.Update(node); err != nil {
			t.Print(fmt.Sprintf("error: unable to %s node %q: %v", verb, node.Name, err))
			continue
		}
		t.done(obj, word)
	}
	return nil
}

// evict sends one request to the eviction subresource of each pod.
func evict(api *store.Client, t Terminal, c cmdline.Evict) error {
	return each(api, t, c.Objects, func(obj store.Object) error {
		if err := api.Evict(obj.GetNamespace(), obj.GetName(), store.DeleteOptions{GracePeriodSeconds: c.GracePeriod}); err != nil {
			return err
		}
		t.done(obj, "evicted")
		return nil
	})
}

// isGone reports whether an object no longer exists, even if there is a new one with its name.
func isGone(view *store.View, obj store.Object) bool {
	live, ok := view.Object(store.KeyOf(obj))
	return !ok || live.GetUID() != obj.GetUID()
}
