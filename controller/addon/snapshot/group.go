package snapshot

import (
	"errors"
	"fmt"
	"slices"

	groupv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
)

func groupContentName(group *groupv1.VolumeGroupSnapshot) string {
	return "groupsnapcontent-" + string(group.UID)
}

func groupKey(group *groupv1.VolumeGroupSnapshot) string { return group.Namespace + "/" + group.Name }

func groupReady(group *groupv1.VolumeGroupSnapshot) bool {
	return group.Status != nil && group.Status.ReadyToUse != nil && *group.Status.ReadyToUse
}

func groupBoundTo(group *groupv1.VolumeGroupSnapshot) string {
	if group.Status == nil || group.Status.BoundVolumeGroupSnapshotContentName == nil {
		return ""
	}
	return *group.Status.BoundVolumeGroupSnapshotContentName
}

// syncGroup decides what to do with a group of snapshots (groupsnapshot_controller_helper.go:syncGroupSnapshot).
func (s sync) syncGroup(group *groupv1.VolumeGroupSnapshot) error {
	class, err := s.groupClass(group)
	switch {
	case group.DeletionTimestamp != nil:
		return s.deleteGroup(group)
	case err != nil:
		return err
	case groupReady(group) && groupBoundTo(group) != "":
		return nil
	}
	content, err := s.groupContent(group)
	if err != nil {
		return err
	}
	if content == nil {
		if content, err = s.createGroupContent(group, class); err != nil {
			s.failGroup(group, "GroupSnapshotContentCreationFailed", fmt.Sprintf("failed to create group snapshot content with error %v", err))
			return err
		}
	}
	if err := s.createMembers(group, content); err != nil {
		return err
	}
	return s.followGroup(group, content)
}

// groupClass returns the class that a group names, or the only default class for the driver of its claims. An existing content needs none
// (groupsnapshot_controller_helper.go:SetDefaultGroupSnapshotClass).
func (s sync) groupClass(group *groupv1.VolumeGroupSnapshot) (*groupv1.VolumeGroupSnapshotClass, error) {
	if name := group.Spec.VolumeGroupSnapshotClassName; name != nil {
		class, ok := store.Get[*groupv1.VolumeGroupSnapshotClass](s.cache, "", *name)
		if !ok {
			err := apierrors.NewNotFound(groupv1.Resource("volumegroupsnapshotclass"), *name)
			s.failGroup(group, "GetGroupSnapshotClassFailed", fmt.Sprintf("failed to get group snapshot class with error %v", err))
			return nil, err
		}
		return class, nil
	}
	if group.Spec.Source.VolumeGroupSnapshotContentName != nil {
		return nil, nil
	}
	class, err := s.defaultGroupClass(group)
	if err != nil {
		s.failGroup(group, "SetDefaultGroupSnapshotClassFailed", fmt.Sprintf("Failed to set default group snapshot class with error %v", err))
		return nil, err
	}
	next := group.DeepCopy()
	next.Spec.VolumeGroupSnapshotClassName = &class.Name
	_, err = s.api.Update(next)
	return class, err
}

func (s sync) defaultGroupClass(group *groupv1.VolumeGroupSnapshot) (*groupv1.VolumeGroupSnapshotClass, error) {
	volumes, err := s.volumesOf(group)
	if err != nil {
		return nil, err
	}
	if volumes[0].Spec.CSI == nil {
		return nil, errors.New("snapshotting non-CSI volumes is not supported, group snapshot:" + groupKey(group))
	}
	var found []*groupv1.VolumeGroupSnapshotClass
	for class := range store.All[*groupv1.VolumeGroupSnapshotClass](s.cache) {
		if class.Annotations[DefaultGroupClass] == "true" && class.Driver == volumes[0].Spec.CSI.Driver {
			found = append(found, class)
		}
	}
	switch len(found) {
	case 0:
		return nil, errors.New("cannot find default group snapshot class")
	case 1:
		return found[0], nil
	}
	return nil, fmt.Errorf("%d default snapshot classes were found", len(found))
}

// volumesOf returns the volumes of the claims with the labels of the group's selector. Its expressions do not count
// (groupsnapshot_controller_helper.go:getClaimsFromVolumeGroupSnapshot).
func (s sync) volumesOf(group *groupv1.VolumeGroupSnapshot) (volumes []*corev1.PersistentVolume, err error) {
	selector := group.Spec.Source.Selector
	for claim := range store.In[*corev1.PersistentVolumeClaim](s.api.View(), group.Namespace) {
		if !labels.SelectorFromSet(selector.MatchLabels).Matches(labels.Set(claim.Labels)) {
			continue
		}
		volume, err := s.volumeBehind(claim, "a group snapshot")
		if err != nil {
			return nil, err
		}
		volumes = append(volumes, volume)
	}
	if len(volumes) == 0 {
		return nil, errors.New("label selector " + metav1.FormatLabelSelector(selector) + " for group snapshot not applied to any PVC")
	}
	return volumes, nil
}

// groupContent returns the content that a group names, after binding it, or that was made for it; nil if there is none yet.
func (s sync) groupContent(group *groupv1.VolumeGroupSnapshot) (*groupv1.VolumeGroupSnapshotContent, error) {
	name, named := groupContentName(group), group.Spec.Source.VolumeGroupSnapshotContentName
	if named != nil {
		name = *named
	}
	content, ok := store.Get[*groupv1.VolumeGroupSnapshotContent](s.api.View(), "", name)
	switch {
	case !ok && named != nil:
		s.failGroup(group, "GroupSnapshotContentMissing", "VolumeGroupSnapshotContent is missing")
		return nil, errors.New("group snapshot " + groupKey(group) + " requests an non-existing group snapshot content " + name)
	case !ok:
		return nil, nil
	case named != nil && content.Spec.Source.GroupSnapshotHandles == nil:
		s.failGroup(group, "GroupSnapshotContentMismatch", "VolumeGroupSnapshotContent is dynamically provisioned while expecting a pre-provisioned one")
		return nil, errors.New("group snapshot " + groupKey(group) + " expects a pre-provisioned VolumeGroupSnapshotContent " + name)
	}
	ref := content.Spec.VolumeGroupSnapshotRef
	if ref.Name != group.Name || ref.Namespace != group.Namespace || ref.UID != "" && ref.UID != group.UID {
		message := "VolumeGroupSnapshotContent [" + name + "] is bound to a different group snapshot"
		s.failGroup(group, "GroupSnapshotContentMisbound", message)
		return nil, errors.New(message)
	}
	if ref.UID == "" {
		next := content.DeepCopy()
		next.Spec.VolumeGroupSnapshotRef.UID = group.UID
		written, err := s.api.Update(next)
		if err != nil {
			return nil, updateError(name, err)
		}
		content = written.(*groupv1.VolumeGroupSnapshotContent)
	}
	return content, nil
}

// createGroupContent makes the content for a group: all its claims have to be Bound, with volumes of the class's driver. Unlike the claim of a single
// snapshot, they get no finalizer (groupsnapshot_controller_helper.go:createGroupSnapshotContent).
func (s sync) createGroupContent(group *groupv1.VolumeGroupSnapshot, class *groupv1.VolumeGroupSnapshotClass) (*groupv1.VolumeGroupSnapshotContent, error) {
	volumes, err := s.volumesOf(group)
	if err != nil {
		return nil, fmt.Errorf("failed to get input parameters to create group snapshot %s: %q", group.Name, err)
	}
	var handles []string
	for _, volume := range volumes {
		if volume.Spec.CSI == nil {
			s.api.Event(group, corev1.EventTypeWarning, "CreateGroupSnapshotContentFailed", "Cannot snapshot a non-CSI volume: "+volume.Name)
			return nil, fmt.Errorf("cannot snapshot a non-CSI volume for group snapshot %s: %s", groupKey(group), volume.Name)
		}
		if volume.Spec.CSI.Driver != class.Driver {
			why := fmt.Sprintf("Volume CSI driver (%s) mismatch with VolumeGroupSnapshotClass (%s) %s: %s", volume.Spec.CSI.Driver, class.Driver, groupKey(group), volume.Name)
			s.api.Event(group, corev1.EventTypeWarning, "CreateGroupSnapshotContentFailed", why)
			return nil, updateError(groupKey(group), errors.New(why))
		}
		handles = append(handles, volume.Spec.CSI.VolumeHandle)
	}
	content := &groupv1.VolumeGroupSnapshotContent{}
	content.Name = groupContentName(group)
	content.Spec = groupv1.VolumeGroupSnapshotContentSpec{
		VolumeGroupSnapshotRef: corev1.ObjectReference{
			APIVersion: groupv1.SchemeGroupVersion.String(), Kind: store.VolumeGroupSnapshot.String(),
			Namespace: group.Namespace, Name: group.Name, UID: group.UID, ResourceVersion: group.ResourceVersion,
		},
		Source:                       groupv1.VolumeGroupSnapshotContentSource{VolumeHandles: handles},
		VolumeGroupSnapshotClassName: &class.Name, DeletionPolicy: class.DeletionPolicy, Driver: class.Driver,
	}
	created, err := s.api.Create(content)
	if err != nil {
		return nil, updateError(groupKey(group), err)
	}
	s.api.Event(group, corev1.EventTypeNormal, "CreatingGroupSnapshot", "Waiting for a group snapshot "+groupKey(group)+" to be created by the CSI driver.")
	return created.(*groupv1.VolumeGroupSnapshotContent), nil
}

// followGroup copies the status of a content to its group (groupsnapshot_controller_helper.go:updateGroupSnapshotStatus).
func (s sync) followGroup(group *groupv1.VolumeGroupSnapshot, content *groupv1.VolumeGroupSnapshotContent) error {
	live, ok := store.Get[*groupv1.VolumeGroupSnapshot](s.api.View(), group.Namespace, group.Name)
	if !ok {
		return nil
	}
	next := live.DeepCopy()
	if !slices.Contains(next.Finalizers, GroupFinalizer) {
		next.Finalizers = append(next.Finalizers, GroupFinalizer)
		written, err := s.api.Update(next)
		if err != nil {
			return updateError(groupKey(group), err)
		}
		next = written.(*groupv1.VolumeGroupSnapshot).DeepCopy()
	}
	if next.Status == nil {
		next.Status = &groupv1.VolumeGroupSnapshotStatus{}
	}
	from := content.Status
	if from == nil {
		from = &groupv1.VolumeGroupSnapshotContentStatus{}
	}
	status, known := next.Status, next.Status.CreationTime != nil
	status.BoundVolumeGroupSnapshotContentName, status.Error = &content.Name, from.Error.DeepCopy()
	status.ReadyToUse = new(from.ReadyToUse != nil && *from.ReadyToUse)
	if !known && from.CreationTime != nil {
		status.CreationTime = from.CreationTime.DeepCopy()
		s.api.Event(group, corev1.EventTypeNormal, "GroupSnapshotCreated", "GroupSnapshot "+groupKey(group)+" was successfully created by the CSI driver.")
	}
	if !groupReady(live) && *status.ReadyToUse {
		s.api.Event(group, corev1.EventTypeNormal, "GroupSnapshotReady", "GroupSnapshot "+groupKey(group)+" is ready to use.")
	}
	if _, err := s.api.UpdateStatus(next); err != nil {
		return updateError(groupKey(group), err)
	}
	return nil
}

// failGroup is fail for a group.
func (s sync) failGroup(group *groupv1.VolumeGroupSnapshot, reason, message string) {
	next := group.DeepCopy()
	if next.Status == nil {
		next.Status = &groupv1.VolumeGroupSnapshotStatus{}
	}
	if e := next.Status.Error; e != nil && e.Message != nil && *e.Message == message {
		return
	}
	next.Status.Error = &volumesnapshotv1.VolumeSnapshotError{Time: new(metav1.NewTime(s.api.Now)), Message: &message}
	next.Status.ReadyToUse = new(false)
	_, _ = s.api.UpdateStatus(next) // whatever caused this is retried, with the status
	s.api.Event(group, corev1.EventTypeWarning, reason, message)
}
