package script

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/raftnode"
	"statefulsim/sim/internal/workload"
)

// etcdHost is a host with a pod, whose volumes are directories.
type etcdHost struct{ host }

func (h *etcdHost) Self() workload.Self {
	return workload.Self{Container: "etcd-0/restore", Pod: &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "etcd-0"}}}
}

func (h *etcdHost) Mounted(file string) (workload.Disk, string) {
	dir := filepath.Join(h.dir, filepath.Dir(file))
	if filepath.Ext(file) == "" {
		dir = filepath.Join(h.dir, file)
	}
	return disk{dir: dir}, filepath.Join(h.dir, file)
}

// A restore writes a member if its options fit together, the directory is empty and the copy is complete.
func TestRestoreMember(t *testing.T) {
	const member = "--data-dir=/data --name etcd-0 --initial-cluster etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380 --initial-advertise-peer-urls http://etcd-0.etcd:2380 "
	whole := document{Dump: &Dump{Complete: true, Copy: workload.Copy{Rows: map[string][]string{"a": {"1"}}}}}.encoded()
	for _, c := range []struct{ options, fails string }{
		{member + "/etcd.db", ""},
		{member + "--bump-revision 10 --mark-compacted /etcd.db", ""},
		{member + "--bump-revision 10 /etcd.db", "need each other"},
		{member + "--mark-compacted /etcd.db", "need each other"},
		{member + "--bump-revision -1 /etcd.db", "invalid argument"},
		{member, "exactly one argument"},
		{member + "/missing.db", "file does not exist"},
		{member + "/part.db", "not a complete snapshot"},
		{member + "--data-dir=/full /etcd.db", "not empty"},
		{member + "--name=etcd-7 /etcd.db", `couldn't find local name "etcd-7"`},
		{member + "--initial-advertise-peer-urls=http://other:2380 /etcd.db", "missing from --initial-advertise-peer-urls"},
		{member + "--initial-cluster=etcd-0=http://10.0.0.1:2380 /etcd.db", "does not name a pod"},
		{"/etcd.db", "does not name a pod"},
	} {
		h := &etcdHost{host{dir: t.TempDir(), status: -1}}
		require.NoError(t, os.MkdirAll(filepath.Join(h.dir, "data"), 0o755))
		require.NoError(t, os.MkdirAll(filepath.Join(h.dir, "full", "member"), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(h.dir, "etcd.db"), whole, 0o644))
		require.NoError(t, os.WriteFile(filepath.Join(h.dir, "part.db"), document{Dump: &Dump{}}.encoded(), 0o644))
		p := New(h, Environment{Command: []string{"sh", "-c", "etcdutl snapshot restore " + c.options}, Vars: func(string) (string, bool) { return "", false },
			File: func(string) (string, bool) { return "", false }})
		p.Boot()
		if c.fails == "" {
			require.Equal(t, 0, h.status, "%s: %v", c.options, h.events)
			require.True(t, raftnode.Restored(filepath.Join(h.dir, "data")))
			continue
		}
		require.NotEqual(t, 0, h.status, c.options)
		require.Contains(t, h.events[0], c.fails, c.options)
		require.False(t, raftnode.Exists(filepath.Join(h.dir, "data")))
	}
}
