package store

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"hash/fnv"
	"maps"
	"net/http"
	"strconv"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// The messages of API server errors for which k8s.io/apimachinery has no constructor.
var (
	errVersionOnCreate = errors.New("resourceVersion should not be set on objects to be created")
	errModified        = errors.New("the object has been modified; please apply your changes to the latest version and try again")
)

// uidMismatch is the error of an update whose object has been replaced by another one with the same name.
type uidMismatch struct{ asked, stored types.UID }

func (m uidMismatch) Error() string {
	return fmt.Sprintf("Precondition failed: UID in precondition: %v, UID in object meta: %v", m.asked, m.stored)
}

func (s *Store) create(now time.Time, obj Object) (Object, error) {
	if _, is := obj.(*unstructured.Unstructured); is && s.Install != nil {
		s.Install(KindOf(obj))
	}
	e, obj, err := s.route(obj)
	switch {
	case err != nil:
		return nil, err
	case e != nil:
		return s.createCustom(now, e, obj)
	}
	return s.createNative(now, obj)
}

func (s *Store) createNative(now time.Time, obj Object) (Object, error) {
	meta, kind := metaOf(obj), KindOf(obj)
	if meta.ResourceVersion != "" {
		return nil, errVersionOnCreate
	}
	asked := cmp.Or(meta.Name, meta.GenerateName)
	if meta.Name == "" && meta.GenerateName != "" {
		meta.Name = generatedName(meta.GenerateName, s.created+1)
	}
	if _, ok := s.view.Object(KeyOf(obj)); ok {
		return nil, apierrors.NewAlreadyExists(kind.GroupResource(), meta.Name)
	}
	clearOnCreate(obj)
	s.countGeneration(obj, nil)
	s.Gates.Default(obj)
	meta.UID = s.uid(s.created+1, KeyOf(obj))
	if job, ok := obj.(*batchv1.Job); ok {
		identify(job)
	}
	s.Gates.drop(obj, nil)
	if pod, is := obj.(*corev1.Pod); is {
		if err := s.admitPod(pod); err != nil {
			return nil, apierrors.NewForbidden(kind.GroupResource(), asked, err) // names are generated later than that
		}
	}
	if err := s.admit(obj); err != nil {
		return nil, err
	}
	if pod, is := obj.(*corev1.Pod); is {
		narrowAffinity(pod)
		markGated(pod, now)
		pod.Status.QOSClass = QOSClass(&pod.Spec)
	}
	if errs := s.Gates.Validate(obj, nil); len(errs) > 0 {
		return nil, invalid(obj, errs)
	}
	if err := s.review(now, obj, nil); err != nil {
		return nil, err
	}
	if quota, is := obj.(*corev1.ResourceQuota); is {
		quota.Status = QuotaStatus(s.view, quota, now) // its controller does that within milliseconds
	}
	s.created++
	meta.CreationTimestamp = wholeSeconds(now)
	s.commit(kind, nil, obj)
	if kind == Namespace {
		s.furnish(now, meta.Name)
	}
	return obj, nil
}

// Keep stores an object as if it had always existed, without a change that is reported. It is meant for objects that nothing
// watches.
func (s *Store) Keep(now time.Time, obj Object) {
	obj.SetUID(s.uid(0, KeyOf(obj)))
	obj.SetCreationTimestamp(wholeSeconds(now))
	obj.SetResourceVersion(strconv.FormatInt(s.revision, 10))
	s.view = s.view.With(obj)
	if KindOf(obj) == Namespace {
		s.furnish(now, obj.GetName())
	}
}

// clearOnCreate removes what a client cannot set when it creates an object.
// Source: the PrepareForCreate of each kind in pkg/registry, and rest.BeforeCreate of k8s.io/apiserver.
func clearOnCreate(obj Object) {
	meta := metaOf(obj)
	meta.DeletionTimestamp, meta.DeletionGracePeriodSeconds, meta.Generation = nil, nil, 0
	kind := KindOf(obj)
	if kind.HasGeneration() {
		meta.Generation = 1
	}
	if hasStatus(kind) && kind != Node {
		copyStatus(obj, kind.New())
	}
}

func (s *Store) update(now time.Time, obj Object, outside bool) (Object, error) {
	e, obj, err := s.route(obj)
	switch {
	case err != nil:
		return nil, err
	case e != nil:
		return s.updateCustom(e, obj, false, outside)
	}
	return s.updateNative(now, obj, outside)
}

func (s *Store) updateNative(now time.Time, obj Object, outside bool) (Object, error) {
	old, err := s.stored(obj)
	if err != nil {
		return nil, err
	}
	meta, oldMeta, kind := metaOf(obj), metaOf(old), KindOf(obj)
	keepSystemMetadata(meta, oldMeta)
	if hasStatus(kind) {
		copyStatus(obj, old)
	}
	s.Gates.Default(obj)
	s.Gates.drop(obj, old)
	admitUpdate(obj, old)
	if service, is := obj.(*corev1.Service); is && outside {
		if err := s.retype(service, old.(*corev1.Service)); err != nil {
			return nil, err
		}
	}
	respecified := !sameSpec(obj, old)
	if !respecified && unchanged(meta, oldMeta, outside) {
		return old, nil
	}
	s.countGeneration(obj, old)
	if kind.HasGeneration() && (respecified || kind == Deployment && !maps.Equal(meta.Annotations, oldMeta.Annotations)) {
		meta.Generation++
	}
	if errs := s.Gates.validateUpdate(obj, old, respecified); len(errs) > 0 {
		return nil, invalid(obj, errs)
	}
	if err := s.checkExpansion(obj, old); err != nil {
		return nil, err
	}
	if err := s.review(now, obj, old); err != nil {
		return nil, err
	}
	if deletionCompletes(meta, oldMeta) && !(outside && holdsContent(obj)) {
		s.commit(kind, old, nil)
		return obj, nil
	}
	if !outside {
		meta.ManagedFields = s.managers(oldMeta.ManagedFields, old, obj, "")
	}
	s.commit(kind, old, obj)
	return obj, nil
}

// keepSystemMetadata copies the metadata that only the API server writes from the old object.
func keepSystemMetadata(meta, old *metav1.ObjectMeta) {
	meta.ResourceVersion, meta.UID, meta.Generation = old.ResourceVersion, old.UID, old.Generation
	meta.CreationTimestamp, meta.DeletionTimestamp = old.CreationTimestamp, old.DeletionTimestamp
	meta.DeletionGracePeriodSeconds, meta.GenerateName = old.DeletionGracePeriodSeconds, old.GenerateName
}

func (s *Store) updateStatus(obj Object, outside bool) (Object, error) {
	e, obj, err := s.route(obj)
	switch {
	case err != nil:
		return nil, err
	case e != nil:
		return s.updateCustom(e, obj, true, outside)
	}
	kind := KindOf(obj)
	if !hasStatus(kind) {
		return nil, apierrors.NewGenericServerResponse(http.StatusNotFound, "put", kind.GroupResource(), obj.GetName(), "", 0, true)
	}
	old, err := s.stored(obj)
	if err != nil {
		return nil, err
	}
	s.Gates.dropStatus(obj)
	annotated := kind == Deployment && !maps.Equal(obj.GetAnnotations(), old.GetAnnotations())
	if sameStatus(obj, old) && !annotated && (!outside || unchanged(metaOf(obj), metaOf(old), true)) {
		return old, nil
	}
	if errs := validateStatus(obj, old); len(errs) > 0 {
		return nil, invalid(obj, errs)
	}
	updated := shallow(old)
	copyStatus(updated, obj)
	if annotated {
		updated.SetAnnotations(obj.GetAnnotations())
	}
	if !outside {
		updated.SetManagedFields(s.managers(old.GetManagedFields(), old, updated, "status"))
	} else if errs := s.takeMetadata(updated, obj, old); len(errs) > 0 {
		return nil, invalid(obj, errs)
	}
	s.commit(kind, old, updated)
	return updated, nil
}

// stored returns the object that an update replaces. It must exist, and have the UID and the resource version in the update, if
// there are any.
// Source: k8s.io/apiserver pkg/registry/generic/registry/store.go:Update.
func (s *Store) stored(obj Object) (Object, error) {
	key := KeyOf(obj)
	resource := s.view.GroupResource(key.Kind)
	old, ok := s.view.Object(key)
	if !ok {
		return nil, apierrors.NewNotFound(resource, key.Name)
	}
	if uid := obj.GetUID(); uid != "" && uid != old.GetUID() {
		return nil, apierrors.NewConflict(resource, key.Name, uidMismatch{uid, old.GetUID()})
	}
	if version := obj.GetResourceVersion(); version != "" && version != old.GetResourceVersion() {
		return nil, apierrors.NewConflict(resource, key.Name, errModified)
	}
	return old, nil
}

// commit makes one change visible and reports it. A new object must not be shared.
func (s *Store) commit(kind Kind, old, obj Object) {
	s.revision++
	if obj != nil {
		obj.SetResourceVersion(strconv.FormatInt(s.revision, 10))
	}
	next := *s.view
	next.replace(kind, next.table(kind).put(old, obj))
	s.view = &next
	if s.OnChange != nil {
		s.OnChange(Change{Kind: kind, Old: old, New: obj, Revision: s.revision, After: s.view})
	}
}

func invalid(obj Object, errs field.ErrorList) error {
	return apierrors.NewInvalid(KindOf(obj).GroupVersionKind().GroupKind(), obj.GetName(), errs)
}

// wholeSeconds returns a time as the API server stores it: without fractions in metadata.
func wholeSeconds(t time.Time) metav1.Time { return metav1.NewTime(t.Truncate(time.Second)) }

// uid returns a UID in the form of a random UUID. It is derived from the number of objects and the key, so that repeated runs
// have the same UIDs.
func (s *Store) uid(count int64, key Key) types.UID {
	h := fnv.New128a()
	h.Write(strconv.AppendInt([]byte(s.Salt), count, 10))
	h.Write([]byte(key.String()))
	sum := h.Sum(nil)
	sum[6] = sum[6]&0x0f | 0x40 // version 4
	sum[8] = sum[8]&0x3f | 0x80 // the variant of RFC 9562
	b := make([]byte, 0, 36)
	for i, part := range [][]byte{sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:]} {
		if i > 0 {
			b = append(b, '-')
		}
		b = hex.AppendEncode(b, part)
	}
	return types.UID(b)
}

// The suffix of a generated name: its length, and letters that spell no words.
// Source: k8s.io/apiserver pkg/storage/names, k8s.io/apimachinery pkg/util/rand.
const (
	suffixLength  = 5
	suffixLetters = "bcdfghjklmnpqrstvwxz2456789"
	maxBaseLength = 63 - suffixLength
)

func generatedName(base string, count int64) string {
	h := fnv.New64a()
	h.Write([]byte(base))
	h.Write(strconv.AppendInt(nil, count, 10))
	if len(base) > maxBaseLength {
		base = base[:maxBaseLength]
	}
	b := []byte(base)
	for sum := h.Sum64(); len(b) < len(base)+suffixLength; sum /= uint64(len(suffixLetters)) {
		b = append(b, suffixLetters[sum%uint64(len(suffixLetters))])
	}
	return string(b)
}
