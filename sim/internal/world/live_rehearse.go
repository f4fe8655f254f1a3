//go:build !slim

package world

import (
	"cmp"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/api"
)

// Rehearse carries out a write on a copy of a cluster's store ("" is the first). Unlike a dry run of Request, it is no step and leaves no trace.
func (l *Live) Rehearse(cluster string, r api.Request) (answer api.Answer) {
	if l.check(cluster) != nil {
		return api.Failure(api.ErrNoPath)
	}
	r.Type = cmp.Or(r.Type, "application/json")
	l.Touch()
	if err := l.look(func(s *session) { answer = api.Do(s.w.in(cluster).API().DryRun(), r) }); err != nil {
		return api.Failure(apierrors.NewServiceUnavailable(err.Error()))
	}
	return answer
}
