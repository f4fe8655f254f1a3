package sidecar

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/addon/snapshot"
	"statefulsim/controller/store"
)

// sync is one call of Reconcile for a content.
type sync struct {
	*Snapshotter
	*call
	key     store.Key
	content *volumesnapshotv1.VolumeSnapshotContent
	api     *store.Client
	cache   *store.View
}

// step makes the call to the driver that the content needs now. wait is more than zero while the driver works; done is false if there is more to do
// (snapshot_controller.go:syncContent).
func (s *sync) step() (wait time.Duration, done bool, err error) {
	source, status := s.content.Spec.Source, s.content.Status
	switch {
	case s.expires():
		return s.delete()
	case snapshot.ContentReady(s.content):
		return 0, true, s.annotate(false)
	case source.SnapshotHandle != nil:
		return s.look(*source.SnapshotHandle)
	case s.inGroup() && status != nil && status.SnapshotHandle != nil:
		return s.look(*status.SnapshotHandle)
	case s.inGroup():
		return 0, false, nil // the snapshot controller has not written its handle yet
	}
	reason, prefix := "SnapshotContentCheckandUpdateFailed", "Failed to check and update snapshot content: "
	if status == nil {
		reason, prefix = "SnapshotCreationFailed", "Failed to create snapshot: "
	}
	wait, err = s.create()
	if err != nil {
		s.fail(reason, prefix+err.Error())
	}
	return wait, snapshot.ContentReady(s.content), err
}

// expires reports whether the storage's copy, or at least the content, is to be deleted. While the storage may still be making the copy, neither
// is: nobody would know of it any more (snapshot_controller.go:shouldDelete).
func (s *sync) expires() bool {
	c := s.content
	unbound := c.Spec.Source.SnapshotHandle != nil && c.Spec.VolumeSnapshotRef.UID == ""
	return c.DeletionTimestamp != nil &&
		(unbound || !metav1.HasAnnotation(c.ObjectMeta, snapshot.BeingCreated) && metav1.HasAnnotation(c.ObjectMeta, snapshot.BeingDeleted))
}

// create has the storage make a copy. Until that is complete, the same call returns its state
// (snapshot_controller.go:createSnapshotWrapper).
func (s *sync) create() (wait time.Duration, err error) {
	if name := s.content.Spec.VolumeSnapshotClassName; name == nil {
		return 0, fmt.Errorf("failed to get input parameters to create snapshot for content %s: %q", s.key.Name,
			"failed to take snapshot "+s.key.Name+" without a snapshot class")
	} else if _, ok := store.Get[*volumesnapshotv1.VolumeSnapshotClass](s.cache, "", *name); !ok {
		return 0, fmt.Errorf("failed to get input parameters to create snapshot for content %s: %q", s.key.Name,
			apierrors.NewNotFound(volumesnapshotv1.Resource("volumesnapshotclass"), *name))
	}
	if err := s.annotate(true); err != nil {
		return 0, err
	}
	var takes time.Duration
	if !s.asked && (s.content.Status == nil || s.content.Status.SnapshotHandle == nil) {
		takes = s.latency("snapshot", s.key.String())
	}
	volume := *s.content.Spec.Source.VolumeHandle
	var made Snapshot
	wait, err = s.ask(s.api.Now, takes, func() (err error) {
		made, err = s.driver.Create(s.content.Spec.Driver, volume, "snapshot-"+string(s.content.Spec.VolumeSnapshotRef.UID))
		return err
	})
	switch {
	case wait > 0:
		return wait, nil
	case err != nil:
		if final(err) {
			if err := s.annotate(false); err != nil {
				return 0, err
			}
		}
		return 0, fmt.Errorf("failed to take snapshot of the volume %s: %q", volume, err)
	}
	if err := s.record(made); err != nil {
		return 0, err
	}
	return 0, s.annotate(false)
}

// final reports whether an error of the storage shows that it is not making the copy (snapshot_controller.go:isCSIFinalError).
func final(err error) bool {
	code, isCall := strings.CutPrefix(err.Error(), "rpc error: code = ")
	code, _, _ = strings.Cut(code, " ")
	return isCall && !slices.Contains([]string{"Canceled", "DeadlineExceeded", "Unavailable", "ResourceExhausted", "Aborted"}, code)
}

// look asks for the state of a copy that somebody else has made (snapshot_controller.go:checkandUpdateContentStatusOperation).
func (s *sync) look(handle string) (wait time.Duration, done bool, err error) {
	var found Snapshot
	wait, err = s.ask(s.api.Now, 0, func() (err error) {
		found, err = s.driver.Status(handle)
		return err
	})
	switch {
	case wait > 0:
		return wait, false, nil
	case err != nil:
		err = fmt.Errorf("failed to list snapshot for content %s: %q", s.key.Name, err)
		s.fail("SnapshotContentCheckandUpdateFailed", "Failed to check and update snapshot content: "+err.Error())
		return 0, false, err
	}
	err = s.record(found)
	return 0, snapshot.ContentReady(s.content), err
}

// inGroup reports whether the storage made the copy for a group, with which it also deletes it.
func (s *sync) inGroup() bool {
	return metav1.HasAnnotation(s.content.ObjectMeta, snapshot.GroupHandle)
}

// delete removes the storage's copy if the policy says so, and then lets the content go.
func (s *sync) delete() (wait time.Duration, done bool, err error) {
	status := s.content.Status
	if s.content.Spec.DeletionPolicy == volumesnapshotv1.VolumeSnapshotContentDelete && status != nil && status.SnapshotHandle != nil && !s.inGroup() {
		var takes time.Duration
		if !s.asked {
			takes = s.latency("snapshot", s.key.String())
		}
		wait, err = s.ask(s.api.Now, takes, func() error { return s.driver.Delete(*status.SnapshotHandle) })
		if wait > 0 {
			return wait, false, nil
		}
		if err != nil {
			s.api.Event(s.content, corev1.EventTypeWarning, "SnapshotDeleteError", "Failed to delete snapshot")
			return 0, false, err
		}
		next := s.content.DeepCopy()
		next.Status.SnapshotHandle, next.Status.ReadyToUse, next.Status.CreationTime, next.Status.RestoreSize = nil, nil, nil, nil
		if err := s.write(s.api.UpdateStatus, next); err != nil {
			return 0, false, err
		}
	}
	next := s.content.DeepCopy()
	next.Finalizers = slices.DeleteFunc(next.Finalizers, func(f string) bool { return f == snapshot.ContentFinalizer })
	return 0, true, s.write(s.api.Update, next)
}

// record writes what the storage has answered. What was known once does not change, except whether the copy is complete
// (snapshot_controller.go:updateSnapshotContentStatus).
func (s *sync) record(answer Snapshot) error {
	next := s.content.DeepCopy()
	if next.Status == nil {
		next.Status = &volumesnapshotv1.VolumeSnapshotContentStatus{}
	}
	status := next.Status
	if status.SnapshotHandle == nil {
		status.SnapshotHandle = &answer.Handle
	}
	if status.CreationTime == nil {
		status.CreationTime = new(answer.Cut.UnixNano())
	}
	if status.RestoreSize == nil && answer.Size > 0 {
		status.RestoreSize = &answer.Size
	}
	if status.ReadyToUse == nil || *status.ReadyToUse != answer.Ready {
		status.ReadyToUse = &answer.Ready
		if answer.Ready {
			status.Error = nil
		}
	}
	return s.write(s.api.UpdateStatus, next)
}

// fail records an error, unless it is there already (snapshot_controller.go:updateContentErrorStatusWithEvent).
func (s *sync) fail(reason, message string) {
	next := s.content.DeepCopy()
	if next.Status == nil {
		next.Status = &volumesnapshotv1.VolumeSnapshotContentStatus{}
	}
	if e := next.Status.Error; e != nil && e.Message != nil && *e.Message == message {
		return
	}
	next.Status.Error = &volumesnapshotv1.VolumeSnapshotError{Time: new(metav1.NewTime(s.api.Now)), Message: &message}
	next.Status.ReadyToUse = new(false)
	_ = s.write(s.api.UpdateStatus, next) // the next attempt writes it
	s.api.Event(s.content, corev1.EventTypeWarning, reason, message)
}

// annotate notes on the content whether the storage may be making a copy.
func (s *sync) annotate(making bool) error {
	if making == metav1.HasAnnotation(s.content.ObjectMeta, snapshot.BeingCreated) {
		return nil
	}
	next := s.content.DeepCopy()
	delete(next.Annotations, snapshot.BeingCreated)
	if making {
		metav1.SetMetaDataAnnotation(&next.ObjectMeta, snapshot.BeingCreated, "yes")
	}
	return s.write(s.api.Update, next)
}

func (s *sync) write(write func(store.Object) (store.Object, error), next *volumesnapshotv1.VolumeSnapshotContent) error {
	written, err := write(next)
	if err != nil {
		return errors.New("snapshot controller failed to update " + s.key.Name + " on API server: " + err.Error())
	}
	s.content = written.(*volumesnapshotv1.VolumeSnapshotContent)
	return nil
}
