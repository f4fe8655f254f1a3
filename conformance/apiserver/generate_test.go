package apiserver

import (
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"

	"statefulsim/controller/api"
)

const (
	jsonType     = "application/json"
	yamlType     = "application/yaml"
	protobufType = "application/vnd.kubernetes.protobuf"
	tableType    = "application/json;as=Table;v=v1;g=meta.k8s.io"
	agent        = "tester/v1.0"
)

// draft is a request in the making.
type draft struct {
	*rand.Rand
	*example
	place
	current tree // the object at the place; its manifest if there is none
	req     api.Request
	query   url.Values
}

// verbs are the makers of requests. One that occurs twice is drawn twice as often.
var verbs = []func(*draft){
	(*draft).get, (*draft).get, (*draft).list, (*draft).list, (*draft).list, (*draft).create, (*draft).create, (*draft).create,
	(*draft).update, (*draft).update, (*draft).update, (*draft).mergePatch, (*draft).mergePatch, (*draft).strategicPatch, (*draft).strategicPatch,
	(*draft).jsonPatch, (*draft).apply, (*draft).apply, (*draft).apply, (*draft).delete, (*draft).delete, (*draft).special, (*draft).special, (*draft).astray,
}

// generate draws a request about a kind. find returns the object at a path, or nil.
func generate(r *rand.Rand, e *example, find func(path string) tree) api.Request {
	d := &draft{Rand: r, example: e, query: url.Values{}, req: api.Request{Agent: agent}}
	d.place = e.places()[r.IntN(min(2, len(e.places())))]
	if d.oneIn(12) {
		d.name = "missing"
	}
	if d.current = find(e.path(d.place)); d.current == nil {
		d.current = e.manifest(d.place)
	}
	d.req.Path = e.path(d.place)
	pick(d, verbs...)(d)
	if d.req.Accept == "" && d.oneIn(5) {
		d.req.Accept = pick(d, protobufType+","+jsonType, protobufType+","+jsonType, protobufType, yamlType, "*/*", "text/html", tableType,
			"application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io")
	}
	if len(d.query) > 0 {
		d.req.Path += "?" + d.query.Encode()
	}
	return d.req
}

func pick[T any](d *draft, from ...T) T { return from[d.IntN(len(from))] }

func (d *draft) oneIn(n int) bool { return d.IntN(n) == 0 }

// maybe adds, once in n times, one of some parameters: "a=1", or "a=1&b=2".
func (d *draft) maybe(n int, parameters ...string) {
	if !d.oneIn(n) {
		return
	}
	for pair := range strings.SplitSeq(pick(d, parameters...), "&") {
		name, value, _ := strings.Cut(pair, "=")
		d.query.Set(name, value)
	}
}

func (d *draft) collection() string { return d.path(place{namespace: d.namespace}) }

func (d *draft) get() {
	d.req.Method = http.MethodGet
	if sub := pick(d, "status", "scale", "", "", ""); d.has(sub) {
		d.req.Path += "/" + sub
	}
	d.maybe(8, "resourceVersion=0", "resourceVersion=1", "resourceVersion=x", "resourceVersion=99999999", "pretty=true")
	d.maybeTable()
}

func (d *draft) maybeTable() {
	if d.oneIn(3) {
		d.req.Accept = tableType + "," + jsonType
		d.maybe(2, "includeObject=Object", "includeObject=None", "includeObject=Metadata", "includeObject=All")
	}
}

func (d *draft) list() {
	d.req.Method, d.req.Path = http.MethodGet, pick(d, d.collection(), d.path(place{}))
	d.selectors()
	d.maybe(3, "limit=1", "limit=1", "limit=2", "limit=500", "limit=0")
	d.maybe(7, "limit=x", "continue=x", "resourceVersion=0", "resourceVersion=x", "resourceVersion=99999999", "resourceVersionMatch=Exact",
		"resourceVersion=1&resourceVersionMatch=NotOlderThan", "resourceVersion=1&resourceVersionMatch=Exact", "resourceVersion=0&resourceVersionMatch=Exact",
		"resourceVersion=1&resourceVersionMatch=Near", "sendInitialEvents=true", "timeoutSeconds=x")
	if d.maybeTable(); d.req.Accept == "" && d.oneIn(8) {
		d.req.Accept = pick(d, jsonType, protobufType) + ";as=PartialObjectMetadataList;v=v1;g=meta.k8s.io"
	}
}

func (d *draft) selectors() {
	if d.oneIn(3) {
		d.query.Set("labelSelector", pick(d, "tier=gold", "tier!=gold", "tier in (gold,silver),!team", "tier", "tier=bronze", "tier in gold"))
	}
	if d.oneIn(3) {
		common := pick(d, "metadata.name=a", "metadata.name!=a", "metadata.namespace=other", "spec.colour=blue", "metadata.name")
		d.query.Set("fieldSelector", pick(d, append([]string{common}, d.Fields...)...))
	}
}

func (d *draft) delete() {
	d.req.Method = http.MethodDelete
	if d.oneIn(6) {
		d.req.Path = d.collection()
		d.selectors()
	}
	if d.oneIn(2) {
		d.maybe(2, "dryRun=All", "propagationPolicy=Orphan", "propagationPolicy=Later", "gracePeriodSeconds=0", "gracePeriodSeconds=x")
		return
	}
	d.send(merged(tree{"apiVersion": "v1", "kind": "DeleteOptions"}, d.deleteOptions()))
}

func (d *draft) deleteOptions() tree {
	return pick(d, tree{"propagationPolicy": "Foreground"}, tree{"propagationPolicy": "Background"}, tree{"propagationPolicy": "Orphan"},
		tree{"orphanDependents": true}, tree{"orphanDependents": false}, tree{"orphanDependents": true, "propagationPolicy": "Orphan"},
		tree{"gracePeriodSeconds": 0}, tree{"gracePeriodSeconds": 5}, tree{"dryRun": []string{"All"}},
		tree{"preconditions": tree{"uid": pick(d, at(d.current, "metadata", "uid"), "another")}},
		tree{"preconditions": tree{"resourceVersion": pick(d, at(d.current, "metadata", "resourceVersion"), "1")}})
}

// astray asks for a path or a method that does not exist.
func (d *draft) astray() {
	switch d.req.Method = http.MethodGet; d.IntN(5) {
	case 0:
		d.req.Path += "/nothing"
	case 1:
		d.req.Path = strings.Replace(d.req.Path, "/"+d.GVK.Version+"/", "/v9/", 1)
	case 2:
		d.req.Path = strings.Replace(d.req.Path, "/"+d.Plural, "/widgets", 1)
	case 3:
		d.req.Method = http.MethodPost
		d.send(d.current)
	case 4:
		d.req.Method, d.req.Path = http.MethodPut, d.collection()
		d.send(d.current)
	}
}
