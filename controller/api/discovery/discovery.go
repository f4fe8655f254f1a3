// Package discovery has the documents in which an API server describes itself: its version, its groups and resources, and OpenAPI v2 and v3.
// Each is built when a client first asks for it.
package discovery

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/version"

	"statefulsim/controller/api"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// Documents are those of one cluster. Its methods may be called from any goroutine.
type Documents struct {
	minor int

	mu          sync.Mutex
	definitions []*unstructured.Unstructured // from which the cached documents were built
	cached      map[name]Document
}

// Document is an answer. Its bytes are shared.
type Document struct {
	ContentType string
	ETag        string // with its quotes, for the header of that name
	Body        []byte
}

// name identifies a document.
type name struct{ path, contentType string }

// New returns the documents of a cluster that runs Kubernetes 1.minor.
func New(minor int) *Documents { return &Documents{minor: minor} }

// Owns reports whether a path, with or without a query, is one for Get rather than for package api.
func Owns(path string) bool {
	switch parts := strings.Split(cleaned(path), "/")[1:]; parts[0] {
	case "", "version":
		return len(parts) == 1
	case "api":
		return len(parts) <= 2
	case "apis":
		return len(parts) <= 3
	default:
		return parts[0] == "openapi"
	}
}

func cleaned(path string) string {
	path, _, _ = strings.Cut(path, "?")
	return "/" + strings.Trim(path, "/")
}

// Get returns the document that a request asks for, or an error for api.Failure.
func (d *Documents) Get(view *store.View, req api.Request) (Document, error) {
	if req.Method != http.MethodGet && req.Method != http.MethodHead {
		return Document{}, api.ErrNoMethod
	}
	n := name{path: cleaned(req.Path)}
	if n.contentType = negotiate(n.path, req.Accept); n.contentType == "" {
		return Document{}, apierrors.NewGenericServerResponse(http.StatusNotAcceptable, "", metav1.Unversioned.WithResource("").GroupResource(), "", "", 0, false)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if present := slices.Collect(view.Resources(kinds.Definitions)); d.cached == nil || !slices.Equal(present, d.definitions) {
		d.definitions, d.cached = present, map[name]Document{}
	}
	if doc, known := d.cached[n]; known {
		return doc, nil
	}
	body, err := d.build(n, groupsOf(slices.DeleteFunc(api.Resources(view), d.tooNew)))
	if err != nil {
		return Document{}, err
	}
	d.cached[n] = Document{n.contentType, fmt.Sprintf(`"%X"`, sha256.Sum256(body)), body}
	return d.cached[n], nil
}

// The types of the documents. A client asks for protobuf with an @ in the type, which a Content-Type must not have.
const (
	plainJSON      = "application/json"
	aggregatedJSON = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
	protobufV2     = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"
)

// negotiate returns the first type in an Accept header that the document has, or "".
func negotiate(path, accept string) string {
	for clause := range strings.SplitSeq(strings.ReplaceAll(accept, " ", ""), ",") {
		switch parts := strings.Split(clause, ";"); {
		case slices.Contains(parts, "as=APIGroupDiscoveryList"):
			if parts[0] == plainJSON && slices.Contains(parts, "v=v2") && (path == "/api" || path == "/apis") {
				return aggregatedJSON
			}
		case path == "/openapi/v2" && strings.Replace(parts[0], "@", ".", 1) == protobufV2:
			return protobufV2
		case slices.Contains([]string{"", plainJSON, "application/*", "*/*"}, parts[0]):
			return plainJSON
		}
	}
	return ""
}

// since has the minor versions in which kinds reached v1, for those that did after 1.34.
var since = map[string]int{"MutatingAdmissionPolicy": 36, "MutatingAdmissionPolicyBinding": 36, "ClusterTrustBundle": 37}

func (d *Documents) tooNew(r *api.Resource) bool { return !r.Custom && since[r.GVK.Kind] > d.minor }

func (d *Documents) build(n name, all groups) ([]byte, error) {
	content := d.content(n, all)
	if content == nil {
		return nil, api.ErrNoPath
	}
	body, err := json.Marshal(content)
	if err != nil || n.contentType != protobufV2 {
		return append(body, '\n'), err
	}
	return asProtobuf(body)
}

// content returns what a document says, or nil if there is none with that name.
func (d *Documents) content(n name, all groups) any {
	switch {
	case n.contentType == aggregatedJSON:
		return all.aggregated(n.path == "/api")
	case n.path == "/":
		return all.rootPaths()
	case n.path == "/version":
		return d.version()
	case n.path == "/api":
		return metav1.APIVersions{TypeMeta: metav1.TypeMeta{Kind: "APIVersions"}, Versions: []string{"v1"}, ServerAddressByClientCIDRs: []metav1.ServerAddressByClientCIDR{}}
	case n.path == "/apis":
		return all.list()
	case n.path == "/openapi/v2":
		return openAPIV2(all, d.version().GitVersion)
	case n.path == "/openapi/v3":
		return openAPIIndex(all)
	}
	for _, g := range all {
		if n.path == "/apis/"+g.name {
			return g.described(metav1.TypeMeta{Kind: "APIGroup", APIVersion: "v1"})
		}
		for _, v := range g.versions {
			switch n.path {
			case v.path():
				return v.list()
			case "/openapi/v3" + v.path():
				return openAPIV3(v, d.version().GitVersion)
			}
		}
	}
	return nil
}

func (d *Documents) version() version.Info {
	minor := strconv.Itoa(d.minor)
	return version.Info{Major: "1", Minor: minor, EmulationMajor: "1", EmulationMinor: minor, MinCompatibilityMajor: "1", MinCompatibilityMinor: strconv.Itoa(d.minor - 1),
		GitVersion: "v1." + minor + ".0", GitTreeState: "clean", BuildDate: "1970-01-01T00:00:00Z", GoVersion: runtime.Version(), Compiler: runtime.Compiler, Platform: "linux/amd64"}
}
