package policy

import (
	"maps"
	"net/netip"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Role says what is at one end of a connection, and so how much is known about it.
type Role int

// The roles. Policies select only pods.
const (
	Pod       Role = iota
	DNS            // the cluster's DNS
	APIServer      // it runs on the network of its own machines
	Operator       // a pod that is not in the manifests
	LockStore      // an etcd or a ZooKeeper that may be anywhere
	Outside        // something beyond the cluster
)

// End is one end of a connection.
type End struct {
	Is        Role
	Name      string // for people: "db-0", "client app"
	Namespace string // "" if that is not known
	Labels    map[string]string
	Spec      *corev1.PodSpec // nil if that is not known
	Address   netip.Addr      // only if the scenario says it: those of simulated pods are not those of the real ones
	Sparse    bool            // it stands for a pod of a real operator, which has more labels

	Pod      string                // its name, if it is an object
	Group    string                // the name of the set or the client that it belongs to
	Selector *metav1.LabelSelector // of that group
}

// Connection is one that From opens. Replies need no rule.
type Connection struct {
	From, To End
	Port     Port

	Client bool // From is no part of the database, so it may lack a label
	Maybe  bool // the database may not use it
}

// Port is where a server listens.
type Port struct {
	Number int32 // 0 if that is not known
	UDP    bool
	Or     []int32 // where it listens in other clusters
	Guess  bool    // its configuration may name another port …
	Not    []int32 // … but none of these
}

// of names the port of a server.
func (p Port) of(server string) string {
	if p.Number == 0 {
		return server
	}
	return "port " + strconv.Itoa(int(p.Number)) + " of " + server
}

// generated are the labels in which the pods of one template differ.
var generated = []string{"role", appsv1.StatefulSetPodNameLabel, appsv1.PodIndexLabel, appsv1.ControllerRevisionHashLabelKey, appsv1.DefaultDeploymentUniqueLabelKey,
	corev1.LabelTopologyZone, corev1.LabelTopologyRegion, batchv1.ControllerUidLabel, batchv1.JobNameLabel, "controller-uid", "job-name"}

// PodEnd returns a pod as an end. set is nil for a pod that belongs to no StatefulSet.
func PodEnd(pod *corev1.Pod, set *appsv1.StatefulSet) End {
	e := End{Name: pod.Name, Namespace: pod.Namespace, Labels: pod.Labels, Spec: &pod.Spec, Pod: pod.Name, Group: pod.Name}
	if pod.Namespace != metav1.NamespaceDefault {
		e.Name = pod.Namespace + "/" + pod.Name
	}
	if set != nil {
		e.Group, e.Selector = set.Name, set.Spec.Selector
		return e
	}
	e.Selector = &metav1.LabelSelector{MatchLabels: maps.Clone(pod.Labels)}
	for _, key := range generated {
		delete(e.Selector.MatchLabels, key)
	}
	return e
}

// Abroad returns the end as the policies of another cluster than its own see it.
func (e End) Abroad(cluster string) End {
	return End{Is: Outside, Name: e.Name + " in " + cluster, Group: e.Group + " in " + cluster, Address: e.Address}
}

// onHost reports whether it is a pod with the address of its node.
func (e *End) onHost() bool { return e.Spec != nil && e.Spec.HostNetwork }

// coreDNS is the cluster's DNS as kubeadm installs it (kubernetes: cmd/kubeadm/app/phases/addons/dns/manifests.go).
var coreDNS = End{Is: DNS, Name: "DNS", Group: "DNS", Namespace: metav1.NamespaceSystem, Labels: map[string]string{"k8s-app": "kube-dns"},
	Spec: &corev1.PodSpec{Containers: []corev1.Container{{Ports: []corev1.ContainerPort{
		{Name: "dns", ContainerPort: 53, Protocol: corev1.ProtocolUDP}, {Name: "dns-tcp", ContainerPort: 53}}}}}}

// ToDNS returns a query for a name. A resolver uses UDP unless it is told otherwise (resolv.conf(5)). OpenShift's DNS listens at port 5353.
func ToDNS(from End) Connection {
	port := Port{Number: 53, UDP: true, Or: []int32{5353}}
	if from.Spec != nil && from.Spec.DNSConfig != nil {
		for _, option := range from.Spec.DNSConfig.Options {
			port.UDP = port.UDP && option.Name != "use-vc"
		}
	}
	return Connection{From: from, To: coreDNS, Port: port}
}

// ToAPIServer returns a connection to the API server. Policies see the port behind the Service kubernetes, which differs between clusters.
func ToAPIServer(from End) Connection {
	return Connection{From: from, To: End{Is: APIServer, Name: "the API server", Group: "the API server"}, Port: Port{Number: 6443, Or: []int32{443, 8443}}}
}

// ToLockStore returns a connection to the store in which a database keeps its lock, if that is not the API server.
func ToLockStore(from End) Connection {
	return Connection{From: from, To: End{Is: LockStore, Name: "its lock store", Group: "its lock store"}, Port: Port{Guess: true, Not: []int32{53}}}
}

// ToObjectStore returns a connection to the object store.
func ToObjectStore(from End) Connection {
	return Connection{From: from, To: End{Is: Outside, Name: "the object store", Group: "the object store"}, Port: Port{Number: 443}}
}
