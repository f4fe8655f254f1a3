package stuck

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// AsItWas follows the kind of an object that is to be created again.
const AsItWas = " as it was before it was deleted"

// LastDeleted is something that was deleted, as it was until then, ready to be applied again, and its deletion; nil if there was none of that name.
func (s *Snapshot) LastDeleted(kind store.Kind, namespace, name string) (store.Object, *record.Event) {
	gone := s.Last(kind.String(), trace.Name(namespace, name), func(e *record.Event) bool { return e.Verb == trace.VerbDelete || e.Verb == trace.VerbRemove })
	if gone == nil {
		return nil, nil
	}
	for _, frame := range slices.Backward(s.Rec.Frames) {
		if frame.At > s.At {
			continue
		}
		if was, there := frame.Store.Object(store.Key{Kind: kind, Namespace: namespace, Name: name}); there {
			again := was.DeepCopyObject().(store.Object)
			again.GetObjectKind().SetGroupVersionKind(kind.GroupVersionKind())
			again.SetResourceVersion("")
			again.SetUID("")
			again.SetOwnerReferences(nil)
			again.SetFinalizers(nil)
			again.SetDeletionTimestamp(nil)
			return again, gone
		}
	}
	return nil, gone
}
