package api

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/store"
)

// Target is what the path of a request names.
type Target struct {
	*Resource
	Namespace   string // "" for all namespaces, or for a kind without any
	Name        string // "" for the collection
	Subresource string
	Query       url.Values // a path that begins with watch/ sets watch=true here
}

// Parse returns the target of a path with its query. The view supplies the definitions of custom kinds. A path that names no served resource
// is ErrNoPath. Source: k8s.io/apiserver pkg/endpoints/request/requestinfo.go:NewRequestInfo.
func Parse(view *store.View, path string) (Target, error) {
	path, query, _ := strings.Cut(path, "?")
	path, err := url.PathUnescape(path)
	if err != nil {
		return Target{}, apierrors.NewBadRequest(err.Error())
	}
	var t Target
	t.Query, _ = url.ParseQuery(query) // like net/http, it skips malformed pairs
	group, version, parts := splitPath(path)
	if len(parts) > 1 && parts[0] == "watch" {
		parts = parts[1:]
		t.Query.Set("watch", "true")
	}
	if len(parts) > 2 && parts[0] == "namespaces" && (group != "" || parts[2] != "status" && parts[2] != "finalize") {
		t.Namespace, parts = parts[1], parts[2:]
	}
	if len(parts) == 0 || len(parts) > 3 && parts[2] != "proxy" {
		return Target{}, ErrNoPath
	}
	parts = append(parts, "", "")
	t.Resource, t.Name, t.Subresource = Find(view, group, version, parts[0]), parts[1], parts[2]
	if t.Resource == nil && group == "metrics.k8s.io" {
		return Target{}, errNoMetrics
	}
	if t.lacksSubresource() {
		return Target{}, apierrors.NewNotFound(t.GroupResource(), t.Name)
	}
	if !t.served() {
		return Target{}, ErrNoPath
	}
	return t, nil
}

// splitPath returns the group and the version in a path, and the segments after them.
func splitPath(path string) (group, version string, rest []string) {
	switch parts := strings.Split(strings.Trim(path, "/"), "/"); {
	case slices.Contains(parts, ""):
	case len(parts) > 2 && parts[0] == "api":
		return "", parts[1], parts[2:]
	case len(parts) > 3 && parts[0] == "apis":
		return parts[1], parts[2], parts[3:]
	}
	return "", "", nil
}

// served reports whether the parts of the path fit the resource.
func (t Target) served() bool {
	if t.Resource == nil || t.Namespace != "" && !t.Namespaced || t.Namespace == "" && t.Namespaced && t.Name != "" {
		return false
	}
	_, has := t.Sub(t.Subresource)
	return has || t.Subresource == ""
}

// lacksSubresource reports whether the path names a subresource that a custom kind's definition lacks. Kubernetes then says that the object
// is missing. Source: k8s.io/apiextensions-apiserver pkg/apiserver/customresource_handler.go:ServeHTTP.
func (t Target) lacksSubresource() bool {
	whole := t
	whole.Subresource = ""
	return whole.served() && t.Custom && !t.served()
}

// Key returns the key under which the store has the named object.
func (t Target) Key() store.Key { return store.Key{Kind: t.Kind, Namespace: t.Namespace, Name: t.Name} }

// Verb returns the API's verb for an HTTP method on the target: get, list, watch, create, update, patch, delete or deletecollection.
// It returns ErrNoMethod if the target does not allow that.
func (t Target) Verb(method string) (string, error) {
	verb, allowed := t.verb(method), t.Verbs
	if sub, is := t.Sub(t.Subresource); is {
		allowed = sub.Verbs
	}
	if acrossNamespaces := t.Namespaced && t.Namespace == ""; !slices.Contains(allowed, verb) || acrossNamespaces && verb != "list" && verb != "watch" {
		return "", ErrNoMethod
	}
	return verb, nil
}

func (t Target) verb(method string) string {
	named := t.Name != ""
	switch get := method == http.MethodGet || method == http.MethodHead; {
	case get && t.Subresource == "" && isSet(t.Query, "watch"):
		return "watch"
	case get && named:
		return "get"
	case get:
		return "list"
	case method == http.MethodPost && (!named || t.Subresource != ""):
		return "create"
	case method == http.MethodPut && named:
		return "update"
	case method == http.MethodPatch && named:
		return "patch"
	case method == http.MethodDelete && named:
		return "delete"
	case method == http.MethodDelete:
		return "deletecollection"
	}
	return ""
}

// isSet reads a boolean parameter. Source: k8s.io/apimachinery pkg/runtime/conversion.go:Convert_Slice_string_To_bool.
func isSet(query url.Values, name string) bool {
	return query.Has(name) && query.Get(name) != "0" && !strings.EqualFold(query.Get(name), "false")
}
