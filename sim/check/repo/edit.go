package repo

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"maps"
	"slices"
	"strings"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/origin"
)

// Editor finds what to write in the repository for a change to the manifests of a workload. It edits files in memory, renders again, and
// keeps an edit only if the manifests then differ as was asked, and in nothing else that matters.
type Editor struct {
	ctx      context.Context
	workload *Workload
	states   map[*objects.Given]*state
	rendered map[string]*state // by the digests of their edits
}

// state is a workload with some files edited.
type state struct {
	*Workload
	edits map[string][]byte
}

// Editor returns an editor that works until ctx ends.
func (w *Workload) Editor(ctx context.Context) *Editor {
	return &Editor{ctx, w, map[*objects.Given]*state{w.Files: {w, map[string][]byte{}}}, map[string]*state{}}
}

// attempt is an edit that may bring about a change.
type attempt struct {
	origin.Edit
	key   string            // of the values; "" for other edits
	field []string          // which the key has to bring about as a whole; nil for any part of the change
	flips bool              // the key is a switch, so what it brings may have defaults that further keys have to change
	files map[string][]byte // the new contents
	err   error             // why the files cannot be edited so
}

// goal is a change to one object.
type goal struct {
	leaf            // the first that has yet to change
	was, now tree   // the object; nil if it does not exist
	patch    string // the change as a strategic merge patch, or the new object
}

// Follow makes a change, which is strategic merge patches and new objects. files are those of the workload, or a result of Follow. It
// returns the manifests as they are rendered then. The error says why no edit was found; the Edit then has the file to look at.
func (e *Editor) Follow(files *objects.Given, patch string) (*objects.Given, origin.Edit, error) {
	s, edit := e.states[files], origin.Edit{}
	if unknown := s.target.overriding(); len(unknown) > 0 {
		return nil, s.nearest(), errors.New("an edit may be overridden, because " + unknown[0].reason())
	}
	ideal, err := files.Overlaid(objects.Amendment{YAML: patch, Beside: files.Files[0].Name})
	if err != nil {
		return nil, s.nearest(), err
	}
	first, wanted := manifestsOf(files.Objects()), manifestsOf(ideal.Objects())
	current := func(s *state) manifests { return manifestsOf(s.Files.Objects()).adopt(first, wanted) }
	for want := wanted.leaves(); ; {
		has := current(s)
		open := differences(has.leaves(), want)
		if len(open) == 0 {
			return s.Files, edit, nil
		}
		g := goal{open[0], has[open[0].id], wanted[open[0].id], partFor(open[0].id, files.Restored(patch))}
		next, made, err := e.advance(s, g, open, func(next *state) (changed, open []leaf) {
			is := current(next).leaves()
			return differences(has.leaves(), is), differences(is, want)
		})
		if err != nil {
			return nil, s.nearest(), err
		}
		made.YAML = maskedBut(strings.TrimSuffix(made.YAML, "\n"), patch)
		s, edit = next, joined(edit, made)
	}
}

// mostRenderings bounds the search for one edit.
const mostRenderings = 10

// advance returns the first attempt that changes something, and nothing unwanted. before is what has yet to change.
func (e *Editor) advance(s *state, g goal, before []leaf, compare func(*state) (changed, open []leaf)) (*state, origin.Edit, error) {
	var why error
	for a := range s.attempts(e.ctx, g) {
		if a.err != nil {
			why = cmp.Or(why, a.err)
			continue
		}
		next := e.with(s, a.files)
		if e.ctx.Err() != nil {
			return nil, a.Edit, e.ctx.Err()
		}
		if next == nil {
			continue
		}
		changed, open := compare(next)
		unwanted := slices.DeleteFunc(slices.Clone(changed), func(l leaf) bool { return !slices.Contains(open, l) })
		if a.flips && len(open) < len(before) {
			unwanted = slices.DeleteFunc(unwanted, func(l leaf) bool { return slices.Contains(before, l) })
		}
		halfDone := a.field != nil && slices.ContainsFunc(open, func(l leaf) bool { return l.id == g.id && l.below(a.field) })
		if len(changed) > 0 && len(unwanted) == 0 && !halfDone {
			return next, a.Edit, nil
		}
		if a.key != "" && len(unwanted) > 0 && slices.Contains(changed, g.leaf) && !slices.Contains(unwanted, g.leaf) {
			why = cmp.Or(why, errors.New("the value "+a.key+" sets this, but it also changes "+unwanted[0].String()))
		}
	}
	if len(s.target.releases) > 0 {
		return nil, origin.Edit{}, cmp.Or(why, errors.New("no key of the chart's values was found that sets only this"))
	}
	return nil, origin.Edit{}, cmp.Or(why, errors.New("no edit was found that changes only this"))
}

// attempts are, in turn: the object's own file, the values of charts, and patches.
func (s *state) attempts(ctx context.Context, g goal) iter.Seq[attempt] {
	in := &rendering{Repository: s.repository, ctx: ctx, edits: s.edits, target: s.target}
	return func(yield func(attempt) bool) {
		for _, some := range []func(goal) []attempt{in.inOwnFile, in.inValues, in.inPatches} {
			for _, a := range some(g) {
				if !yield(a) {
					return
				}
			}
		}
	}
}

// with renders a state with more edits; nil if that fails.
func (e *Editor) with(s *state, files map[string][]byte) *state {
	edits := maps.Clone(s.edits)
	maps.Copy(edits, files)
	key := ""
	for _, name := range slices.Sorted(maps.Keys(edits)) {
		key += name + digest(edits[name])
	}
	if next, tried := e.rendered[key]; tried {
		return next
	}
	w := e.workload
	w.repository.progress("looking for what to edit: rendering %s again", w.Title())
	t := w.repository.again(e.ctx, w.target, edits)
	if e.rendered[key] = nil; t.failed || len(t.skipped) > len(w.target.skipped) {
		return nil
	}
	next := &state{(&Workload{repository: w.repository, target: t, omitted: w.omitted}).viewed(), edits}
	next.Files = w.Files.Instead(next.Files.Files)
	e.rendered[key], e.states[next.Files] = next, next
	return next
}

// again renders a target with edits, after those that lead to it.
func (r *Repository) again(ctx context.Context, t *target, edits map[string][]byte) *target {
	next := *t
	if t.parent.reads(edits) {
		next.parent = r.again(ctx, t.parent, edits)
		namesakes := func(parent *target) []*source.Node {
			other := func(n *source.Node) bool { return idOf(n) != idOf(t.object) }
			return slices.DeleteFunc(slices.Clone(parent.objects), other)
		}
		if at, now := max(0, slices.Index(namesakes(t.parent), t.object)), namesakes(next.parent); at < len(now) {
			next.object = now[at]
		}
	}
	r.render(ctx, &next, edits)
	return &next
}

// reads reports whether a target, or one that leads to it, has one of some files.
func (t *target) reads(files map[string][]byte) bool {
	edited := func(name string) bool { return files[name] != nil }
	return t != nil && (t.parent.reads(files) || slices.ContainsFunc(slices.Concat(t.read, t.consulted), edited))
}

// nearest returns the place where a change that has no edit would belong.
func (s *state) nearest() origin.Edit {
	switch t := s.target; {
	case len(t.releases) > 0:
		return origin.Edit{In: origin.InValues, File: s.repository.shown(t.releases[0].home.file)}
	case len(t.overlays) > 0:
		return origin.Edit{In: origin.InOverlay, File: s.repository.shown(t.overlays[0])}
	}
	return origin.Edit{In: origin.InFile, File: s.File()}
}

// maskedBut masks the secrets in an edit. A field that only its name makes suspect, such as topologyKey, is none if the patch shows it.
func maskedBut(edit, patch string) string {
	lines, safe := strings.Split(edit, "\n"), strings.Split(maskFields(edit), "\n")
	for i, line := range lines {
		name, _, _ := strings.Cut(strings.TrimLeft(line, " -"), ": ")
		if secret.GradeOf(name) == secret.Private && strings.Contains(patch, " "+name+": ") && !redact.StandIn.MatchString(patch) {
			safe[i] = line
		}
	}
	return strings.Join(safe, "\n")
}

// joined tells two edits as one.
func joined(first, second origin.Edit) origin.Edit {
	one, two := parse("", []byte(first.YAML)), parse("", []byte(second.YAML))
	switch {
	case first.YAML == "":
		return second
	case first.File != second.File:
		first.YAML += "\n---\n# and in " + second.File + ":\n" + second.YAML
	case first.In == origin.InValues && second.In == first.In && len(one.documents) == 1 && !strings.Contains(first.YAML, "#"):
		first.YAML = strings.TrimSuffix(encode(merged(one.mapping(), two.mapping())), "\n")
	default:
		first.YAML += "\n---\n" + second.YAML
	}
	return first
}

// Sources returns the files of the repository that were edited for some manifests, before and after. A new file has no data before.
func (e *Editor) Sources(files *objects.Given) (before, after *objects.Given) {
	before, after = &objects.Given{}, &objects.Given{}
	r, edits := e.workload.repository, e.states[files].edits
	for _, name := range slices.Sorted(maps.Keys(edits)) {
		before.Files = append(before.Files, objects.GivenFile{Name: r.shown(name), Data: r.stored(name).data})
		after.Files = append(after.Files, objects.GivenFile{Name: r.shown(name), Data: edits[name]})
	}
	return before, after
}
