// Package dumptest makes dumps for tests and benchmarks, with statuses as real kubelets and controllers write them.
package dumptest

import (
	"fmt"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
)

// Taken is the date of the dumps. All in them was created a day before.
var Taken = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

const (
	driver         = "ebs.csi.aws.com"
	members        = 3  // of a StatefulSet
	mostReplicas   = 20 // of a Deployment
	inOneNamespace = 10 // workloads of each kind
	hash           = "7c9d5b6f48"
)

// Cluster returns a healthy cluster. Its nodes, node-0 and so on, take turns with zone-a to zone-c, and the pods take turns with the nodes.
// Each StatefulSet (db-0 and so on) has three pods with a volume each, and a budget. The other pods belong to Deployments (web-0 and so on).
// Each namespace (team-0 and so on) has ten of both. The dump lacks all kinds of which it has no object, such as Secrets and EndpointSlices.
func Cluster(nodes, pods, sets int) *lang.Dump {
	m := &maker{Dump: &lang.Dump{Name: "generated", Taken: Taken, Version: "1.34"}, has: map[kinds.Kind]bool{}}
	m.add(&storagev1.StorageClass{ObjectMeta: m.meta("", "gp3", nil), Provisioner: driver, VolumeBindingMode: new(storagev1.VolumeBindingWaitForFirstConsumer)})
	for i := range nodes {
		m.node(i)
	}
	for i := range sets {
		m.set(i)
	}
	for i := 0; m.pods < pods; i++ {
		m.deployment(i, int32(min(mostReplicas, pods-m.pods)))
	}
	for _, kind := range kinds.All() {
		if !m.has[kind] {
			m.Gaps = append(m.Gaps, lang.Gap{Kind: kind})
		}
	}
	return m.Dump
}

type maker struct {
	*lang.Dump
	has        map[kinds.Kind]bool
	nodes      []*corev1.Node
	pods, uids int
}

var created = metav1.NewTime(Taken.Add(-24 * time.Hour))

func (m *maker) add(obj kinds.Object) {
	obj.GetObjectKind().SetGroupVersionKind(kinds.Of(obj).GroupVersionKind())
	m.Objects, m.has[kinds.Of(obj)] = append(m.Objects, obj), true
}

func (m *maker) meta(namespace, name string, labels map[string]string, owner ...kinds.Object) metav1.ObjectMeta {
	m.uids++
	meta := metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: labels, CreationTimestamp: created, Generation: 1,
		UID: types.UID(fmt.Sprintf("00000000-0000-4000-8000-%012x", m.uids))}
	for _, o := range owner {
		meta.OwnerReferences = append(meta.OwnerReferences, *metav1.NewControllerRef(o, kinds.Of(o).GroupVersionKind()))
	}
	return meta
}

func amounts(cpu, memory string) corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu), corev1.ResourceMemory: resource.MustParse(memory)}
}

func (m *maker) node(i int) {
	name, room := "node-"+strconv.Itoa(i), amounts("16", "64Gi")
	room[corev1.ResourcePods] = resource.MustParse("110")
	node := &corev1.Node{
		ObjectMeta: m.meta("", name, map[string]string{corev1.LabelHostname: name, corev1.LabelTopologyZone: "zone-" + string(rune('a'+i%3))}),
		Status: corev1.NodeStatus{Capacity: room, Allocatable: room, NodeInfo: corev1.NodeSystemInfo{KubeletVersion: "v1.34.1"},
			Addresses: []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: fmt.Sprintf("10.0.%d.%d", i/250, 2+i%250)}},
			Conditions: []corev1.NodeCondition{
				{Type: corev1.NodeNetworkUnavailable, Status: corev1.ConditionFalse, Reason: "CalicoIsUp"},
				{Type: corev1.NodeMemoryPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasSufficientMemory"},
				{Type: corev1.NodeDiskPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasNoDiskPressure"},
				{Type: corev1.NodePIDPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasSufficientPID"},
				{Type: corev1.NodeReady, Status: corev1.ConditionTrue, Reason: "KubeletReady", Message: "kubelet is posting ready status. AppArmor enabled"}}}}
	m.add(node)
	m.nodes = append(m.nodes, node)
}

// workload adds the Service of a workload, and returns its namespace, its name and its template.
func (m *maker) workload(prefix string, i int, clusterIP string) (namespace, name string, t corev1.PodTemplateSpec) {
	namespace, name = "team-"+strconv.Itoa(i/inOneNamespace), prefix+strconv.Itoa(i)
	t.Labels = map[string]string{"app": name}
	t.Spec = corev1.PodSpec{ServiceAccountName: name, Containers: []corev1.Container{{
		Name: "main", Image: "example.com/" + name + ":1", Resources: corev1.ResourceRequirements{Requests: amounts("500m", "1Gi")},
		Env: []corev1.EnvVar{{Name: "TOKEN", ValueFrom: &corev1.EnvVarSource{
			SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: name}, Key: "token"}}}},
		ReadinessProbe: &corev1.Probe{ProbeHandler: corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(8080)}}}}}}
	m.add(&corev1.Service{ObjectMeta: m.meta(namespace, name, nil),
		Spec: corev1.ServiceSpec{Selector: t.Labels, ClusterIP: clusterIP, Ports: []corev1.ServicePort{{Port: 8080}}}})
	return namespace, name, t
}

// pod adds a Ready pod on the next node.
func (m *maker) pod(meta metav1.ObjectMeta, spec *corev1.PodSpec) (*corev1.Pod, *corev1.Node) {
	node, ip := m.nodes[m.pods%len(m.nodes)], fmt.Sprintf("10.128.%d.%d", m.pods/250, 2+m.pods%250)
	m.pods++
	pod := &corev1.Pod{ObjectMeta: meta, Spec: *spec.DeepCopy(), Status: corev1.PodStatus{
		Phase: corev1.PodRunning, HostIP: node.Status.Addresses[0].Address, PodIP: ip, PodIPs: []corev1.PodIP{{IP: ip}}, StartTime: &created,
		ContainerStatuses: []corev1.ContainerStatus{{Name: "main", Image: "docker.io/" + spec.Containers[0].Image, Ready: true, Started: new(true),
			ContainerID: "containerd://" + string(meta.UID), State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: created}}}}}}
	pod.Spec.NodeName = node.Name
	for _, taint := range []string{corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable} {
		pod.Spec.Tolerations = append(pod.Spec.Tolerations,
			corev1.Toleration{Key: taint, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoExecute, TolerationSeconds: new(int64(300))})
	}
	for _, is := range []corev1.PodConditionType{corev1.PodInitialized, corev1.PodReady, corev1.ContainersReady, corev1.PodScheduled} {
		pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: is, Status: corev1.ConditionTrue, LastTransitionTime: created})
	}
	m.add(pod)
	return pod, node
}

func (m *maker) set(i int) {
	namespace, name, t := m.workload("db-", i, corev1.ClusterIPNone)
	selector, revision := &metav1.LabelSelector{MatchLabels: t.Labels}, name+"-"+hash
	size, modes := corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("10Gi")}, []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	wanted := corev1.PersistentVolumeClaimSpec{AccessModes: modes, StorageClassName: new("gp3"), Resources: corev1.VolumeResourceRequirements{Requests: size}}
	t.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
	set := &appsv1.StatefulSet{ObjectMeta: m.meta(namespace, name, nil),
		Spec: appsv1.StatefulSetSpec{Replicas: new(int32(members)), ServiceName: name, Selector: selector, Template: t,
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data"}, Spec: wanted}}},
		Status: appsv1.StatefulSetStatus{ObservedGeneration: 1, Replicas: members, ReadyReplicas: members, AvailableReplicas: members,
			CurrentReplicas: members, UpdatedReplicas: members, CurrentRevision: revision, UpdateRevision: revision}}
	m.add(set)
	m.add(&policyv1.PodDisruptionBudget{ObjectMeta: m.meta(namespace, name, nil),
		Spec: policyv1.PodDisruptionBudgetSpec{Selector: selector, MaxUnavailable: new(intstr.FromInt32(1))},
		Status: policyv1.PodDisruptionBudgetStatus{ObservedGeneration: 1, DisruptionsAllowed: 1, CurrentHealthy: members, DesiredHealthy: members - 1,
			ExpectedPods: members, Conditions: []metav1.Condition{{Type: policyv1.DisruptionAllowedCondition, Status: metav1.ConditionTrue,
				Reason: policyv1.SufficientPodsReason, ObservedGeneration: 1, LastTransitionTime: created}}}})
	for ordinal := range members {
		own := name + "-" + strconv.Itoa(ordinal)
		labels := map[string]string{"app": name, appsv1.StatefulSetRevisionLabel: revision, appsv1.StatefulSetPodNameLabel: own, appsv1.PodIndexLabel: strconv.Itoa(ordinal)}
		pod, node := m.pod(m.meta(namespace, own, labels, set), &t.Spec)
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: m.meta(namespace, "data-"+own, t.Labels), Spec: wanted,
			Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound, AccessModes: modes, Capacity: size}}
		claim.Spec.VolumeName = "pvc-" + string(claim.UID)
		pod.Spec.Hostname, pod.Spec.Subdomain = own, name
		pod.Spec.Volumes = []corev1.Volume{{Name: "data",
			VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim.Name}}}}
		m.add(claim)
		m.volume(claim, node)
	}
}

// volume adds the volume of a claim, in use on a node.
func (m *maker) volume(claim *corev1.PersistentVolumeClaim, node *corev1.Node) {
	name := claim.Spec.VolumeName
	zone := corev1.NodeSelectorRequirement{Key: corev1.LabelTopologyZone, Operator: corev1.NodeSelectorOpIn, Values: []string{node.Labels[corev1.LabelTopologyZone]}}
	m.add(&corev1.PersistentVolume{ObjectMeta: m.meta("", name, nil), Status: corev1.PersistentVolumeStatus{Phase: corev1.VolumeBound},
		Spec: corev1.PersistentVolumeSpec{Capacity: claim.Status.Capacity, AccessModes: claim.Spec.AccessModes, StorageClassName: "gp3",
			PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimDelete,
			ClaimRef:                      &corev1.ObjectReference{Kind: "PersistentVolumeClaim", Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID},
			PersistentVolumeSource:        corev1.PersistentVolumeSource{CSI: &corev1.CSIPersistentVolumeSource{Driver: driver, VolumeHandle: name}},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
				NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{zone}}}}}}})
	used := corev1.UniqueVolumeName("kubernetes.io/csi/" + driver + "^" + name)
	node.Status.VolumesInUse = append(node.Status.VolumesInUse, used)
	node.Status.VolumesAttached = append(node.Status.VolumesAttached, corev1.AttachedVolume{Name: used})
}

func (m *maker) deployment(i int, n int32) {
	namespace, name, t := m.workload("web-", i, fmt.Sprintf("10.96.%d.%d", 1+i/250, 1+i%250))
	d := &appsv1.Deployment{ObjectMeta: m.meta(namespace, name, nil),
		Spec: appsv1.DeploymentSpec{Replicas: &n, Selector: &metav1.LabelSelector{MatchLabels: t.Labels}, Template: t},
		Status: appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n,
			Conditions: []appsv1.DeploymentCondition{
				{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue, Reason: "MinimumReplicasAvailable"},
				{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionTrue, Reason: "NewReplicaSetAvailable"}}}}
	t.Labels = map[string]string{"app": name, appsv1.DefaultDeploymentUniqueLabelKey: hash}
	set := &appsv1.ReplicaSet{ObjectMeta: m.meta(namespace, name+"-"+hash, t.Labels, d),
		Spec:   appsv1.ReplicaSetSpec{Replicas: &n, Selector: &metav1.LabelSelector{MatchLabels: t.Labels}, Template: t},
		Status: appsv1.ReplicaSetStatus{ObservedGeneration: 1, Replicas: n, FullyLabeledReplicas: n, ReadyReplicas: n, AvailableReplicas: n}}
	d.Annotations = map[string]string{"deployment.kubernetes.io/revision": "1"}
	set.Annotations = d.Annotations
	m.add(d)
	m.add(set)
	for replica := range n {
		pod, _ := m.pod(m.meta(namespace, fmt.Sprintf("%s-%05d", set.Name, replica), t.Labels, set), &t.Spec)
		pod.GenerateName = set.Name + "-"
	}
}
