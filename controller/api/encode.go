package api

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/store"
)

// Render returns the code and the body of an answer to a read or a write. Its object may be a *List or an object of the target's kind, stored or
// presented; any other needs its apiVersion and kind. If the object cannot take the format, the result is a Status that says why.
func (f Format) Render(a Answer, now time.Time) (code int, body []byte) {
	body, err := f.encode(a.Object, now, true)
	if err != nil {
		a = Failure(err)
		body, _ = f.encode(a.Object, now, true) // a Status has every format
	}
	switch {
	case f.binary():
		return a.Code, body
	case f.media == runtime.ContentTypeYAML:
		body, _ = yaml.JSONToYAML(body) // it is valid JSON
		return a.Code, body
	case f.pretty:
		var indented bytes.Buffer
		_ = json.Indent(&indented, body, "", "  ")
		return a.Code, indented.Bytes()
	}
	return a.Code, append(body, '\n')
}

// encode returns an object as protobuf or as JSON on one line. The bytes belong to the caller.
func (f Format) encode(obj runtime.Object, now time.Time, headers bool) ([]byte, error) {
	var err error
	switch o := obj.(type) {
	case *metav1.Status:
		status := *o
		status.APIVersion, status.Kind = "v1", "Status"
		obj = &status
	case *List:
		if f.as.Empty() {
			return f.encodeList(o)
		}
		obj, err = f.reshapeList(o, now)
	case store.Object:
		if f.as.Empty() && f.owns(o) {
			return f.encodeOwn(o)
		}
		obj, err = f.reshape(o, now, headers)
	}
	if err != nil {
		return nil, err
	}
	raw, err := f.marshal(obj)
	if err != nil || !f.binary() {
		return raw, err
	}
	return enveloped(obj.GetObjectKind().GroupVersionKind(), raw)
}

// owns reports whether an object is of the target's kind, unlike a Scale or a TokenRequest.
func (f Format) owns(obj store.Object) bool {
	if f.target.Resource == nil {
		return false
	}
	kind := obj.GetObjectKind().GroupVersionKind().Kind
	if kind != "" {
		return kind == f.target.GVK.Kind
	}
	sub, is := f.target.Sub(f.target.Subresource)
	return !is || sub.GVK == f.target.GVK
}

func (f Format) marshal(obj runtime.Object) ([]byte, error) {
	if !f.binary() {
		if u, is := obj.(*unstructured.Unstructured); is {
			return json.Marshal(u.Object)
		}
		return json.Marshal(obj)
	}
	message, is := obj.(interface{ Marshal() ([]byte, error) })
	if !is {
		return nil, notAcceptable(fmt.Sprintf("a %s cannot be encoded as protobuf", obj.GetObjectKind().GroupVersionKind().Kind))
	}
	return message.Marshal()
}

// enveloped puts a protobuf message into Kubernetes' envelope, which names its kind.
func enveloped(kind schema.GroupVersionKind, raw []byte) ([]byte, error) {
	envelope := runtime.Unknown{TypeMeta: runtime.TypeMeta{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind}, Raw: raw}
	out := make([]byte, 4+envelope.Size())
	_, err := envelope.MarshalTo(out[copy(out, "k8s\x00"):])
	return out, err
}

// itemsNameKind reports whether the items of a list have an apiVersion and a kind. Those of Kubernetes' Go types do not.
func (r *Resource) itemsNameKind() bool { return r.Custom || r.Type == nil }

// item returns an object as it appears in a list. The bytes are shared.
func (f Format) item(obj store.Object) ([]byte, error) {
	r := f.target.Resource
	key := itemKey{obj, r.GVK.Group, r.GVK.Version, f.binary()}
	if raw, known := encodedItems.get(key); known {
		return raw, nil
	}
	presented := r.Present(obj)
	if !r.itemsNameKind() {
		presented.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
	}
	raw, err := f.marshal(presented)
	if err == nil {
		encodedItems.put(key, raw)
	}
	return raw, err
}

func (f Format) encodeOwn(obj store.Object) ([]byte, error) {
	raw, err := f.item(obj)
	switch r := f.target.Resource; {
	case err != nil:
		return nil, err
	case f.binary():
		return enveloped(r.GVK, raw)
	case r.itemsNameKind():
		return append(make([]byte, 0, len(raw)+1), raw...), nil
	default:
		return append(openJSON(r.GVK, len(raw)), raw[1:]...), nil
	}
}

// openJSON begins an object with its kind and apiVersion, and leaves room for more bytes.
func openJSON(kind schema.GroupVersionKind, room int) []byte {
	head, _ := json.Marshal(metav1.TypeMeta{Kind: kind.Kind, APIVersion: kind.GroupVersion().String()}) // two strings
	head[len(head)-1] = ','
	return append(make([]byte, 0, len(head)+room), head...)
}

// encodeList joins the remembered bytes of the items, so that a list costs little more than copying it.
func (f Format) encodeList(list *List) (out []byte, err error) {
	items, size := make([][]byte, len(list.Items)), 0
	for i, obj := range list.Items {
		if items[i], err = f.item(obj); err != nil {
			return nil, err
		}
		size += len(items[i]) + binary.MaxVarintLen32 + 1
	}
	kind := f.target.GVK.GroupVersion().WithKind(f.target.ListKind())
	if f.binary() {
		metadata, _ := list.ListMeta.Marshal() // strings and a number
		out = appendMessage(make([]byte, 0, size+len(metadata)+8), 1, metadata)
		for _, item := range items {
			out = appendMessage(out, 2, item)
		}
		return enveloped(kind, out)
	}
	metadata, _ := json.Marshal(&list.ListMeta)
	if f.target.Custom && list.Continue == "" && list.ResourceVersion != "" { // the list of a custom kind is a map, in which the server sets this key anyway
		metadata = append([]byte(`{"continue":"",`), metadata[1:]...)
	}
	out = append(append(append(openJSON(kind, size+len(metadata)+32), `"metadata":`...), metadata...), `,"items":[`...)
	for i, item := range items {
		if i > 0 {
			out = append(out, ',')
		}
		out = append(out, item...)
	}
	return append(out, "]}"...), nil
}

// appendMessage appends a field of a protobuf message that is itself a message.
func appendMessage(out []byte, number byte, message []byte) []byte {
	const withLength = 2
	return append(binary.AppendUvarint(append(out, number<<3|withLength), uint64(len(message))), message...)
}

// metadataOf returns the metadata of an object, and shares its maps.
func metadataOf(obj store.Object) (metadata metav1.ObjectMeta) {
	switch o := obj.(type) {
	case *unstructured.Unstructured:
		content, _ := o.Object["metadata"].(map[string]any)
		_ = runtime.DefaultUnstructuredConverter.FromUnstructured(content, &metadata) // the store wrote it from that type
	case metav1.ObjectMetaAccessor:
		metadata = *o.GetObjectMeta().(*metav1.ObjectMeta)
	}
	return metadata
}
