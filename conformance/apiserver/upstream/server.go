// Package upstream is Kubernetes' own API server as an http.Handler: its routes, handlers, admission, registries and storage.
//
// Stand-ins are etcd (a map), the caches that admission reads (filled by Load), and the user (always an administrator).
// No controller runs, nothing listens, and there is no watch cache. Mistakes in setting it up panic.
package upstream

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	extensions "k8s.io/apiextensions-apiserver/pkg/apiserver"
	definitioninformers "k8s.io/apiextensions-apiserver/pkg/client/informers/externalversions"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/apiserver/pkg/authorization/authorizerfactory"
	"k8s.io/apiserver/pkg/endpoints"
	"k8s.io/apiserver/pkg/endpoints/filters"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/server"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/apiserver/pkg/util/webhook"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	"k8s.io/kubernetes/pkg/registry/core/service/ipallocator"
	"k8s.io/kubernetes/pkg/registry/core/service/portallocator"
)

// maxBody is the API server's default limit of a request.
const maxBody = 3 << 20

var everyone = authorizerfactory.NewAlwaysAllowAuthorizer()

// Server answers one request at a time. Create it with New.
type Server struct {
	http.Handler
	etcd      *etcd
	client    kubernetes.Interface // calls the handler
	admit     admission.Interface
	caches    map[schema.GroupResource]cache.Store // of the informers that admission and the handler of custom resources read
	loaded    map[string]Stored                    // by key
	addresses *ipallocator.Range
	ports     *portallocator.PortAllocator
}

// New returns a server without objects.
func New() *Server {
	// Only this way of reading lists needs more of etcd. It changes no answer.
	check(utilfeature.DefaultMutableFeatureGate.Set("EtcdRangeStream=false"))
	// The handlers of errors log and pause. They count from a real time, which would move the clock of a test in virtual time.
	utilruntime.ErrorHandlers = nil
	s := &Server{etcd: &etcd{keys: map[string]*mvccpb.KeyValue{}, written: map[string]bool{}}, caches: map[schema.GroupResource]cache.Store{}}
	s.client = must(kubernetes.NewForConfig(&rest.Config{Host: "http://upstream.invalid", Transport: s, QPS: -1}))
	s.admit = s.admission(informers.NewSharedInformerFactory(s.client, 0))
	routes := server.NewAPIServerHandler("upstream", legacyscheme.Codecs, chain, nil)
	source := ModuleDir("k8s.io/kubernetes")
	for _, group := range s.groups() {
		for name := range group.VersionedResourcesStorageMap {
			version := schema.GroupVersion{Group: group.PrioritizedVersions[0].Group, Version: name}
			_, _, err := s.endpoints(group, version, schemas(source, version)).InstallREST(routes.GoRestfulContainer)
			check(err)
		}
	}
	routes.NonGoRestfulMux.HandlePrefix("/apis/", s.customResources(schemas(source, schema.GroupVersion{Group: "apps", Version: "v1"})))
	s.Handler = routes
	return s
}

// RoundTrip answers a request without a connection.
func (s *Server) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Body == nil {
		req.Body = http.NoBody
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, req)
	return w.Result(), nil
}

// chain has those of the API server's filters that shape an answer to an administrator.
func chain(routes http.Handler) http.Handler {
	var handler http.Handler = http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		admin := &user.DefaultInfo{Name: "admin", Groups: []string{user.SystemPrivilegedGroup}}
		routes.ServeHTTP(w, req.WithContext(request.WithUser(req.Context(), admin)))
	})
	handler = filters.WithWarningRecorder(handler)
	handler = filters.WithRequestInfo(handler, server.NewRequestInfoResolver(&server.Config{LegacyAPIGroupPrefixes: sets.NewString(server.DefaultLegacyAPIPrefix)}))
	return filters.WithAuditInit(handler)
}

// endpoints describes one version of a group to upstream's installer of routes.
func (s *Server) endpoints(group server.APIGroupInfo, version schema.GroupVersion, types map[string]*spec.Schema) *endpoints.APIGroupVersion {
	root := server.APIGroupPrefix
	if version.Group == "" {
		root = server.DefaultLegacyAPIPrefix
	}
	return &endpoints.APIGroupVersion{
		Root: root, GroupVersion: version, Storage: group.VersionedResourcesStorageMap[version.Version],
		OptionsExternalVersion: group.OptionsExternalVersion, MetaGroupVersion: group.MetaGroupVersion,
		Serializer: group.NegotiatedSerializer, ParameterCodec: group.ParameterCodec,
		Typer: group.Scheme, Creater: group.Scheme, Convertor: group.Scheme, ConvertabilityChecker: group.Scheme, Defaulter: group.Scheme,
		UnsafeConvertor: runtime.UnsafeObjectConvertor(group.Scheme), Namer: meta.NewAccessor(),
		TypeConverter:              must(managedfields.NewTypeConverter(types, false)),
		EquivalentResourceRegistry: runtime.NewEquivalentResourceRegistry(),
		Authorizer:                 everyone, Admit: s.admit, MinRequestTimeout: time.Hour, MaxRequestBodyBytes: maxBody,
	}
}

// customResources returns upstream's handler of the kinds that definitions add. types must include those of metadata and of Scale.
func (s *Server) customResources(types map[string]*spec.Schema) http.Handler {
	informer := definitioninformers.NewSharedInformerFactory(nil, 0).Apiextensions().V1().CustomResourceDefinitions()
	s.caches[definitions] = informer.Informer().GetStore()
	asIs := func(resolver webhook.AuthenticationInfoResolver) webhook.AuthenticationInfoResolver { return resolver }
	return must(extensions.NewCustomResourceDefinitionHandler(nil, nil, informer, http.NotFoundHandler(), s.etcd, s.admit, nil,
		webhook.NewDefaultServiceResolver(), asIs, 1, everyone, time.Minute, time.Hour, types, maxBody))
}

// schemas reads the types of a group from the OpenAPI documents in upstream's source.
func schemas(source string, version schema.GroupVersion) map[string]*spec.Schema {
	name := "apis__" + version.Group + "__" + version.Version
	if version.Group == "" {
		name = "api__v1"
	}
	var document struct {
		Components struct{ Schemas map[string]*spec.Schema }
	}
	check(json.Unmarshal(must(os.ReadFile(filepath.Join(source, "api", "openapi-spec", "v3", name+"_openapi.json"))), &document))
	return document.Components.Schemas
}

// ModuleDir returns the folder with the source of a module that this one requires.
func ModuleDir(module string) string {
	return strings.TrimSpace(string(must(exec.Command("go", "list", "-m", "-f", "{{.Dir}}", module).Output())))
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
