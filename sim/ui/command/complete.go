package command

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/imageref"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
)

// Complete returns the ways to continue a command line, as whole lines, the most likely first. Each is a command, or can be continued to one.
func Complete(line string, scene *story.Scene, s *lang.Scenario) []string {
	t := newParser(scene, s)
	line = strings.TrimLeft(line, " ")
	if words := strings.Fields(line); len(words) > 0 {
		line = strings.Join(words, " ") + line[len(strings.TrimRight(line, " ")):][:min(1, len(line)-len(strings.TrimRight(line, " ")))]
	}
	all := t.goOn(line)
	if others := t.inEveryNamespace(line); others != nil {
		offered := t.goOn(line[:strings.LastIndexByte(line, ' ')+1])
		slices.Sort(offered)
		all = append(all, slices.DeleteFunc(others, func(other string) bool { _, is := slices.BinarySearch(offered, other); return !is })...)
	}
	checked := 0
	return slices.DeleteFunc(all, func(whole string) bool {
		tries := lookAhead
		checked++
		return checked <= mostChecked && !t.leadsOn(whole, &tries)
	})
}

// mostChecked is how many ways to continue a line are tried. A real cluster has thousands, and nobody scrolls that far.
const mostChecked = 200

// lookAhead is the maximum number of lines to try when checking whether a line leads to a command. If any continuation is a command, an early one is.
const lookAhead = 4

// leadsOn reports whether a line is a command or the beginning of one. It uses up tries.
func (t *parser) leadsOn(line string, tries *int) bool {
	if v, rest := verbOf(strings.Fields(strings.TrimPrefix(line, "kubectl "))); v != nil && len(rest) == 0 {
		return true
	}
	if words := strings.Fields(line); len(words) == 2 && words[0] == "admin" { // any command can follow
		return slices.Contains(t.members(), words[1])
	}
	if *tries--; *tries < 0 {
		return false
	}
	return t.canBeDone(line) || slices.ContainsFunc(t.goOn(line+" "), func(next string) bool { return t.leadsOn(next, tries) })
}

// canBeDone reports whether a line is a command.
func (t *parser) canBeDone(line string) bool {
	rest, _, err := cutLength(line)
	if err == nil {
		_, err = t.action(rest)
	}
	return err == nil
}

// isKubectl reports whether a verb is one of kubectl's.
func isKubectl(v *verb) bool { return v.key == "" && v.read == nil }

// goOn returns the ways to continue a line that begins with one of the verbs.
func (t *parser) goOn(line string) (all []string) {
	rest, kubectls := strings.CutPrefix(line, "kubectl ")
	for i := range Verbs {
		v := &Verbs[i]
		switch {
		case kubectls && !isKubectl(v), !t.offered(v):
		case strings.HasPrefix(v.Word, rest) && v.Word != rest:
			all = append(all, v.Word)
		case strings.HasPrefix(rest+" ", v.Word+" "):
			all = append(all, t.after(rest, v.Word, t.slotsOf(v))...)
		}
	}
	if kubectls {
		return prefixed("kubectl ", all)
	}
	return all
}

// slot is a position in a command line for a word, or for several words that belong together.
type slot struct {
	options func(said []string) []string // what can go here, given the words in the earlier slots; if there is nothing, the slot is skipped
	free    bool                         // any other word is allowed, too
	again   bool                         // the slot can be repeated
}

// after returns the ways to continue a line that starts with begin.
func (t *parser) after(line, begin string, slots []slot, said ...string) (all []string) {
	if strings.HasPrefix(begin, line) && begin != line {
		return []string{begin}
	}
	if !strings.HasPrefix(line+" ", begin+" ") || len(slots) == 0 || slots[0].again && saidHowLong(said) {
		return nil
	}
	options, rest := slots[0].options(said), slots[1:]
	if len(options) == 0 && !slots[0].free {
		return t.after(line, begin, rest, said...)
	}
	if slots[0].again {
		rest = slots
		options = slices.DeleteFunc(slices.Clone(options), func(option string) bool {
			return slices.ContainsFunc(said, func(other string) bool { return onceOf(other) == onceOf(option) })
		})
	}
	consumed := false
	for _, option := range options {
		next := begin + " " + option
		consumed = consumed || strings.HasPrefix(line+" ", next+" ")
		all = append(all, t.after(line, next, rest, append(slices.Clone(said), option)...)...)
	}
	if word, _, _ := strings.Cut(strings.TrimPrefix(line, begin+" "), " "); !consumed && slots[0].free && len(line) > len(begin)+1+len(word) {
		all = append(all, t.after(line, begin+" "+word, rest, append(slices.Clone(said), word)...)...)
	}
	return all
}

// saidHowLong reports whether the last option is a duration such as "for 30s", which ends a command.
func saidHowLong(said []string) bool {
	n := len(said)
	return n > 0 && strings.HasPrefix(said[n-1], "for ") || n > 1 && said[n-2] == "for"
}

// onceOf returns the part of an option that may appear only once: "latency" of "latency=100ms", "from" of "from node-a".
func onceOf(option string) string {
	return option[:len(option)-len(strings.TrimLeftFunc(option, isOfKey))]
}

func isOfKey(c rune) bool { return c != '=' && c != ' ' }

// of returns a slot for one of the options.
func of(options ...string) slot { return slot{options: func([]string) []string { return options }} }

// also returns a slot for any number of the options.
func also(options ...string) slot {
	return slot{options: func([]string) []string { return options }, free: true, again: true}
}

// slotsOf returns the slots after a verb.
func (t *parser) slotsOf(v *verb) []slot {
	if v.key == "admin" {
		return []slot{of(t.members()...), {options: func(said []string) []string { return t.advised(strings.Join(said, "")) }, free: true}}
	}
	if v.key != "" {
		return t.faultSlots(kindOf(v.key))
	}
	switch v.Word {
	case "force-delete":
		return []slot{of(t.pods()...)}
	case "restart":
		leaders := prefixed("leader of ", t.leading())
		if len(leaders) == 1 {
			leaders = []string{"leader"}
		}
		return []slot{of(slices.Concat(leaders, t.pods(), t.nodes(), t.sets())...)}
	case "start":
		return []slot{of(t.did("stop: ", t.components())...)}
	case "boot":
		return []slot{of(t.did("crash: node ", t.nodes())...)}
	}
	return t.kubectlSlots(v.Word)
}

// did returns those names that a fault in force affects in the given way.
func (t *parser) did(what string, names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return !slices.ContainsFunc(t.scene.Faults, func(f story.Fault) bool { return f.Text == what+name })
	})
}

// faultSlots returns the slots of an action: first its required fields, then the optional ones.
func (t *parser) faultSlots(kind *lang.ActionKind) (slots []slot) {
	var more, places []string
	if kind.Lasts {
		more = append(more, "for 30s")
	}
	a := &assignment{parser: t}
	for i := range kind.Fields {
		f := &kind.Fields[i]
		switch {
		case f.Required:
			slots = append(slots, slot{options: func([]string) []string { return a.options(f) }, free: true})
		case f.Type == "boolean":
			more = append(more, f.Key)
		case f.Key == "to":
			places = prefixed("from ", a.options(f))
		case examples[f.Type] != "":
			more = append(more, f.Key+"="+examples[f.Type])
		case f.Type != "places" && f.Type != "machines":
			more = append(more, prefixed(f.Key+"=", a.options(f))...)
		}
	}
	if more = append(more, places...); len(more) > 0 {
		slots = append(slots, also(more...))
	}
	return slots
}

// examples are sample values, by type.
var examples = map[string]string{"duration": "100ms", "probability": "0.1", "bytes": "125k", "number": "3"}

// options returns the possible values of a field.
func (a *assignment) options(f *lang.Field) []string {
	switch {
	case f.Type == "pods" || f.Type == "machines" || f.Type == "places":
		return a.targets(f.Type)
	case f.Type == "step":
		return a.worthHealing()
	case f.Type == "set":
		return slices.DeleteFunc(a.leading(), func(set string) bool { return a.runsOf(set).Kind != lang.Raft })
	case examples[f.Type] != "":
		return []string{f.Key + "=" + examples[f.Type]}
	}
	return a.known(f)
}

// kubectlSlots returns the slots of a kubectl command.
func (t *parser) kubectlSlots(word string) []slot {
	kinds := cmdline.Kinds()
	for _, names := range slices.Concat(t.scenario.Derived, t.scenario.Defined) {
		kinds = append(kinds, strings.ToLower(names.Kind))
	}
	switch word {
	case "scale":
		return []slot{of(t.sets()...), {options: t.counts}}
	case "set":
		return []slot{of("image", "partition"), of(t.sets()...), {options: t.settings, free: true}}
	case "rollout":
		return []slot{of("restart", "undo", "status", "history"), of(t.sets()...), also("--to-revision=1")}
	case "drain":
		return []slot{of(t.nodes()...), also("--ignore-daemonsets", "--delete-emptydir-data", "--force", "--timeout=60s", "--disable-eviction", "--grace-period=30", "for 60s")}
	case "cordon", "uncordon":
		return []slot{of(t.nodes()...)}
	case "taint":
		return []slot{of(t.nodes()...), also("node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", "node.kubernetes.io/out-of-service-")}
	case "delete":
		return []slot{of(slices.Concat(t.pods(), kinds)...), {options: t.ofKind}, also("--grace-period=0 --force", "--now", "--cascade=orphan", "--wait=false")}
	case "patch":
		return []slot{of(slices.Concat([]string{"statefulset"}, t.sets())...), {options: t.ofKind}, also(`-p '{"spec":{"replicas":5}}'`)}
	case "label", "annotate", "get", "wait":
		flags := map[string][]string{"label": {"key=value", "key-", "--overwrite"}, "annotate": {"key=value", "key-", "--overwrite"},
			"get": {"-w", "-o wide", "-o yaml"}, "wait": {"--for=condition=Ready --timeout=60s", "--for=delete"}}
		return []slot{of(slices.Concat(kinds, t.pods(), t.sets())...), {options: t.ofKind}, also(flags[word]...)}
	}
	return nil
}

// ofKind returns the names of the objects of the kind just typed. After a name it returns nothing.
func (t *parser) ofKind(said []string) []string {
	for _, kind := range simpleKinds {
		if strings.EqualFold(kind, said[0]) {
			return slices.Clip(t.names[kind])
		}
	}
	return nil
}

// counts returns likely numbers of replicas for a set.
func (t *parser) counts(said []string) (all []string) {
	for _, set := range t.scene.Sets {
		if !lang.Means(said[0], set.Namespace, set.Name) {
			continue
		}
		for _, n := range []int32{set.Replicas + 1, set.Replicas - 1, set.Replicas + 2, 0} {
			if text := fmt.Sprintf("--replicas=%d", n); n >= 0 && n != set.Replicas && !slices.Contains(all, text) {
				all = append(all, text)
			}
		}
	}
	return all
}

// settings returns likely images or partitions for a set.
func (t *parser) settings(said []string) (all []string) {
	for _, set := range t.scene.Sets {
		switch {
		case !lang.Means(said[1], set.Namespace, set.Name):
		case said[0] == "image":
			all = append(all, newImage(&set))
		default:
			for n := set.Replicas - 1; n >= 0; n-- {
				all = append(all, fmt.Sprint(n))
			}
		}
	}
	return all
}

// newer returns the name of an image that could be the next version.
func newer(image string) string {
	if imageref.Parse(image).Tag != "" {
		return image + ".1"
	}
	return image + ":2"
}
