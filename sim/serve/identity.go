package serve

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"statefulsim/controller/words"
)

// The names that Kubernetes gives to users and groups. Source: k8s.io/apiserver pkg/authentication: user and serviceaccount.
const (
	accountPrefix   = "system:serviceaccount:"
	accountsGroup   = "system:serviceaccounts"
	anonymous       = "system:anonymous"
	authenticated   = "system:authenticated"
	unauthenticated = "system:unauthenticated"
	masters         = "system:masters"
)

// identity is who sends a request.
type identity struct {
	name   string
	groups []string
}

// AccountUser returns the name of the user for a ServiceAccount that is given as NAMESPACE/NAME.
func AccountUser(account string) (string, error) {
	namespace, name, _ := strings.Cut(account, "/")
	if len(validation.IsDNS1123Label(namespace)) > 0 || len(validation.IsDNS1123Subdomain(name)) > 0 {
		return "", fmt.Errorf("%s does not name a ServiceAccount: write NAMESPACE/NAME, such as default/operator", words.Quoted(account))
	}
	return accountPrefix + namespace + ":" + name, nil
}

// identify returns who a request says that it is from, or nil for the administrator. Nothing is verified. Go's clients send no token without
// TLS, and others cannot impersonate, so a ServiceAccount's user name also counts as its token.
// Source of the groups: k8s.io/apiserver pkg/endpoints/filters/impersonation.
func identify(r *http.Request) (*identity, error) {
	who := &identity{r.Header.Get(authenticationv1.ImpersonateUserHeader), slices.Clone(r.Header.Values(authenticationv1.ImpersonateGroupHeader))}
	if who.name == "" && len(who.groups) > 0 {
		return nil, badRequest("the request impersonates a group but no user: add one, as with kubectl --as")
	}
	if token, _ := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "); who.name == "" && strings.HasPrefix(token, accountPrefix) {
		who.name = token
	}
	if who.name == "" {
		return nil, nil
	}
	if account, is := strings.CutPrefix(who.name, accountPrefix); is && len(who.groups) == 0 && strings.Count(account, ":") == 1 {
		namespace, _, _ := strings.Cut(account, ":")
		who.groups = []string{accountsGroup, accountsGroup + ":" + namespace}
	}
	switch {
	case slices.Contains(who.groups, unauthenticated):
	case who.name == anonymous:
		who.groups = append(who.groups, unauthenticated)
	case !slices.Contains(who.groups, authenticated):
		who.groups = append(who.groups, authenticated)
	}
	return who, nil
}
