package store

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/kinds"
)

// Outside returns the client for a program outside the cluster. The objects that it writes bring their own managedFields, and an update of a
// status also takes their labels, annotations and finalizers. From the first call on, watches also report what the cluster puts into each
// namespace.
func (c *Client) Outside() *Client {
	outside := *c
	outside.outside, c.store.served = true, true
	return &outside
}

// DryRun returns a client of a copy of the store. Nobody hears of its changes.
func (c *Client) DryRun() *Client {
	dry, copied := *c, *c.store
	copied.OnChange, copied.Install = nil, nil
	dry.store, dry.record = &copied, nil
	return &dry
}

// Forget removes an object at once, whatever holds it. It is meant for the client of a dry run.
func (c *Client) Forget(key Key) {
	if old, exists := c.View().Object(key); exists {
		c.store.commit(key.Kind, old, nil)
	}
}

// Default is [Default] with the gates of the client's store.
func (c *Client) Default(obj Object) { c.store.Gates.Default(obj) }

// Remove is Delete, and returns the last state of the object and whether it is gone.
func (c *Client) Remove(key Key, opts DeleteOptions) (last Object, gone bool, err error) {
	last, _ = c.View().Object(key)
	next := c.store.OnChange
	defer func() { c.store.OnChange = next }()
	c.store.OnChange = func(change Change) {
		if !gone && change.Key() == key {
			last, gone = change.Object(), change.New == nil
		}
		if next != nil {
			next(change)
		}
	}
	err = c.Delete(key, opts)
	return last, gone, err
}

// replaced returns the object that a write to a subresource replaces.
func (c *Client) replaced(obj Object) (Object, error) {
	if c.Down != nil {
		return nil, c.Down
	}
	return c.store.stored(obj)
}

// managers returns the managedFields of an object after an update by a component of the cluster. had are those of the old object.
func (s *Store) managers(had []metav1.ManagedFieldsEntry, old, obj Object, subresource string) []metav1.ManagedFieldsEntry {
	if len(had) == 0 || s.Manage == nil {
		return had
	}
	return s.Manage(old, obj, subresource)
}

// customManagers is managers for a custom resource.
func (s *Store) customManagers(old, o *kinds.Other, status bool) []metav1.ManagedFieldsEntry {
	switch {
	case len(old.ManagedFields) == 0:
		return nil
	case status:
		return s.managers(old.ManagedFields, AsResource(old), AsResource(o), "status")
	}
	return s.managers(old.ManagedFields, AsResource(old), AsResource(o), "")
}

// unchanged reports whether an update leaves the metadata as it is. New times in managedFields alone are no change.
// Source: k8s.io/apiserver pkg/endpoints/handlers/fieldmanager/equality.go.
func unchanged(meta, old *metav1.ObjectMeta, outside bool) bool {
	return sameMetadata(meta, old) && (!outside || slices.EqualFunc(meta.ManagedFields, old.ManagedFields, func(a, b metav1.ManagedFieldsEntry) bool {
		return a.Manager == b.Manager && a.Operation == b.Operation && a.APIVersion == b.APIVersion && a.Subresource == b.Subresource &&
			equal(a.FieldsV1, b.FieldsV1)
	}))
}

// takeMetadata copies what an update of a status may change in the metadata, and validates it.
// Source: the PrepareForUpdate of each status strategy in pkg/registry.
func (s *Store) takeMetadata(updated, asked, old Object) field.ErrorList {
	to, from, kind := metaOf(updated), metaOf(asked), KindOf(old)
	to.ManagedFields = from.ManagedFields
	if kind.Custom() {
		return nil
	}
	to.Annotations, to.Finalizers = from.Annotations, from.Finalizers
	if kind != Deployment {
		to.Labels = from.Labels
	}
	if kind != Pod {
		to.OwnerReferences = from.OwnerReferences
	}
	return s.Gates.validateUpdate(updated, old, false)
}

// countGeneration sets the generation of an object of a built-in kind that is not simulated; old is nil for a new one. Only programs
// outside the cluster look at it.
func (s *Store) countGeneration(obj, old Object) {
	o, is := obj.(*kinds.Other)
	if !is || !s.served || !otherHasGeneration(KindOf(o)) {
		return
	}
	if was, is := old.(*kinds.Other); !is || !equal(bodyWithStatus(o.Body, nil), bodyWithStatus(was.Body, nil)) {
		o.Generation++
	}
}

func otherHasGeneration(kind Kind) bool {
	group := kind.GroupVersion().Group
	return group == "admissionregistration.k8s.io" || group == "flowcontrol.apiserver.k8s.io" ||
		slices.Contains([]string{"Ingress", "IngressClass", "PodTemplate", "ReplicationController", "DeviceClass", "ResourceSlice"}, kind.String())
}

// retype gives a Service an address when it ceases to be an ExternalName, and takes the address away when it becomes one.
// Source: pkg/registry/core/service/strategy.go:dropTypeDependentFields, pkg/registry/core/service/storage/alloc.go:allocateUpdate.
func (s *Store) retype(service, old *corev1.Service) error {
	spec := &service.Spec
	switch was, is := old.Spec.Type == corev1.ServiceTypeExternalName, spec.Type == corev1.ServiceTypeExternalName; {
	case was && !is:
		return s.allocateClusterIP(service)
	case is && !was && spec.ClusterIP == old.Spec.ClusterIP:
		spec.ClusterIP, spec.ClusterIPs, spec.IPFamilies, spec.IPFamilyPolicy, spec.InternalTrafficPolicy = "", nil, nil, nil, nil
	}
	return nil
}
