package upstream

import (
	"strconv"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	extensions "k8s.io/apiextensions-apiserver/pkg/apiserver"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/client-go/kubernetes/scheme"
	netutils "k8s.io/utils/net"
)

// Stored is an object with its own resource version, UID and times.
type Stored struct {
	Resource        schema.GroupResource
	Namespace, Name string
	JSON            string
}

// Load replaces all that the server holds, without admission or validation. Upstream adds its defaults to what it reads.
func (s *Server) Load(revision int64, objects []Stored) {
	next := make(map[string]Stored, len(objects))
	for _, obj := range objects {
		next[keyOf(obj.Resource, obj.Namespace, obj.Name)] = obj
	}
	for key, was := range s.loaded {
		if next[key] != was {
			s.etcd.written[key] = true
			if cache := s.caches[was.Resource]; cache != nil {
				check(cache.Delete(typed(was)))
			}
		}
	}
	for key := range s.etcd.written {
		delete(s.etcd.keys, key)
	}
	for key, obj := range next {
		if s.etcd.keys[key] == nil {
			s.store(key, obj)
		}
	}
	if len(s.etcd.written) > 0 || s.loaded == nil {
		s.allocate(objects)
	}
	clear(s.etcd.written)
	s.loaded, s.etcd.revision = next, revision
}

// store writes an object in the bytes that upstream would write, by which it recognizes an update that changes nothing.
func (s *Server) store(key string, stored Stored) {
	codec := codecOf(storedAs(stored.Resource).Group)
	obj := must(runtime.Decode(codec, []byte(stored.JSON)))
	revision := must(strconv.ParseInt(must(meta.Accessor(obj)).GetResourceVersion(), 10, 64))
	check(storage.APIObjectVersioner{}.PrepareObjectForStorage(obj))
	s.etcd.put(key, must(runtime.Encode(codec, obj)), revision)
	if cache := s.caches[stored.Resource]; cache != nil {
		check(cache.Add(typed(stored)))
	}
}

// typed returns a built-in object as an informer has it.
func typed(obj Stored) runtime.Object {
	if obj.Resource.Group == apiextensionsv1.GroupName {
		return must(runtime.Decode(extensions.Codecs.UniversalDecoder(apiextensionsv1.SchemeGroupVersion), []byte(obj.JSON)))
	}
	return must(runtime.Decode(scheme.Codecs.UniversalDeserializer(), []byte(obj.JSON)))
}

// allocate marks exactly the addresses and node ports of these Services as taken. Like upstream's repair loop, it passes over invalid ones.
func (s *Server) allocate(objects []Stored) {
	check(s.addresses.Restore(serviceNetwork, nil))
	check(s.ports.Restore(nodePorts, nil))
	for _, obj := range objects {
		if obj.Resource != corev1.Resource("services") {
			continue
		}
		spec := typed(obj).(*corev1.Service).Spec
		if address := netutils.ParseIPSloppy(spec.ClusterIP); address != nil {
			_ = s.addresses.Allocate(address)
		}
		_ = s.ports.Allocate(int(spec.HealthCheckNodePort))
		for _, port := range spec.Ports {
			_ = s.ports.Allocate(int(port.NodePort))
		}
	}
}
