package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/shell"
	"statefulsim/sim/check/software"
)

var (
	scriptOf  = lazy.Regexp(`^-[a-z]*c$`)
	forShells = lazy.Regexp("[;|&<>$`\"'(]")
)

// oneWord reports whether a command has its arguments in its first word, which is the name of a program: there is none that is called so.
func oneWord(command []string) bool { return len(command) > 0 && len(strings.Fields(command[0])) > 1 }

// isShell reports whether a command starts a shell.
func isShell(command []string) bool {
	_, is := shell.Invoked(command)
	return is
}

// onlyWord is the one word that a shell runs of a command, and the others, which are arguments of that script that it does not use (POSIX, "sh", -c); "" if the shell runs all.
func onlyWord(command []string) (script string, others []string) {
	if len(command) < 4 || !isShell(command) || !scriptOf.MatchString(command[1]) || strings.ContainsAny(command[2], " \t\n$;|&-") {
		return "", nil
	}
	return command[2], command[3:]
}

// meant is the command that was meant, by its words.
func meant(shell string, words []string) []string {
	if slices.ContainsFunc(words, forShells.MatchString) {
		return []string{shell, "-c", strings.Join(words, " ")}
	}
	if strings.HasSuffix(words[0], ".sh") { // a file of a ConfigMap need not be executable
		return append([]string{shell}, words...)
	}
	return words
}

// misread finds probes and hooks that run something else than they say.
func misread(s *subject) (spots []Spot) {
	for i := range s.Spec.Template.Spec.Containers {
		c := &s.Spec.Template.Spec.Containers[i]
		for _, run := range commandsOf(c) {
			for _, at := range []Spot{run.misread(c), s.unasked(run, c)} {
				if at.What != "" {
					run.patient(c, &at, fmt.Sprintf("%s.containers[%d]", PodSpec, i))
					at.Path = fmt.Sprintf("%s.containers[%d].%s", PodSpec, i, run.field) + at.Path
					spots = append(spots, at)
				}
			}
		}
		spots = append(spots, s.heedless(i)...)
	}
	return spots
}

// patient gives a probe that is rewritten the time that its program takes, so one piece says all of it.
func (run command) patient(c *corev1.Container, at *Spot, container string) {
	if p := probed(c)[run.field]; p != nil && strings.HasPrefix(at.YAML, "command: ") && p.TimeoutSeconds < 5 && run.starts() {
		at.Into, at.YAML = container, run.field+":\n  exec: {"+at.YAML+fmt.Sprintf("}\n  timeoutSeconds: %d", patientSeconds)
	}
}

// starts reports whether the command starts a program that takes longer on a busy machine.
func (run command) starts() bool {
	words := strings.Join(run.words, " ")
	return slow.MatchString(words) || client.MatchString(words)
}

// heedless finds probes of a container that do not look at what the server says, because the ] of their condition has no space before it.
func (s *subject) heedless(i int) []Spot {
	c, word := &s.Spec.Template.Spec.Containers[i], ""
	var names []string
	for _, run := range commandsOf(c) {
		p := probed(c)[run.field]
		if p == nil {
			continue
		}
		text := asks(s.Manifests.Objects, s.Namespace, &s.Spec.Template.Spec, c, p)
		if by, is := shell.Invoked(run.words); is && text == "" {
			text = by.Text
		}
		if found := shell.Unclosed(text); found != "" {
			names, word = append(names, run.field), found
		}
	}
	if names == nil {
		return nil
	}
	return []Spot{{Path: fmt.Sprintf("%s.containers[%d].%s.exec.command", PodSpec, i, names[0]), Severity: Should,
		What: fmt.Sprintf("the %s of %s %s whatever the server answers: the ] behind %s needs a space before it", words.And(names), c.Name, words.Plural(len(names), "succeeds", "succeed"), strings.TrimSuffix(word, "]")),
		Why:  "The shell treats the condition as an error, so the if is always false."}}
}

// command is one that the kubelet runs in a container.
type command struct {
	field string
	words []string
}

// commandsOf are those of a container's probes and hooks.
func commandsOf(c *corev1.Container) (all []command) {
	for _, name := range []string{"startupProbe", "readinessProbe", "livenessProbe"} {
		if p := probed(c)[name]; p != nil && p.Exec != nil {
			all = append(all, command{name, p.Exec.Command})
		}
	}
	if c.Lifecycle != nil {
		for name, hook := range map[string]*corev1.LifecycleHandler{"lifecycle.preStop": c.Lifecycle.PreStop, "lifecycle.postStart": c.Lifecycle.PostStart} {
			if hook != nil && hook.Exec != nil {
				all = append(all, command{name, hook.Exec.Command})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b command) int { return strings.Compare(a.field, b.field) })
	return all
}

// unrun says what comes of a command that cannot be run. That of a livenessProbe is no failure (pkg/kubelet/prober/worker.go, doProbe: "Prober error, throw away the result").
var unrun = map[string]string{
	"startupProbe":        "The container never counts as started, so the pod never becomes Ready.",
	"readinessProbe":      "The pod never becomes Ready.",
	"livenessProbe":       "The probe tells the kubelet nothing, so a hung server is never restarted.",
	"lifecycle.preStop":   "The hook always fails, so the server stops without the hook's work being done.",
	"lifecycle.postStart": "The kubelet kills the container as soon as it has started.", // pkg/kubelet/kuberuntime/kuberuntime_container.go:startContainer
}

// misread is what is wrong with a command, and what was meant; its Path is that below the field.
func (run command) misread(c *corev1.Container) Spot {
	who := fmt.Sprintf("the %s of %s", run.field, c.Name)
	if hook, is := strings.CutPrefix(run.field, "lifecycle."); is {
		who = fmt.Sprintf("the %s hook of %s", hook, c.Name)
	}
	yaml := func(words []string) string { return "command: " + listOf(words) }
	if oneWord(run.words) {
		found := Spot{Path: ".exec.command", What: fmt.Sprintf("%s has a program and its arguments in one string: there is no program called \"%s\"", who, run.words[0]), Why: unrun[run.field]}
		if run.field == "livenessProbe" || run.field == "lifecycle.preStop" {
			found.Severity = Should
		}
		if slices.ContainsFunc(leaving, func(l leave) bool { return strings.Contains(run.words[0], l.command) }) {
			found.Path, found.YAML = "", "preStop: null    # it would remove the member from its cluster on every restart"
			return found
		}
		words := slices.Concat(strings.Fields(run.words[0]), run.words[1:])
		found.YAML = yaml(meant("sh", words))
		return run.needed(found, c, words)
	}
	script, others := onlyWord(run.words)
	if script == "" {
		return Spot{}
	}
	words := append([]string{script}, others...)
	found := Spot{Path: ".exec.command", What: fmt.Sprintf("%s runs only %s: a shell takes just the first argument after -c as its script", who, script), Why: "The intended command never runs."}
	if script == "exec" {
		words = others
		found.Why += " It always succeeds."
	}
	if run.field != "readinessProbe" || script == "exec" {
		found.Severity = Should
	}
	found.YAML = yaml(meant(run.words[0], slices.Clone(words)))
	return run.needed(found, c, words)
}

// stops finds commands that do no more than the signal with which the official images of these programs are stopped (docker-library/postgres: Dockerfile-debian.template, STOPSIGNAL, which the
// images have since version 13; MySQL manual, "The Server Shutdown Process"; redis.io: "Redis signal handling").
var stops = lazy.Regexp(`^(?:\S*/)?(?:pg_ctl\s.*\bstop\b.*|(?:mysqladmin|mariadb-admin)\s.*\bshutdown|(?:redis|valkey)-cli\s(?:.*\s)?shutdown)$`)

// needed takes a preStop hook out that was to do no more than the kubelet does after it.
func (run command) needed(found Spot, c *corev1.Container, words []string) Spot {
	text := strings.Join(words, " ")
	if strings.Contains(words[0], "pg_ctl") && run.field == "lifecycle.preStop" { // postgres/postgres: src/bin/pg_ctl/pg_ctl.c, "cannot be run as root"
		found.YAML, found.Why = "", "The hook always fails. Splitting the arguments would not help unless the pod runs as postgres: pg_ctl refuses to run as root."
	}
	if run.field != "lifecycle.preStop" || !software.Official(c.Image) || strings.ContainsAny(text, ";|&\n") || !stops.MatchString(text) || strings.Contains(text, "pg_ctl") && !software.Since(c.Image, "13") {
		return found
	}
	found.Path, found.YAML, found.Slight, found.Severity = "", "preStop: null    # the kubelet sends the stop signal anyway", true, Could
	found.Why = "The hook always fails, but that does no harm: the kubelet then signals the server to stop, which is all the hook was for."
	return found
}

// neverReady says why no pod of a set becomes Ready, by a probe that cannot be run; "" if nothing is known.
func (m *Manifests) neverReady(s *Set) string {
	for _, run := range commandsOf(MainContainer(s)) {
		if run.field != "readinessProbe" && run.field != "startupProbe" {
			continue
		}
		if oneWord(run.words) {
			return run.misread(MainContainer(s)).What
		}
		if found := (&subject{s, m}).unasked(run, MainContainer(s)); found.Severity == Must {
			return found.What
		}
	}
	return ""
}

// slow finds programs that start a virtual machine first, which takes seconds where the CPU is busy or limited: mongosh that of Node.js (https://github.com/bitnami/charts/issues/10264,
// https://github.com/portworx/helm/issues/950), nodetool, cypher-shell and the tools of ZooKeeper and Kafka that of Java (apache/cassandra: bin/nodetool; apache/zookeeper: bin/zkServer.sh; apache/kafka:
// bin/kafka-run-class.sh; Confluent's images have them without the .sh), and those of RabbitMQ that of Erlang (rabbitmq/diy-kubernetes-examples: gke/statefulset.yaml gives them 10 and 15 s).
var slow = lazy.Regexp(`\b(mongosh|rabbitmq-diagnostics|rabbitmqctl|nodetool|cypher-shell|zkServer\.sh|kafka-[a-z-]+\.sh|kafka-(?:topics|broker-api-versions|metadata-quorum|cluster|configs|consumer-groups|features|log-dirs))(?:\s|$)`)

// costly reports whether a probe starts such a program each time, which takes about a second of CPU.
func costly(p *corev1.Probe) bool {
	return p != nil && p.Exec != nil && slow.MatchString(strings.Join(p.Exec.Command, " "))
}

// affords reports whether a container has the CPU and the memory to be asked so again and again, beside what its server needs. Such a program takes 100 MB and more, and the
// kernel may end the server for it (https://github.com/bitnami/charts/issues/10264).
func affords(c *corev1.Container, p *corev1.Probe) bool {
	cpu, limited := c.Resources.Limits[corev1.ResourceCPU]
	memory, bounded := c.Resources.Limits[corev1.ResourceMemory]
	return !costly(p) || (!limited || cpu.MilliValue() >= 1000) && (!bounded || memory.Value() >= 1<<30)
}

// behind is what a script that an image brings along starts, if that is a program that takes long: the image of Cassandra in the examples of Kubernetes asks nodetool status (kubernetes/examples:
// cassandra/image/files/ready-probe.sh).
func behind(c *corev1.Container, words string) string {
	if strings.Contains(c.Image, "google-samples/cassandra") && strings.Contains(words, "/ready-probe.sh") {
		return "nodetool, which /ready-probe.sh starts,"
	}
	return ""
}

// client finds programs that are there in a moment, unless the CPU is busy or limited: a second is little then for one that can have the server killed.
var client = lazy.Regexp(`\b(pg_isready|psql|mysqladmin|mariadb-admin|mysql|mariadb|healthcheck\.sh|redis-cli|valkey-cli|mongo)(?:\s|$)`)

// slowShell finds probes that do not leave such a program the time to start. A livenessProbe does more harm than another one.
func slowShell(s *subject) (spots []Spot) {
	c := MainContainer(s.Set)
	for _, run := range commandsOf(c) {
		p := probed(c)[run.field]
		if p == nil || run.misread(c).YAML != "" || s.unasked(run, c).YAML != "" { // which has the time, too
			continue
		}
		words, given, kills := strings.Join(run.words, " "), max(p.TimeoutSeconds, 1), run.field == "livenessProbe"
		program, slight := slow.FindStringSubmatch(words), given >= 5 && affords(c, p)
		if runs := behind(c, words); runs != "" {
			program, slight = []string{"", runs}, false
		}
		if program == nil && kills {
			program, slight = client.FindStringSubmatch(words), true
			if given > 1 {
				continue
			}
		}
		if program == nil || given >= patientSeconds || slight && !kills {
			continue
		}
		found := Spot{Path: s.container() + "." + run.field + ".timeoutSeconds", What: fmt.Sprintf("the %s of %s gives %s %d s", run.field, c.Name, program[1], given),
			YAML: fmt.Sprintf("timeoutSeconds: %d", patientSeconds), Slight: slight}
		if kills {
			found.Why = "On a busy or limited CPU, that program can take longer to start. The kubelet then restarts a healthy server."
		}
		spots = append(spots, found)
	}
	return spots
}
