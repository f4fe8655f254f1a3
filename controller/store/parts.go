package store

import (
	"maps"
	"reflect"
	"slices"

	coordinationv1 "k8s.io/api/coordination/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/kinds"
)

// parts are the indexes of the fields of each kind that the API server treats separately, or -1 if there is none. A kind with a
// status has it as a subresource: Update never writes the status, and UpdateStatus nothing else.
var parts = func() (all [kinds.Count]struct{ spec, status int }) {
	for _, kind := range kinds.All() {
		t := reflect.TypeOf(kind.New()).Elem()
		all[kind].spec, all[kind].status = fieldNamed(t, "Spec"), fieldNamed(t, "Status")
	}
	return all
}()

func fieldNamed(t reflect.Type, name string) int {
	if f, ok := t.FieldByName(name); ok {
		return f.Index[0]
	}
	return -1
}

// partsOf returns those of an object. A kind that is not registered has none, and is treated as a whole.
func partsOf(k Kind) (spec, status int) {
	if !k.Registered() {
		return -1, -1
	}
	return parts[k].spec, parts[k].status
}

func hasStatus(k Kind) bool {
	_, status := partsOf(k)
	return status >= 0
}

// shallow returns an object that shares everything with obj except its own outermost fields. That is enough for a caller that
// replaces fields and does not write into them.
func shallow(obj Object) Object {
	from := reflect.ValueOf(obj).Elem()
	to := reflect.New(from.Type())
	to.Elem().Set(from)
	return to.Interface().(Object)
}

// copyStatus copies the status from one object to another of the same kind, if the kind has one.
func copyStatus(to, from Object) {
	if _, i := partsOf(KindOf(to)); i >= 0 {
		reflect.ValueOf(to).Elem().Field(i).Set(reflect.ValueOf(from).Elem().Field(i))
	}
}

// sameStatus reports whether two objects of one kind have the same status.
func sameStatus(a, b Object) bool { return sameField(a, b, parts[KindOf(a)].status) }

// sameSpec reports whether two objects of one kind are equal in everything except metadata and status.
func sameSpec(a, b Object) bool {
	switch o := a.(type) {
	case *coordinationv1.Lease:
		return sameLease(&o.Spec, &b.(*coordinationv1.Lease).Spec)
	case *discoveryv1.EndpointSlice:
		p := b.(*discoveryv1.EndpointSlice)
		return o.AddressType == p.AddressType && slices.EqualFunc(o.Endpoints, p.Endpoints, sameEndpoint) && equal(o.Ports, p.Ports)
	}
	if i, _ := partsOf(KindOf(a)); i >= 0 {
		return sameField(a, b, i)
	}
	return sameBody(a, b)
}

// sameField compares one field of two objects by its address, to avoid a copy.
func sameField(a, b Object, i int) bool {
	return equal(reflect.ValueOf(a).Elem().Field(i).Addr().Interface(), reflect.ValueOf(b).Elem().Field(i).Addr().Interface())
}

// sameLease compares without reflection: leases change all the time.
func sameLease(a, b *coordinationv1.LeaseSpec) bool {
	return same(a.HolderIdentity, b.HolderIdentity) && same(a.LeaseDurationSeconds, b.LeaseDurationSeconds) &&
		a.AcquireTime.Equal(b.AcquireTime) && a.RenewTime.Equal(b.RenewTime) && same(a.LeaseTransitions, b.LeaseTransitions) &&
		same(a.Strategy, b.Strategy) && same(a.PreferredHolder, b.PreferredHolder)
}

// sameEndpoint compares without reflection: a slice has a hundred endpoints, and each change of a pod writes it again.
func sameEndpoint(a, b discoveryv1.Endpoint) bool {
	return slices.Equal(a.Addresses, b.Addresses) && same(a.Hostname, b.Hostname) && same(a.NodeName, b.NodeName) &&
		same(a.Zone, b.Zone) && same(a.TargetRef, b.TargetRef) && same(a.Conditions.Ready, b.Conditions.Ready) &&
		same(a.Conditions.Serving, b.Conditions.Serving) && same(a.Conditions.Terminating, b.Conditions.Terminating) &&
		(a.Hints == nil && b.Hints == nil || equal(a.Hints, b.Hints)) && maps.Equal(a.DeprecatedTopology, b.DeprecatedTopology)
}

func same[T comparable](p, q *T) bool { return p == q || p != nil && q != nil && *p == *q }

// sameBody is sameSpec for kinds without a spec, whose fields are beside their metadata.
func sameBody(a, b Object) bool {
	c, d := shallow(a), shallow(b)
	for _, obj := range []Object{c, d} {
		obj.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
		*metaOf(obj) = metav1.ObjectMeta{}
	}
	return equal(c, d)
}

func equal(a, b any) bool { return equality.Semantic.DeepEqual(a, b) }

// metaOf returns the metadata of an object, for writing.
func metaOf(obj Object) *metav1.ObjectMeta {
	return obj.(metav1.ObjectMetaAccessor).GetObjectMeta().(*metav1.ObjectMeta)
}

// sameMetadata reports whether two objects have the same metadata, as far as clients may write it.
func sameMetadata(a, b *metav1.ObjectMeta) bool {
	return maps.Equal(a.Labels, b.Labels) && maps.Equal(a.Annotations, b.Annotations) &&
		slices.Equal(a.Finalizers, b.Finalizers) && slices.EqualFunc(a.OwnerReferences, b.OwnerReferences, sameReference)
}

func sameReference(a, b metav1.OwnerReference) bool {
	return a.UID == b.UID && a.Name == b.Name && a.Kind == b.Kind && a.APIVersion == b.APIVersion &&
		same(a.Controller, b.Controller) && same(a.BlockOwnerDeletion, b.BlockOwnerDeletion)
}
