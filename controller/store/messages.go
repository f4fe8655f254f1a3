package store

import (
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The messages of Kubernetes Events whose facts are needed later. Their texts are those of Kubernetes.
type (
	// Failure is a message about an error.
	Failure struct {
		Message string
		Err     error
	}
	// Unschedulable says that the scheduler has found no node for a pod.
	Unschedulable struct {
		Message   string
		Obstacles Obstacle
	}
	// AttachFailed says that the storage system has not attached a volume.
	AttachFailed struct{ Volume, Why string }
	// PullFailed says that a node has not got an image.
	PullFailed struct {
		Image string
		Err   error
	}
	// NotStarted is why a kubelet does not start a container.
	NotStarted string
	// Reclaiming is the resource for which a kubelet evicts pods.
	Reclaiming string
	// Rescaled says that an autoscaler has changed the number of replicas.
	Rescaled struct {
		Replicas int32
		Why      string
	}
)

// Obstacle is a set of the kinds of reasons for which nodes do not suit a pod. Not every reason has one.
type Obstacle uint16

// The obstacles.
const (
	ClaimUnbound Obstacle = 1 << iota
	ClaimDeleted
	ClaimMissing
	NoRoom // for the CPU or the memory that the pod requests
	Spread
	AntiAffinity
	VolumeOutOfReach
	Tainted
	Cordoned
)

func (f Failure) String() string       { return f.Message }
func (u Unschedulable) String() string { return u.Message }
func (a AttachFailed) String() string {
	return fmt.Sprintf("AttachVolume.Attach failed for volume %q : %s", a.Volume, a.Why)
}
func (p PullFailed) String() string {
	return fmt.Sprintf("Failed to pull image %q: %v", p.Image, p.Err)
}
func (n NotStarted) String() string { return "Error: " + string(n) }
func (r Reclaiming) String() string { return "Attempting to reclaim " + string(r) }
func (r Rescaled) String() string   { return fmt.Sprintf("New size: %d; reason: %s", r.Replicas, r.Why) }

// ErrEvicting is in the error of a drain that has given up on the eviction of a pod.
var ErrEvicting = errors.New("error when evicting")

// FixedField reports whether an error refuses an update of a StatefulSet because of a field that cannot be changed. name is that field of the
// spec, or "" in the versions of Kubernetes that do not name it.
func FixedField(err error) (name string, is bool) {
	var status apierrors.APIStatus
	if !errors.As(err, &status) || status.Status().Details == nil || status.Status().Details.Kind != StatefulSet.String() {
		return "", false
	}
	for _, cause := range status.Status().Details.Causes {
		name, inSpec := strings.CutPrefix(cause.Field, "spec.")
		switch {
		case cause.Field == "spec" && cause.Type == metav1.CauseTypeForbidden:
			return "", true
		// k8s.io/apimachinery words this cause, and gives it no type of its own
		case inSpec && strings.HasSuffix(cause.Message, apivalidation.FieldImmutableErrorMsg):
			return name, true
		}
	}
	return "", false
}
