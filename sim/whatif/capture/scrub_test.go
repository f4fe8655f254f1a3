package capture

import (
	"cmp"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/workloads"
)

// template has the word zqx in each place where people write their own text, under names that do not give it away.
func template(image, changed string) string {
	return `{metadata: {annotations: {note: zqx1` + changed + `}}, spec: {
  initContainers: [{name: i, image: busybox, command: [sh, -c, "echo zqx2 $USED"], env: [{name: USED, value: zqx3}]}],
  containers: [{name: c, image: ` + image + `, args: [--appendonly, "yes", --other=zqx4, zqx5], env: [{name: ANY, value: zqx6}, {name: NUMBER, value: "4711"}],
    envFrom: [{configMapRef: {name: config}}],
    readinessProbe: {httpGet: {port: 80, path: "/?t=zqx7", httpHeaders: [{name: X-Any, value: zqx8}]}},
    lifecycle: {preStop: {exec: {command: [sh, -c, "sleep 5; notify zqx9"]}}}}],
  volumes: [{name: a, configMap: {name: config}}, {name: b, csi: {driver: d, volumeAttributes: {any: zqx10}}}]}}`
}

func withCanaries(image string) string {
	return `{apiVersion: apps/v1, kind: StatefulSet, spec: {template: ` + template(image, "") + `},
  metadata: {name: db, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"any":"zqx11"}'}}}
---
{apiVersion: apps/v1, kind: ControllerRevision, metadata: {name: db-1}, data: {spec: {template: ` + template(image, "") + `}}}
---
{apiVersion: apps/v1, kind: ControllerRevision, metadata: {name: db-2}, data: {spec: {template: ` + template(image, "b") + `}}}
---
{apiVersion: apps/v1, kind: ControllerRevision, metadata: {name: db-3}, data: {spec: {template: ` + strings.Replace(template(image, ""), "zqx6", "zqx6b", 1) + `}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: db-0}, spec: {containers: [], ephemeralContainers: [{name: e, command: [zqx12]}]},
  status: {containerStatuses: [{name: c, lastState: {terminated: {exitCode: 1, reason: Error, message: zqx13}}}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {redis.conf: "# zqx14\nmaxmemory 1gb\nany zqx15\n", OTHER: zqx16}, binaryData: {b: enF4MTc=}}
---
{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {any: zqx18}}
---
{apiVersion: v1, kind: Event, metadata: {name: a}, reason: Unhealthy, message: zqx19}
---
{apiVersion: v1, kind: Event, metadata: {name: b}, reason: FailedMount, message: "mount -o any=zqx20"}
---
{apiVersion: example.com/v1, kind: Thing, metadata: {name: t}, any: zqx21, spec: {replicas: 2, zqx22: zqx23}, status: {any: zqx24}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {instances: 3, any: zqx25}, status: {currentPrimary: db-0}}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: s}, parameters: {any: zqx26}, mountOptions: [any=zqx27]}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: w},
  webhooks: [{name: w, rules: [{resources: [pods/eviction]}], clientConfig: {url: "https://example.com/zqx28", caBundle: zqx29}}]}
`
}

func same(text string) string { return text }

func written(t *testing.T, d *lang.Dump) string {
	var b strings.Builder
	require.NoError(t, dumpfile.Write(&b, d))
	return b.String()
}

func TestASnapshotHasNoFreeText(t *testing.T) {
	for image, settingsStay := range map[string]bool{"redis:7": true, "ours:1": false} {
		d := Scrub(parsed(t, withCanaries(image)))
		file := written(t, d)
		assert.NotRegexp(t, `zqx|enF4|4711`, file)
		assert.Empty(t, slices.Collect(lang.Dumped[*corev1.Secret](d)))
		assert.True(t, parsed(t, file).Lacks(kinds.Secret))
		for _, needed := range []string{"sleep 5", `"currentPrimary":"db-0"`, `"instances":3`, "pods/eviction", `"redis.conf"`} {
			assert.Contains(t, file, needed)
		}
		assert.Equal(t, settingsStay, strings.Contains(file, `"--appendonly","yes"`), image)
		assert.Equal(t, settingsStay, strings.Contains(file, "maxmemory 1gb"), image)
		assert.Equal(t, file, written(t, Scrub(parsed(t, withCanaries(image)))), "it is repeatable")

		templates := []corev1.PodTemplateSpec{slices.Collect(lang.Dumped[*appsv1.StatefulSet](d))[0].Spec.Template}
		for revision := range lang.Dumped[*appsv1.ControllerRevision](d) {
			var set appsv1.StatefulSet
			convert(revision.Data, &set)
			templates = append(templates, set.Spec.Template)
		}
		assert.Equal(t, templates[0], templates[1])
		assert.NotEqual(t, templates[0], templates[2])
		assert.NotEqual(t, templates[0], templates[3])
	}
}

func TestAScrubbedTemplateIsKnownAsSuch(t *testing.T) {
	for container, want := range map[string]bool{
		"image: ours": false, "image: ours, env: [{name: PASSWORD, value: zqx1zqx1}]": true, "image: redis, args: [--other=zqx]": true,
	} {
		d := parsed(t, `{apiVersion: v1, kind: Node, metadata: {name: a}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {template: {spec: {containers: [{name: c, `+container+`}]}}}}`)
		isScrubbed := func(d *lang.Dump) bool {
			return dumpfile.IsScrubbed(d, &slices.Collect(lang.Dumped[*appsv1.StatefulSet](d))[0].Spec.Template)
		}
		assert.False(t, isScrubbed(d), container)
		assert.Equal(t, want, isScrubbed(parsed(t, written(t, Scrub(d)))), container)
	}
}

func TestDatabasesAreRecognisedAlikeInASnapshot(t *testing.T) {
	recognised := func(d *lang.Dump) (all []string) {
		databases, err := workloads.Of(parsed(t, written(t, d))).Databases(workloads.Options{})
		require.NoError(t, err)
		for _, db := range databases {
			all = append(all, fmt.Sprint(db.Software, " ", db.Model, " ", db.Needs, " ", db.Voters))
		}
		slices.Sort(all)
		return all
	}
	files, err := fs.Glob(scenarios.Library(), "manifests/*.yaml")
	require.NoError(t, err)
	found := 0
	for _, file := range files {
		manifests, err := fs.ReadFile(scenarios.Library(), file)
		require.NoError(t, err)
		d := parsed(t, "{apiVersion: v1, kind: Node, metadata: {name: a}}\n---\n"+string(manifests))
		want := recognised(d)
		anonymous, _ := Anonymize(Scrub(d))
		assert.Equal(t, want, recognised(Scrub(d)), file)
		assert.Equal(t, want, recognised(anonymous), "anonymous "+file)
		found += len(want)
	}
	assert.Greater(t, found, 5)
}

func TestTheExamplesOfProfilesKeepTheirModes(t *testing.T) {
	modeIn := func(d *lang.Dump, p *profile.Profile) string {
		var objects []metav1.Object
		for _, obj := range d.Objects {
			objects = append(objects, obj)
		}
		set := d.Objects[0].(*appsv1.StatefulSet)
		return p.Read(profile.OfSet(set, objects), set.Spec.Template.Spec.Containers[0].Name).Mode().Name
	}
	for _, p := range profile.Builtin().All() {
		for _, mode := range p.Modes {
			for _, example := range mode.Examples {
				set, others, err := example.Objects(p)
				require.NoError(t, err)
				d := &lang.Dump{Objects: []kinds.Object{set}}
				for _, obj := range others {
					d.Objects = append(d.Objects, obj.(kinds.Object))
				}
				safe := Scrub(d)
				anonymous, _ := Anonymize(safe)
				assert.Equal(t, []string{mode.Name, mode.Name}, []string{modeIn(safe, p), modeIn(anonymous, p)}, "%s: %v", p.ID, example)
			}
		}
	}
}

func TestAnswersStayTheSameWithOtherNames(t *testing.T) {
	answer := func(d *lang.Dump, step string, realName func(string) string) (lines []string) {
		s := scenarios.From(parsed(t, written(t, d)), time.Minute)
		steps, err := scenarios.ParseStep(s, "{at: 1s, "+step+"}")
		require.NoError(t, err)
		rec, err := whatif.Play(t.Context(), s, steps, whatif.Options{Seed: 1})
		require.NoError(t, err)
		o := whatif.Read(rec)
		lines = append(lines, fmt.Sprint(len(rec.Agreement.Differences)))
		for _, w := range o.Workloads {
			lines = append(lines, fmt.Sprint(realName(w.Name), w.Before, w.End, w.Hurt()))
		}
		for _, p := range o.Pending {
			lines = append(lines, fmt.Sprint(realName(p.Of.Name), p.Obstacles))
		}
		for _, drain := range o.Drains {
			lines = append(lines, fmt.Sprint(realName(drain.Node), drain.Finished, len(drain.Blockers)))
		}
		slices.Sort(lines)
		return lines
	}
	d := recorded(t)
	anonymous, names := Anonymize(Scrub(d))
	words := map[string]string{}
	for w, name := range names {
		words[name] = w
	}
	require.Len(t, words, len(names), "two words have one replacement")
	by := func(other map[string]string) func(string) string {
		return func(text string) string {
			return word.ReplaceAllStringFunc(text, func(w string) string { return cmp.Or(other[w], w) })
		}
	}
	file := written(t, anonymous)
	for _, obj := range d.Objects {
		if slices.Contains([]kinds.Kind{kinds.Node, kinds.StatefulSet, kinds.Deployment}, kinds.Of(obj)) {
			assert.Empty(t, regexp.MustCompile(`.{20}\b`+obj.GetName()+`\b`).FindString(file))
		}
	}
	for _, step := range []string{"kubectl: drain NODE --ignore-daemonsets --delete-emptydir-data --timeout=2m", "crash: node NODE"} {
		want := answer(d, strings.Replace(step, "NODE", "data-b1", 1), same)
		assert.Equal(t, want, answer(Scrub(d), strings.Replace(step, "NODE", "data-b1", 1), same))
		assert.Equal(t, want, answer(anonymous, strings.Replace(step, "NODE", by(names)("data-b1"), 1), by(words)))
	}
}
