package apiserver

import (
	"bytes"
	"maps"
	"net/http"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"sigs.k8s.io/yaml"
)

// metadataChanges fit every kind. The first six are valid.
var metadataChanges = []tree{
	{"labels": tree{"team": "db"}}, {"labels": tree{"tier": "bronze"}}, {"labels": tree{"tier": nil}}, {"annotations": tree{"example.com/note": "x"}},
	{"finalizers": []any{"example.com/keep"}}, {"finalizers": nil},
	{"ownerReferences": []any{tree{"apiVersion": "v1", "kind": "Node", "name": "a", "uid": "1"}}}, {"ownerReferences": []any{tree{"apiVersion": "v1", "kind": "Node", "name": "a"}}},
	{"labels": tree{"team": "not valid"}}, {"labels": tree{"team": 1}}, {"finalizers": []any{"keep"}}, {"colour": "blue"},
	{"name": "Not_Valid"}, {"name": nil}, {"namespace": "other"}, {"uid": "another"}, {"resourceVersion": "1"}, {"resourceVersion": nil}, {"generation": 7},
	{"deletionTimestamp": "2000-01-01T00:00:00Z"}, {"managedFields": []any{tree{}}},
}

// change draws a merge patch.
func (d *draft) change() tree {
	switch n := d.IntN(20); {
	case n < 10 && len(d.Changes) > 0:
		return pick(d, d.Changes...)
	case n < 14:
		return tree{"metadata": pick(d, metadataChanges[:6]...)}
	case n < 18:
		return tree{"metadata": pick(d, metadataChanges...)}
	}
	return pick(d, tree{}, tree{}, tree{"colour": "blue"}, tree{"colour": "blue"}, tree{"kind": "Widget"}, tree{"apiVersion": "example.org/v1"}, tree{"kind": nil})
}

// aimedChange draws a change, and mostly aims it at the subresource that takes it.
func (d *draft) aimedChange() tree {
	change, sub := d.change(), ""
	switch {
	case change["status"] != nil && !d.oneIn(4), d.oneIn(20):
		sub = "status"
	case at(change, "spec", "ephemeralContainers") != nil:
		sub = "ephemeralcontainers"
	case at(change, "spec", "containers") != nil && d.oneIn(2):
		sub = "resize"
	}
	if d.has(sub) {
		d.req.Path += "/" + sub
	}
	return change
}

func (d *draft) writeOptions() {
	d.maybe(6, "dryRun=All")
	d.maybe(3, "fieldValidation=Strict", "fieldValidation=Strict", "fieldValidation=Warn", "fieldValidation=Ignore")
	d.maybe(4, "fieldManager=one", "fieldManager=two")
	d.maybe(30, "dryRun=Some", "fieldValidation=Loose", "fieldManager="+strings.Repeat("x", 129), "force=true")
}

// send makes an object the body: mostly in JSON, and now and then damaged.
func (d *draft) send(obj tree) {
	d.req.Type, d.req.Body = jsonType, text(obj)
	switch d.IntN(12) {
	case 0:
		d.req.Type, d.req.Body = yamlType, must(yaml.Marshal(obj))
	case 1, 2:
		if typed, _, err := codecs.UniversalDeserializer().Decode(d.req.Body, nil, nil); err == nil {
			d.req.Type, d.req.Body = protobufType, must(runtime.Encode(protobuf.NewSerializer(nil, nil), typed))
		}
	}
	d.maybeDamage()
}

func (d *draft) maybeDamage() {
	switch body := d.req.Body; d.IntN(80) {
	case 0:
		d.req.Body = body[:len(body)/2]
	case 1:
		d.req.Body = nil
	case 2:
		d.req.Body = []byte("[1]")
	case 3:
		d.req.Type = "text/plain"
	case 4:
		d.req.Body = bytes.Replace(body, []byte(`"metadata":{`), []byte(`"metadata":{"annotations":{"a":"1","a":"2"},`), 1)
	}
}

func (d *draft) create() {
	if !d.oneIn(8) {
		d.name = "new"
	}
	obj := d.manifest(d.place)
	if d.oneIn(8) {
		obj = merged(obj, tree{"metadata": tree{"name": nil, "generateName": "new-"}})
	}
	if d.Namespaced && d.oneIn(30) {
		d.namespace = "nowhere"
	}
	d.req.Method, d.req.Path = http.MethodPost, d.collection()
	d.writeOptions()
	d.send(merged(obj, d.change()))
}

func (d *draft) update() {
	d.req.Method = http.MethodPut
	d.writeOptions()
	d.send(merged(pick(d, d.current, d.current, d.current, d.manifest(d.place)), d.aimedChange()))
}

func (d *draft) patch(kind string, body any) {
	d.req.Method, d.req.Type, d.req.Body = http.MethodPatch, "application/"+kind, text(body)
	d.writeOptions()
	d.maybeDamage()
}

func (d *draft) mergePatch() { d.patch("merge-patch+json", d.aimedChange()) }

func (d *draft) strategicPatch() {
	change := d.aimedChange()
	if d.oneIn(8) {
		change = tree{"metadata": pick(d, tree{"labels": tree{"$patch": "replace", "team": "db"}}, tree{"labels": tree{"$patch": "shuffle"}},
			tree{"$deleteFromPrimitiveList/finalizers": []any{"example.com/keep"}}, tree{"ownerReferences": []any{tree{"name": "a"}}})}
	}
	d.patch("strategic-merge-patch+json", change)
}

func (d *draft) jsonPatch() {
	steps := operations("", d.current, d.aimedChange())
	if d.oneIn(3) {
		steps = append(steps, pick(d, tree{"op": "test", "path": "/metadata/name", "value": "a"}, tree{"op": "remove", "path": "/spec/nothing"},
			tree{"op": "copy", "from": "/metadata/labels", "path": "/metadata/annotations"}, tree{"op": "shuffle", "path": "/spec"}))
	}
	d.patch("json-patch+json", steps)
}

// operations turns a merge patch of an object into a JSON patch.
func operations(path string, obj, change tree) []tree {
	steps := []tree{}
	for _, key := range slices.Sorted(maps.Keys(change)) {
		below := path + "/" + strings.ReplaceAll(key, "/", "~1")
		was, _ := obj[key].(tree)
		switch part, _ := change[key].(tree); {
		case was != nil && part != nil:
			steps = append(steps, operations(below, was, part)...)
		case change[key] == nil:
			steps = append(steps, tree{"op": "remove", "path": below})
		default:
			steps = append(steps, tree{"op": "add", "path": below, "value": change[key]})
		}
	}
	return steps
}

// apply conflicts with the creator of the object whenever it changes one of that manager's fields.
func (d *draft) apply() {
	obj := d.manifest(d.place)
	if d.oneIn(4) {
		obj = tree{"apiVersion": obj["apiVersion"], "kind": obj["kind"], "metadata": tree{"name": d.name}}
	}
	if !d.oneIn(25) {
		d.maybe(1, "fieldManager=one", "fieldManager=two", "fieldManager=kubectl")
	}
	d.maybe(3, "force=true")
	d.patch("apply-patch+yaml", merged(obj, d.aimedChange()))
}

// special calls a subresource that takes another kind, if there is one.
func (d *draft) special() {
	switch {
	case d.has("scale"):
		d.scale()
	case d.has("eviction") && d.oneIn(2):
		d.post("eviction", "policy/v1", "Eviction", tree{"deleteOptions": pick(d, nil, d.deleteOptions())})
	case d.has("binding"):
		d.post("binding", "v1", "Binding", tree{"target": pick(d, tree{"kind": "Node", "name": "b"}, tree{"name": "b"}, tree{"kind": "Pod", "name": "b"}, tree{})})
	case d.has("token"):
		d.post("token", "authentication.k8s.io/v1", "TokenRequest", tree{"spec": pick(d, tree{}, tree{"audiences": []any{"vault"}}, tree{"expirationSeconds": 60},
			tree{"boundObjectRef": tree{"apiVersion": "v1", "kind": "Pod", "name": "missing"}})})
	case d.has("finalize"):
		d.req.Method, d.req.Path = http.MethodPut, d.req.Path+"/finalize"
		d.send(merged(d.current, tree{"spec": tree{"finalizers": nil}}))
	default:
		d.mergePatch()
	}
}

func (d *draft) post(subresource, version, kind string, body tree) {
	d.req.Method, d.req.Path = http.MethodPost, d.req.Path+"/"+subresource
	d.maybe(6, "dryRun=All")
	d.send(merged(body, tree{"apiVersion": version, "kind": kind, "metadata": tree{"name": pick(d, d.name, d.name, d.name, d.name, "another")}}))
}

func (d *draft) scale() {
	d.req.Path += "/scale"
	change := tree{"spec": tree{"replicas": pick(d, 0, 1, 5, 7, -1)}}
	whole := merged(change, tree{"apiVersion": "autoscaling/v1", "kind": "Scale", "metadata": tree{"name": d.name}})
	switch d.IntN(3) {
	case 0:
		d.patch("merge-patch+json", change)
	case 1:
		d.maybe(1, "fieldManager=one", "fieldManager=one&force=true")
		d.patch("apply-patch+yaml", whole)
	case 2:
		d.req.Method = http.MethodPut
		d.writeOptions()
		d.send(merged(whole, tree{"metadata": tree{"resourceVersion": pick(d, nil, at(d.current, "metadata", "resourceVersion"), "1")}}))
	}
}
