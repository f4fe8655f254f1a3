package upstream

import (
	"context"
	"net"

	"gopkg.in/go-jose/go-jose.v2/jwt"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/apiserver/pkg/server"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	"k8s.io/kubernetes/pkg/apis/core"
	kubelet "k8s.io/kubernetes/pkg/kubelet/client"
	configmap "k8s.io/kubernetes/pkg/registry/core/configmap/storage"
	endpoint "k8s.io/kubernetes/pkg/registry/core/endpoint/storage"
	event "k8s.io/kubernetes/pkg/registry/core/event/storage"
	limitrange "k8s.io/kubernetes/pkg/registry/core/limitrange/storage"
	namespace "k8s.io/kubernetes/pkg/registry/core/namespace/storage"
	node "k8s.io/kubernetes/pkg/registry/core/node/storage"
	persistentvolume "k8s.io/kubernetes/pkg/registry/core/persistentvolume/storage"
	persistentvolumeclaim "k8s.io/kubernetes/pkg/registry/core/persistentvolumeclaim/storage"
	pod "k8s.io/kubernetes/pkg/registry/core/pod/storage"
	podtemplate "k8s.io/kubernetes/pkg/registry/core/podtemplate/storage"
	replicationcontroller "k8s.io/kubernetes/pkg/registry/core/replicationcontroller/storage"
	resourcequota "k8s.io/kubernetes/pkg/registry/core/resourcequota/storage"
	secret "k8s.io/kubernetes/pkg/registry/core/secret/storage"
	"k8s.io/kubernetes/pkg/registry/core/service/ipallocator"
	"k8s.io/kubernetes/pkg/registry/core/service/portallocator"
	service "k8s.io/kubernetes/pkg/registry/core/service/storage"
	serviceaccount "k8s.io/kubernetes/pkg/registry/core/serviceaccount/storage"
)

// The ranges of the simulated cluster.
var (
	serviceNetwork = &net.IPNet{IP: net.IP{10, 96, 0, 0}, Mask: net.CIDRMask(16, 32)}
	nodePorts      = utilnet.PortRange{Base: 30000, Size: 2768}
)

// registries are those of a group, by resource.
type registries map[string]rest.Storage

// core returns the registries of the core group. Upstream's provider of them opens connections to etcd by itself.
// The subresources that would call a kubelet (log, exec, proxy) are left out.
func (s *Server) core() server.APIGroupInfo {
	nodes := must(node.NewStorage(s.etcd, kubelet.KubeletClientConfig{}, nil))
	pods := must(pod.NewStorage(s.etcd, nil, nil, s.client.PolicyV1(), everyone))
	controllers := must(replicationcontroller.NewStorage(s.etcd))
	secrets := must(secret.NewREST(s.etcd))
	accounts := must(serviceaccount.NewREST(s.etcd, unsigned{}, []string{"https://kubernetes.default.svc.cluster.local"}, everyone, 0,
		pods.Pod.Store, secrets, nodes.Node.Store, nil, nil, false, 0))
	all := registries{
		"configmaps": must(configmap.NewREST(s.etcd)), "endpoints": must(endpoint.NewREST(s.etcd)), "events": must(event.NewREST(s.etcd, 0)),
		"limitranges": must(limitrange.NewREST(s.etcd)), "podtemplates": must(podtemplate.NewREST(s.etcd)), "secrets": secrets,
		"nodes": nodes.Node, "nodes/status": nodes.Status, "serviceaccounts": accounts, "serviceaccounts/token": accounts.Token,
		"pods": pods.Pod, "pods/status": pods.Status, "pods/binding": pods.Binding, "pods/eviction": pods.Eviction, "pods/resize": pods.Resize,
		"pods/ephemeralcontainers": pods.EphemeralContainers, "bindings": pods.LegacyBinding,
		"replicationcontrollers": controllers.Controller, "replicationcontrollers/status": controllers.Status, "replicationcontrollers/scale": controllers.Scale,
	}
	s.addWithStatus(all)
	group := server.NewDefaultAPIGroupInfo("", legacyscheme.Scheme, legacyscheme.ParameterCodec, legacyscheme.Codecs)
	group.VersionedResourcesStorageMap["v1"] = all
	return group
}

// addWithStatus adds the registries whose constructors return their subresources one by one.
func (s *Server) addWithStatus(all registries) {
	var err error
	all["namespaces"], all["namespaces/status"], all["namespaces/finalize"], err = namespace.NewREST(s.etcd)
	check(err)
	all["persistentvolumes"], all["persistentvolumes/status"], err = persistentvolume.NewREST(s.etcd)
	check(err)
	all["persistentvolumeclaims"], all["persistentvolumeclaims/status"], err = persistentvolumeclaim.NewREST(s.etcd)
	check(err)
	all["resourcequotas"], all["resourcequotas/status"], err = resourcequota.NewREST(s.etcd)
	check(err)
	s.addresses, s.ports = must(ipallocator.NewInMemory(serviceNetwork)), must(portallocator.NewInMemory(nodePorts))
	addresses := map[core.IPFamily]ipallocator.Interface{core.IPv4Protocol: s.addresses}
	all["services"], all["services/status"], _, err = service.NewREST(s.etcd, core.IPv4Protocol, addresses, s.ports, nil, nil, nil)
	check(err)
}

// unsigned stands in for the signer of tokens.
type unsigned struct{}

func (unsigned) GenerateToken(context.Context, *jwt.Claims, any) (string, error) { return "token", nil }
