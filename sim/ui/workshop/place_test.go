package workshop_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
)

// TestWhereTheDiskIsMounted mounts the disk of a database at several paths. Only those that hold its data solve the task.
func TestWhereTheDiskIsMounted(t *testing.T) {
	for _, test := range []struct {
		at       string
		pgdata   string
		readOnly bool
		solves   bool
	}{
		{at: "/var/lib/postgresql/data/", solves: true},
		{at: "/data"},
		{at: "/data", pgdata: "/data/main", solves: true},
		{at: "/var/lib/postgresql"},                           // the image's own volume hides it
		{at: "/var/lib/postgresql/data/pgdata", solves: true}, // PGDATA in the manifest names it
		{at: "/var/lib/postgresql/data", readOnly: true},
	} {
		t.Run(test.at+test.pgdata, func(t *testing.T) {
			s, err := lessons.Load("data-dies-with-the-container")
			require.NoError(t, err)
			solution := *s.Lesson.Task.Solution
			for i := range solution.Objects {
				if set, is := solution.Objects[i].Object.(*appsv1.StatefulSet); is {
					changed := set.DeepCopy()
					c := &changed.Spec.Template.Spec.Containers[0]
					for j := range c.VolumeMounts {
						if m := &c.VolumeMounts[j]; m.Name == "data" {
							m.MountPath, m.ReadOnly = test.at, test.readOnly
						}
					}
					if test.pgdata != "" {
						c.Env = []corev1.EnvVar{{Name: "PGDATA", Value: test.pgdata}}
					}
					solution.Objects = append(solution.Objects[:i:i], solution.Objects[i:]...)
					solution.Objects[i].Object = changed
				}
			}
			v, err := workshop.Check(t.Context(), &s.Lesson.Task, &solution, 1, nil)
			require.NoError(t, err)
			assert.Equal(t, test.solves, v.Solved, "%v", v.Why)
			if test.at == "/var/lib/postgresql" && assert.NotEmpty(t, v.Why) {
				assert.Equal(t, "数据库把数据写在自己的磁盘上", workshop.Named(&solution, v.Why[0].What, "zh"))
			}
		})
	}
}
