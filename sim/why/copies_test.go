package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A copy that an answer names is there at that instant, and has the data. A CronJob that is about to replace the last one is to be stopped first.
func TestTheLastGoodCopy(t *testing.T) {
	const suspend = `kubectl patch cronjob dump -p '{"spec":{"suspend":true}}'`
	for name, c := range map[string]struct {
		script string
		at     float64
		detail string
		cure   string
	}{
		"it is about to be replaced": {"pg_dump -h db app > /copies/app.sql", 13 * 60, "/copies/app.sql on the claim copies, which CronJob dump made",
			suspend + "   # right away: its next Job, at 900 s, replaces /copies/app.sql on the claim copies, the last good copy"},
		"it was replaced":           {"pg_dump -h db app > /copies/app.sql", 19 * 60, "CronJob dump replaced the last one, /copies/app.sql on the claim copies", "# look for a copy from before 720 s elsewhere"},
		"another file has its name": {"pg_dump -h db app > /copies/new && mv /copies/new /copies/app.sql", 19 * 60, "CronJob dump replaced the last one, /copies/app.sql", "# look for"},
		"each copy has its own name": {"pg_dump -h db app > /copies/$(date +%H%M).sql", 19 * 60, "/copies/0010.sql on the claim copies, which CronJob dump made",
			suspend + "   # right away: its next Job, at 1200 s, copies db without its data, which then becomes the newest copy; then restore /copies/0010.sql"},
		"old copies are deleted":       {"rm -f /copies/*.sql; pg_dump -h db app > /copies/$(date +%H%M).sql", 19 * 60, "CronJob dump deleted the last one, /copies/0010.sql", "# look for"},
		"it was in the object store":   {"pg_dump -h db app | aws s3 cp - s3://dumps/app.sql", 19 * 60, "CronJob dump replaced the last one, dumps/app.sql in the object store", "# if the bucket keeps old versions"},
		"old copies will be deleted":   {"pg_dump -h db app > /copies/$(date +%H%M).sql; find /copies -mtime +7 -delete", 19 * 60, "/copies/0010.sql on", suspend + "   # right away: its Jobs delete old copies"},
		"it went with its container":   {"pg_dump -h db app > /tmp/app.sql", 19 * 60, "", "# restore a copy that was made before"},
		"a failed dump leaves nothing": {"pg_dump -h db app > /copies/app.sql", 15*60 + 10, "CronJob dump replaced the last one", "# look for"},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", c.script, "STEPS", "{at: 12m, dropTable: db-0}", `"10 * * * *"`, `"*/5 * * * *"`, "storage: 1Gi", "storage: 50Gi").Replace(copied)
			rec := playWith(t, text, nil)
			found := why.At(rec, seconds(c.at))
			require.Len(t, found, 1, said(found))
			require.Equal(t, "StatefulSet db", found[0].Object)
			require.Contains(t, strings.Join(found[0].Details, "\n"), c.detail)
			require.Contains(t, found[0].Cure[0].Line(), c.cure)
		})
	}
}

// Once the data of a database has gone with its claims, the next copy is one of nothing: to suspend the CronJob comes before anything else.
func TestTheLastCopyOfADatabaseWithoutItsClaims(t *testing.T) {
	const lose = `{at: 12m, name: lose, kubectl: delete pvc data-db-0 --wait=false}, {at: 721s, kubectl: delete pod db-0}`
	for name, c := range map[string]struct {
		script, steps string
		at            float64
		want          string // part of the first cure; "" if nothing is about to happen
	}{
		"it is about to be replaced":     {"pg_dump -h db app > /copies/app.sql", lose, 13 * 60, "its next Job, at 900 s, replaces /copies/app.sql"},
		"old copies will be deleted":     {"pg_dump -h db app > /copies/$(date +%H%M).sql; find /copies -mtime +7 -delete", lose, 13 * 60, "its Jobs delete old copies"},
		"the set was deleted, too":       {"pg_dump -h db app > /copies/app.sql", `{at: 12m, kubectl: delete sts db}, {at: 721s, name: lose, kubectl: delete pvc data-db-0}`, 13 * 60, "replaces /copies/app.sql"},
		"each copy has its own name":     {"pg_dump -h db app > /copies/$(date +%H%M).sql", lose, 13 * 60, ""},
		"the claim is still in use":      {"pg_dump -h db app > /copies/app.sql", `{at: 12m, kubectl: delete pvc data-db-0 --wait=false}`, 13 * 60, ""},
		"the good copy is replaced now":  {"pg_dump -h db app > /copies/app.sql", lose, 19 * 60, ""},
		"the CronJob has been suspended": {"pg_dump -h db app > /copies/app.sql", lose + `, {at: 725s, kubectl: "patch cronjob dump -p '{spec: {suspend: true}}'"}`, 13 * 60, ""},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", c.script, "STEPS", c.steps, `"10 * * * *"`, `"*/5 * * * *"`, "storage: 1Gi", "storage: 50Gi").Replace(copied)
			rec := playWith(t, text, nil)
			found := why.At(rec, seconds(c.at))
			if c.want == "" {
				require.NotContains(t, strings.Join(said(found), "\n"), "endangers")
				return
			}
			found = cure.Prove(t.Context(), rec, seconds(c.at), found)
			require.Equal(t, "CronJob dump", found[0].Object, said(found))
			require.Equal(t, "endangers the last copy of db", found[0].State)
			require.Contains(t, found[0].Because, "the step lose")
			first := found[0].Cure[0].Line()
			require.Contains(t, first, `kubectl patch cronjob dump -p '{"spec":{"suspend":true}}'   # right away, before anything else: `)
			require.Contains(t, first, c.want)
		})
	}
}

// What has to be done at once stands on top: the Jobs of a CronJob delete good copies while the database is away. Once none is left, the answer never says to restore again.
func TestRotationWhileTheDatabaseIsAway(t *testing.T) {
	const (
		rotates = "pg_dump -h db app > /copies/$(date +%H%M).sql; ls /copies/*.sql | sort | head -n -2 | xargs -r rm -f"
		load    = `{apiVersion: batch/v1, kind: Job, metadata: {name: load}, spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, volumes: [{name: copies, persistentVolumeClaim: {claimName: copies}}],
 containers: [{name: l, image: "postgres:16", command: [sh, -ec, "test -s /copies/0010.sql; psql -h db -f /copies/0010.sql app"], volumeMounts: [{name: copies, mountPath: /copies}]}]}}}}`
		steps = "{at: 12m, disk: {target: db-0, fault: corrupt}}, {at: 725s, kill: db-0}, {at: 32m, kubectl: scale sts/db --replicas=0}, {at: 33m, kubectl: delete pvc data-db-0}, " +
			"{at: 34m, kubectl: scale sts/db --replicas=1}, {at: 35m, kubectl: create -f load.yaml}"
	)
	text := strings.NewReplacer("for: 20m", "for: 40m", "SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", rotates, "STEPS", steps, `"10 * * * *"`, `"*/5 * * * *"`, "storage: 1Gi", "storage: 50Gi").Replace(copied)
	rec := playWith(t, text, map[string]string{"load.yaml": load})
	found := why.At(rec, seconds(17*60))
	require.Equal(t, []string{"CronJob dump", "Pod db-0"}, []string{found[0].Object, found[1].Object}, said(found))
	require.Contains(t, found[0].Cure[0].Line(), "at once: its Jobs delete old copies")

	about, err := why.Named(rec, rec.Virtual, "job/load")
	require.NoError(t, err)
	found = why.Of(rec, rec.Virtual, about)
	require.Contains(t, strings.Join(found[0].Details, "\n"), "no copy of db from before 1980 s is left: at 12", said(found))
	require.Contains(t, found[0].Cure[0].Line(), "# look for a copy from before")
	require.Len(t, found[0].Cure, 1)
}
