package repo

import (
	"cmp"
	"slices"
	"strings"
	templates "text/template/parse"
)

// guards returns the parts of a chart's templates that stand under a condition, by the keys of the values that it names.
func (f chartFiles) guards() map[string][]string {
	all := map[string][]string{}
	visit := func(node templates.Node) {
		if n, is := node.(*templates.IfNode); is {
			for _, found := range valuesReference.FindAllStringSubmatch(n.Pipe.String(), -1) {
				all[found[1][1:]] = append(all[found[1][1:]], n.String())
			}
		}
	}
	for name, data := range f {
		if !strings.HasPrefix(name, "templates/") {
			continue
		}
		if t := parseTemplate(string(data))[""]; t != nil {
			walkTemplate(t.Root, visit)
		}
	}
	subcharts := f.subcharts()
	for _, d := range f.meta("Chart.yaml").Dependencies {
		if sub := subcharts[d.Name]; sub != nil {
			for key, texts := range sub.guards() {
				all[cmp.Or(d.Alias, d.Name)+"."+key] = texts
			}
		}
	}
	return all
}

// newFields are the names of the outermost fields that only the changed object has.
func newFields(was, now tree) (names []string) {
	for name, value := range now {
		inner, _ := value.(tree)
		if before, is := was[name].(tree); is {
			names = append(names, newFields(before, inner)...)
		} else if was[name] == nil {
			names = append(names, name)
		}
	}
	return names
}

// flipped proposes the other value of a switch, if the templates write a missing field only under a condition that names it. Its name need
// not resemble the field's: persistence.enabled brings volumeClaimTemplates.
func (g goal) flipped(key valueKey, guards map[string][]string) []proposal {
	on, isSwitch := key.value.(bool)
	if !isSwitch || g.was == nil {
		return nil
	}
	for _, name := range newFields(g.was, g.now) {
		writes := func(text string) bool {
			return strings.Contains(text, " "+name+":") && !strings.Contains(text, "\nkind:")
		}
		if slices.ContainsFunc(guards[strings.Join(key.path, ".")], writes) {
			score := 6
			if !on && key.off { // what speaks against the keys beside it does not against the switch itself
				score += switchedOff
			}
			return []proposal{{value: !on, score: score, flips: true}}
		}
	}
	return nil
}
