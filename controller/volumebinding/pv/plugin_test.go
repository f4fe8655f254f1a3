package pv

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/store"
)

func TestNodePlugins(t *testing.T) {
	const mounts = `volumeMounts: [{name: socket, mountPath: /csi}, {name: registry, mountPath: /registration}]`
	const registrar = `{name: registrar, image: "own:1", ` + mounts + `}`
	volumes := func(dir string) string {
		return `volumes: [{name: socket, hostPath: {path: /srv/kubelet/plugins/` + dir + `/}}, {name: registry, hostPath: {path: /srv/kubelet/plugins_registry}}], `
	}
	for spec, want := range map[string]*NodePlugin{
		volumes("disk.example.com") + `containers: [{name: probe, image: "livenessprobe:v2"}, ` + registrar + `, {name: disk, image: "disk:1"}]`: {
			Driver: "disk.example.com", Container: "disk", Registrar: "registrar", dir: "/srv/kubelet/plugins/disk.example.com"},
		volumes("csi-nfsplugin") + `containers: [` + registrar + `, {name: nfs, image: "nfsplugin:v4"}]`: {
			Driver: "nfs.csi.k8s.io", Container: "nfs", Registrar: "registrar", dir: "/srv/kubelet/plugins/csi-nfsplugin"},
		`containers: [{name: ebs, image: "aws-ebs-csi-driver:v1"}]`:                       {Driver: "ebs.csi.aws.com", Container: "ebs"},
		`containers: [{name: own, image: "own-csi:1", args: [--drivername=own.example]}]`: {Driver: "own.example", Container: "own"},
		`containers: [{name: own, image: "own-csi:1"}]`:                                   {Container: "own"},
		`containers: [{name: iscsi, image: "open-iscsi:1"}]`:                              nil,
	} {
		var pod corev1.PodSpec
		require.NoError(t, yaml.UnmarshalStrict([]byte("{"+spec+"}"), &pod))
		require.Equal(t, want, pluginOf(store.Key{}, &pod), spec)
	}
}
