package search

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
)

// fresh is a resource that begins with the spec to which another was changed.
type fresh struct {
	*Drawn
	spec    any
	changed state // the cluster of the other
	fired   int   // how many disturbances that had had
	shown   bool  // the operator may see it
}

// playChange changes a field of a resource, and changes it back.
func (r *run) playChange(d Disturbance) error {
	r.fire(d)
	before := r.state()
	was, exists := before.view.Resource(d.Drawn.Object)
	if !exists {
		r.obstacles[d] = NotRepeated
		return nil
	}
	changed := was.DeepCopy()
	if unstructured.SetNestedField(changed.Object, d.Drawn.Value, append([]string{"spec"}, d.Drawn.Path...)...) != nil {
		r.obstacles[d] = Rejected
		return nil
	}
	if d.Drawn.NoImage {
		if err := r.carryOut(Step{Text: "fail-pull *-" + mark}); err != nil {
			return err
		}
	}
	r.hasObjected()
	if err := r.setSpec(d.Drawn, changed.Object["spec"]); errors.As(err, &refused{}) {
		r.obstacles[d] = Rejected
		return nil
	} else if err = errors.Join(err, r.finish()); err != nil {
		return err
	}
	switch now, exists := r.view().Resource(d.Drawn.Object); {
	case !exists:
		r.obstacles[d] = Vanished
		return errOver // nothing is left to change back
	case r.hasObjected():
		r.obstacles[d] = Objected
	case !isWell(r.view()):
		r.obstacles[d] = NotReady
	default:
		r.toCompare = append(r.toCompare, fresh{Drawn: d.Drawn, spec: now.Object["spec"], changed: r.state(), fired: len(r.fired)})
	}
	if err := r.setSpec(d.Drawn, was.Object["spec"]); errors.As(err, &refused{}) {
		return errOver // there is no way back, and the user is told so
	} else if err = errors.Join(err, r.rest()); err != nil {
		return err
	}
	if r.hasObjected() && len(withoutHistory(r.differences(before, r.state()))) > 0 {
		return errOver
	}
	if d.Drawn.NoImage && r.obstacles[d] == NotReady { // such a change is drawn to test the way back
		delete(r.obstacles, d)
	}
	return r.judge(before, withoutHistory)
}

// withoutHistory removes the symptoms for claims of pods that there were for a while. A StatefulSet keeps those.
func withoutHistory(found []Symptom) []Symptom {
	return slices.DeleteFunc(found, func(s Symptom) bool { return s.What == Extra && s.Object.Kind == store.PersistentVolumeClaim })
}

func (r *run) setSpec(d *Drawn, spec any) error {
	if spec == nil {
		spec = map[string]any{}
	}
	return r.send(http.MethodPatch, d.version, d.Object.Namespace, d.Object.Name, types.JSONPatchType, []any{map[string]any{"op": "add", "path": "/spec", "value": spec}})
}

// isWell reports whether all StatefulSets have their pods. If not, the drawn value is one with which they cannot run.
func isWell(view *store.View) bool {
	for set := range store.All[*appsv1.StatefulSet](view) {
		if set.Spec.Replicas != nil && set.Status.ReadyReplicas != *set.Spec.Replicas {
			return false
		}
	}
	return true
}

// playFresh ends the run of a fresh resource: it gets its spec, and only then does the operator see it.
func (r *run) playFresh() error {
	if err := r.setSpec(r.fresh.Drawn, r.fresh.spec); err != nil {
		return err
	}
	r.fresh.shown = true
	if err := errors.Join(r.restart(nil), r.finish()); err != nil {
		return err
	}
	r.endStep(r.step)
	return nil
}

// compareWithFresh compares each change of a run with a fresh resource, which needs a cluster of its own. The run counts as far as the first that differs.
func (r *run) compareWithFresh() error {
	for _, f := range r.toCompare {
		other := &run{searcher: r.searcher, steps: r.steps, fresh: &f}
		if err := other.play(); err != nil {
			return err
		}
		if len(other.symptoms) > 0 || other.hasObjected() {
			r.obstacles[r.fired[f.fired-1]] = NoReference
			continue
		}
		want := other.trace.steps[len(other.trace.steps)-1].state
		if !isWell(want.view) || want.view.Len(store.StatefulSet) < f.changed.view.Len(store.StatefulSet) {
			r.obstacles[r.fired[f.fired-1]] = NoReference
			continue
		}
		found := slices.DeleteFunc(withoutHistory(r.differences(want, f.changed)), func(s Symptom) bool {
			return s.Object == f.Object && !strings.HasPrefix(s.Path, "status.")
		})
		for i := range found {
			found[i].Step, found[i].Fresh = r.step, true
		}
		if sortSymptoms(found); len(found) > 0 && !r.causes[r.cause(r.fired[f.fired-1], found[0])] {
			r.symptoms, r.fired = found, r.fired[:f.fired]
			return nil
		}
	}
	return nil
}
