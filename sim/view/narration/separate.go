package narration

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
)

// scaledApart reports whether a set of servers that do not replicate has grown from one pod to several.
func (t *teller) scaledApart(s *set, pods int) bool {
	return s.first == 1 && pods > 1 && t.runs(s.name).Kind == "single"
}

const onOnePVC = " share one PVC: real servers that use the same files refuse to start or corrupt them, which is not simulated"

// sharesVolume reports whether several pods of a set have had their data in the same directory of one volume.
func (t *teller) sharesVolume(s *set) bool {
	users := map[string]string{}
	for _, life := range t.Rec.Lives {
		if life.Set != s.name || life.Volume == "" {
			continue
		}
		other, used := users[life.Volume]
		shared := used && other != life.Pod
		if shared && mountsCommonDirectory(&s.object.Spec.Template.Spec, t.pvcBoundTo(life.Volume)) {
			return true
		}
		users[life.Volume] = life.Pod
	}
	return false
}

// pvcBoundTo returns the name of the last PVC of a PersistentVolume, or "".
func (t *teller) pvcBoundTo(volume string) string {
	for _, frame := range slices.Backward(t.Rec.Frames) {
		if pv, exists := store.Get[*corev1.PersistentVolume](frame.Store, "", volume); exists && pv.Spec.ClaimRef != nil {
			return pv.Spec.ClaimRef.Name
		}
	}
	return ""
}

// mountsCommonDirectory reports whether all pods of a template can write to one directory of a PVC.
func mountsCommonDirectory(spec *corev1.PodSpec, pvc string) bool {
	for _, c := range spec.Containers {
		for _, m := range c.VolumeMounts {
			isItsPVC := func(v corev1.Volume) bool {
				return v.Name == m.Name && v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == pvc
			}
			if !m.ReadOnly && m.SubPathExpr == "" && slices.ContainsFunc(spec.Volumes, isItsPVC) {
				return true
			}
		}
	}
	return false
}

// separation words that scaling has turned one database into several. No request fails, so nothing else shows it.
func (t *teller) separation() fact {
	for _, s := range t.sets {
		if pods := len(s.ready) + len(s.away); s.wanted() && t.scaledApart(s, pods) {
			if t.sharesVolume(s) {
				return fact{tone: Bad, harm: "a shared PVC", text: fmt.Sprintf("The %d pods of %s%s", pods, s.name, onOnePVC)}
			}
			return fact{tone: Bad, harm: words.Count(pods, "separate database"),
				text: fmt.Sprintf("The %d pods of %s are separate databases that share no data", pods, s.name)}
		}
	}
	return fact{}
}
