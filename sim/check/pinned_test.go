package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// A Service that leads to one member by its name is no way to the primary once another member is that.
func TestServiceOfOneMember(t *testing.T) {
	heavy.Test(t)
	const one = "---\napiVersion: v1\nkind: Service\nmetadata: {name: first}\nspec: {selector: {statefulset.kubernetes.io/pod-name: db-0}, ports: [{port: 1000}]}\n"
	for image, verdict := range map[string]string{"image: 'mongo:8', command: [mongod, --replSet, rs, --bind_ip_all]": No, "image: 'quay.io/coreos/etcd:v3.5.17', command: [etcd, --data-dir=/data, --initial-cluster, 'db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380']": Yes} {
		for seed := uint64(1); seed < 4; seed++ { // whoever is elected
			b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(memberOf("3", image) + one)}}, ".", []string{"m.yaml"}, Options{Seed: seed, Drills: []string{"kill", "scale"}})
			require.NoError(t, err)
			for i := range b.Len() {
				r, err := b.Run(context.Background(), i)
				require.NoError(t, err)
				want := Yes
				if strings.HasSuffix(r.Target, "db-0") {
					want = verdict
				}
				require.Equal(t, want, r.Verdict, "%s %+v", image, r)
				require.Equal(t, want == No, strings.Contains(r.Reason, "routes only to db-0"), r.Reason)
			}
		}
	}
}
