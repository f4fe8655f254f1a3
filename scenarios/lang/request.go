package lang

import (
	"net/http"
	"strings"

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
var RequestVerbs = []string{http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete}

// RunsAnnotation on a StatefulSet that a request creates says what its pods run, as the key runs does.
const RunsAnnotation = "statefulsim/runs"

// Valid returns the request as a file can hold it: bytes that are not UTF-8 are replaced.
func (a Request) Valid() Request {
	for _, text := range []*string{&a.Path, &a.As, &a.Type, &a.Body} {
		*text = strings.ToValidUTF8(*text, "\uFFFD")
	}
	return a
}

// String returns "request: {verb: DELETE, path: /api/v1/namespaces/default/pods/mysql-0}". The body may hold a Secret's data.
func (a Request) String() string {
	p := source.Pairs{"verb: " + a.Verb}
	p.Text("path", a.Path)
	p.Text("as", a.As)
	p.Text("type", a.Type)
	p.Text("body", a.Body)
	return "request: " + p.String()
}

// RequestForm has the keys of a request.
var RequestForm = Form{"a request", []Entry{
	{"verb", "The method of HTTP.", oneOf(RequestVerbs...)},
	{"path", "The path, with its query.", aText},
	{"as", "The client's User-Agent, which names the manager of the fields unless the query does.", aText},
	{"type", "The Content-Type of the body; application/json by default.", aText},
	{"body", "The body: a text, or a mapping or a list that is sent as JSON.", anything},
}, []string{"verb", "path"}}
