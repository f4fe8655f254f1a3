package kro

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/strategicpatch"

	"statefulsim/controller/kro/graph"
	"statefulsim/controller/store"
)

// The labels and the annotation of an instance's objects. Source: pkg/metadata, instance/applyset/const.go.
const (
	InstanceLabel = "kro.run/instance-name"
	kindLabel     = "kro.run/instance-kind"
	nodeLabel     = "kro.run/node-id"
	partOfLabel   = "applyset.kubernetes.io/part-of"
	layerNote     = "internal.kro.run/apply-order"
)

// applied is what kro last applied to an object, and the version that this made.
type applied struct {
	text    []byte
	version string
}

// applySet returns the id under which an instance owns objects. An instance that is made again under its old name has the same.
// Source: KEP-3659.
func applySet(instance store.Key) string {
	sum := sha256.Sum256([]byte(strings.Join([]string{instance.Name, instance.Namespace, instance.Kind.String(), instance.Kind.GroupVersion().Group}, ".")))
	return "applyset-" + base64.RawURLEncoding.EncodeToString(sum[:]) + "-v1"
}

// Owns reports whether an object belongs to an instance.
func Owns(instance store.Key, obj store.Object) bool {
	return obj.GetLabels()[partOfLabel] == applySet(instance)
}

// mark adds kro's labels to a desired object. It gets no owner reference. Source: instance/resources.go:applyDecoratorMetadata.
func (p *pass) mark(n *graph.Node, desired graph.Object) {
	graph.WithoutNulls(desired)
	metadata := desired["metadata"].(graph.Object)
	for key, value := range map[string]string{
		"kro.run/owned": "true", "app.kubernetes.io/managed-by": "kro", partOfLabel: applySet(p.key), nodeLabel: n.ID,
		InstanceLabel: p.key.Name, "kro.run/instance-namespace": p.key.Namespace, kindLabel: p.key.Kind.String(), "kro.run/instance-id": string(p.instance.GetUID()),
	} {
		graph.Put(metadata, "labels", key, value)
	}
	if n.Collection {
		graph.Put(metadata, "labels", "kro.run/collection-size", strconv.Itoa(len(n.Desired)))
	}
	graph.Put(metadata, "annotations", layerNote, strconv.Itoa(n.Layer))
}

// apply creates an object, or sets every field of its template. It takes over one that belongs to no instance.
// Source: instance/applyset/applyset.go:applyResource.
func (p *pass) apply(n *graph.Node, desired graph.Object) error {
	key := KeyOf(p.api.View(), desired)
	p.mark(n, desired)
	text, err := json.Marshal(desired)
	if err != nil {
		return err
	}
	if live, exists := p.api.View().Object(key); exists {
		err = p.change(live, text)
	} else {
		err = write(desired, p.api.Create)
	}
	if err != nil {
		return err
	}
	if live, exists := p.api.View().Object(key); exists {
		p.applied[live.GetUID()] = applied{text, live.GetResourceVersion()}
	}
	if p.wanted = append(p.wanted, key); !slices.Contains(p.children[p.key], key) {
		p.children[p.key] = append(p.children[p.key], key)
	}
	return nil
}

// change applies to an object that exists.
func (p *pass) change(live store.Object, text []byte) error {
	last, owner := p.applied[live.GetUID()], live.GetLabels()
	same := bytes.Equal(last.text, text)
	switch {
	case owner[partOfLabel] != "" && !Owns(p.key, live):
		return fmt.Errorf("it belongs to %s %s", owner[kindLabel], owner[InstanceLabel])
	case same && last.version == live.GetResourceVersion():
		return nil
	}
	kind, patch, err := threeWay(last.text, text, live)
	if err != nil {
		return err
	}
	next, err := p.api.Patch(store.KeyOf(live), kind, patch)
	switch {
	case err != nil || next.GetResourceVersion() == live.GetResourceVersion():
	case same:
		p.log(p.instance, ReasonReverted, "sets "+named(live)+" back to what "+named(p.instance)+" asks for")
	case last.text == nil:
		p.log(p.instance, ReasonAdopted, "takes over the existing "+named(live)+" for "+named(p.instance))
	}
	return err
}

// threeWay stands in for a forced server-side apply: the patch sets what is wanted, removes what was wanted last time and is no longer, and
// leaves the fields of others alone.
func threeWay(last, wanted []byte, live store.Object) (types.PatchType, []byte, error) {
	document := Document(live)
	current, err := json.Marshal(document)
	if err == nil {
		last, err = withAtomic(last, wanted, document)
	}
	if err != nil {
		return "", nil, err
	}
	if kind := store.KindOf(live); !kind.Registered() || kind.Custom() {
		patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(last, wanted, current)
		return types.MergePatchType, patch, err
	}
	fields, err := strategicpatch.NewPatchMetaFromStruct(live)
	if err != nil {
		return "", nil, err
	}
	patch, err := strategicpatch.CreateThreeWayMergePatch(last, wanted, current, fields, true)
	return types.StrategicMergePatchType, patch, err
}

// atomic are the maps that a server-side apply replaces as a whole (+mapType=atomic and +structType=atomic in k8s.io/api).
var atomic = [][]string{{"spec", "selector"}, {"spec", "template", "spec", "nodeSelector"}}

// withAtomic returns what was applied last as if that had all that the atomic maps have now, so that the patch removes the keys of others.
func withAtomic(last, wanted []byte, live graph.Object) ([]byte, error) {
	was, want := graph.Object{}, graph.Object{}
	err := json.Unmarshal(wanted, &want)
	if last != nil {
		err = errors.Join(err, json.Unmarshal(last, &was))
	}
	for _, path := range atomic {
		now, has, _ := unstructured.NestedFieldNoCopy(live, path...)
		if _, sets, _ := unstructured.NestedFieldNoCopy(want, path...); has && sets {
			err = errors.Join(err, unstructured.SetNestedField(was, now, path...))
		}
	}
	if err != nil {
		return nil, err
	}
	return json.Marshal(was)
}

func named(obj store.Object) string { return store.KindOf(obj).String() + " " + obj.GetName() }
