package parser

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// request reads a write to the API server. Whether the server takes it shows in the run.
func (r *reader) request(n *source.Node) lang.Action {
	if !r.fits(n, &lang.RequestForm) {
		return lang.Request{}
	}
	verb, path := n.Get("verb"), n.Get("path")
	if verb == nil || path == nil {
		r.Wrong(n, "a request needs a verb and a path", "request: {verb: DELETE, path: /api/v1/namespaces/default/pods/mysql-0}")
		return lang.Request{}
	}
	a := requestAt(n).Redacted(r.Secrets)
	if !slices.Contains(lang.RequestVerbs, a.Verb) {
		r.Wrong(verb, words.Quoted(a.Verb)+" is not a method of HTTP that writes", "use "+words.OneOf(lang.RequestVerbs))
	}
	if !strings.HasPrefix(a.Path, "/") {
		r.Wrong(path, "the path does not begin with /", "path: /api/v1/namespaces/default/pods/mysql-0")
	}
	for _, key := range []string{"as", "type"} {
		if v := n.Get(key); v != nil && (v.Kind == source.Mapping || v.Kind == source.Sequence) {
			r.Wrong(v, key+" must be a string, not "+string(v.Kind), "")
		}
	}
	return a
}

// requestAt returns a request without checking it.
func requestAt(n *source.Node) lang.Request {
	a := lang.Request{Verb: n.TextAt("verb"), Path: n.TextAt("path"), As: n.TextAt("as"), Type: n.TextAt("type")}
	switch body := n.Get("body"); {
	case body == nil || body.Kind == source.Null:
	case body.Kind == source.String:
		a.Body = body.Text
	default:
		a.Body = string(body.AppendJSON(nil))
	}
	return a
}

// readBegins reads the date at which the run begins.
func (r *reader) readBegins(n *source.Node) {
	if n == nil {
		return
	}
	date, err := time.Parse(time.RFC3339, n.Text)
	if err != nil || date.Nanosecond() != 0 || date.Year() < 2000 || date.Year() > 2199 {
		r.Wrong(n, words.Quoted(n.Text)+" is not a date from 2000 to 2199 in whole seconds", "begins: 2026-01-05T09:00:00Z")
		return
	}
	r.scenario.Begins = date.UTC()
}
