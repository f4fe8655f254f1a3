package script

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/workload"
)

// mountHost is a host with a volume at each of these paths.
type mountHost struct {
	*host
	at []string
}

func (h *mountHost) Mounted(file string) (workload.Disk, string) {
	for _, at := range h.at {
		if within(at, file) {
			dir := filepath.Join(h.dir, "volumes", strings.ReplaceAll(at, "/", "_"))
			_ = os.MkdirAll(dir, 0o755)
			return disk{dir: dir}, filepath.Join(dir, strings.TrimPrefix(file, at))
		}
	}
	return h.host.Mounted(file)
}

func (h *mountHost) Self() workload.Self {
	c := corev1.Container{Name: "c"}
	for _, at := range h.at {
		c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: at, MountPath: at})
	}
	return workload.Self{Pod: &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{c}}}, Container: "job/c"}
}

// The directories above a mount exist for all commands, whatever its depth.
func TestMountPoints(t *testing.T) {
	for _, at := range []string{"/b", "/data/b", "/var/backups/b", "/srv/a/c/b"} {
		for text, want := range map[string]string{
			`ls $D/db*`:                       at + "/db1",
			`ls $D/../b/d*`:                   at + "/../b/db1",
			`ls $(dirname $D)/*/db1`:          at + "/db1",
			`cd $(dirname $D); ls b/*`:        "b/db1",
			`rm -f $D/db*.gz $D/db*; ls $D`:   "",
			`[ -d $(dirname $D) ] && echo is`: "is",
			`find $(dirname $D) -name 'db*'`:  at + "/db1",
		} {
			if at == "/b" && strings.Contains(text, "dirname") {
				continue
			}
			h := &mountHost{&host{dir: t.TempDir()}, []string{at}}
			none := func(string) (string, bool) { return "", false }
			p := &Program{Plain: workload.Plain{Host: h}, env: Environment{Command: []string{"bash", "-c", "D=" + at + "; echo x > $D/db1; {\n" + text + "\n} > /out"}, Vars: none, File: none}}
			p.Boot()
			out, err := os.ReadFile(filepath.Join(h.dir, "out"))
			require.NoError(t, err)
			require.Equal(t, want, strings.TrimSpace(string(out)), at+": "+text)
		}
	}
}
