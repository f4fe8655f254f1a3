package apiserver

import (
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// reason is a known difference. Each covers single places in a reply, so the rest of that reply must still be equal.
type reason struct {
	name   string
	covers func(exchange, difference) bool
}

// known is the table in the README, which says why each is so. The first reason that covers a difference counts.
var known = []reason{
	{"columns", columns},
	{"routing", routing},
	{"watch cache", watchCache},
	{"wording", wording},
	{"lists of errors", listsOfErrors},
	{"managers", managers},
	{"fields that nothing reads", unfilled},
	{"refused or ignored", refusedOrIgnored},
	{"stored kinds", storedKinds},
	{"add-on kinds", addonKinds},
}

// ends returns a test of whether a path ends in a pattern.
func ends(pattern string) func(string) bool {
	return regexp.MustCompile(`\.(` + pattern + `)$`).MatchString
}

// columns covers what describes the columns of a Table, and two values that print alike.
func columns(_ exchange, d difference) bool {
	_, attribute, _ := strings.Cut(d.path, ".columnDefinitions[].")
	return attribute == "description" && d.ours == `""` || attribute == "type" && d.ours == `"string"` || attribute == "format" ||
		strings.HasSuffix(d.path, ".cells[]") && d.ours == `"`+d.theirs+`"` || strings.HasSuffix(d.path, ".rows") && d.ours == "[]" && d.theirs == "null"
}

// routing covers wrong paths, methods and media types. Upstream's router answers in plain text, or wraps such a text in a Status, and picks
// the encoding of an error by itself. Its handler of custom kinds has no router.
func routing(x exchange, d difference) bool {
	message, _ := at(x.theirs.Body, "message").(string)
	routed := x.theirs.Type == "text/plain" || strings.HasPrefix(message, "406: ") || strings.HasPrefix(message, "415: ")
	switch ours, theirs := x.ours.Code, x.theirs.Code; {
	case ours < http.StatusBadRequest:
		return false
	case ours == theirs:
		return routed || d.path == ".type"
	default: // two mistakes in one request, which the two find in another order
		return routed || theirs == http.StatusNotAcceptable || x.Custom && ours == http.StatusMethodNotAllowed
	}
}

// managers covers the managed fields of a write through another kind or version: a Scale, or an autoscaler of autoscaling/v1.
func managers(x exchange, d difference) bool {
	managed := strings.Contains(d.path, ".managedFields")
	if strings.Contains(x.Path, "/scale") && x.Method != http.MethodGet {
		return managed || strings.HasSuffix(d.path, ".resourceVersion") || x.Custom && strings.Contains(d.theirs, "invalid group/version: autoscaling/v1")
	}
	return (managed || strings.HasSuffix(d.path, ".resourceVersion")) && x.GVK.Group == "autoscaling" && x.GVK.Version == "v1"
}

// watchCache covers the reads that a real server answers from its cache, which the stand-in lacks.
func watchCache(x exchange, d difference) bool {
	query := must(url.Parse(x.Path)).Query()
	selects := query.Has("labelSelector") || query.Has("fieldSelector")
	switch version := query.Get("resourceVersion"); {
	case x.ours.Code == http.StatusGatewayTimeout:
		return d.path == ".retryAfter" || d.path == ".body.details.retryAfterSeconds"
	case version == "x":
		return x.ours.Code == http.StatusUnprocessableEntity && x.theirs.Code == http.StatusBadRequest
	case version == "0":
		return query.Has("limit") && x.theirs.Then != nil
	}
	// Reading etcd, upstream does not know whether a further page has a match, so its last page may be empty.
	return selects && query.Has("limit") && d.ours == "null" && (strings.HasSuffix(d.path, ".continue") || strings.HasSuffix(d.path, ".then"))
}

// upstreamsWords are the messages that name upstream's own Go types and decoders, or the version of a Scale.
var upstreamsWords = regexp.MustCompile(`in scheme|json parse error|the object provided is unrecognized|the requested object is (not )?a list|is invalid: patch: |` +
	`using autoscaling/v1|handlers\.jsonPatchOp|accepted media types include`)

func wording(x exchange, d difference) bool {
	message, _ := at(x.theirs.Body, "message").(string)
	return upstreamsWords.MatchString(message) && (d.path == ".body.message" || d.path == ".body.details.causes[].message")
}

// listsOfErrors covers an object that both refuse as invalid, if our errors and upstream's have a field in common.
func listsOfErrors(x exchange, d difference) bool {
	theirs := invalidFields(x.theirs)
	shared := slices.ContainsFunc(invalidFields(x.ours), func(name string) bool { return slices.Contains(theirs, name) })
	return shared && (d.path == ".body.message" || strings.HasPrefix(d.path, ".body.details."))
}

func invalidFields(r *reply) (names []string) {
	causes, _ := at(r.Body, "details", "causes").([]any)
	for _, cause := range causes {
		if name, is := at(cause, "field").(string); is && r.Code == http.StatusUnprocessableEntity {
			names = append(names, strings.TrimPrefix(name, "."))
		}
	}
	return names
}

// unread has, by kind, the fields that the store sets differently or not at all.
var unread = map[string]func(string) bool{
	"Pod":                      ends(`spec\.volumes|containers\[\]\.volumeMounts`), // the token of the service account
	"PersistentVolume":         ends(`lastPhaseTransitionTime|resourceVersion`),    // upstream sets it in an update that changes nothing else
	"ResourceQuota":            ends(`status\.(hard|used)`),                        // the store does its controller's first step
	"CSIDriver":                ends(`(f:)?preventPodSchedulingIfMissing|generation`),
	"PriorityClass":            ends(`generation`),
	"EndpointSlice":            ends(`generation`),
	"CustomResourceDefinition": ends(`storedVersions|generation|deletionGracePeriodSeconds|status\.conditions`),
}

func unfilled(x exchange, d difference) bool {
	covers := unread[x.GVK.Kind]
	ownGeneration := strings.HasSuffix(d.path, ".generation") && d.ours == "null" && d.theirs == "7" // upstream keeps it for a kind without any
	return ownGeneration || covers != nil && covers(d.path)
}

// refusedOrIgnored covers ephemeral containers, which the simulator refuses, and the containers that a resize names but the pod lacks.
func refusedOrIgnored(x exchange, d difference) bool {
	return d.path == ".code" && (strings.Contains(x.Path, "/ephemeralcontainers") && x.ours.Code == http.StatusBadRequest ||
		strings.Contains(x.Path, "/resize") && strings.Contains(d.theirs, `name: Invalid value: "DB"`))
}

// ownPart matches the places of a reply that a kind's own defaults, columns and schema decide. Codes and other metadata are not among them.
var ownPart = regexp.MustCompile(`\.(spec|status|template|subsets|webhooks|managedFields\[\]\.fieldsV1|columnDefinitions|cells)\b|\.items\[\]\.(kind|apiVersion)$`)

// storedKinds covers the kinds that nothing simulates, and EndpointSlices, which only their controller writes. Roles and Events must be equal.
func storedKinds(x exchange, d difference) bool {
	if x.file != "stored" && x.GVK.Kind != "EndpointSlice" || x.GVK.Group == "rbac.authorization.k8s.io" || x.GVK.Kind == "Event" {
		return false
	}
	if d.path == ".code" { // without a Go type there is no protobuf
		return x.theirs.Code == http.StatusUnprocessableEntity ||
			x.Resource.Type == nil && (x.ours.Code == http.StatusNotAcceptable || x.Request.Type == protobufType)
	}
	return ownPart.MatchString(d.path) || x.Resource.Type == nil && d.path == ".type" || d.theirs == `["kubernetes.io/vac-protection"]`
}

// ownMistakes are those that a built-in kind and a custom one treat differently.
var ownMistakes = regexp.MustCompile(`standard finalizer name`)

// addonKinds covers the kinds of snapshots and of Velero. They are served from their Go types, and upstream serves them from their definitions.
func addonKinds(x exchange, d difference) bool {
	if !x.Custom || x.Resource.Type == nil {
		return false
	}
	if d.path == ".code" {
		return ownMistakes.MatchString(d.ours + d.theirs)
	}
	return ownPart.MatchString(d.path) || strings.HasSuffix(d.path, ".resourceVersion") || x.ours.Code == http.StatusBadRequest && d.path == ".body.message"
}
