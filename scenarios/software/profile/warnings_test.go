package profile

import (
	"fmt"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWarnings(t *testing.T) {
	const head = "name: X\nrecognise: {images: [x]}\nsettings:\n  "
	const unread = " is not a fact, and no expression uses it: "
	for _, c := range []struct{ file, settings, want string }{
		{"x", "prot: {default: 80}", `the setting "prot"` + unread + `did you mean "port"?`},
		{"vault", "data_dir:\n    default: /a", `the setting "data_dir"` + unread + `did you mean "dataDir"?`},
		{"postgresql", "fsynk: {default: true}", `the setting "fsynk"` + unread + `did you mean "fsync"?`},
		{"x", "whereItAllIs: {default: /a}",
			`the setting "whereItAllIs"` + unread + "sim explain profile facts lists the facts"},
		{"x", "logdir: {default: /a}\n  dataDir: {is: logdir}",
			`the setting "logdir" is not a fact: did you mean "logDir"?`},
		{"x", "dataDri: {default: /a}\n  logDir: {is: dataDri}",
			`the setting "dataDri" is not a fact: did you mean "dataDir"?`},
		{"x", "port: {default: http}", "the fact port must have the type int, not string"},
		{"x", "detection: {default: 5}", "the fact detection must have the type duration, not int"},
		{"x", "formed: {type: bool, is: replicas}", "the fact formed must have the type bool, not int"},
		{"zeebe", "dataDir: {default: [/a]}", "the fact dataDir must have the type string, not list"},
		{"x", "formed: {is: replicas > 1}", ""},
		{"x", "peers: {default: ''}", ""},
		{"x", "sort: {default: 80}\n  votes: {type: int, is: sort}", ""},
		{"x", "seed: {default: a}\n  peers: {type: list, is: across('seed')}", ""},
	} {
		catalogue, err := Builtin().With(fstest.MapFS{c.file + ".yaml": {Data: []byte(head + c.settings)}}, "own")
		require.NoError(t, err, c.settings)
		if c.want != "" {
			c.want = "own/" + c.file + ".yaml:4: " + c.want
		}
		assert.Equal(t, "["+c.want+"]", fmt.Sprint(catalogue.Warnings()))
	}
}

func TestBuiltinNamesAndTypes(t *testing.T) {
	used := usage{}
	for _, p := range Builtin().All() {
		used.scan(p)
	}
	var mistakes []string
	for _, p := range Builtin().All() {
		for name := range p.Settings {
			if p.mistake(name, used) != "" {
				mistakes = append(mistakes, p.ID+"."+name)
			}
		}
	}
	// Teams' conditions and answers may use these released variables.
	// The first is a bool with the name of a fact, and the others are unused.
	assert.ElementsMatch(t, []string{"redis.cluster", "mariadb-galera.galera", "postgresql.synchronous"}, mistakes)
}

func TestWrongTypeThatBreaksAnExpression(t *testing.T) {
	_, err := Builtin().With(fstest.MapFS{"redis.yaml": {Data: []byte("settings:\n  appendOnly: {default: 1}")}}, "own")
	require.ErrorContains(t, err, "own/redis.yaml:2: the fact appendOnly must have the type bool, not int")
}
