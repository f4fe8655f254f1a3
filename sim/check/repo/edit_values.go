package repo

import (
	"cmp"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/sim/check/origin"
)

// valueKey is a key of a chart's values.
type valueKey struct {
	path  []string
	value any
	off   bool // a mapping above it is switched off
}

var valuesReference = lazy.Regexp(`\.Values((?:\.\w+)+)`)

// defaults returns the values of a chart and its dependencies. A key that only a template names is null.
func (f chartFiles) defaults() tree {
	all := tree{}
	for _, name := range slices.Sorted(maps.Keys(f)) {
		if !strings.HasPrefix(name, "templates/") {
			continue
		}
		for _, found := range valuesReference.FindAllSubmatch(f[name], -1) {
			if path := strings.Split(string(found[1][1:]), "."); valueAt(all, path) == nil {
				all = merged(all, nested(path, nil))
			}
		}
	}
	subcharts := f.subcharts()
	for _, d := range f.meta("Chart.yaml").Dependencies {
		if sub := subcharts[d.Name]; sub != nil && sub.meta("Chart.yaml").Type != "library" {
			all = merged(all, tree{cmp.Or(d.Alias, d.Name): sub.defaults()})
		}
	}
	return merged(all, parse("values.yaml", f["values.yaml"]).mapping())
}

// keysOf lists all keys of some values, the outer ones first.
func keysOf(values tree, above valueKey) (all []valueKey) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		key := valueKey{append(slices.Clone(above.path), name), values[name], above.off || values["enabled"] == false}
		all = append(all, key)
		if inner, is := key.value.(tree); is {
			all = append(all, keysOf(inner, key)...)
		}
	}
	return all
}

// proposal is a value for a key, with how likely it is to do what is wanted. Only rendering tells.
type proposal struct {
	release *release
	key     valueKey
	value   any
	field   []string // as in an attempt
	flips   bool     // likewise
	score   int
}

// inValues proposes keys of values for a change, the likeliest first.
func (in *rendering) inValues(g goal) (all []attempt) {
	var proposals []proposal
	for _, rel := range in.releases {
		if rel.chart == nil {
			continue
		}
		if rel.chart.defaults == nil {
			rel.chart.defaults, rel.chart.guards = rel.chart.files.defaults(), rel.chart.files.guards()
		}
		for _, key := range keysOf(merged(rel.chart.defaults, rel.values), valueKey{}) {
			for _, p := range append(g.proposals(key), g.flipped(key, rel.chart.guards)...) {
				p.release, p.key, p.score = rel, key, p.score+g.closeness(key)
				proposals = append(proposals, p)
			}
		}
	}
	slices.SortStableFunc(proposals, func(a, b proposal) int { return b.score - a.score })
	for _, p := range proposals {
		change := nested(p.key.path, p.value)
		if len(all) == mostRenderings {
			break
		}
		if a := in.written(p.release.home, change); !slices.ContainsFunc(all, func(other attempt) bool { return other.YAML == a.YAML }) {
			a.In, a.key, a.field, a.flips = origin.InValues, strings.Join(p.key.path, "."), p.field, p.flips
			overridden := slices.ContainsFunc(p.release.set, func(s assignment) bool { return s.key == a.key })
			if likeliest := len(all) == 0; likeliest && overridden {
				a.err = errors.New("a Helm parameter or a targetPath overrides the value " + a.key + ": change it there")
			}
			all = append(all, a)
		}
	}
	return all
}

// switchedOff is what a key loses if a mapping above it is switched off.
const switchedOff = 6

// closeness rates the mappings above a key: "replica.podManagementPolicy" is for the StatefulSet redis-replicas.
func (g goal) closeness(key valueKey) (score int) {
	around := strings.ToLower(g.kind + " " + g.name + " " + g.path)
	for _, name := range key.path[:len(key.path)-1] {
		if strings.Contains(around, stem(name)) {
			score += 2
		}
		score--
	}
	if key.off {
		score -= switchedOff
	}
	return score
}

func stem(name string) string { return strings.TrimSuffix(strings.ToLower(name), "s") }

// likeness rates the name of a key for a field: podManagementPolicy, replicaCount for replicas, pdb for PodDisruptionBudget.
func likeness(key, field string) int {
	capitals := strings.Map(func(r rune) rune {
		if unicode.IsUpper(r) {
			return r
		}
		return -1
	}, field)
	const shortest = 5 // a shorter part of a name says little
	switch {
	case strings.EqualFold(key, field) || len(capitals) > 1 && strings.EqualFold(key, capitals):
		return 8
	case strings.Contains(stem(key), stem(field)) || len(key) >= shortest && strings.Contains(stem(field), stem(key)):
		return 5
	}
	return 0
}

// proposals returns the values that a key may take to reach the goal.
func (g goal) proposals(key valueKey) (all []proposal) {
	name, steps := key.path[len(key.path)-1], g.steps()
	add := func(field []string, score int, values ...any) {
		for i, value := range values {
			all = append(all, proposal{value: value, field: field, score: score - i})
		}
	}
	if g.was == nil || g.now == nil {
		if score := likeness(name, g.kind); score > 0 {
			add(nil, score, g.switched(key.value)...)
		} else if _, isList := key.value.([]any); isList && len(key.path) == 1 && furtherObjects.MatchString(name) && g.now != nil {
			add(nil, 0, append(slices.Clone(listOf(key.value)), g.now))
		}
		return all
	}
	if was, now := textOf(valueAt(g.was, steps)), textOf(valueAt(g.now, steps)); strings.Contains(was+now, "\n") {
		return inText(key, was, now)
	}
	for depth := len(steps); depth > 1; depth-- { // from the field itself to the mappings and lists around it
		field := steps[depth-1]
		if value, is := variableOf(key, valueAt(g.now, steps[:depth])); is {
			add(steps[:depth], 12, value)
		}
		if !telling(field) {
			continue
		}
		was, now, score := valueAt(g.was, steps[:depth]), valueAt(g.now, steps[:depth]), likeness(name, field)
		if _, isMapping := key.value.(tree); score == 0 && isMapping && len(key.path) > 1 && isEmpty(key.value) {
			score = likeness(key.path[len(key.path)-2], field) / 2 // securityContext.pod
		}
		if _, isSwitch := was.(bool); mirrors(key.value, was) && (score > 0 || !isSwitch) {
			score += 4
		}
		if part, is := changedPart(key.value, was, now); is {
			add(steps[:depth], 8, part)
		}
		if score > 0 {
			add(steps[:depth], score-doubts(key, steps[:depth-1], was, now), forms(key.value, was, now)...)
		}
	}
	return all
}

// variableOf returns the value of a variable after which a key is named: logLevel sets KV_LOG_LEVEL.
func variableOf(key valueKey, entry any) (value any, is bool) {
	variable, _ := entry.(tree)
	name, own := secret.Words(textOf(variable["name"])), secret.Words(key.path[len(key.path)-1])
	_, isTree := key.value.(tree)
	named := len(own) > 0 && len(own) <= len(name) && slices.Equal(name[len(name)-len(own):], own)
	return variable["value"], named && !isTree && variable["value"] != nil
}

// changedPart returns the new value of a key that is the changing part of a longer text, as a repository is of an image.
func changedPart(value, was, now any) (part string, is bool) {
	own, _ := value.(string)
	before, after, found := strings.Cut(textOf(was), own)
	part, begins := strings.CutPrefix(textOf(now), before)
	part, ends := strings.CutSuffix(part, after)
	return part, own != "" && found && before+after != "" && begins && ends && part != ""
}

// telling reports whether a chart may name a key after a step of a path.
func telling(step string) bool {
	return step != "" && step[0] != '[' && !slices.Contains([]string{"spec", "template", "metadata", "containers"}, step)
}

// doubts rates what speaks against a key for a field. The key command is hardly that of a probe, and a mapping that has its own keys
// hardly takes others.
func doubts(key valueKey, above []string, was, now any) (score int) {
	if slices.ContainsFunc(above, func(step string) bool {
		return telling(step) && !slices.ContainsFunc(key.path, func(name string) bool { return likeness(name, step) > 0 })
	}) {
		score += 6
	}
	fields, _ := key.value.(tree)
	before, _ := was.(tree)
	after, _ := now.(tree)
	for name := range delta(before, after) {
		if _, has := fields[name]; !has && fields["enabled"] != nil {
			return score + 6
		}
	}
	return score
}

// furtherObjects matches the keys through which charts take whole objects.
var furtherObjects = lazy.Regexp(`(?i)deploy|objects|manifests|resources`)

func isEmpty(value any) bool {
	fields, isTree := value.(tree)
	list, isList := value.([]any)
	return value == nil || value == "" || isTree && len(fields) == 0 || isList && len(list) == 0
}

// mirrors reports whether a value is what a field has now.
func mirrors(value, field any) bool { return !isEmpty(field) && scalar(value) == scalar(field) }

// forms returns the values for a key that turn a field from was into now. They keep what the key has, and have its type.
func forms(value, was, now any) []any {
	fields, isTree := value.(tree)
	_, isList := value.([]any)
	_, isText := value.(string)
	switch now := now.(type) {
	case nil:
		if fields["enabled"] == true {
			return []any{tree{"enabled": false}}
		}
		if mirrors(value, was) {
			return []any{nil}
		}
	case tree:
		before, _ := was.(tree)
		switch change := delta(before, now); {
		case isText:
			return []any{encode(now), encode(change)}
		case fields["enabled"] == false:
			return []any{tree{"enabled": true}, merged(change, tree{"enabled": true})}
		case isTree || value == nil:
			return []any{change, now}
		}
	case []any:
		added := slices.DeleteFunc(slices.Clone(now), func(entry any) bool {
			return slices.ContainsFunc(listOf(was), func(old any) bool { return reflect.DeepEqual(old, entry) })
		})
		switch {
		case mirrors(value, was):
			return []any{now}
		case isList || value == nil:
			return []any{slices.Concat(listOf(value), added), now}
		case isText:
			return []any{encode(now), joinedFlags(textOf(value), added)}
		case isTree:
			return []any{byName(added)}
		}
	default:
		if !isTree && !isList {
			return []any{now}
		}
	}
	return nil
}

// joinedFlags adds arguments to a string of them.
func joinedFlags(text string, more []any) string {
	for _, flag := range more {
		text += " " + scalar(flag)
	}
	return strings.TrimSpace(text)
}

// byName turns variables into a mapping.
func byName(variables []any) tree {
	all := tree{}
	for _, v := range variables {
		all[textOf(valueAt(v, []string{"name"}))] = valueAt(v, []string{"value"})
	}
	return all
}

// switched returns the values for a mapping that make the object of the goal appear or go.
func (g goal) switched(value any) (all []any) {
	fields, isTree := value.(tree)
	if spec, has := g.now["spec"].(tree); has && isTree && len(fields) == 0 { // the chart takes any content for a switch
		spec = maps.Clone(spec)
		delete(spec, "selector")
		return []any{spec}
	}
	for _, key := range []string{"enabled", "create"} {
		if _, is := fields[key].(bool); !is {
			continue
		}
		on := tree{key: g.now != nil}
		if g.now == nil {
			return []any{on}
		}
		spec, _ := g.now["spec"].(tree)
		spec = merged(spec, on)
		delete(spec, "selector")
		only := maps.Clone(spec) // without the chart's own numbers
		for name, value := range fields {
			if _, isTree := value.(tree); spec[name] == nil && !isTree && !isEmpty(value) {
				only[name] = nil
			}
		}
		all = append(all, on, spec, only)
	}
	return all
}

// inText proposes a string for a change to a config file. A string replaces its default as a whole, so it keeps the lines that it has.
func inText(key valueKey, was, now string) []proposal {
	text, isText := key.value.(string)
	old, lines := strings.Split(was, "\n"), strings.Split(now, "\n")
	missing := func(from, in []string) []string {
		return slices.DeleteFunc(slices.Clone(from), func(line string) bool {
			return strings.TrimSpace(line) == "" || slices.Contains(in, line)
		})
	}
	own := strings.Split(strings.TrimRight(text, "\n"), "\n")
	score := likeness(key.path[len(key.path)-1], "conf")
	switch shared := len(missing(own, nil)) - len(missing(own, old)); {
	case shared > 0 && strings.Contains(text, "\n"):
		score += 8
	case score == 0 || !isText && key.value != nil:
		return nil
	}
	gone := missing(old, lines)
	own = slices.DeleteFunc(own, func(line string) bool { return slices.Contains(gone, line) })
	return []proposal{{value: strings.TrimLeft(strings.Join(append(own, missing(lines, old)...), "\n"), "\n") + "\n", score: score}}
}
