package repo

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/view/inventory"
)

// entries returns all that may be applied by hand. What deploys other things comes first, so that these are not taken twice.
func (s *scan) entries() (all []*target) {
	uses := map[string][]string{}
	for _, dir := range s.index.kustomizations {
		for _, entry := range references(s.stored(s.kustomizationIn(dir)).mapping(), "") {
			s.used[filepath.Join(dir, entry)] = true
			uses[dir] = append(uses[dir], filepath.Join(dir, entry))
		}
	}
	plain := map[string][]string{}
	for _, name := range s.index.manifests {
		for _, n := range s.stored(name).objects() {
			s.claims = append(s.claims, s.claimed(name, n)...)
		}
		if dir := filepath.Dir(name); !s.used[name] && s.kustomizationIn(dir) == "" && s.usable(name) {
			plain[dir] = append(plain[dir], name)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(plain)) {
		all = append(all, &target{kind: Files, path: dir, files: plain[dir]})
	}
	for _, dir := range s.index.kustomizations {
		outermost := !s.used[dir] && s.stored(s.kustomizationIn(dir)).mapping()["kind"] != "Component"
		if outermost || usesItself(dir, uses) { // a cycle may have no outermost overlay
			all = append(all, &target{kind: Overlay, path: dir})
		}
	}
	for _, dir := range s.index.charts {
		all = append(all, s.chartEntries(dir)...)
	}
	ranks := map[*target]int{}
	all = slices.DeleteFunc(all, func(t *target) bool { ranks[t] = s.rank(t); return ranks[t] < 0 })
	depth := func(t *target) int { return strings.Count(t.path, string(filepath.Separator)) }
	slices.SortStableFunc(all, func(a, b *target) int { return cmp.Or(ranks[a]-ranks[b], depth(a)-depth(b)) })
	return all
}

// usesItself reports whether a kustomization is part of a cycle.
func usesItself(dir string, uses map[string][]string) bool {
	reached := map[string]bool{}
	for queue := slices.Clone(uses[dir]); len(queue) > 0; queue = queue[1:] {
		if next := queue[0]; !reached[next] {
			reached[next] = true
			queue = append(queue, uses[next]...)
		}
	}
	return reached[dir]
}

// valuesName matches the files beside a chart's own values that teams keep for their environments.
var valuesName = lazy.Regexp(`^(?:values[-._].+|.+[-._]values)\.ya?ml$`)

// chartEntries returns a chart with its own values, and with each other file of values.
func (s *scan) chartEntries(dir string) []*target {
	if s.stored(filepath.Join(dir, "Chart.yaml")).mapping()["type"] == "library" {
		return nil
	}
	all := []*target{{kind: Chart, path: dir}}
	for _, name := range slices.Concat(s.namesIn(dir), s.namesIn(filepath.Join(dir, "values"))) {
		if isYAML(name) && (filepath.Dir(name) != dir || valuesName.MatchString(filepath.Base(name))) {
			all = append(all, &target{kind: Chart, path: dir, files: []string{name}})
		}
	}
	return all
}

// claimed returns the directories that an object has applied.
func (s *scan) claimed(file string, n *source.Node) (dirs []string) {
	switch deployerKind(n) {
	case Kustomization:
		return []string{s.inTree(file, n.TextAt("spec", "path"))}
	case Application:
		var app resource[applicationSpec]
		_, _ = decode(treeOf(n), &app) // its rendering reports what is wrong
		for _, source := range app.Spec.sources() {
			if source.Path != "" {
				dirs = append(dirs, s.inTree(file, source.Path))
			}
		}
	}
	return dirs
}

// rank orders entries: first deployers that nothing else deploys, then the other deployers. It is -1 for an entry of no interest.
func (s *scan) rank(t *target) int {
	inputs, open := t.files, false
	switch t.kind {
	case Overlay:
		inputs, open = s.closure(t.path, map[string]bool{})
	case Chart:
		if slices.ContainsFunc(s.namesIn(filepath.Join(t.path, "templates")), func(name string) bool {
			return mentionsDeployer(s.text(name))
		}) {
			return 1
		}
		inputs, open = nil, true
	}
	var own []string
	deploying := false
	for _, name := range inputs {
		for _, n := range s.stored(name).objects() {
			own, deploying, open = append(own, s.claimed(name, n)...), deploying || deploys(n), open || matters(n)
			// Plain files cost nothing to render, and their pods may have had a volume in another revision.
			open = open || t.kind == Files && inventory.PodSpec(n) != nil
		}
	}
	byOthers := slices.ContainsFunc(s.claims, func(dir string) bool { return confined.Within(t.path, dir) && !slices.Contains(own, dir) })
	switch {
	case deploying && !byOthers:
		return 0
	case deploying:
		return 2
	case open && (confined.Within(t.path, s.path) || confined.Within(s.path, t.path)):
		return 3
	}
	return -1
}

// closure returns the files of a kustomization and its bases, and whether it may have objects that these do not show.
func (s *scan) closure(dir string, seen map[string]bool) (files []string, open bool) {
	name := s.kustomizationIn(dir)
	if name == "" || seen[confined.Resolve(dir)] {
		return nil, name == ""
	}
	seen[confined.Resolve(dir)] = true
	k := respelled(s.stored(name).mapping())
	generates := k["helmCharts"] != nil || k["helmChartInflationGenerator"] != nil || k["generators"] != nil
	open = generates || s.stored(name).err != nil
	for _, entry := range slices.Concat(listOf(k["resources"]), listOf(k["bases"]), listOf(k["components"])) {
		at := filepath.Join(dir, textOf(entry))
		if s.admitBase(at); !s.isDir(at) {
			problem := s.unusable(at)
			open = open || !s.exists(at) || problem != nil && mentionsWorkload(s.stored(at).data)
		}
	}
	for _, entry := range references(k, "") {
		at := filepath.Join(dir, entry)
		switch s.admitBase(at); {
		case s.isDir(at):
			more, is := s.closure(at, seen)
			files, open = append(files, more...), open || is
		case s.exists(at):
			files, open = append(files, at), open || s.stored(at).unread()
		default:
			open = open || remote.MatchString(entry) || filepath.IsAbs(entry) || s.outside(at)
		}
	}
	return files, open
}
