package against

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

const wiki = `---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: pages},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: wiki}, spec: {selector: {matchLabels: {app: wiki}},
  template: {metadata: {labels: {app: wiki}}, spec: {
    volumes: [{name: more, nfs: {server: nas, path: /more}}, {name: pages, persistentVolumeClaim: {claimName: pages}}],
    containers: [{name: main, image: 'wiki:1',
      volumeMounts: [{name: more, mountPath: /more}, {name: pages, mountPath: /srv/pages}]}]}}}}
`

func TestDataOutsideStatefulSets(t *testing.T) {
	const mount, pvc = ", {name: pages, mountPath: /srv/pages}", "persistentVolumeClaim: {claimName: pages}"
	const worse = `^WORSE  Deployment wiki no longer keeps /srv/pages on a persistent volume`
	for _, c := range []struct {
		verdict string
		pairs   []string
	}{
		{worse, []string{pvc, "emptyDir: {}"}},
		{worse, []string{mount, ""}},
		{worse, []string{mount, "", ", {name: pages, " + pvc + "}", ""}},
		{`^OPEN `, []string{"/srv/pages", "/srv/pages, readOnly: true"}},
		{`^OPEN `, []string{"/srv/pages", "/srv"}},
		{`^OPEN `, []string{"/srv/pages", "/var/pages"}},
		{`^OPEN `, []string{pvc, "csi: {driver: files.example.com}"}},
	} {
		assert.Regexp(t, c.verdict, compare(t, wiki, changed(t, wiki, c.pairs...)).Verdict, c.pairs)
	}
}

func TestAgentsMatterOnlyIfTheyCanWriteData(t *testing.T) {
	const agent = `---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}},
  template: {metadata: {labels: {app: agent}}, spec: {volumes: [{name: host, hostPath: {path: %s}}],
    containers: [{name: main, image: 'agent:1', volumeMounts: [{name: host, mountPath: /host, readOnly: %t}]}]}}}}
`
	for text, verdict := range map[string]string{
		fmt.Sprintf(agent, "/dev", false):       `^OPEN `,
		fmt.Sprintf(agent, "/var/log", false):   `^SAME `,
		fmt.Sprintf(agent, "/mnt/disks", true):  `^SAME `,
		fmt.Sprintf(agent, "/mnt/disks", false): `^OPEN `,
	} {
		after := changed(t, text, "agent:1", "agent:2")
		assert.Regexp(t, verdict, compare(t, postgres+text, postgres+after).Verdict, text)
	}
}

func TestClusterOfPlainPodsIsNeverTheSame(t *testing.T) {
	const broker = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: mq}, spec: {replicas: 3, serviceName: mq,
  minReadySeconds: 1, selector: {matchLabels: {app: mq}},
  template: {metadata: {labels: {app: mq}}, spec: {containers: [{name: mq, image: 'emqx/emqx:5.8.0'}]}}}}`
	r := compare(t, broker, changed(t, broker, "minReadySeconds: 1", "minReadySeconds: 2"))
	assert.Regexp(t, `^OPEN .*the clustering of`, r.Verdict)
}
