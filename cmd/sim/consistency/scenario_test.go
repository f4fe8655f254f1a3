package consistency

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// settleSeconds is longer than a forced detach and the longest back-off together.
const settleSeconds = 12 * 60

// faults last until somebody acts. POD stands for a name.
var faults = []string{
	"crash: the node of POD",
	"disk: {target: POD, fault: full}",
	"partition: {from: the node of POD, to: everything else}",
	"hang: POD",
}

// newScenario returns what sim new writes for the input's objects, and the pod that this scenario deletes.
func (t *trial) newScenario() (s object, pod string) {
	s = parse(t.text("new", t.write(baseFile, t.objects().String())))
	deleted := regexp.MustCompile(`delete pod (\S+)(?: -n (\S+))?`).FindStringSubmatch(s.text("steps.0.kubectl"))
	t.need(deleted != nil, "sim new finds no pod to delete")
	return s, qualified(deleted[2], deleted[1])
}

// scenario returns a scenario with a single run, in which something may get stuck. It has no expectations, because
// they would not fit changed steps.
func (t *trial) scenario() (s object) {
	switch t.input.kind {
	case cluster:
		return object{"from": t.input.path, "for": "1s"}
	case scenario:
		s = t.givenScenario()
	default:
		var pod string
		s, pod = t.newScenario()
		fault := parse(strings.ReplaceAll(choose(t.input.dice, faults), "POD", pod))
		fault["at"] = "4m"
		s["steps"], s["for"] = []any{fault}, "12m"
	}
	for _, key := range []string{"expect", "moments", "recovers"} {
		delete(s, key)
	}
	return s
}

// givenScenario reads the input, and merges one of its variants into it.
func (t *trial) givenScenario() object {
	s, err := parseMapping(t.input.files[t.input.path])
	t.need(err == nil, "the scenario is not plain YAML")
	t.need(s["matrix"] == nil && s["clusters"] == nil, "the scenario has a matrix or several clusters")
	variants := s.at("variants")
	if len(variants) == 0 {
		return s
	}
	name := "bug"
	if variants[name] == nil {
		name = choose(t.input.dice, slices.Sorted(maps.Keys(variants)))
	}
	// The clauses edit the steps and the length. sim itself applies the rest of the variant.
	variant := asObject(variants[name])
	s.add("steps", variant.list("steps")...)
	if length := variant["for"]; length != nil {
		s["for"] = length
	}
	for _, key := range []string{"steps", "for", "expect", "moments", "recovers"} {
		delete(variant, key)
	}
	s["variants"] = object{name: variant}
	return s
}

func seconds(n float64) string { return fmt.Sprintf("%.3fs", n) }

// continued returns a scenario in which kubectl commands run one after the other from some time on.
func continued(s object, from, length float64, commands []string) object {
	s = s.clone()
	s["for"] = seconds(from + length)
	var sequence []any
	for _, command := range commands {
		sequence = append(sequence, object{"kubectl": strings.TrimPrefix(command, "kubectl ")})
	}
	if len(sequence) > 0 {
		s.add("steps", object{"at": seconds(from), "sequence": sequence})
	}
	return s
}

var (
	contextFlag = regexp.MustCompile(` --context[ =]\S+`)
	needsShell  = regexp.MustCompile(` -f | \| |\$\(|<<`)
)

// kubectlCommands splits a printed line into its commands. It returns nil if the line needs a person, a file or a
// shell. The commands lose their context, since a scenario has only one cluster.
func kubectlCommands(line string) []string {
	commands := strings.Split(contextFlag.ReplaceAllString(line, ""), " && ")
	for _, command := range commands {
		if !strings.HasPrefix(command, "kubectl ") || needsShell.MatchString(command) {
			return nil
		}
	}
	return commands
}

// whatIfCommand returns the command of sim what-if for a row of sim check --from.
func (f failure) whatIfCommand() string {
	return map[string]string{
		"drain":     "drain " + f.Target + " --force",
		"lose-node": "crash node " + f.Target,
		"lose-zone": "crash zone " + f.Target,
	}[f.Failure]
}

func (t *trial) whatIf(commands ...string) whatIf {
	return askAgain[whatIf](t, append([]string{"what-if", "--from", t.input.path, "--seeds=1"}, commands...)...)
}

func (t *trial) failureTable() failureTable {
	return ask[failureTable](t, "check", "--from", t.input.path)
}
