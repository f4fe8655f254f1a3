package repo

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/check/confined"
)

// git prepares to run git in the root. The variables that git sets for a hook hold only in the directory of the hook.
func (r *Repository) git(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir = r.root
	cmd.Env = slices.DeleteFunc(cmd.Environ(), func(v string) bool {
		return strings.HasPrefix(v, "GIT_DIR=") || strings.HasPrefix(v, "GIT_WORK_TREE=")
	})
	return cmd
}

// learnNames finds the names of the repository: that of its directory, and those of its remotes.
func (r *Repository) learnNames(ctx context.Context) {
	if r.names != nil {
		return
	}
	r.names = []string{repositoryName(filepath.ToSlash(r.root))}
	if r.inGit {
		remotes, _ := r.git(ctx, "config", "--get-regexp", `^remote\..*\.url$`).Output()
		for line := range strings.Lines(string(remotes)) {
			r.names = append(r.names, repositoryName(line))
		}
	}
}

// At returns the repository as it was in a revision, or as another directory has it. It ends with this one, and its files have the
// same names.
func (r *Repository) At(ctx context.Context, revision string) (*Repository, error) {
	r.learnNames(ctx)
	options := r.Options
	options.Root = &confined.Root{}
	if leadsToDir(revision) {
		old, err := Open(revision, options)
		if err == nil {
			old.names, r.older = r.names, append(r.older, old)
		}
		return old, err
	}
	commit, err := r.git(ctx, "rev-parse", "--verify", "--quiet", "--end-of-options", revision+"^{tree}").Output()
	if err != nil || !r.inGit {
		return nil, errors.New("there is no such directory, and git knows no such revision. A shallow clone may lack it: run git fetch first")
	}
	dir, err := r.temporary()
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	if err == nil {
		err = r.checkOut(ctx, string(bytes.TrimSpace(commit)), dir)
	}
	if err != nil {
		return nil, fmt.Errorf("git cannot read the revision: %w", err)
	}
	old := &Repository{Options: options, given: r.given, path: r.moved(r.path, dir), root: dir, inGit: true, names: r.names,
		files: map[string]*file{}, charts: map[string]*chart{}, named: map[string]string{}, current: r}
	old.Root.Add(dir)
	old.Values, r.older = nil, append(r.older, old)
	for _, name := range r.Values {
		whole := confined.Resolve(name)
		switch inside := confined.Within(whole, r.root); {
		case inside && old.exists(r.moved(whole, dir)):
			name = r.moved(whole, dir)
		case inside && !r.ignores(ctx, whole):
			continue // the change adds it
		default:
			old.Root.Allow(name)
		}
		old.Values = append(old.Values, name)
	}
	return old, nil
}

// tracked leaves out what git ignores, such as the links that Bazel and Nix make to their results.
func (r *Repository) tracked(ctx context.Context, names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return r.current == nil && r.ignores(ctx, name) })
}

func (r *Repository) ignores(ctx context.Context, name string) bool {
	_, err := r.git(ctx, "check-ignore", "--quiet", "--", name).Output()
	return err == nil
}

// Manifests renders an old version of a chart or overlay, which may have been plain files then, or have had nothing stateful.
func (r *Repository) Manifests(ctx context.Context) (*objects.Given, error) {
	t := r.single()
	if t.kind == Overlay && r.kustomizationIn(r.path) == "" {
		t.kind, t.files = Files, r.walk(r.path, false).manifests
	}
	if r.render(ctx, t, nil); t.failed {
		return nil, &t.skipped[len(t.skipped)-1]
	}
	return &objects.Given{Files: t.rendered}, nil
}

// Pair is a workload in two versions of a repository. One of them may be nil.
type Pair struct{ Before, After *Workload }

// Files returns the manifests of both versions.
func (p Pair) Files() (before, after *objects.Given) {
	none := func() *Workload { return &Workload{Files: &objects.Given{}} }
	return cmp.Or(p.Before, none()).Files, cmp.Or(p.After, none()).Files
}

// abandoned reports whether Flux or Argo CD deploy only the old version.
func (p Pair) abandoned() bool {
	return p.Before != nil && p.After != nil && p.Before.target.parent != nil && p.After.target.parent == nil
}

// Changed pairs the workloads of two versions, and counts those that are the same. It also returns what has changed and cannot be compared.
func Changed(before, after *Found) (pairs []Pair, same int, skipped []Skip) {
	skipped = []Skip{}
	for _, side := range [][2]*Found{{after, before}, {before, after}} {
		for _, s := range side[0].Skipped {
			told := slices.ContainsFunc(skipped, func(other Skip) bool { return other.What == s.What })
			if !s.Harmless && !told && (s.unread || !slices.Contains(side[1].Skipped, s)) {
				skipped = append(skipped, s)
			}
		}
	}
	old := slices.Concat(before.Workloads, before.Unsimulated)
	for _, w := range slices.Concat(after.Workloads, after.Unsimulated) {
		pairs = append(pairs, Pair{After: w})
	}
	for _, alike := range []func(a, b *Workload) bool{
		func(a, b *Workload) bool { return a.Title() == b.Title() && a.Entry() == b.Entry() },
		func(a, b *Workload) bool { return a.Title() == b.Title() },
		func(a, b *Workload) bool { // its files have moved
			return a.Name() == b.Name() && stateful(a.Stateful[0]) == stateful(b.Stateful[0])
		},
	} {
		for i := range pairs {
			if at := slices.IndexFunc(old, func(w *Workload) bool { return alike(w, pairs[i].After) }); at >= 0 && pairs[i].Before == nil {
				pairs[i].Before = old[at]
				old = slices.Delete(old, at, at+1)
			}
		}
	}
	for _, w := range old { // it is gone, unless it only failed to render
		if !slices.ContainsFunc(after.Skipped, func(s Skip) bool { return !s.Harmless && (s.What == w.Title() || w.inside(s.What)) }) {
			pairs = append(pairs, Pair{Before: w})
		}
	}
	for _, p := range pairs {
		if p.abandoned() {
			skipped = append(skipped, Skip{What: p.Before.Title(), Detail: p.Before.Name(),
				Why: "it no longer deploys a workload whose files are still there, and pruning would delete the workload"})
		}
	}
	for i, p := range pairs { // a target that now keeps no data, or kept none before, still has two versions
		pairs[i] = Pair{cmp.Or(p.Before, before.counterpart(p.After)), cmp.Or(p.After, after.counterpart(p.Before))}
	}
	all := len(pairs)
	pairs = slices.DeleteFunc(pairs, func(p Pair) bool { return p.Before != nil && p.After != nil && p.Before.digest() == p.After.digest() })
	return pairs, all - len(pairs), skipped
}

// inside reports whether the workload needs the target or file with a title.
func (w *Workload) inside(title string) bool {
	for t := w.target; t != nil; t = t.parent {
		if w.repository.title(t) == title || slices.ContainsFunc(t.read, func(name string) bool { return w.repository.shown(name) == title }) {
			return true
		}
	}
	return false
}
