package upstream

import (
	"context"
	"path"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	extensions "k8s.io/apiextensions-apiserver/pkg/apiserver"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/registry/generic"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/etcd3"
	"k8s.io/apiserver/pkg/storage/storagebackend"
	"k8s.io/apiserver/pkg/storage/storagebackend/factory"
	"k8s.io/apiserver/pkg/storage/value/encrypt/identity"
	"k8s.io/client-go/tools/cache"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
)

// storedAs returns the resource under which another is kept. The two groups of Events share their objects.
func storedAs(resource schema.GroupResource) schema.GroupResource {
	if resource.Group == "events.k8s.io" {
		resource.Group = ""
	}
	return resource
}

func prefixOf(resource schema.GroupResource) string { return "/" + storedAs(resource).String() }

func keyOf(resource schema.GroupResource, namespace, name string) string {
	return path.Join(prefixOf(resource), namespace, name)
}

// codecOf returns how a group's objects are stored: in protobuf as in a cluster, and custom ones in JSON.
func codecOf(group string) runtime.Codec {
	codecs, version := legacyscheme.Codecs, schema.GroupVersion{Group: group, Version: "v1"}
	switch {
	case group == apiextensionsv1.GroupName:
		codecs = extensions.Codecs
	case group == "autoscaling":
		version.Version = "v2"
	case !legacyscheme.Scheme.IsGroupRegistered(group):
		return unstructured.UnstructuredJSONScheme
	}
	protobuf, _ := runtime.SerializerInfoForMediaType(codecs.SupportedMediaTypes(), runtime.ContentTypeProtobuf)
	return codecs.CodecForVersions(protobuf.Serializer, codecs.UniversalDeserializer(), version, runtime.InternalGroupVersioner)
}

// GetRESTOptions gives a registry upstream's own storage for etcd 3, without the watch cache.
func (e *etcd) GetRESTOptions(resource schema.GroupResource, _ runtime.Object) (generic.RESTOptions, error) {
	config := storagebackend.Config{Codec: codecOf(storedAs(resource).Group)}
	return generic.RESTOptions{
		StorageConfig: config.ForResource(resource), Decorator: e.open, ResourcePrefix: prefixOf(resource),
		EnableGarbageCollection: true, DeleteCollectionWorkers: 1,
	}, nil
}

func (e *etcd) open(config *storagebackend.ConfigForResource, prefix string, _ func(runtime.Object) (string, error), newObject, newList func() runtime.Object,
	_ storage.AttrFunc, _ storage.IndexerFuncs, _ *cache.Indexers) (storage.Interface, factory.DestroyFunc, error) {
	client := &kubernetes.Client{Client: clientv3.NewCtxClient(context.Background()), Kubernetes: e} // has no endpoint, and so dials nothing
	versioner := storage.APIObjectVersioner{}
	store, err := etcd3.New(client, nil, config.Codec, newObject, newList, "", prefix, config.GroupResource, identity.NewEncryptCheckTransformer(),
		etcd3.NewDefaultLeaseManagerConfig(), etcd3.NewDefaultDecoder(config.Codec, versioner), versioner)
	return store, func() {}, err
}
