package dumpfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

type identity struct {
	kind            kinds.Kind
	namespace, name string
}

// entry is an object that is not decoded yet.
type entry struct {
	identity
	item
	apiVersion string
	revision   uint64 // its resourceVersion
	parts      []placed
}

// add takes a document or an item. Bundles have files with other data, so what is no object is left out without a word.
func (r *Reader) add(i item, apiVersion, kind string) error {
	meta := field(i.json, "metadata")
	version, err := schema.ParseGroupVersion(apiVersion)
	if kind == "" || apiVersion == "" || meta == "" {
		return r.spend(0)
	}
	if kind == "Status" {
		return r.readStatus(i)
	}
	r.filler = filler{}
	e := &entry{item: i, apiVersion: apiVersion, identity: identity{namespace: text(meta, "namespace"), name: text(meta, "name")}}
	if limit := exceededLimit(i.json); err != nil || e.name == "" || limit != "" {
		why := cmp.Or(limit, "it needs a name and a valid apiVersion")
		return r.skip(source.Problem{Pos: i.pos, What: "this " + words.Quoted(kind) + " is not a valid object: " + why})
	}
	known, is := registered(apiVersion, kind)
	switch {
	case is:
		e.kind = known
	case version.Group == "events.k8s.io":
		e.kind, e.apiVersion, e.json = kinds.InGroup("", kind), "v1", asCoreEvent(e.json)
	default:
		e.kind = kinds.InGroup(version.Group, kind)
	}
	if is && e.kind.Namespaced() {
		e.namespace = cmp.Or(e.namespace, "default")
	}
	e.json = thinned(e.kind, e.json)
	e.name, e.namespace = strings.Clone(e.name), strings.Clone(e.namespace) // they would keep the text with its managedFields
	e.apiVersion = strings.Clone(e.apiVersion)
	e.revision, _ = strconv.ParseUint(text(meta, "resourceVersion"), 10, 64)
	r.list(e.kind)
	other := r.entries[e.identity]
	if other != nil {
		r.repeated++
	}
	if other == nil || other.revision <= e.revision {
		r.entries[e.identity] = e
	}
	if r.Progress != nil {
		r.Progress(len(r.entries))
	}
	return r.spend(len(e.json))
}

// list notes that the dump has all objects of a kind.
func (r *Reader) list(kind kinds.Kind) {
	if r.listed == nil {
		r.listed, r.entries = map[kinds.Kind]bool{}, map[identity]*entry{}
	}
	r.listed[kind] = true
}

// Has reports whether an object of a kind was read.
func (r *Reader) Has(kind kinds.Kind) bool {
	for e := range r.entries {
		if e.kind == kind {
			return true
		}
	}
	return false
}

// registered returns the simulated kind of which an object is one, in any version of the API.
func registered(apiVersion, name string) (kinds.Kind, bool) {
	kind, is := kinds.Named(name)
	if !is || !kind.Registered() {
		return 0, false
	}
	group := schema.FromAPIVersionAndKind(apiVersion, name).Group
	return kind, group == kind.GroupVersion().Group || group == "extensions"
}

// kindOfFile returns the kind that a path names, as in cluster-resources/pods/default.json or cluster-resources/pvs.json. Older support bundles
// have arrays of objects without kinds there.
func kindOfFile(file string) (apiVersion, kind string) {
	_, below, is := strings.Cut(file, "cluster-resources/")
	if !is {
		return "", ""
	}
	first, _, _ := strings.Cut(strings.TrimSuffix(below, path.Ext(below)), "/")
	return kindCalled(first)
}

// kindCalled returns the kind that a word such as pod-disruption-budgets or pvcs stands for.
func kindCalled(word string) (apiVersion, kind string) {
	word = strings.ReplaceAll(word, "-", "")
	for _, k := range append(kinds.All(), event) {
		names := []string{k.GroupResource().Resource, strings.ToLower(k.String())}
		if short := k.Short(); short != "" {
			names = append(names, short, short+"s")
		}
		if slices.Contains(names, word) {
			return cmp.Or(k.GroupVersion().String(), "v1"), k.String()
		}
	}
	return "", ""
}

var event = kinds.InGroup("", "Event")

// thinned returns an object without the bulk that nothing reads: its managedFields, and values such as dashboards and the releases of Helm.
func thinned(kind kinds.Kind, object string) string {
	const longestValue = 128 << 10
	hasBulk := (kind == kinds.ConfigMap || kind == kinds.Secret) && len(object) > longestValue
	if !hasBulk && !strings.Contains(object, `"managedFields":`) {
		return object
	}
	return edited(object, func(part, value string) string {
		return edited(value, func(key, value string) string {
			switch isData := hasBulk && (part == "data" || part == "binaryData"); {
			case part == "metadata" && key == "managedFields":
				return ""
			case !isData || len(value) <= longestValue:
				return value
			case kind == kinds.ConfigMap && part == "data":
				return `"…"` // settings.Hidden
			}
			return `"4oCm"` // the same in base64
		})
	})
}

// Dump returns the cluster that the files have. The Reader cannot be used afterwards. The error has type source.Problems.
func (r *Reader) Dump() (*lang.Dump, error) {
	entries := slices.SortedFunc(maps.Values(r.entries), func(a, b *entry) int {
		if a.kind != b.kind { // the numbers of the kinds that are not simulated are arbitrary
			return cmp.Or(cmp.Compare(min(a.kind, kinds.Count), min(b.kind, kinds.Count)), strings.Compare(a.kind.FullName(), b.kind.FullName()))
		}
		return cmp.Or(strings.Compare(a.namespace, b.namespace), strings.Compare(a.name, b.name))
	})
	if r.footprint() > largeToDecode {
		source.OnLargeInput()
	}
	r.entries = nil
	restoreNulls(entries)
	isOwn := r.own != nil && r.files == 1
	d := &lang.Dump{Name: r.Name, Skipped: r.skipped, Secrets: withStandIns(entries, isOwn)}
	r.noteFailedLists(d)
	for _, e := range entries {
		if obj, err := e.decode(); err != nil {
			d.Skipped = append(d.Skipped, e.unfit(err))
			noteUnreadable(d, e.kind, 1)
		} else {
			d.Objects = append(d.Objects, obj)
		}
		if e.json, e.parts = "", nil; r.Progress != nil {
			r.Progress(len(entries))
		}
	}
	if !slices.ContainsFunc(d.Objects, func(obj kinds.Object) bool { return kinds.Of(obj) == kinds.Node || kinds.Of(obj) == kinds.Pod }) {
		return nil, r.noCluster(d)
	}
	if isOwn {
		r.own.describe(d)
		r.noteDamaged(d, entries)
		return d, nil
	}
	d.Taken, d.Version = latest(d), versionOf(d, r.version)
	for _, kind := range kinds.All() {
		if !r.listed[kind] {
			d.Gaps = append(d.Gaps, lang.Gap{Kind: kind})
		}
	}
	if r.own != nil {
		r.own.addGaps(d, r.listed)
	}
	r.noteDamaged(d, entries)
	return d, nil
}

func (r *Reader) noCluster(d *lang.Dump) source.Problems {
	p := source.Problem{Pos: source.Pos{File: d.Name}, What: "this is not a dump of a cluster: it has no objects of Kubernetes", Cure: anew}
	switch {
	case r.hasOldLists:
		p.What = `the format of this dump is not known: its lists have the key "Items", and not "items" as in the API`
		p.Cure = "take it again with sim snapshot, or with a newer kubectl"
	case len(d.Objects) > 0:
		p.What = "this is not a dump of a cluster: it has neither nodes nor pods"
		p.Cure = "sim check FILE tests manifests; sim snapshot reads a cluster"
	case len(d.Skipped) > 0:
		p = d.Skipped[0]
	}
	return source.Problems{p}
}

func (e *entry) decode() (kinds.Object, error) {
	obj, version := e.kind.New(), e.kind.GroupVersionKind()
	if !e.kind.Registered() {
		version = schema.FromAPIVersionAndKind(e.apiVersion, version.Kind)
	}
	if err := json.Unmarshal([]byte(e.json), obj); err != nil {
		return nil, err
	}
	obj.GetObjectKind().SetGroupVersionKind(version)
	obj.SetNamespace(e.namespace)
	if revision, is := obj.(*appsv1.ControllerRevision); is && revision.Data.Raw != nil {
		revision.Data.Raw = ordered(revision.Data.Raw)
	}
	if version.GroupVersion().String() != e.apiVersion {
		upgrade(obj, e.apiVersion, e.json)
	}
	return obj, nil
}

// ordered returns JSON as the controllers write it, since they compare revisions byte by byte. Other programs may order and escape otherwise.
func ordered(data []byte) []byte {
	var value any
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	_ = decoder.Decode(&value) // it is a part of valid JSON
	data, _ = json.Marshal(value)
	return data
}

// unfit returns the problem of an object that cannot be decoded. It quotes no value, which may be a secret.
func (e *entry) unfit(err error) source.Problem {
	why := "a time, a quantity or a value in base64 is not valid"
	if wrong, is := errors.AsType[*json.UnmarshalTypeError](err); is {
		why = "its field " + wrong.Field + " has the wrong type"
	}
	return source.Problem{Pos: e.pos, What: fmt.Sprintf("%s %s cannot be read: %s", e.kind, path.Join(e.namespace, e.name), why),
		Cure: "correct it, or take a new dump"}
}
