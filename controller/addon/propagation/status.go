package propagation

import (
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// finalizer keeps a Federated object until all clusters have answered that its copies are gone (kubefed pkg/controller/sync/controller.go).
const finalizer = "kubefed.io/sync-controller"

// finalize adds the finalizer to Federated objects, and removes it from deleted ones once no cluster is behind.
func (h *Hub) finalize(api *store.Client) error {
	behind := slices.ContainsFunc(h.remotes, func(r *remote) bool { return r.silent || r.answer.Serial < r.sent.Serial })
	var errs []error
	for _, kind := range kinds.Others() {
		if ToolOf(kind) != federation.KubeFed {
			continue
		}
		for o := range api.View().Objects(kind) {
			planned := slices.ContainsFunc(h.plans, func(p federation.Plan) bool { return p.Source.GetUID() == o.GetUID() })
			has, leaves := slices.Contains(o.GetFinalizers(), finalizer), o.GetDeletionTimestamp() != nil
			if has != leaves || leaves && (behind || planned) {
				continue
			}
			next := o.DeepCopyObject().(store.Object)
			if next.SetFinalizers(slices.DeleteFunc(next.GetFinalizers(), func(f string) bool { return f == finalizer })); !leaves {
				next.SetFinalizers(append(next.GetFinalizers(), finalizer))
			}
			_, err := api.Update(next)
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// report writes what the clusters have answered about a plan, and records a Warning for each new failure.
func (h *Hub) report(p *federation.Plan, api *store.Client) error {
	source, there := api.View().Object(store.KeyOf(p.Source))
	if !there {
		return nil
	}
	whole := Outcome{}
	if p.Err != nil {
		whole = Outcome{Failure: "ComputePlacementFailed", Message: p.Err.Error()}
	}
	h.warn(api, source, "", whole)
	var outcomes []Outcome
	for _, c := range p.Copies {
		o, known := h.outcome(p, c)
		if !known {
			return nil // its answer is on the way
		}
		h.warn(api, source, c.Cluster, o)
		outcomes = append(outcomes, o)
	}
	next := source.DeepCopyObject().(store.Object)
	switch o := next.(type) {
	case *appsv1.StatefulSet:
		o.Status = sum(outcomes, o.Generation)
	case *federation.Object:
		if p.By != federation.KubeFed {
			return nil
		}
		o.Object["status"] = federatedStatus(p, whole.Failure, outcomes)
	default:
		return nil
	}
	_, err := api.UpdateStatus(next)
	return err
}

// outcome returns what has become of a copy, or false if the cluster has not answered yet.
func (h *Hub) outcome(p *federation.Plan, c federation.Copy) (o Outcome, known bool) {
	r := h.remote(c.Cluster)
	switch o = r.answer.Outcomes[copyKey(p)]; {
	case r.silent:
		o.Failure, o.Message = "ClusterNotReady", "cluster "+c.Cluster+" does not answer"
	case c.Err != nil:
		o.Failure, o.Message = "ApplyOverridesFailed", c.Err.Error()
	case r.answer.Serial < r.sent.Serial:
		return o, false
	case o.Failure != "":
		o.Message = "cluster " + c.Cluster + ": " + o.Message
	}
	return o, true
}

func (h *Hub) warn(api *store.Client, about store.Object, cluster string, o Outcome) {
	key := string(about.GetUID()) + cluster
	if o.Message != "" && h.told[key] != o.Message {
		api.Event(about, corev1.EventTypeWarning, o.Failure, o.Message)
	}
	h.told[key] = o.Message
}

// federatedStatus follows kubefed pkg/controller/sync/status/status.go, without its times.
func federatedStatus(p *federation.Plan, reason string, outcomes []Outcome) map[string]any {
	clusters := []any{}
	for i, o := range outcomes {
		cluster := map[string]any{"name": p.Copies[i].Cluster}
		if o.Failure != "" {
			cluster["status"], reason = o.Failure, "CheckClusters"
		}
		clusters = append(clusters, cluster)
	}
	condition := map[string]any{"type": "Propagation", "status": "True"}
	if reason != "" {
		condition["status"], condition["reason"] = "False", reason
	}
	return map[string]any{"observedGeneration": p.Source.GetGeneration(), "conditions": []any{condition}, "clusters": clusters}
}

// sum adds up the replicas of the copies, which is all that Karmada shows of a set at the hub. A cluster that does not answer counts as it last was
// (karmada pkg/resourceinterpreter/default/native/aggregatestatus.go:aggregateStatefulSetStatus).
func sum(outcomes []Outcome, generation int64) appsv1.StatefulSetStatus {
	s := appsv1.StatefulSetStatus{ObservedGeneration: generation}
	for _, o := range outcomes {
		s.Replicas += o.Set.Replicas
		s.ReadyReplicas += o.Set.ReadyReplicas
		s.AvailableReplicas += o.Set.AvailableReplicas
		s.CurrentReplicas += o.Set.CurrentReplicas
		s.UpdatedReplicas += o.Set.UpdatedReplicas
	}
	return s
}
