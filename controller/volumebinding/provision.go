package volumebinding

import (
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/internal/csi"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// createTimeout is how long the provisioner waits for the storage to create a volume (its flag --timeout).
const createTimeout = 10 * time.Second

// lookAgain is how soon a claim notices that its provisioner has started.
const lookAgain = time.Second

// order is a volume that a provisioner is creating, or will try to create again after a failure.
type order struct {
	csi.Call // to the driver, or the pause before a call
	csi.BackOff
	claim    types.UID
	asked    bool      // the storage is working on it
	zone     string    // the zone of the new volume
	from     Source    // what is copied into it
	hopeless time.Time // until when there are no attempts: the storage cannot provide what the claim and its class request
	class    types.UID // … this class
	resync   time.Time // when the controller next says that it waits for the provisioner
	leaves   bool      // the provisioner leaves the claim to a populator
}

// provision provisions a volume for a claim. The controller names the provisioner in the claim's annotations and waits. After
// some time the provisioner creates the volume, reserved for the claim (pv_controller.go:provisionClaim,
// provisionClaimOperationExternal; sig-storage-lib-external-provisioner controller/controller.go:syncClaim).
func (s sync) provision(key store.Key, claim *corev1.PersistentVolumeClaim) (time.Duration, error) {
	class, ok := store.Get[*storagev1.StorageClass](s.cache, "", pv.ClassOf(claim))
	switch {
	case !ok:
		s.api.Event(claim, corev1.EventTypeWarning, "ProvisioningFailed", `storageclass.storage.k8s.io "`+pv.ClassOf(claim)+`" not found`)
		return 0, nil
	case !pv.Provisions(class): // an administrator creates the volumes of this class
		s.api.Event(claim, corev1.EventTypeWarning, "ProvisioningFailed", "no volume plugin matched name: "+class.Provisioner)
		return 0, nil
	case claim.Annotations[pv.StorageProvisioner] != class.Provisioner:
		return 0, s.requestVolume(claim, class.Provisioner)
	}
	o := s.orders[key]
	switch {
	case o == nil:
		o = &order{claim: claim.UID}
		s.orders[key] = o
	case !s.api.Now.Before(o.resync):
		s.awaitProvisioner(claim, class.Provisioner)
	}
	o.resync = s.api.Now.Add(s.untilResync(s.api.Now))
	if o.leaves {
		return 0, nil
	}
	if !s.storage.Provisions() { // when it is back, it begins without its back-off
		o.asked, o.Call, o.BackOff = false, csi.Call{}, csi.BackOff{}
		return lookAgain, nil
	}
	if !o.asked && !s.api.Now.Before(o.Due) {
		if wait, err := s.ask(key, claim, class, o); !o.asked {
			return wait, err
		}
	}
	if wait := o.Due.Sub(s.api.Now); wait > 0 {
		return wait, nil
	}
	return s.answer(key, claim, class, o)
}

// requestVolume requests a volume from the provisioner.
func (s sync) requestVolume(claim *corev1.PersistentVolumeClaim, provisioner string) error {
	written, err := update(s, pv.Annotated(claim, map[string]string{pv.BetaProvisioner: provisioner, pv.StorageProvisioner: provisioner}))
	if err != nil {
		return err
	}
	s.awaitProvisioner(written, provisioner)
	return nil
}

func (s sync) awaitProvisioner(claim *corev1.PersistentVolumeClaim, provisioner string) {
	s.api.Event(claim, corev1.EventTypeNormal, "ExternalProvisioning",
		"Waiting for a volume to be created either by the external provisioner '"+provisioner+"' or manually by the "+
			"system administrator. If volume creation is delayed, please verify that the provisioner is running and "+
			"correctly registered.")
}

// ask begins an attempt, unless the last one showed that it is still pointless, or the claim's data source cannot be copied yet. If
// the selected node no longer exists, the claim is returned to the scheduler (external-provisioner
// pkg/controller/controller.go:Provision, topology.go:GenerateAccessibilityRequirements).
func (s sync) ask(key store.Key, claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, o *order) (time.Duration, error) {
	if s.api.Now.Before(o.hopeless) && o.class == class.UID {
		return s.retry(o), nil
	}
	s.api.Event(claim, corev1.EventTypeNormal, "Provisioning",
		`External provisioner is provisioning volume for claim "`+claim.Namespace+"/"+claim.Name+`"`)
	from, err := s.source(claim, class)
	switch {
	case errors.Is(err, errPopulated):
		o.leaves = true
		s.api.Event(claim, corev1.EventTypeNormal, "Provisioning", err.Error())
		return 0, nil
	case err != nil:
		s.notProvisioned(claim, err)
		return s.retry(o), nil
	}
	if err := s.protect(claim); err != nil {
		return 0, err
	}
	zone, ok := s.zone(claim, class, from)
	if !ok {
		return 0, s.handBack(key, claim, fmt.Errorf("csinode.storage.k8s.io %q not found", claim.Annotations[pv.SelectedNode]))
	}
	o.asked, o.zone, o.from, o.Began, o.Due = true, zone, from, s.api.Now, s.api.Now.Add(s.latency("provision", key.String()))
	return 0, nil
}

// answer handles the storage's answer to an attempt. Without an answer the attempt continues in the background, so the claim
// keeps its node (external-provisioner pkg/controller/controller.go:checkError).
func (s sync) answer(key store.Key, claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, o *order) (time.Duration, error) {
	node, selected := claim.Annotations[pv.SelectedNode]
	wait, failure := o.Outcome(s.api.Now, createTimeout, func() error { return s.storage.Create(key.String(), node) })
	refusal := s.refusal(claim, class, o)
	if wait == 0 && failure == nil && refusal == nil && o.from != (Source{}) {
		wait, failure = s.copy(claim, class, o)
	}
	if wait > 0 {
		return wait, nil
	}
	o.asked = false
	switch {
	case failure != nil:
		s.notProvisioned(claim, failure)
	case refusal == nil:
		return 0, s.deliver(key, claim, class, o.zone)
	case refusal.Code == "ResourceExhausted" && selected:
		return 0, s.handBack(key, claim, refusal)
	case refusal.Code == "InvalidArgument":
		const infeasible = "Volume provisioning failed with infeasible error. Retries will be delayed. "
		o.hopeless, o.class = s.api.Now.Add(csi.MaxBackOff), class.UID
		s.notProvisioned(claim, fmt.Errorf("%s%w", infeasible, refusal))
	default:
		s.notProvisioned(claim, refusal)
	}
	return s.retry(o), nil
}

func (s sync) notProvisioned(claim *corev1.PersistentVolumeClaim, err error) {
	s.api.Event(claim, corev1.EventTypeWarning, "ProvisioningFailed", store.Failure{Message: err.Error(), Err: err})
}

// copy lets the storage copy the data source. wait is how long the provisioner waits for that. If it takes longer than
// createTimeout, the storage continues, and a later attempt finds the volume.
func (s sync) copy(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, o *order) (wait time.Duration, err error) {
	left, err := s.storage.Copy(handleFor(claim), class, o.from)
	if err != nil || left == 0 {
		return 0, err
	}
	if wait = min(left, o.Began.Add(createTimeout).Sub(s.api.Now)); wait <= 0 {
		return 0, csi.ErrDeadline
	}
	o.Due = s.api.Now.Add(wait)
	return wait, nil
}

// retry schedules another attempt.
func (s sync) retry(o *order) time.Duration {
	wait := o.Next()
	o.Due = s.api.Now.Add(wait)
	return wait
}

// refusal returns why the storage does not create the volume, according to its access modes, to the parameters of its class and to where its source is
// (as in gcp-compute-persistent-disk-csi-driver pkg/gce-pd-csi-driver/controller.go:CreateVolume).
func (s sync) refusal(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, o *order) *pv.Refusal {
	size, zone := claim.Spec.Resources.Requests[corev1.ResourceStorage], o.zone
	if o.from.zone != "" && o.from.zone != zone {
		// Upstream's message, which sim why reads.
		return &pv.Refusal{Code: "InvalidArgument", Message: "the clone's zone " + zone + " does not match the source volume's zone " + o.from.zone}
	}
	if refusal := pv.Shares(pv.DriverOf(class.Provisioner), &claim.Spec); refusal != nil {
		return refusal
	}
	if refusal := pv.Fits(pv.DriverOf(class.Provisioner), class.Parameters, size); refusal != nil {
		return refusal
	}
	if _, limited := class.Parameters[pv.ZoneCapacity]; !limited {
		return nil
	}
	var there []*corev1.PersistentVolume
	for volume := range store.All[*corev1.PersistentVolume](s.cache) {
		if volume.Spec.StorageClassName == class.Name && zoneOf(volume) == zone {
			there = append(there, volume)
		}
	}
	return pv.HasRoom(class.Parameters, zone, there, size)
}

// deliver creates the volume.
func (s sync) deliver(key store.Key, claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, zone string) error {
	volume := newVolume(claim, class, zone)
	written, err := s.api.Create(volume)
	switch {
	case apierrors.IsAlreadyExists(err):
		return nil // created before, but not in the cache yet
	case err != nil:
		return err
	}
	delete(s.orders, key)
	s.written.Keep(written)
	s.unprotect(claim)
	s.api.Event(claim, corev1.EventTypeNormal, "ProvisioningSucceeded", "Successfully provisioned volume "+volume.Name)
	return nil
}

// handBack makes the scheduler choose another node (controller/controller.go:rescheduleProvisioning).
func (s sync) handBack(key store.Key, claim *corev1.PersistentVolumeClaim, why error) error {
	delete(s.orders, key)
	s.notProvisioned(claim, why)
	again := claim.DeepCopy()
	delete(again.Annotations, pv.SelectedNode)
	_, err := update(s, again)
	return err
}
