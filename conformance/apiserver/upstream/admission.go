package upstream

import (
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/admission/initializer"
	"k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/client-go/informers"
	"k8s.io/kubernetes/plugin/pkg/admission/defaulttolerationseconds"
	"k8s.io/kubernetes/plugin/pkg/admission/limitranger"
	"k8s.io/kubernetes/plugin/pkg/admission/podtopologylabels"
	"k8s.io/kubernetes/plugin/pkg/admission/priority"
	"k8s.io/kubernetes/plugin/pkg/admission/serviceaccount"
	"k8s.io/kubernetes/plugin/pkg/admission/storage/persistentvolume/resize"
	"k8s.io/kubernetes/plugin/pkg/admission/storage/storageclass/setdefault"
	"k8s.io/kubernetes/plugin/pkg/admission/storage/storageobjectinuseprotection"
)

// plugins are the default admission plugins that the simulator models, in upstream's order. ResourceQuota is missing, since it needs a controller.
var plugins = []func(*admission.Plugins){
	lifecycle.Register, limitranger.Register, serviceaccount.Register, priority.Register, defaulttolerationseconds.Register, setdefault.Register,
	storageobjectinuseprotection.Register, resize.Register, podtopologylabels.Register,
}

// cached are the resources that these plugins read.
var cached = []schema.GroupVersionResource{
	corev1.SchemeGroupVersion.WithResource("namespaces"), corev1.SchemeGroupVersion.WithResource("limitranges"),
	corev1.SchemeGroupVersion.WithResource("serviceaccounts"), corev1.SchemeGroupVersion.WithResource("nodes"),
	schedulingv1.SchemeGroupVersion.WithResource("priorityclasses"), storagev1.SchemeGroupVersion.WithResource("storageclasses"),
}

// admission returns the chain of plugins. Their informers never start: Load fills their caches.
func (s *Server) admission(factory informers.SharedInformerFactory) admission.Interface {
	for _, resource := range cached {
		s.caches[resource.GroupResource()] = must(factory.ForResource(resource)).Informer().GetStore()
	}
	setup := initializer.New(s.client, nil, factory, everyone, utilfeature.DefaultFeatureGate, nil, nil, nil)
	var chain []admission.Interface
	for _, register := range plugins {
		one := admission.NewPlugins()
		register(one)
		plugin := must(one.InitPlugin(one.Registered()[0], nil, setup))
		if waits, ok := plugin.(interface{ SetReadyFunc(admission.ReadyFunc) }); ok {
			waits.SetReadyFunc(func() bool { return true })
		}
		chain = append(chain, plugin)
	}
	return admission.NewChainHandler(chain...)
}
