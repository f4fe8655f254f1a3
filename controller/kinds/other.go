package kinds

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Other is an object of a kind that is not registered. It is stored unchanged, and only returned on request.
type Other struct {
	metav1.TypeMeta
	metav1.ObjectMeta
	Body map[string]any // all other fields
}

// DeepCopyObject returns a deep copy of the object.
func (o *Other) DeepCopyObject() runtime.Object {
	return &Other{o.TypeMeta, *o.ObjectMeta.DeepCopy(), runtime.DeepCopyJSON(o.Body)}
}

// MarshalJSON returns the object as in its manifest.
func (o *Other) MarshalJSON() ([]byte, error) {
	all := maps.Clone(o.Body)
	if all == nil {
		all = map[string]any{}
	}
	all["apiVersion"], all["kind"], all["metadata"] = o.APIVersion, o.Kind, &o.ObjectMeta
	return json.Marshal(all)
}

// UnmarshalJSON parses the output of MarshalJSON.
func (o *Other) UnmarshalJSON(text []byte) error {
	head := struct {
		metav1.TypeMeta
		Metadata metav1.ObjectMeta `json:"metadata"`
	}{}
	if err := json.Unmarshal(text, &head); err != nil {
		return err
	}
	o.TypeMeta, o.ObjectMeta, o.Body = head.TypeMeta, head.Metadata, nil
	if err := json.Unmarshal(text, &o.Body); err != nil {
		return err
	}
	for _, field := range []string{"apiVersion", "kind", "metadata"} {
		delete(o.Body, field)
	}
	return nil
}

// others has the kinds that are not registered: those that Kubernetes serves, and custom kinds once an object was read. They are global to
// the process, like interned strings. Their numbers are arbitrary, so lists must be sorted by name.
type others struct {
	sync.RWMutex
	entries []entry
	byKind  map[schema.GroupKind]Kind
}

var learned = others{byKind: map[schema.GroupKind]Kind{}}

func (l *others) add(of schema.GroupKind, short string, cluster bool) Kind {
	l.Lock()
	defer l.Unlock()
	if k, ok := l.byKind[of]; ok {
		return k
	}
	resource, _ := meta.UnsafeGuessKindToResource(of.WithVersion(""))
	k := Count + Kind(len(l.entries))
	l.entries = append(l.entries, entry{registration{kind: k, group: schema.GroupVersion{Group: of.Group}, short: short, cluster: cluster,
		custom: !slices.Contains(Groups(), of.Group), make: empty[Other]}, of.Kind, resource.GroupResource()})
	l.byKind[of] = k
	return k
}

func (l *others) entry(k Kind) *entry {
	l.RLock()
	defer l.RUnlock()
	return &l.entries[k-Count] // an entry never changes
}

// Registered reports whether the kind is simulated.
func (k Kind) Registered() bool { return k < Count }

// kind returns the number of a kind that is not registered.
func (l *others) kind(of schema.GroupKind) Kind {
	l.RLock()
	k, ok := l.byKind[of]
	l.RUnlock()
	if ok {
		return k
	}
	return l.add(of, "", false)
}

// Others lists the known kinds that are not registered, sorted by full name.
func Others() []Kind {
	learned.RLock()
	var all []Kind
	for of, k := range learned.byKind {
		if of.Group != formerly {
			all = append(all, k)
		}
	}
	learned.RUnlock()
	slices.SortFunc(all, func(a, b Kind) int { return strings.Compare(a.FullName(), b.FullName()) })
	return all
}
