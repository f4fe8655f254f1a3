package sidecar

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	groupv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/addon/snapshot"
	"statefulsim/controller/store"
)

// groupSync is one call of Reconcile for the content of a group (pkg/sidecar-controller/groupsnapshot_helper.go).
type groupSync struct {
	*Snapshotter
	*call
	key     store.Key
	content *groupv1.VolumeGroupSnapshotContent
	api     *store.Client
}

// step makes the call to the driver that the group needs now (syncGroupSnapshotContent).
func (s *groupSync) step() (wait time.Duration, done bool, err error) {
	c := s.content
	made := c.Spec.Source.GroupSnapshotHandles // by somebody else
	switch {
	case c.DeletionTimestamp != nil && (made != nil && c.Spec.VolumeGroupSnapshotRef.UID == "" ||
		!metav1.HasAnnotation(c.ObjectMeta, snapshot.GroupBeingCreated) && metav1.HasAnnotation(c.ObjectMeta, snapshot.GroupBeingDeleted)):
		return s.delete()
	case groupReady(s.content):
		return 0, true, s.annotate(false)
	}
	reason, prefix := "GroupSnapshotContentCheckandUpdateFailed", "Failed to check and update group snapshot content: "
	if c.Status == nil && made == nil {
		reason, prefix = "GroupSnapshotCreationFailed", "Failed to create group snapshot: "
	}
	if made != nil {
		err = s.look(made)
	} else {
		wait, err = s.create()
	}
	if err != nil {
		s.fail(reason, prefix+err.Error())
	}
	return wait, groupReady(s.content), err
}

func groupReady(content *groupv1.VolumeGroupSnapshotContent) bool {
	return content.Status != nil && content.Status.ReadyToUse != nil && *content.Status.ReadyToUse
}

// create has the storage copy all volumes at one instant. It makes all copies or none
// (createGroupSnapshotWrapper; CSI specification, CreateVolumeGroupSnapshot).
func (s *groupSync) create() (wait time.Duration, err error) {
	if err := s.annotate(true); err != nil {
		return 0, err
	}
	var takes time.Duration
	if !s.asked && (s.content.Status == nil || s.content.Status.VolumeGroupSnapshotHandle == nil) {
		takes = s.latency("snapshot", s.key.String())
	}
	handle := "groupsnapshot-" + string(s.content.Spec.VolumeGroupSnapshotRef.UID)
	volumes := s.content.Spec.Source.VolumeHandles
	var copies []Snapshot
	wait, err = s.ask(s.api.Now, takes, func() error {
		for i, volume := range volumes {
			one, err := s.driver.Create(s.content.Spec.Driver, volume, handle+"-"+strconv.Itoa(i))
			if err != nil {
				for _, other := range copies {
					_ = s.driver.Delete(other.Handle) // it has just been made, so nothing keeps it
				}
				return err
			}
			copies = append(copies, one)
		}
		return nil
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
		return 0, fmt.Errorf("failed to take group snapshot of the volumes %s: %q", volumes, err)
	}
	if err := s.record(handle, copies, volumes); err != nil {
		return 0, err
	}
	return 0, s.annotate(false)
}

// look asks for the state of copies that somebody else has made (checkandUpdateGroupSnapshotContentStatusOperation).
func (s *groupSync) look(made *groupv1.GroupSnapshotHandles) error {
	var copies []Snapshot
	for _, handle := range made.VolumeSnapshotHandles {
		one, err := s.driver.Status(handle)
		if err != nil {
			return fmt.Errorf("failed to list group snapshot for group snapshot content %s: %q", s.key.Name, err)
		}
		copies = append(copies, one)
	}
	if len(copies) == 0 {
		return errors.New("cannot list group snapshot " + s.key.Name + ". No snapshots found in the group snapshot content")
	}
	return s.record(made.VolumeGroupSnapshotHandle, copies, nil)
}

// record writes what the storage has answered. volumes are those of copies that the sidecar has ordered (updateGroupSnapshotContentStatus).
func (s *groupSync) record(handle string, copies []Snapshot, volumes []string) error {
	next := s.content.DeepCopy()
	if next.Status == nil {
		next.Status = &groupv1.VolumeGroupSnapshotContentStatus{}
	}
	status := next.Status
	ready := !slices.ContainsFunc(copies, func(one Snapshot) bool { return !one.Ready })
	status.VolumeGroupSnapshotHandle, status.ReadyToUse = &handle, &ready
	if ready {
		status.Error = nil
	}
	if status.CreationTime == nil {
		status.CreationTime = new(metav1.NewTime(copies[0].Cut))
	}
	if len(status.VolumeSnapshotInfoList) == 0 {
		for i, volume := range volumes {
			one := copies[i]
			status.VolumeSnapshotInfoList = append(status.VolumeSnapshotInfoList, groupv1.VolumeSnapshotInfo{
				VolumeHandle: volume, SnapshotHandle: one.Handle, CreationTime: new(one.Cut.UnixNano()), ReadyToUse: &one.Ready, RestoreSize: &one.Size,
			})
		}
	}
	return s.write(s.api.UpdateStatus, next)
}

// delete removes the storage's copies if the policy says so, and then lets the content go (deleteCSIGroupSnapshotOperation).
func (s *groupSync) delete() (wait time.Duration, done bool, err error) {
	status, made := s.content.Status, s.content.Spec.Source.GroupSnapshotHandles
	if s.content.Spec.DeletionPolicy == volumesnapshotv1.VolumeSnapshotContentDelete && status != nil && status.VolumeGroupSnapshotHandle != nil {
		var handles []string
		for _, info := range status.VolumeSnapshotInfoList {
			handles = append(handles, info.SnapshotHandle)
		}
		if made != nil {
			handles = made.VolumeSnapshotHandles
		}
		for _, handle := range handles {
			if err := s.driver.Delete(handle); err != nil {
				s.api.Event(s.content, corev1.EventTypeWarning, "GroupSnapshotDeleteError", "Failed to delete group snapshot")
				return 0, false, err
			}
		}
	}
	next := s.content.DeepCopy()
	next.Finalizers = slices.DeleteFunc(next.Finalizers, func(f string) bool { return f == snapshot.GroupContentFinalizer })
	return 0, true, s.write(s.api.Update, next)
}

// annotate notes on the content whether the storage may be making copies.
func (s *groupSync) annotate(making bool) error {
	if making == metav1.HasAnnotation(s.content.ObjectMeta, snapshot.GroupBeingCreated) {
		return nil
	}
	next := s.content.DeepCopy()
	delete(next.Annotations, snapshot.GroupBeingCreated)
	if making {
		metav1.SetMetaDataAnnotation(&next.ObjectMeta, snapshot.GroupBeingCreated, "yes")
	}
	return s.write(s.api.Update, next)
}

// fail records an error, unless it is there already.
func (s *groupSync) fail(reason, message string) {
	next := s.content.DeepCopy()
	if next.Status == nil {
		next.Status = &groupv1.VolumeGroupSnapshotContentStatus{}
	}
	if e := next.Status.Error; e != nil && e.Message != nil && *e.Message == message {
		return
	}
	next.Status.Error = &volumesnapshotv1.VolumeSnapshotError{Time: new(metav1.NewTime(s.api.Now)), Message: &message}
	next.Status.ReadyToUse = new(false)
	_ = s.write(s.api.UpdateStatus, next) // the next attempt writes it
	s.api.Event(s.content, corev1.EventTypeWarning, reason, message)
}

func (s *groupSync) write(write func(store.Object) (store.Object, error), next *groupv1.VolumeGroupSnapshotContent) error {
	written, err := write(next)
	if err != nil {
		return errors.New("snapshot controller failed to update " + s.key.Name + " on API server: " + err.Error())
	}
	s.content = written.(*groupv1.VolumeGroupSnapshotContent)
	return nil
}
