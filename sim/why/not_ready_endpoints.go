package why

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/why/internal/stuck"
)

// early adds to the first finding about a pod that is not Ready that the Service which was asked about leads clients there all the same.
func (a *About) early(found []Finding) {
	if a.hasty == nil {
		return
	}
	for i := range found {
		f := &found[i]
		isReady := stuck.Is[stuck.ReplacedGoal](f.Goal) || stuck.Is[stuck.DataBackGoal](f.Goal)
		if !strings.HasPrefix(f.Object, store.Pod.String()+" ") || isReady || !a.parts[f.Object] ||
			f.State == string(corev1.PodPending) {
			continue
		}
		f.Details = append([]string{"Service " + a.hasty.Name + " still routes clients to the pod because it has publishNotReadyAddresses: true, so those connections fail"}, f.Details...)
		c := stuck.Untriable(stuck.Publishing(a.hasty, false),
			"its clients then reach only Ready pods; the Service that the members use to find each other keeps the field")
		c.Stays = true
		f.Cure = append(f.Cure, c)
		return
	}
}
