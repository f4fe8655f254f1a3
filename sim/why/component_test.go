package why_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

const growing = `- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: disk.csi.statefulsim, volumeBindingMode: WaitForFirstConsumer,
  allowVolumeExpansion: true, parameters: {$parameters}}`

const grow = `'patch pvc data-web-0 -p ''{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'''`

// A command that a lasting fault holds up is never blamed in the fault's place, and to end the fault is the first cure.
func TestTheFaultIsBlamed(t *testing.T) {
	const up, down, drain = "scale sts web --replicas=3", "scale sts web --replicas=1", "drain node-a node-b --ignore-daemonsets"
	const image, deletion = "set image sts/web web=web:2", "delete pod web-1 --wait=false"
	n := 0
	for _, c := range []struct {
		fault, says string
		commands    []string
	}{
		{"stop: csi-driver", "the CSI driver is not running", []string{up, down, grow}},
		{"stale: csi-driver", "the watches of csi-driver deliver no changes", []string{up, down, grow}},
		{"slow: {component: csi-driver, by: 20m}", "csi-driver is 20 min behind", []string{up, down}},
		{"stop: kube-controller-manager", "kube-controller-manager is not running", []string{up, down, image, deletion}},
		{"slow: {component: kube-controller-manager, by: 20m}", "kube-controller-manager is 20 min behind", []string{up, image, deletion}},
		{"slow: {component: kube-scheduler, by: 20m}", "kube-scheduler is 20 min behind", []string{up, image, drain}},
		{"stale: kube-apiserver", "the API server's watches deliver no changes", []string{up, image, deletion}},
		{"storage: {operation: detach}", "was asked to detach the volume but has not", []string{down}},
		{"storage: {operation: provision}", "fails to create the volume", []string{up}},
		{"degrade: {from: the node of web-1, to: the control plane, loss: 1}", "has been silent since 5", []string{deletion}},
	} {
		for _, command := range c.commands {
			if n++; !heavy.Sample(n) {
				continue
			}
			t.Run(c.fault+", "+command, func(t *testing.T) {
				rec := setting{replicas: "2", length: "400s", class: "disk", more: strings.Replace(growing, "$parameters", "", 1),
					steps: `{at: 60s, name: fault, ` + c.fault + `}, {at: 80s, name: act, optional: true, kubectl: ` + command + `}`}.run(t)
				findings := why.At(rec, rec.Virtual)
				require.NotEmpty(t, findings)
				require.Contains(t, findings[0].Rule, c.says)
				require.True(t, findings[0].Cure[0].Repairs(), findings[0].Cure[0].Line())
				for _, f := range findings {
					require.Contains(t, f.Because, "the step fault", f.Object)
				}
			})
		}
	}
}

// A provisioner that does not run reports nothing: only the controller says that it waits.
func TestAStoppedProvisionerIsSilent(t *testing.T) {
	rec := setting{replicas: "1", class: "-", steps: `{at: 0s, for: 100s, stop: csi-driver}`}.run(t)
	first := slices.IndexFunc(rec.Events, func(e sim.Event) bool { return strings.HasPrefix(e.Reason, "Provisioning") })
	require.InDelta(t, 100.5, rec.Events[first].At.Seconds(), 0.6)
	requireFinding(t, why.At(rec, seconds(90)), expected{"PersistentVolumeClaim data-web-0", "Pending", "the CSI driver is not running", "is healed at 100 s", "step 1", "install the CSI driver"})
	require.Empty(t, why.At(rec, rec.Virtual))
}

func TestAnExpansionThatFails(t *testing.T) {
	for parameters, want := range map[string]expected{
		"maxSize: 2Gi":       {"PersistentVolumeClaim data-web-0", "1Gi of 5Gi", "refuses a volume of this size", "", "the step act", "above the current 1Gi"},
		"expansion: offline": {"PersistentVolumeClaim data-web-0", "1Gi of 5Gi", "only while no pod uses it", "", "the step act", "scale web down"},
		"":                   {},
	} {
		rec := setting{replicas: "1", class: "disk", more: strings.Replace(growing, "$parameters", parameters, 1), steps: `{at: 60s, name: act, kubectl: ` + grow + `}`}.run(t)
		if want.object == "" {
			require.Empty(t, why.At(rec, rec.Virtual))
			continue
		}
		requireFinding(t, why.At(rec, rec.Virtual), want)
	}
}

// firstCure is the finding about an object, with its cures tried.
func firstCure(t *testing.T, rec *sim.Recording, object string) (*why.Finding, string) {
	t.Helper()
	findings := cure.ProveOne(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	at := slices.IndexFunc(findings, func(f why.Finding) bool { return f.Object == object })
	require.GreaterOrEqual(t, at, 0, said(findings))
	return &findings[at], findings[at].Cure[0].Line()
}

func TestAVolumeThatWasBoundTooEarly(t *testing.T) {
	early := setting{replicas: "1", class: "early", cluster: `zones: [zone-a, zone-b]`,
		more: `- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: early}, provisioner: disk.csi.statefulsim, volumeBindingMode: Immediate}`}
	home := early.run(t).Pods[0].Node
	early.steps = `{at: 0s, kubectl: cordon ` + home + `}`
	rec := early.run(t)
	f := why.At(rec, rec.Virtual)[0]
	require.Contains(t, f.Rule, "Class early has volumeBindingMode: Immediate")
	_, line := firstCure(t, rec, "Pod web-0")
	require.Regexp(t, `^kubectl get storageclass early .* && kubectl delete storageclass early .* # tried: web-0 is Ready \d+ s later, nothing lost; .*WaitForFirstConsumer`, line)

	rec.Whole = seconds(100)
	require.NotContains(t, strings.Join(everything(&why.At(rec, rec.Virtual)[0]), "\n"), "storageclass", "an attachment may be among the dropped events")

	early.steps = `{at: 60s, kubectl: cordon ` + home + `}, {at: 61s, kubectl: delete pod web-0}`
	rec = early.run(t)
	require.NotContains(t, strings.Join(everything(&why.At(rec, rec.Virtual)[0]), "\n"), "storageclass", "this volume has data")
}

func TestALabelThatThePodsHaveLost(t *testing.T) {
	rec := setting{replicas: "1",
		more: `- {apiVersion: v1, kind: Service, metadata: {name: to}, spec: {selector: {app: web, tier: db}, ports: [{port: 80}]}}
clients: [{name: reader, reads: to, from: 50s}]`,
		steps: `{at: 30s, kubectl: label pod web-0 tier=db}, {at: 80s, name: renew, kubectl: delete pod web-0}`}.run(t)
	f, line := firstCure(t, rec, "Service to")
	require.Contains(t, f.Details, "the template of StatefulSet web lacks tier=db")
	require.Contains(t, f.Because, "the step renew")
	require.Contains(t, line, `'{"spec":{"selector":{"tier":null}}}'   # tried: to serves its clients`)
}
