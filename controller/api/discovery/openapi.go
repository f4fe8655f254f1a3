package discovery

import (
	"slices"
	"strings"

	openapiv2 "github.com/google/gnostic-models/openapiv2"
	"google.golang.org/protobuf/proto"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/api"
)

// node is an object in an OpenAPI document.
type node = map[string]any

// spec collects the paths and the schemas of one document, in OpenAPI v2 or v3.
type spec struct {
	v3             bool
	paths, schemas node
}

// openAPIIndex lists the documents of v3. The addresses have no hash, since that would take building them all; clients use the ETag instead.
func openAPIIndex(all groups) node {
	paths := node{}
	for _, v := range all.versions() {
		paths[v.path()[1:]] = node{"serverRelativeURL": "/openapi/v3" + v.path()}
	}
	return node{"paths": paths}
}

func openAPIV3(v *groupVersion, version string) node {
	s := spec{true, node{}, node{}}
	s.add(v)
	return node{"openapi": "3.0.0", "info": node{"title": "Kubernetes", "version": version}, "paths": s.paths, "components": node{"schemas": s.schemas}}
}

func openAPIV2(all groups, version string) node {
	s := spec{false, node{}, node{}}
	for _, v := range all.versions() {
		s.add(v)
	}
	return node{"swagger": "2.0", "info": node{"title": "Kubernetes", "version": version}, "paths": s.paths, "definitions": s.schemas}
}

func asProtobuf(v2 []byte) ([]byte, error) {
	document, err := openapiv2.ParseDocument(v2)
	if err != nil {
		return nil, err
	}
	return proto.MarshalOptions{Deterministic: true}.Marshal(document)
}

// endpoint is one path, and what it takes and returns.
type endpoint struct {
	*api.Resource
	path   string
	kind   schema.GroupVersionKind
	object string // the names of the schemas
	list   string
}

func (s spec) add(v *groupVersion) {
	for _, r := range v.resources {
		e := endpoint{Resource: r, path: v.path() + "/" + r.Plural, kind: r.GVK, object: s.kindSchema(r)}
		if slices.Contains(r.Verbs, "list") {
			e.list = s.listSchema(r, e.object)
		}
		if r.Namespaced {
			s.addPath(e, r.Verbs, "list")
			e.path = v.path() + "/namespaces/{namespace}/" + r.Plural
		}
		s.addPath(e, r.Verbs, "list", "create", "deletecollection")
		e.path += "/{name}"
		s.addPath(e, r.Verbs, "get", "update", "patch", "delete")
		for _, sub := range r.Subresources {
			part := endpoint{Resource: r, path: e.path + "/" + sub.Name, kind: sub.GVK, object: e.object}
			if strings.HasSuffix(sub.GVK.Kind, "Options") { // exec and the like, which are refused
				continue
			}
			if sub.GVK != r.GVK {
				part.object = s.named(s.typeSchema(sub.Type), sub.GVK)
			}
			s.addPath(part, sub.Verbs, "get", "create", "update", "patch")
		}
	}
}

// verbs has the HTTP method of each verb, its x-kubernetes-action and its query parameters.
var verbs = map[string]struct{ method, action, query string }{
	"get":              {"get", "get", ""},
	"list":             {"get", "list", "allowWatchBookmarks " + selecting + " sendInitialEvents timeoutSeconds watch"},
	"create":           {"post", "post", writing},
	"update":           {"put", "put", writing},
	"patch":            {"patch", "patch", writing + " force"},
	"delete":           {"delete", "delete", deleting},
	"deletecollection": {"delete", "deletecollection", deleting + " " + selecting},
}

const (
	selecting = "continue fieldSelector labelSelector limit resourceVersion resourceVersionMatch"
	writing   = "dryRun fieldManager fieldValidation" // without fieldValidation, kubectl checks manifests itself
	deleting  = "dryRun gracePeriodSeconds orphanDependents propagationPolicy"
)

// addPath adds a path with those of some verbs that are allowed, if any is.
func (s spec) addPath(e endpoint, allowed []string, possible ...string) {
	item := node{}
	for _, verb := range possible {
		if slices.Contains(allowed, verb) {
			item[verbs[verb].method] = s.operation(e, verb)
		}
	}
	if len(item) == 0 {
		return
	}
	parameters := []node{s.parameter("pretty", "query")}
	for _, name := range []string{"name", "namespace"} {
		if strings.Contains(e.path, "{"+name+"}") {
			parameters = append(parameters, s.parameter(name, "path"))
		}
	}
	item["parameters"], s.paths[e.path] = parameters, item
}

func (s spec) operation(e endpoint, verb string) node {
	media := []string{runtime.ContentTypeJSON, runtime.ContentTypeYAML}
	if e.Type != nil && !e.Custom {
		media = append(media, runtime.ContentTypeProtobuf)
	}
	op, parameters := node{"x-kubernetes-action": verbs[verb].action, kindExtension: metav1.GroupVersionKind(e.kind)}, []node{}
	for name := range strings.FieldsSeq(verbs[verb].query) {
		parameters = append(parameters, s.parameter(name, "query"))
	}
	if takes, body := s.body(e, verb, media); body != nil && s.v3 {
		op["requestBody"] = node{"required": true, "content": content(takes, body)}
	} else if body != nil {
		op["consumes"], parameters = takes, append(parameters, node{"name": "body", "in": "body", "required": true, "schema": body})
	}
	result := s.ref(e.object)
	switch verb {
	case "list":
		result = s.ref(e.list)
	case "delete", "deletecollection":
		result = s.ref(s.metaSchema(metav1.Status{}))
	}
	response := node{"description": "OK"}
	if s.v3 {
		response["content"] = content(media, result)
	} else {
		op["produces"], response["schema"] = media, result
	}
	op["parameters"], op["responses"] = parameters, node{"200": response}
	return op
}

// body returns the types and the schema of what a verb takes. kubectl apply reads from the types which kind of patch it may send.
func (s spec) body(e endpoint, verb string, media []string) ([]string, node) {
	switch verb {
	case "create", "update":
		return media, s.ref(e.object)
	case "patch":
		patches := []string{string(types.JSONPatchType), string(types.MergePatchType), string(types.ApplyYAMLPatchType)}
		if e.Type != nil && !e.Custom {
			patches = append(patches, string(types.StrategicMergePatchType))
		}
		return patches, s.ref(s.metaSchema(metav1.Patch{}))
	}
	return nil, nil
}

func content(media []string, schema node) node {
	all := node{}
	for _, one := range media {
		all[one] = node{"schema": schema}
	}
	return all
}

func (s spec) parameter(name, in string) node {
	of := "string"
	switch name {
	case "allowWatchBookmarks", "sendInitialEvents", "watch", "force", "orphanDependents":
		of = "boolean"
	case "limit", "timeoutSeconds", "gracePeriodSeconds":
		of = "integer"
	}
	p := node{"name": name, "in": in}
	if in == "path" {
		p["required"] = true
	}
	if s.v3 {
		p["schema"] = node{"type": of}
	} else {
		p["type"] = of
	}
	return p
}
