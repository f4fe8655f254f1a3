package check

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/rules"
)

// A fix stands where the setting is read, and the manifests no longer have the pitfall once it is applied.
func TestPitfallIsFixedWhereItIsRead(t *testing.T) {
	const postgres = "image: 'postgres:17', "
	inFile := withFile(memberOf("1", postgres+"args: [-c, config_file=/etc/pg.conf]"), "/etc/pg.conf", "jit = off\nfsync = off  # faster")
	for _, c := range []struct{ manifest, object, path, yaml string }{
		{memberOf("1", postgres+"args: [-c, fsync=off, -c, jit=off]"), "StatefulSet db", ".args", "args: [-c, fsync=on, -c, jit=off]"},
		{memberOf("1", "image: 'bitnamilegacy/postgresql:17', env: [{name: POSTGRESQL_FSYNC, value: 'off'}]"), "StatefulSet db", ".env[0]", `value: "on"`},
		{inFile, "ConfigMap files", "data[f]", "# change this line in f: fsync = on  # faster"},
	} {
		base := baseOf(t, c.manifest)
		tip := tipsOf(t, c.manifest)[rules.LosesWrites]
		a := adviceOf(&tip)
		require.Equal(t, c.object, a.Object)
		require.True(t, strings.HasSuffix(a.Path, c.path), a.Path)
		require.Contains(t, a.YAML, c.yaml)
		require.Contains(t, a.Source, "postgresql.org")
		changed, err := base.following(&tip)
		require.NoError(t, err)
		for _, next := range changed.Judge() {
			require.NotEqual(t, rules.LosesWrites, next.Rule.ID)
		}
	}
	tip := tipsOf(t, inFile)[rules.LosesWrites]
	require.Contains(t, tip.Patch(), "jit = off", "the other lines stay")
}

// No script is rewritten, and what a script would override is not offered.
func TestPitfallWithoutAFix(t *testing.T) {
	a := found(t, memberOf("1", "image: 'postgres:17', command: [sh, -c, 'exec docker-entrypoint.sh postgres -c fsync=off']"), rules.LosesWrites)
	require.Empty(t, a.YAML)
	require.Contains(t, a.What, "(fix: set fsync to on)")
}

// The last flag counts, and one in a branch that the pods never take does not.
func TestPitfallOfWhatTheServerGets(t *testing.T) {
	for _, main := range []string{
		"args: [-c, fsync=off, -c, fsync=on]",
		`command: [sh, -c, 'if [ "$FAST" = yes ]; then set -- -c fsync=off; fi; exec docker-entrypoint.sh postgres "$@"']`,
	} {
		require.Nil(t, found(t, memberOf("1", "image: 'postgres:17', "+main), rules.LosesWrites), main)
	}
}

// What may be set in a Secret that is not there is not missed, and keeps no server from its start.
func TestUnknownIsNoPitfall(t *testing.T) {
	base := baseOf(t, memberOf("1", "image: 'postgres:17', env: [{name: POSTGRES_USER, value: app}], envFrom: [{secretRef: {name: away}}]"))
	require.Empty(t, base.Exits(&base.Sets[0]))
	for _, tip := range base.Judge() {
		require.NotEqual(t, rules.DoesNotStart, tip.Rule.ID)
		require.False(t, tip.Rule.ID == "data-hidden" && tip.Severity != rules.Should, "the Secret may have PGDATA")
	}
}

// A pitfall in a Secret is found, and neither its finding nor a fix in a file with a password prints that.
func TestPitfallPrintsNoSecret(t *testing.T) {
	const conf = "requirepass Zq8kT3vLw0\nappendonly no"
	inConfigMap := withFile(memberOf("1", "image: 'redis:7', args: [/etc/redis.conf]"), "/etc/redis.conf", conf)
	inSecret := strings.NewReplacer("kind: ConfigMap", "kind: Secret", "\ndata:\n", "\nstringData:\n", "configMap: {name:", "secret: {secretName:").Replace(inConfigMap)
	for _, manifest := range []string{inConfigMap, inSecret} {
		tip := tipsOf(t, manifest)["no-log"]
		a := adviceOf(&tip)
		require.NotEmpty(t, a.YAML)
		require.NotContains(t, a.What+a.Why+a.YAML+tip.Patch(), "Zq8kT3vLw0")
	}
}

// An id that a team invents is like any other.
func TestPitfallOfATeam(t *testing.T) {
	software, err := profile.Builtin().With(fstest.MapFS{"postgresql.yaml": {Data: []byte(`
pitfalls:
- id: our-jit
  when: get('jit') == 'on'
  severity: must
  says: jit is on
  source: https://wiki.example/jit
  examples: {fires: [{args: [-c, jit=on]}], silent: [{}]}
`)}}, "profiles")
	require.NoError(t, err)
	files := fstest.MapFS{"m.yaml": {Data: []byte(memberOf("1", "image: 'postgres:17', args: [-c, jit=on]"))}}
	for accepted, accept := range map[string][]string{"": nil, "measured": {"our-jit=measured"}} {
		c := card(t, files, "m.yaml", Options{Drills: []string{"start"}, Software: software, Accept: accept})
		at := slices.IndexFunc(c.Advice, func(a Advice) bool { return a.Rule == "our-jit" })
		require.GreaterOrEqual(t, at, 0)
		a := &c.Advice[at]
		require.Equal(t, []string{rules.Must, accepted, "https://wiki.example/jit"}, []string{a.Severity, a.Accepted, a.Source})
		require.Equal(t, "our-jit", a.Finding(origin.Repository{}).Rule.ID)
		require.Equal(t, len(rules.All)+1, c.adviceSuite().Tests)
	}
}

// Each built-in pitfall has a rule that the manual describes.
func TestPitfallsHaveRules(t *testing.T) { require.Len(t, rules.Of(nil), len(rules.All)) }
