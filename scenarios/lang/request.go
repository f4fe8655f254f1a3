package lang

import (
	"cmp"
	"encoding/json"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// Request is a write to the API server, as a client sends it over HTTP. It is an Action. It records the wish and not the result, so it keeps
// its meaning under another seed. The API server may refuse it, which does not fail the run.
type Request struct {
	Verb string // one of RequestVerbs
	Path string // with the query
	As   string // the client's User-Agent, which names the manager of the fields unless the query does
	Type string // the Content-Type of the body; "" is JSON
	Body string // JSON or YAML, never protobuf
}

// RequestVerbs are the methods of HTTP that write.
var RequestVerbs = []string{"POST", "PUT", "PATCH", "DELETE"}

// RunsAnnotation on a StatefulSet says what its pods run, as the key runs does.
const RunsAnnotation = "statefulsim/runs"

// Valid returns the request as a file can hold it: bytes that are not UTF-8 are replaced.
func (a Request) Valid() Request {
	for _, text := range []*string{&a.Path, &a.As, &a.Type, &a.Body} {
		*text = strings.ToValidUTF8(*text, "\uFFFD")
	}
	return a
}

// Redacted returns the request with stand-ins for the secrets in its body.
func (a Request) Redacted(secrets *redact.Table) Request {
	a.Body = secrets.Document(a.Body, a.To().Resource == "secrets")
	return a
}

// String returns "request: {verb: DELETE, path: /api/v1/namespaces/default/pods/mysql-0}". The body may hold a Secret's data.
func (a Request) String() string {
	p := source.Pairs{"verb: " + a.Verb}
	for _, field := range [][2]string{{"path", a.Path}, {"as", a.As}, {"type", a.Type}, {"body", a.Body}} {
		if field[1] != "" {
			p.Add(field[0], anyText(field[1]))
		}
	}
	return "request: " + p.String()
}

// anyText is source.Scalar for a text that may end in an open "${". With the brace that ends the step, that would look like a variable.
func anyText(s string) string {
	if !strings.Contains(s[strings.LastIndex(s, "}")+1:], "${") {
		return source.Scalar(s)
	}
	quoted := source.JSONString(s)
	closed := strings.LastIndex(quoted, "}") + 1
	return quoted[:closed] + strings.ReplaceAll(quoted[closed:], "{", `\u007b`)
}

// RequestForm has the keys of a request.
var RequestForm = Form{"a request", []Entry{
	{"verb", "The method of HTTP.", oneOf(RequestVerbs...)},
	{"path", "The path, with its query.", aText},
	{"as", "The client's User-Agent, which names the manager of the fields unless the query does.", aText},
	{"type", "The Content-Type of the body; application/json by default.", aText},
	{"body", "The body: a text, or a mapping or a list that is sent as JSON.", anything},
}, []string{"verb", "path"}}

// Resource is what the path of a request names. Each part may be "".
type Resource struct{ Namespace, Resource, Name, Subresource string }

// To returns what the path names. It does not check that the API server has such a resource.
func (a Request) To() (to Resource) {
	path, _, _ := strings.Cut(a.Path, "?")
	parts := strings.Split(strings.Trim(path, "/"), "/")
	prefix := 3 // apis/GROUP/VERSION
	if parts[0] == "api" {
		prefix = 2
	}
	parts = parts[min(prefix, len(parts)):]
	if len(parts) > 2 && parts[0] == "namespaces" && parts[2] != "status" && parts[2] != "finalize" {
		to.Namespace, parts = parts[1], parts[2:]
	}
	parts = append(parts, "", "", "")
	to.Resource, to.Name, to.Subresource = parts[0], parts[1], parts[2]
	return to
}

// Name returns the name of the object, from the path or else from a body in JSON. It may be "".
func (a Request) Name() string {
	if to := a.To(); to.Name != "" || a.Verb != "POST" {
		return to.Name
	}
	var body struct{ Metadata struct{ Name string } }
	_ = json.Unmarshal([]byte(a.Body), &body) // a wrong body has no name
	return body.Metadata.Name
}

// Applies reports whether the request is a server-side apply.
func (a Request) Applies() bool { return strings.HasPrefix(a.Type, "application/apply-patch") }

// Client returns the name of the program that sends the request: "kubectl".
func (a Request) Client() string {
	name, _, _ := strings.Cut(a.As, "/")
	return cmp.Or(name, "a client")
}

// Brief returns the request without its body, for the trace and for people: "kubectl: PATCH statefulsets/mysql/scale -n shop".
func (a Request) Brief() string {
	to := a.To()
	text := a.Client() + ": " + a.Verb + " " + strings.TrimRight(to.Resource+"/"+a.Name()+"/"+to.Subresource, "/")
	if to.Namespace != "" && to.Namespace != "default" {
		text += " -n " + to.Namespace
	}
	if a.DryRun() {
		text += " (dry run)"
	}
	return words.Printable(text)
}

// DryRun reports whether the query asks for a dry run.
func (a Request) DryRun() bool { return strings.Contains(a.Path, "dryRun=") }

// Routine reports whether programs send such requests all the time, so that a story leaves them out: they renew leases and report status.
func (a Request) Routine() bool {
	to := a.To()
	return to.Resource == "leases" || to.Resource == "events" || to.Subresource == "status" || a.DryRun()
}

// Brief returns an action as the trace shows it. That is its String, but for a request, whose body is long and may be secret.
func Brief(a Action) string {
	if request, is := a.(Request); is {
		return "request: " + request.Brief()
	}
	return a.String()
}
