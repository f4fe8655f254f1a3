package api

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/store"
)

// reviews reports whether the target answers a question and stores nothing.
func (t Target) reviews() bool {
	return t.Subresource == "token" || t.GVK.Group == authenticationv1.GroupName || t.GVK.Group == authorizationv1.GroupName
}

// review writes the answer into the status of a review. The cluster authorizes nothing: every client is its administrator.
func (w *writing) review(obj store.Object) error {
	allowed := authorizationv1.SubjectAccessReviewStatus{Allowed: true, Reason: "the simulated cluster allows everything"}
	all := []string{"*"}
	switch o := obj.(type) {
	case *authorizationv1.SelfSubjectAccessReview:
		o.Status = allowed
	case *authorizationv1.SubjectAccessReview:
		o.Status = allowed
	case *authorizationv1.LocalSubjectAccessReview:
		o.Status = allowed
	case *authorizationv1.SelfSubjectRulesReview:
		o.Status = authorizationv1.SubjectRulesReviewStatus{ResourceRules: []authorizationv1.ResourceRule{{Verbs: all, APIGroups: all, Resources: all}},
			NonResourceRules: []authorizationv1.NonResourceRule{{Verbs: all, NonResourceURLs: all}}}
	case *authenticationv1.SelfSubjectReview:
		o.CreationTimestamp = metav1.NewTime(w.client.Now)
		o.Status.UserInfo = authenticationv1.UserInfo{Username: "kubernetes-admin", Groups: []string{"system:masters", "system:authenticated"}}
	case *authenticationv1.TokenReview:
		if o.Spec.Token == "" {
			return apierrors.NewBadRequest("token is required for TokenReview in authentication")
		}
		o.Status = w.reviewToken(o.Spec)
	case *authenticationv1.TokenRequest:
		return w.issueToken(o)
	}
	return nil
}

// tokenClaims are the content of a service account's token. That is a JWT without a signature: it protects nothing.
type tokenClaims struct {
	Audiences []string `json:"aud"`
	Expires   int64    `json:"exp"`
	Issued    int64    `json:"iat"`
	Issuer    string   `json:"iss"`
	Subject   string   `json:"sub"`
	Cluster   struct {
		Namespace string `json:"namespace"`
		Account   struct {
			Name string `json:"name"`
			UID  string `json:"uid"`
		} `json:"serviceaccount"`
	} `json:"kubernetes.io"`
}

const tokenIssuer = "https://kubernetes.default.svc.cluster.local"

// issueToken answers a TokenRequest. Source: pkg/registry/core/serviceaccount/storage/token.go, pkg/apis/authentication/validation.
func (w *writing) issueToken(request *authenticationv1.TokenRequest) error {
	account, err := w.live()
	if err != nil {
		return err
	}
	if name := request.Name; name != "" && name != w.Name {
		gvk, _ := w.takes()
		return apierrors.NewInvalid(gvk.GroupKind(), w.Name,
			field.ErrorList{field.Invalid(field.NewPath("metadata", "name"), name, "must match the service account name if specified")})
	}
	if uid := request.UID; uid != "" && uid != account.GetUID() {
		return w.tokenConflict(w.Name, fmt.Errorf("the UID in the token request (%s) does not match the UID of the service account (%s)", uid, account.GetUID()))
	}
	spec := &request.Spec
	spec.ExpirationSeconds = cmp.Or(spec.ExpirationSeconds, new(int64(3600)))
	if seconds := *spec.ExpirationSeconds; seconds < 600 || seconds > 1<<32 {
		why := "may not specify a duration less than 10 minutes"
		if seconds > 600 {
			why = "may not specify a duration larger than 2^32 seconds"
		}
		gvk, _ := w.takes()
		return apierrors.NewInvalid(gvk.GroupKind(), "", field.ErrorList{field.Invalid(field.NewPath("spec", "expirationSeconds"), seconds, why)})
	}
	if err := w.checkBound(spec.BoundObjectRef); err != nil {
		return err
	}
	request.UID, request.ManagedFields = account.GetUID(), w.tokenManagers(request)
	if len(spec.Audiences) == 0 {
		spec.Audiences = []string{tokenIssuer}
	}
	now := w.client.Now.Unix()
	claims := tokenClaims{Audiences: spec.Audiences, Expires: now + *spec.ExpirationSeconds, Issued: now, Issuer: tokenIssuer,
		Subject: "system:serviceaccount:" + w.Namespace + ":" + w.Name}
	claims.Cluster.Namespace, claims.Cluster.Account.Name, claims.Cluster.Account.UID = w.Namespace, w.Name, string(account.GetUID())
	text, err := json.Marshal(claims)
	encode := base64.RawURLEncoding.EncodeToString
	request.Name, request.CreationTimestamp = w.Name, metav1.NewTime(time.Unix(now, 0))
	request.Status = authenticationv1.TokenRequestStatus{Token: encode([]byte(`{"alg":"none"}`)) + "." + encode(text) + ".",
		ExpirationTimestamp: metav1.NewTime(time.Unix(claims.Expires, 0))}
	return err
}

func (w *writing) tokenConflict(name string, why error) error {
	return apierrors.NewConflict(schema.GroupResource{Group: authenticationv1.GroupName, Resource: "TokenRequest"}, name, why)
}

// tokenManagers returns the managedFields of a request for a token. The kind is never merged, so it has no schema to derive them from.
func (w *writing) tokenManagers(request *authenticationv1.TokenRequest) []metav1.ManagedFieldsEntry {
	fields := `"f:expirationSeconds":{}`
	if request.Spec.BoundObjectRef != nil {
		fields = `"f:boundObjectRef":{},` + fields
	}
	if request.Spec.Audiences != nil {
		fields = `"f:audiences":{},` + fields
	}
	return []metav1.ManagedFieldsEntry{{Manager: cmp.Or(w.manager(), "unknown"), Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: request.APIVersion,
		Time: new(metav1.NewTime(w.client.Now)), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{` + fields + `}}`), Subresource: w.Subresource}}
}

// checkBound refuses a token for a pod, a Secret or a node that does not exist, or has been replaced.
func (w *writing) checkBound(ref *authenticationv1.BoundObjectReference) error {
	if ref == nil {
		return nil
	}
	kind, known := store.KindFor(ref.APIVersion, ref.Kind)
	key := store.Key{Kind: kind, Name: ref.Name}
	if kind != store.Node {
		key.Namespace = w.Namespace
	}
	switch obj, exists := w.client.View().Object(key); {
	case known && !exists:
		return apierrors.NewNotFound(kind.GroupResource(), ref.Name)
	case known && ref.UID != "" && ref.UID != obj.GetUID():
		return w.tokenConflict(ref.Name, fmt.Errorf("the UID in the bound object reference (%s) does not match the UID in record. "+
			"The object might have been deleted and then recreated", ref.UID))
	}
	return nil
}

// reviewToken accepts a token of issueToken until it expires or its account is deleted.
func (w *writing) reviewToken(spec authenticationv1.TokenReviewSpec) authenticationv1.TokenReviewStatus {
	var claims tokenClaims
	_, payload, _ := strings.Cut(strings.TrimSuffix(spec.Token, "."), ".")
	text, err := base64.RawURLEncoding.DecodeString(payload)
	if err != nil || json.Unmarshal(text, &claims) != nil {
		return authenticationv1.TokenReviewStatus{Error: "invalid bearer token"}
	}
	if len(spec.Audiences) == 0 {
		spec.Audiences = []string{tokenIssuer}
	}
	audiences := slices.DeleteFunc(claims.Audiences, func(name string) bool { return !slices.Contains(spec.Audiences, name) })
	in := claims.Cluster.Namespace
	switch account, exists := store.Get[*corev1.ServiceAccount](w.client.View(), in, claims.Cluster.Account.Name); {
	case !exists || string(account.UID) != claims.Cluster.Account.UID:
		return authenticationv1.TokenReviewStatus{Error: "invalid bearer token: its service account does not exist"}
	case w.client.Now.Unix() >= claims.Expires:
		return authenticationv1.TokenReviewStatus{Error: "invalid bearer token: it has expired"}
	case len(audiences) == 0:
		return authenticationv1.TokenReviewStatus{Error: "invalid bearer token: it is for other audiences"}
	}
	return authenticationv1.TokenReviewStatus{Authenticated: true, Audiences: audiences, User: authenticationv1.UserInfo{Username: claims.Subject,
		UID: claims.Cluster.Account.UID, Groups: []string{"system:serviceaccounts", "system:serviceaccounts:" + in, "system:authenticated"}}}
}
