package store

import (
	"fmt"
	"iter"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kinds"
)

// immortal are the namespaces that cannot be deleted.
// Source: k8s.io/apiserver pkg/admission/plugin/namespace/lifecycle/admission.go.
var immortal = []string{metav1.NamespaceDefault, metav1.NamespaceSystem, metav1.NamespacePublic}

// deleteNamespace begins the deletion of a namespace, which its controller completes. done is false if the namespace can go now.
// Source: pkg/registry/core/namespace/storage/storage.go:Delete.
func (s *Store) deleteNamespace(now time.Time, old *corev1.Namespace, propagation string) (done bool, err error) {
	switch {
	case slices.Contains(immortal, old.Name):
		return true, forbidden(old, fmt.Errorf("this namespace may not be deleted"))
	case old.DeletionTimestamp != nil:
		return len(old.Spec.Finalizers) > 0, nil
	}
	marked := old.DeepCopy()
	marked.DeletionTimestamp, marked.Status.Phase = new(wholeSeconds(now)), corev1.NamespaceTerminating
	marked.Finalizers = finalizersFor(marked.Finalizers, propagation)
	s.commit(Namespace, old, marked)
	return true, nil
}

// rejectIfTerminating returns an error for a new object in a namespace that is being deleted. A namespace need not exist as an object.
func (s *Store) rejectIfTerminating(obj Object) error {
	in := obj.GetNamespace()
	if in == "" {
		return nil
	}
	if namespace, ok := Get[*corev1.Namespace](s.view, "", in); !ok || namespace.Status.Phase != corev1.NamespaceTerminating {
		return nil
	}
	err := apierrors.NewForbidden(s.view.GroupResource(KindOf(obj)), obj.GetName(), fmt.Errorf("unable to create new content in namespace %s because it is being terminated", in))
	err.ErrStatus.Details.Causes = append(err.ErrStatus.Details.Causes, metav1.StatusCause{
		Type: corev1.NamespaceTerminatingCause, Message: "namespace " + in + " is being terminated", Field: "metadata.namespace",
	})
	return err
}

// Finalize removes the finalizer that keeps a namespace until its content is gone, like the subresource of that name. If nothing else keeps
// the namespace, it is gone.
func (c *Client) Finalize(name string) error {
	if c.Down != nil {
		return c.Down
	}
	old, ok := Get[*corev1.Namespace](c.store.view, "", name)
	if !ok {
		return apierrors.NewNotFound(Namespace.GroupResource(), name)
	}
	next := old.DeepCopy()
	next.Spec.Finalizers = slices.DeleteFunc(next.Spec.Finalizers, func(f corev1.FinalizerName) bool { return f == corev1.FinalizerKubernetes })
	c.store.finalize(old, next)
	return nil
}

// UpdateFinalizers replaces the spec.finalizers of a namespace, like a request to the subresource finalize.
func (c *Client) UpdateFinalizers(asked *corev1.Namespace) (Object, error) {
	stored, err := c.replaced(asked)
	if err != nil || sameSpec(stored, asked) {
		return stored, err
	}
	next := shallow(stored).(*corev1.Namespace)
	next.Spec = asked.Spec
	c.store.finalize(stored.(*corev1.Namespace), next)
	return next, nil
}

func (s *Store) finalize(old, next *corev1.Namespace) {
	if old.DeletionTimestamp != nil && !holdsContent(next) && len(next.Finalizers) == 0 {
		s.commit(Namespace, old, nil)
		return
	}
	s.commit(Namespace, old, next)
}

// holdsContent reports whether an object is a namespace that waits for the deletion of its content.
func holdsContent(obj Object) bool {
	namespace, is := obj.(*corev1.Namespace)
	return is && len(namespace.Spec.Finalizers) > 0
}

// Content iterates over all objects of a kind in a namespace, in the order of their names.
func (v *View) Content(kind Kind, namespace string) iter.Seq[Object] {
	return walk[Object](v.table(kind), nameKey(namespace, ""))
}

// NamespacedKinds lists the kinds whose objects belong to namespaces, in the order of a listing.
func NamespacedKinds() []Kind {
	return slices.DeleteFunc(append(kinds.All(), kinds.Others()...), func(k Kind) bool { return !k.Namespaced() })
}
