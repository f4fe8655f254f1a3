package kubectl

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
)

// described returns what kubectl describe prints, between a line with the first title and one with the second.
func described(t *testing.T, api *store.Client, obj store.Object, from, to string) string {
	lines := Describe(api.View(), obj, nil, api.Now)
	_, text, found := strings.Cut("\n"+strings.Join(lines, "\n"), "\n"+from)
	require.True(t, found, from)
	text, _, found = strings.Cut(text, "\n"+to)
	require.True(t, found, to)
	return from + text
}

func amounts(pairs ...string) corev1.ResourceList {
	list := corev1.ResourceList{}
	for i := 0; i < len(pairs); i += 2 {
		list[corev1.ResourceName(pairs[i])] = resource.MustParse(pairs[i+1])
	}
	return list
}

func TestDescribeWhyAClaimWaits(t *testing.T) {
	api := store.New().At(time.Unix(0, 0).UTC(), nil)
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "copy"},
		Spec: corev1.PersistentVolumeClaimSpec{VolumeMode: new(corev1.PersistentVolumeFilesystem),
			DataSource: &corev1.TypedLocalObjectReference{APIGroup: new("snapshot.storage.k8s.io"), Kind: "VolumeSnapshot", Name: "nightly"}},
		Status: corev1.PersistentVolumeClaimStatus{Conditions: []corev1.PersistentVolumeClaimCondition{{
			Type: corev1.PersistentVolumeClaimFileSystemResizePending, Status: corev1.ConditionTrue, Message: "Waiting for user to (re-)start a pod"}}}}
	require.Equal(t, strings.TrimSpace(`
VolumeMode:    Filesystem
DataSource:
  APIGroup:  snapshot.storage.k8s.io
  Kind:      VolumeSnapshot
  Name:      nightly
Used By:     <none>
Conditions:
  Type                      Status  LastProbeTime                     LastTransitionTime                Reason  Message
  ----                      ------  -----------------                 ------------------                ------  -------
  FileSystemResizePending   True    Mon, 01 Jan 0001 00:00:00 +0000   Mon, 01 Jan 0001 00:00:00 +0000           Waiting for user to (re-)start a pod`),
		described(t, api, claim, "VolumeMode", "Events"))
}

func TestDescribeAService(t *testing.T) {
	api := store.New().At(time.Unix(0, 0).UTC(), nil)
	web := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"},
		Spec: corev1.ServiceSpec{Selector: map[string]string{"app": "web"}, Ports: []corev1.ServicePort{{Port: 80}}}}
	store.Default(web)
	require.Equal(t, strings.TrimSpace(`
IP Family Policy:         SingleStack
IP Families:              IPv4
IP:
IPs:                      <none>
Port:                     <unset>  80/TCP
TargetPort:               80/TCP
Endpoints:                <none>
Session Affinity:         None
Internal Traffic Policy:  Cluster`), described(t, api, web, "IP Family Policy", "Events"))
	elsewhere := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db"},
		Spec: corev1.ServiceSpec{Type: corev1.ServiceTypeExternalName, ExternalName: "db.example.com"}}
	store.Default(elsewhere)
	require.Equal(t, strings.TrimSpace(`
IP Families:       <none>
IP:
IPs:               <none>
External Name:     db.example.com`), described(t, api, elsewhere, "IP Families", "Session"))
}

func TestDescribeAPod(t *testing.T) {
	api := store.New().At(time.Unix(0, 0).UTC(), nil)
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"}, Spec: corev1.PodSpec{
		ReadinessGates: []corev1.PodReadinessGate{{ConditionType: "example.com/routed"}, {ConditionType: "example.com/warm"}},
		Containers: []corev1.Container{{Name: "web", Image: "nginx", Resources: corev1.ResourceRequirements{Limits: amounts("cpu", "1500m", "memory", "1Gi")},
			VolumeDevices: []corev1.VolumeDevice{{Name: "raw", DevicePath: "/dev/xvda"}},
			Env: []corev1.EnvVar{
				{Name: "NAME", ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: "metadata.name"}}},
				{Name: "IP", ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: "status.podIP"}}},
				{Name: "CPU", ValueFrom: &corev1.EnvVarSource{ResourceFieldRef: &corev1.ResourceFieldSelector{Resource: "limits.cpu"}}},
				{Name: "MEMORY", ValueFrom: &corev1.EnvVarSource{ResourceFieldRef: &corev1.ResourceFieldSelector{Resource: "limits.memory", Divisor: resource.MustParse("1Mi")}}},
			}}},
	}, Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: "example.com/warm", Status: corev1.ConditionTrue}}}}
	require.Equal(t, strings.TrimSpace(`
    Environment:
      NAME:    web (v1:metadata.name)
      IP:       (v1:status.podIP)
      CPU:     2 (limits.cpu)
      MEMORY:  1024 (limits.memory)
    Mounts:    <none>
    Devices:   <none>
      /dev/xvda from raw
Readiness Gates:
  Type                 Status
  example.com/routed   <none>
  example.com/warm     True`), strings.TrimSpace(described(t, api, pod, "    Environment", "Conditions")))
}

func TestDescribeWhatANodeHasLeft(t *testing.T) {
	api := store.New().At(time.Unix(60, 0).UTC(), nil)
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}, Status: corev1.NodeStatus{Allocatable: amounts("cpu", "4", "memory", "8Gi")}}
	for _, name := range []string{"db-0", "db-1"} {
		_, err := api.Create(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Spec: corev1.PodSpec{NodeName: "a",
			Containers: []corev1.Container{{Name: "db", Image: "mysql", Resources: corev1.ResourceRequirements{Requests: amounts("cpu", "1500m", "memory", "1Gi")}}}}})
		require.NoError(t, err)
	}
	require.Equal(t, strings.TrimSpace(`
Non-terminated Pods:  (2 in total)
  Namespace           Name    CPU Requests  CPU Limits  Memory Requests  Memory Limits  Age
  ---------           ----    ------------  ----------  ---------------  -------------  ---
  default             db-0    1500m (37%)   0 (0%)      1Gi (12%)        0 (0%)         0s
  default             db-1    1500m (37%)   0 (0%)      1Gi (12%)        0 (0%)         0s
Allocated resources:
  (Total limits may be over 100 percent, i.e., overcommitted.)
  Resource           Requests   Limits
  --------           --------   ------
  cpu                3 (75%)    0 (0%)
  memory             2Gi (25%)  0 (0%)
  ephemeral-storage  0 (0%)     0 (0%)`), described(t, api, node, "Non-terminated", "Events"))
}
