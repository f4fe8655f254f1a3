package api

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/munnerz/goautoneg"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Format is the form in which a client wants the answers for a target. The zero value is plain JSON, and suits a Status.
type Format struct {
	target Target
	media  string
	as     schema.GroupVersionKind // a Table or metadata instead of the object
	pretty bool
}

var answerMedia = []string{runtime.ContentTypeJSON, runtime.ContentTypeYAML, runtime.ContentTypeProtobuf}

// Negotiate picks the first format in a request's Accept that the target has. An error comes with a format that suits it. The target may be zero.
// Source: k8s.io/apiserver pkg/endpoints/handlers/negotiation/negotiate.go, pkg/endpoints/handlers/rest.go:AllowsMediaTypeTransform.
func Negotiate(t Target, req Request) (Format, error) {
	if req.Method == http.MethodPatch && t.Resource != nil && !slices.Contains(t.patchTypes(), req.contentType()) {
		f, _ := Negotiate(t, Request{Accept: req.Accept, Agent: req.Agent})
		return f, unknownFormat(t.patchTypes()) // upstream looks at that first
	}
	for _, clause := range goautoneg.ParseAccept(cmp.Or(req.Accept, "*/*")) {
		for _, media := range answerMedia {
			f := Format{target: t, media: media, pretty: clause.Params["pretty"] == "1" || wantsPretty(t, req.Agent),
				as: schema.GroupVersionKind{Group: clause.Params["g"], Version: clause.Params["v"], Kind: clause.Params["as"]}}
			named := clause.SubType == "*" && (clause.Type == "*" || clause.Type == "application") || clause.Type+"/"+clause.SubType == media
			if named && f.possible() {
				return f, nil
			}
		}
	}
	return Format{}, notAcceptable("only the following media types are accepted: " + strings.Join(answerMedia, ", "))
}

// wantsPretty reports whether JSON is indented: on request, and for programs that show it to people.
func wantsPretty(t Target, agent string) bool {
	if asked := t.Query.Get("pretty"); asked != "" {
		pretty, _ := strconv.ParseBool(asked)
		return pretty
	}
	return strings.HasPrefix(agent, "curl") || strings.HasPrefix(agent, "Wget") || strings.HasPrefix(agent, "Mozilla/5.0")
}

// The kinds that a client can ask for instead of objects.
const tableKind, partialKind, partialListKind = "Table", "PartialObjectMetadata", "PartialObjectMetadataList"

func (f Format) possible() bool {
	r := f.target.Resource
	if f.as.Empty() {
		return !f.binary() || r == nil || r.Type != nil && !r.Custom
	}
	return r != nil && f.as.Group == metav1.GroupName && slices.Contains([]string{"v1", "v1beta1"}, f.as.Version) &&
		(f.as.Kind == tableKind && !f.binary() && f.target.hasTable() || f.as.Kind == partialKind || f.as.Kind == partialListKind)
}

// hasTable reports whether the target can be shown as a Table. Source: the methods ConvertToTable in pkg/registry.
func (t Target) hasTable() bool {
	return t.Subresource == "" || t.Subresource == "scale" || t.Subresource == "status" && (t.Custom || t.GVK.Kind != "ResourceClaim")
}

func (f Format) binary() bool { return f.media == runtime.ContentTypeProtobuf }

// ContentType returns the header of that name.
func (f Format) ContentType() string { return cmp.Or(f.media, runtime.ContentTypeJSON) }

func notAcceptable(message string) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Code: http.StatusNotAcceptable, Reason: metav1.StatusReasonNotAcceptable, Message: message}}
}
