package upgrade

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
)

func TestAssumedVolumesDoNotPass(t *testing.T) {
	d := cluster(t, set("db", 3, "standard"), budget("db", "db", "maxUnavailable: 1"))
	d.Objects = slices.DeleteFunc(d.Objects, func(obj store.Object) bool { return store.KindOf(obj) == store.PersistentVolume })
	r, text := rehearse(t, d, "eks", func(o *Options) { o.Seeds = 1 })
	require.False(t, r.Passed, text)
	require.Nil(t, r.Plan)
	require.Regexp(t, "^OPEN  Cannot tell.*kubectl --context .*SIM_CONTEXT.* get persistentvolumes", text)
}

func TestWhatTheModelsDoNotCover(t *testing.T) {
	const service = "{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}}}"
	etcd := strings.Replace(workload("StatefulSet", "db", 3, "serviceName: db,", ""), `image: "db:1"`, "image: 'quay.io/coreos/etcd:v3.4.1', "+
		"command: [sh, -c, 'etcdctl member update 1; exec etcd "+
		"--initial-cluster=db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380']", 1)
	r, text := rehearse(t, cluster(t, service, etcd), "eks", func(o *Options) { o.Seeds, o.NoPlan = 1, true })
	require.NotEmpty(t, r.Limits, text)
	require.Regexp(t, `open +Not simulated: db-. starts again .*"etcdctl member update"`, text)
	require.NotContains(t, text, "PASS")
}
