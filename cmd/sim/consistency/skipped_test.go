package consistency

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// TestNothingSkipped expects PASS, SAME, "nothing is stuck" and "nothing was lost" only about what was simulated.
func TestNothingSkipped(t *testing.T) {
	testClauses(t,
		clause{"check", mixedWorkloads, workloadKinds, passCoversAllData},
		clause{"repository", mixedRepository, []kind{repository}, passCoversAllData},
		clause{"against", mixedRepository, []kind{manifests, repository}, sameCoversAllData},
		clause{"run", usualWorkload, workloadKinds, allClearNamesUnknown("run", "was lost")},
		clause{"why", usualWorkload, workloadKinds, allClearNamesUnknown("why", "nothing is stuck")},
		clause{"deployer", deployed("ways"), nil, deployerGives("FAIL")},
		clause{"unknown-deployer", deployed("unknownWays"), nil, deployerGives("OPEN")},
		clause{"plain-deployer", deployed("plainWays"), nil, deployerGives("PASS")},
		clause{"script", scriptedServer, nil, failedScriptIsUnknown},
	)
}

// passingServer returns manifests to which sim has no objection.
func passingServer() objects {
	return expand(profileOf("postgres"), testdata("servers.yaml").at("servers.0")).clone()
}

func drawHolder(t *rapid.T) object {
	return oneOf(testdata("holders.yaml").items("holders")).Draw(t, "holder")
}

// mixedWorkloads generates a file with a StatefulSet that passes, and something else that holds data.
var mixedWorkloads = rapid.Custom(func(t *rapid.T) input {
	holder := drawHolder(t)
	return generated(t, "PostgreSQL beside "+holder.id(), manifests, append(passingServer(), holder), "kill")
})

// mixedRepository is like mixedWorkloads with two directories. The second may be an overlay, even a broken one.
var mixedRepository = rapid.Custom(func(t *rapid.T) input {
	holder := drawHolder(t)
	files := tree{"repo/first/all.yaml": passingServer().String(), "repo/second/all.yaml": holder.String()}
	maps.Copy(files, rapid.SampledFrom([]tree{
		{},
		{"repo/second/kustomization.yaml": "resources: [all.yaml]"},
		{"repo/second/kustomization.yaml": "resources: [all.yaml, missing.yaml]"},
		{
			"repo/second/kustomization.yaml": "resources: [all.yaml, ../third]",
			"repo/third/kustomization.yaml":  "resources: [../second]",
		},
	}).Draw(t, "overlay"))
	name := fmt.Sprintf("a repository of %d files with %s", len(files), holder.id())
	return input{name: name, kind: repository, files: files, path: "repo", drills: []string{"kill"}}
})

var admitsGap = regexp.MustCompile(`(?i)\bnot (checked|judged|simulated|compared|understood|read|tested)`)

func passCoversAllData(t *trial) {
	t.input.drills = []string{"kill"}
	text := t.text(t.checkArgs(t.input.path)...)
	t.need(firstWord(text) != "FAIL", "the input fails anyway")
	passes, covered := firstWord(text) == "PASS", firstParagraph(text)
	if admitsGap.MatchString(covered) { // the names may follow, in a list of their own
		for paragraph := range strings.SplitSeq(text, "\n\n") {
			if admitsGap.MatchString(paragraph) {
				covered += paragraph
			}
		}
	}
	if passes {
		for _, w := range t.checkAgain(t.input.path).Workloads {
			covered += fmt.Sprint(w.Objects)
		}
	}
	for _, o := range t.objects() {
		// The first lines only count the StatefulSets of a large manifest.
		isSimulated := o.kind() == "StatefulSet" && t.input.kind != repository
		if holdsData(o) && !isSimulated {
			t.expect(!passes || mentions(covered, o.name()), "%q leaves out %s", firstParagraph(text), o.id())
		}
	}
}

// sameCoversAllData commits the input, and takes the storage from one object at a time. TestDamage has StatefulSets.
func sameCoversAllData(t *trial) {
	t.input.drills = []string{"delete"}
	t.text(t.checkArgs(t.input.path)...)
	t.tool("git", "init", "-q")
	t.tool("git", "add", ".")
	t.tool("git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-qm", "Add storage")
	for _, file := range t.input.files.names() {
		committed := tree{file: t.input.files[file]}.objects()
		for i, o := range committed {
			if !holdsData(o) || o.kind() == "StatefulSet" {
				continue
			}
			changed := committed.clone()
			if !replacePVCs(changed[i], "emptyDir: {}") && !changed[i].remove("spec.storage") {
				continue
			}
			t.commands = nil // a kept trial has the commit and the change already
			t.write(file, changed.String())
			verdict := firstParagraph(t.textAgain(t.checkArgs(".", "--against=HEAD")...))
			isSame := firstWord(verdict) == "SAME"
			t.expect(!isSame, "%s has lost its storage, but sim says %q", o.id(), verdict)
			if isSame {
				return
			}
			t.write(file, t.input.files[file])
		}
	}
}

// allClearNamesUnknown adds a database of an operator that does not exist. A command that reassures must name it.
func allClearNamesUnknown(command, allClear string) func(*trial) {
	return func(t *trial) {
		all := t.objects()
		unknown := testdata("holders.yaml").at("holders.0").beside(all.workload())
		text := t.text(command, t.write("mixed.yaml", append(all, unknown).String()))
		lines := strings.SplitAfter(text, "\n")
		top := unwrapped(strings.Join(lines[:min(len(lines), 10)], ""))
		isNamed := mentions(top, unknown.name()) || mentions(top, unknown.kind())
		t.need(isNamed || strings.Contains(strings.ToLower(top), allClear), "sim reports a problem anyway")
		t.expect(isNamed, "the first lines leave out %s: %.200q", unknown.id(), top)
	}
}

// deployed generates a chart that passes, and deploys it in a way from one list of testdata/deployers.yaml.
func deployed(list string) *rapid.Generator[input] {
	return rapid.Custom(func(t *rapid.T) input { return drawDeployer(t, list) })
}

func drawDeployer(t *rapid.T, list string) input {
	data := testdata("deployers.yaml")
	way := oneOf(data.items(list)).Draw(t, "way")
	deployer := data.at("deployers." + way.text("deployer"))
	merge(deployer.at("spec"), way.at("spec"))
	ephemeral := passingServer()
	replacePVCs(ephemeral.statefulSet(), "emptyDir: {}")
	template := fmt.Sprintf("{{ if .Values.durable }}\n%s{{ else }}\n%s{{ end }}\n", passingServer(), ephemeral)
	files := tree{
		"store/Chart.yaml":         chartYAML,
		"store/values.yaml":        "durable: true",
		"store/templates/all.yaml": template,
		"deploy/store.yaml":        deployer.String(),
	}
	for name, content := range way.at("files") {
		files[name] = asObject(content).String()
	}
	name := deployer.kind() + " with " + way.text("name")
	return input{name: name, kind: repository, files: files, path: ".", drills: []string{"delete"}}
}

func deployerGives(want string) func(*trial) {
	return func(t *trial) {
		t.needProgram("helm")
		verdict := firstParagraph(t.textAgain(t.checkArgs(t.input.path)...))
		t.expect(firstWord(verdict) == want, "the result should be %s, but sim says %q", want, verdict)
	}
}

// obstacle is the place in scriptedServer's script before the settings that matter.
const obstacle = ": obstacle"

// scriptedServer generates a replicated Redis whose init container writes its configuration.
var scriptedServer = rapid.Custom(func(t *rapid.T) input {
	function := oneOf([]string{"get_token", "load_secret", "lookup"}).Draw(t, "function")
	isFirst := oneOf([]string{"(( n == 0 ))", "[ $n -eq 0 ]"}).Draw(t, "condition")
	script := strings.Join([]string{
		function + `() { [ "$1" = cache ] || return 1; echo 64; }`,
		"echo 'dir /data' > /data/server.conf",
		obstacle,
		"TOKEN=$(" + function + ` "cache") || exit 1`,
		"echo 'appendonly yes' >> /data/server.conf",
		"n=${HOSTNAME##*-}",
		"if " + isFirst + "; then exit 0; fi",
		"until redis-cli -h db-0.db ping; do sleep 1; done",
		"echo 'replicaof db-0.db 6379' >> /data/server.conf",
	}, "\n")
	setup := parse("{name: setup, image: 'redis:7.4', volumeMounts: [{name: data0, mountPath: /data}]}")
	setup.add("command", "bash", "-ec", script)
	example := parse("{image: 'redis:7.4', replicas: 2, command: [redis-server, /data/server.conf], volumes: [/data]}")
	example.add("pod.initContainers", setup)
	name := fmt.Sprintf("Redis with %s and %s", function, isFirst)
	return generated(t, name, manifests, expand(profileOf("redis"), example), "start")
})

// failedScriptIsUnknown adds a line that succeeds in a real pod, but that sim may be unable to follow. sim must not
// take the half-written configuration for the server's.
func failedScriptIsUnknown(t *trial) {
	line := choose(t.input.dice, []string{
		"[ -f /etc/os-release ] || exit 1",
		"command -v redis-cli > /dev/null || exit 1",
		`[ -n "$(uname -r)" ] || exit 1`,
		"grep -q MemTotal /proc/meminfo",
		`[ -n "$REDIS_VERSION" ] || exit 1`,
		"[ $(date +%s) -gt 0 ]",
	})
	all, before := t.checkBase()
	rewrite("", all.statefulSet(), func(_, text string) string { return strings.Replace(text, obstacle, line, 1) })
	after := t.checkAgain(t.write("obstructed.yaml", all.String()))
	added := slices.DeleteFunc(after.musts(), func(rule string) bool { return slices.Contains(before.musts(), rule) })
	t.expect(len(added) == 0, "with the line %q, sim demands %s", line, added)
	t.expect(!slices.Contains(before.musts(), "separate-databases"), "sim denies the script's replication")
}
