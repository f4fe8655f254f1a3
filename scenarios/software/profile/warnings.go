package profile

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/ast"
	"go.yaml.in/yaml/v3"

	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

// Warning is a setting that probably does not do what its author meant.
// It is no error, because a profile may have variables with any name.
type Warning struct {
	File string
	Line int
	What string
}

// String returns the warning as FILE:LINE: WHAT.
func (w Warning) String() string { return fmt.Sprintf("%s:%d: %s", w.File, w.Line, w.What) }

// written is a setting in a team's file.
type written struct {
	*Setting
	profile, name, file string
	line                int
}

// settingsIn returns the settings of a file that has just been added to a profile.
func settingsIn(text []byte, p *Profile, file string) (all []written) {
	var document struct{ Settings yaml.Node }
	_ = yaml.Unmarshal(text, &document) // adding the file has parsed it once
	for pair := range slices.Chunk(document.Settings.Content, 2) {
		if key := pair[0]; p.Settings[key.Value] != nil {
			all = append(all, written{p.Settings[key.Value], p.ID, key.Value, file, key.Line})
		}
	}
	return all
}

// Warnings returns the misspelt facts in a team's files, and the facts with a wrong type.
func (c *Catalogue) Warnings() (all []Warning) {
	used, scanned := usage{}, map[string]bool{}
	for _, w := range c.written {
		if !scanned[w.profile] {
			scanned[w.profile] = true
			used.scan(c.Get(w.profile))
		}
	}
	for _, w := range c.written {
		p := c.Get(w.profile)
		if p.Settings[w.name] != w.Setting || p.likeBuiltin(w.name) { // a later file replaced it, or sim chose the name
			continue
		}
		if what := p.mistake(w.name, used); what != "" {
			all = append(all, Warning{w.file, w.line, what})
		}
	}
	return all
}

// wrongTypes names the facts with a wrong type in a profile that failed its check.
// They are the likely cause, while the check reports the expressions that use them.
func (p *Profile) wrongTypes(added []written) (err error) {
	for _, s := range p.Settings {
		if s == nil || celTypes[s.kind()] == nil { // no expression can be checked
			return nil
		}
	}
	for _, w := range added {
		if fact.Named(w.name) == nil || p.likeBuiltin(w.name) {
			continue
		}
		if what := p.mistake(w.name, nil); what != "" {
			err = errors.Join(err, errors.New(Warning{w.file, w.line, what}.String()))
		}
	}
	return err
}

// likeBuiltin reports whether the built-in profile has a setting with the same name and type.
func (p *Profile) likeBuiltin(name string) bool {
	builtin := Builtin().Get(p.ID)
	return builtin != nil && builtin.Settings[name] != nil && builtin.valueType(name) == p.valueType(name)
}

// mistake says what is wrong with the name or the type of a setting, or returns "".
func (p *Profile) mistake(name string, used usage) string {
	if declared := fact.Named(name); declared != nil {
		has := p.valueType(name)
		if has == declared.Type() || has == "string" && declared.Type() == "list" {
			return ""
		}
		return fmt.Sprintf("the fact %s must have the type %s, not %s", name, declared.Type(), has)
	}
	var names []string
	for _, f := range fact.All() {
		names = append(names, f.Name())
	}
	if used[p.ID][name] { // it is a variable, unless it stands where a fact is missing
		meant := words.Nearest(name, names)
		if p.Settings[meant] != nil || !isSlip(letters(name), letters(meant)) {
			return ""
		}
		return fmt.Sprintf("the setting %s is not a fact: %s", words.Quoted(name), words.DidYouMean(name, names))
	}
	for _, other := range slices.Sorted(maps.Keys(p.Settings)) {
		if used[p.ID][other] {
			names = append(names, other)
		}
	}
	unread := "the setting " + words.Quoted(name) + " is not a fact, and no expression uses it: "
	if words.Nearest(name, names) != "" {
		return unread + words.DidYouMean(name, names)
	}
	return unread + "sim explain profile facts lists the facts"
}

// isSlip reports whether two names differ by at most one letter or one swap. Short names must be equal, because
// they resemble each other by chance.
func isSlip(a, b string) bool {
	const distinctive = 7
	if len(b) < distinctive {
		return a == b
	}
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	swapped := len(a) == 2 && b == a[1:]+a[:1]
	return swapped || max(len(a), len(b)) <= 1
}

// letters returns a name without its case and its separators.
func letters(name string) string { return strings.ReplaceAll(settings.Normal(name), ".", "") }

// valueType returns the type of a setting's values, in the words of package fact.
// An expression's type wins over the declared one, except that a string is parsed.
func (p *Profile) valueType(name string) string {
	s := p.Settings[name]
	has := celTypes[s.kind()]
	if result, err := p.typeOf(s.Is); err == nil && result.Kind() != cel.StringKind && result.Kind() != cel.DynKind {
		has = result
	}
	switch has.Kind() {
	case cel.ListKind:
		return "list"
	case cel.DurationKind:
		return "duration"
	}
	return has.String()
}

// usage has the names that expressions and composed texts read, by the id of the profile in which they are looked up.
type usage map[string]map[string]bool

func (u usage) add(id string, names ...string) {
	if u[id] == nil {
		u[id] = map[string]bool{}
	}
	for _, name := range names {
		u[id][name] = true
	}
}

func (u usage) scan(p *Profile) {
	for _, s := range p.Settings {
		if s.composed != nil {
			u.add(p.ID, s.composed.Inputs()...)
		}
	}
	for _, node := range p.nodes() {
		u.add(p.ID, node.AsIdent())
		switch function, args := node.AsCall().FunctionName(), literalArguments(node); {
		case function == "@across", function == "@inEachWay":
			u.add(p.ID, args...)
		case function == "@linked" && len(args) == 2:
			u.add(args[0], args[1])
		}
	}
}

// nodes returns all parts of all expressions of a profile that has passed its check.
func (p *Profile) nodes() (all []ast.Expr) {
	k := checker{p: p, visit: func(expression string) {
		tree, _ := environment().Parse(expression)
		ast.PreOrderVisit(tree.NativeRep().Expr(), ast.NewExprVisitor(func(node ast.Expr) { all = append(all, node) }))
	}}
	k.sections()
	return all
}

// literalArguments returns the constant arguments in a call of one of our functions, whose macro puts them in a list.
func literalArguments(call ast.Expr) (all []string) {
	for _, list := range call.AsCall().Args() {
		for _, arg := range list.AsList().Elements() {
			if arg.Kind() == ast.LiteralKind {
				all = append(all, fmt.Sprint(arg.AsLiteral().Value()))
			}
		}
	}
	return all
}
